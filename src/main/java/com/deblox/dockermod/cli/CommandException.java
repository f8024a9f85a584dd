package com.deblox.dockermod.cli;

import org.jspecify.annotations.Nullable;

/**
 * Ends a command with an exit status. The user sees only the message: it says what is
 * wrong, and how to fix it.
 */
public final class CommandException extends RuntimeException {

	private final int status;

	private int httpStatus;

	public CommandException(int status, String message) {
		this(status, message, null);
	}

	public CommandException(int status, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.status = status;
	}

	public int status() {
		return this.status;
	}

	/** Notes the status with which a node has refused the request. */
	public CommandException withHttpStatus(int httpStatus) {
		this.httpStatus = httpStatus;
		return this;
	}

	/** Whether authentication or permission has failed, which a retry does not fix. */
	public boolean isAboutRights() {
		return this.httpStatus == 401 || this.httpStatus == 403;
	}

	/** Whether the node says that it cannot do such a thing at all. */
	public boolean isUnsupported() {
		return this.httpStatus == 501;
	}

	public boolean isNotFound() {
		return this.httpStatus == 404;
	}

	@Override
	public String getMessage() {
		return String.valueOf(super.getMessage());
	}

}
