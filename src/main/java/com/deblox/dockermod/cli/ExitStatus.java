package com.deblox.dockermod.cli;

/**
 * The exit statuses of all commands.
 */
public final class ExitStatus {

	public static final int SUCCESS = 0;

	/** The command failed, or the node refused it. */
	public static final int FAILED = 1;

	/** The arguments are wrong. */
	public static final int USAGE = 2;

	public static final int NO_NODE = 3;

	/** The result is incomplete, or there are warnings. */
	public static final int PARTIAL = 4;

	/** The reader closed the pipe: 128 + SIGPIPE, as a shell reports it. */
	public static final int CLOSED_PIPE = 141;

	private ExitStatus() {
	}

}
