package com.deblox.dockermod.cli.backups.archives;

import com.deblox.dockermod.cli.output.LinePrinter;

/**
 * Where backups and restores print their results and their errors.
 */
public record BackupOutput(LinePrinter out, LinePrinter err) {

	public void say(String line) {
		this.out.printNow(line);
	}

	public void warning(String line) {
		this.err.printNow("Warning: " + line);
	}

	public void error(String line) {
		this.err.printNow("Error: " + line);
	}

}
