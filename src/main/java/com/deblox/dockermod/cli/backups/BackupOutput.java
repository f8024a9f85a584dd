package com.deblox.dockermod.cli.backups;

import com.deblox.dockermod.cli.output.LinePrinter;

/**
 * Where backups and restores print their results and their errors.
 */
public record BackupOutput(LinePrinter out, LinePrinter err) {

	void say(String line) {
		this.out.printNow(line);
	}

	void warning(String line) {
		this.err.printNow("Warning: " + line);
	}

	void error(String line) {
		this.err.printNow("Error: " + line);
	}

}
