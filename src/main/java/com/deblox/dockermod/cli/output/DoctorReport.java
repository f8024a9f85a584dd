package com.deblox.dockermod.cli.output;

import java.util.List;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.findings.Finding.Severity;
import com.deblox.dockermod.cli.ExitStatus;

/**
 * The findings of {@code dockermod doctor}, as text and as an exit status.
 */
public record DoctorReport(List<Finding> findings) {

	public void print(int nodes, LinePrinter out) {
		this.findings.forEach((finding) -> print(finding, out));
		long errors = this.findings.stream().filter(DoctorReport::isError).count();
		out.printNow((this.findings.isEmpty() ? "No problems found"
				: "Errors: " + errors + ", warnings: " + (this.findings.size() - errors)) + "; nodes checked: " + nodes
				+ ".");
	}

	public static void print(Finding finding, LinePrinter out) {
		out.print("%-9s%s".formatted(finding.severity(), finding.what()));
		out.print("         " + finding.why());
		out.print("         Fix: " + finding.fix());
		out.print("");
	}

	private static boolean isError(Finding finding) {
		return finding.severity() == Severity.ERROR;
	}

	public int status() {
		if (this.findings.isEmpty()) {
			return ExitStatus.SUCCESS;
		}
		return this.findings.stream().anyMatch(DoctorReport::isError) ? ExitStatus.FAILED : ExitStatus.PARTIAL;
	}

}
