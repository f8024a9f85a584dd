package com.deblox.dockermod.base.client;

import com.deblox.dockermod.base.engine.NodeResponse;

/**
 * The daemon answered a request with an error.
 */
public final class DaemonError extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final int status;

	private final String beforeLog;

	public DaemonError(NodeResponse.Answered answer) {
		this(answer.status(), answer.errorMessage());
	}

	public DaemonError(int status, String message) {
		this(status, message, "");
	}

	/**
	 * Creates an error that quotes a container's log, which says nothing about the
	 * daemon.
	 * @param fromLog the rest of the message from that quote on, or an empty string
	 */
	public DaemonError(int status, String beforeLog, String fromLog) {
		super(beforeLog + fromLog);
		this.status = status;
		this.beforeLog = beforeLog;
	}

	/** Returns the message up to the quote of a container's log. */
	public String beforeLog() {
		return this.beforeLog;
	}

	/** Returns an error whose message has this one between two texts. */
	public DaemonError within(int status, String start, String end) {
		String fromLog = getMessage().substring(this.beforeLog.length());
		return fromLog.isEmpty() ? new DaemonError(status, start + this.beforeLog + end)
				: new DaemonError(status, start + this.beforeLog, fromLog + end);
	}

	public int status() {
		return this.status;
	}

	@Override
	public String getMessage() {
		return String.valueOf(super.getMessage());
	}

}
