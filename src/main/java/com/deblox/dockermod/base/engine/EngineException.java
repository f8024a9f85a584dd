package com.deblox.dockermod.base.engine;

import java.nio.file.Path;
import java.time.Duration;

import com.deblox.dockermod.base.linux.SocketAccess;
import org.jspecify.annotations.Nullable;

/**
 * An engine gave no answer. The message is for the user: it says what is wrong, and how
 * to fix it.
 */
public class EngineException extends RuntimeException {

	/** The remedy for a name that somebody else has. */
	public static final String CHOOSE_ANOTHER = "choose another name. For a compose project, use 'docker compose -p NAME', "
			+ "or write COMPOSE_PROJECT_NAME=NAME into its file .env";

	private static final String UNIX = "unix://";

	private final ErrorCode errorCode;

	private final @Nullable NodeName node;

	public EngineException(ErrorCode errorCode, @Nullable NodeName node, String message) {
		this(errorCode, node, message, null);
	}

	public EngineException(ErrorCode errorCode, @Nullable NodeName node, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.errorCode = errorCode;
		this.node = node;
	}

	/**
	 * The daemon could not be reached, so the request was not sent.
	 */
	public static EngineException down(NodeName node, String address, Throwable cause) {
		String reason = String.valueOf(cause.getMessage());
		String user = SocketAccess.user();
		String fix = (address.startsWith(UNIX) && reason.contains("Permission denied"))
				? "the user " + user + " may not open this socket. To fix this: "
						+ SocketAccess.fix(Path.of(address.substring(UNIX.length())), user)
						+ ", and start the node again, from a new login if it is no service"
				: reason + ". Is dockerd running?";
		return new EngineException(ErrorCode.ENGINE_DOWN, node,
				"The Docker engine of " + node + " cannot be reached at " + address + ": " + fix, cause);
	}

	/**
	 * The connection to the daemon broke before the answer was complete.
	 */
	public static EngineException brokeOff(NodeName node, Throwable cause) {
		return new EngineException(ErrorCode.ENGINE_BROKE_OFF, node, "The connection to the Docker engine of " + node
				+ " broke before the answer was complete. The engine may have executed the request", cause);
	}

	/**
	 * The deadline passed without an answer.
	 * @param id the request's id, by which the user finds the containers that it may
	 * still create
	 */
	public static EngineException timeout(NodeName node, Duration waited, RequestId id) {
		return new EngineException(ErrorCode.TIMEOUT, node, "No answer from the Docker engine of " + node + " within "
				+ waited.toMillis() + " ms; it may still finish. The request's id is " + id);
	}

	/**
	 * The deadline had passed before the engine was asked: another one was slow.
	 */
	public static EngineException outOfTime(NodeName node) {
		return new EngineException(ErrorCode.TIMEOUT, node, "The time limit of the request was over before " + node
				+ " was asked: try again, or set a longer dockermod.task-timeout");
	}

	/** This node is being stopped, and serves no new requests. */
	public static EngineException stopping() {
		return new EngineException(ErrorCode.STOPPING, null,
				"This node is being stopped, and takes no new calls: ask another node, or this one when it is back");
	}

	/**
	 * The client disconnected, so its thread was interrupted.
	 * @param node the engine's node, or {@code null} if there is none in particular
	 */
	public static EngineException callerLeft(@Nullable NodeName node, Throwable cause) {
		return new CallerLeft(node, cause);
	}

	/**
	 * Creates the failure for a name that somebody else has. It does not say who.
	 * @param kind {@code volume} or {@code network}
	 */
	public static EngineException nameTaken(String kind, String name) {
		return new EngineException(ErrorCode.CONFLICT, null,
				kind + " with name " + name + " already exists, and belongs to somebody else: " + CHOOSE_ANOTHER);
	}

	/** Whether the client has disconnected, so that nobody reads this failure. */
	public boolean isCallerLeft() {
		return this instanceof CallerLeft
				|| (this.errorCode == ErrorCode.INTERNAL && getCause() instanceof InterruptedException);
	}

	public ErrorCode errorCode() {
		return this.errorCode;
	}

	/**
	 * The node that failed, or {@code null} if there is none in particular.
	 */
	public @Nullable NodeName node() {
		return this.node;
	}

	@Override
	public String getMessage() {
		return String.valueOf(super.getMessage());
	}

	/**
	 * An interrupt that ends a read arrives as an I/O error, so the cause does not tell.
	 */
	private static final class CallerLeft extends EngineException {

		CallerLeft(@Nullable NodeName node, Throwable cause) {
			super(ErrorCode.INTERNAL, node, "The client left", cause);
		}

	}

}
