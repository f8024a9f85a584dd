package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployReport;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployStep;
import com.deblox.dockermod.features.projectfiles.Acceptance;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.Findings.Fact;
import com.deblox.dockermod.features.projectfiles.Findings.Standing;
import com.deblox.dockermod.features.projectfiles.Origin;
import org.jspecify.annotations.Nullable;

/**
 * The one exception from all objections: an objection is about a change, so a danger that
 * the project has already stops no deploy.
 */
public final class PresentDangers {

	private PresentDangers() {
	}

	/**
	 * Marks them among the findings of a plan.
	 * @param last the project's last deploy
	 * @param check checks the files of a deploy in today's cluster. It takes as long as a
	 * preview, so it runs only for a danger that the history does not know
	 */
	static void mark(DeployPlan plan, @Nullable Deploy last, Function<Deploy, Findings> check) {
		Findings findings = plan.findings();
		// after a removal, only what was accepted still counts
		boolean runs = !plan.rows().isEmpty() || (last != null && !last.schedules().isEmpty());
		List<DeployReport.Finding> recorded = (last != null) ? last.described().findings() : List.of();
		for (Fact danger : findings.newDangers()) {
			recorded.stream()
				.filter((one) -> one.is(danger) && (runs || one.accepted()))
				.findFirst()
				.ifPresent((one) -> findings.markPresent(danger, one.accepted()));
		}
		List<Fact> unknown = findings.newDangers();
		// a restore brings back what has run, and compose can have started a project
		if (plan.request().origin() == Origin.BACKUP || (runs && last == null && staysAsItIs(plan))) {
			unknown.forEach((danger) -> findings.markPresent(danger, false));
		}
		else if (runs && last != null && !unknown.isEmpty()) {
			unknown.stream().filter(check.apply(last)::has).forEach((danger) -> findings.markPresent(danger, false));
		}
		findings.select(Standing.PROBLEM)
			.filter((danger) -> plan.request().draft().accept().kinds().contains(danger.kind()))
			.toList()
			.forEach((danger) -> findings.markPresent(danger, true));
	}

	private static boolean staysAsItIs(DeployPlan plan) {
		return plan.steps()
			.stream()
			.allMatch((step) -> step.is(DeployStep.Action.KEEP, DeployStep.Action.START, DeployStep.Action.RUN));
	}

	/**
	 * Returns what the history keeps of an admitted plan. A restore adds no problem,
	 * because each nightly trial would raise it.
	 */
	public static List<DeployReport.Finding> toRecord(DeployPlan plan) {
		Findings findings = plan.findings();
		Acceptance accept = plan.request().draft().accept();
		Stream<Fact> problems = (plan.request().origin() == Origin.BACKUP) ? Stream.empty()
				: findings.select(Standing.PROBLEM);
		return Stream
			.concat(Stream
				.concat(findings.select(Standing.OBJECTION).filter((fact) -> accept.covers(fact.kind())),
						findings.select(Standing.ACCEPTED))
				.map((fact) -> DeployReport.Finding.of(fact, true)),
					problems.map((fact) -> DeployReport.Finding.of(fact, false)))
			.limit(DeployReport.MOST_FINDINGS)
			.toList();
	}

}
