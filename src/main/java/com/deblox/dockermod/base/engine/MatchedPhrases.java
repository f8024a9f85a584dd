package com.deblox.dockermod.base.engine;

/**
 * The phrases that are formats, because nodes, the command or the web UI look for them in
 * messages. They must not change. Give any new distinction a field or an
 * {@link ErrorCause}.
 */
public final class MatchedPhrases {

	/** Begins the refusal of an ended token, and the note that a token file can have. */
	public static final String TOKEN = "This token of ";

	/** Ends a refusal of a sign-in. The command names its own way instead. */
	public static final String SIGN_IN_AGAIN = ": sign in again";

	/** Stands before a container's log in the error of an update. */
	public static final String LAST_LINES = ". Its last lines: ";

	/** Stands before the fix in a conflict with a running node. */
	public static final String WAS_FIRST = ", which was here first";

	/** Stands before the fix in a conflict with a lost node. */
	public static final String IS_LOST = ", which is lost";

	/** Begins a problem of an overlay that concerns only one container. */
	public static final String OF_CONTAINER = "the container ";

	/** Makes such a problem a hint. */
	public static final String NO_LASTING_ADDRESS = " no lasting address in a spread network: ";

	/** The reason of a problem, which quotes no daemon. */
	public static final String OUT_OF_MEMORY = "it ran out of memory";

	/** Stands before the exit code in such a reason. */
	public static final String ENDED = "its command ended with ";

	/** The event of a new container in a deploy's output. */
	public static final String HEALTHY = "Healthy";

	public static final String STOPPING_OLD = "Stopping the old one";

	public static final String STOPPED_OLD = "Stopped the old one";

	/** The line at which the web UI shows a rollback. */
	public static final String ROLLING_BACK = "Rolling back";

	/** Ends the error that the history stores of such a deploy. */
	public static final String ROLLED_BACK = "The deploy is rolled back: all services are as they were";

	/** Begins the line of an objection to a push. Its kind and its text follow. */
	public static final String OBJECTION = "Objection ";

	private MatchedPhrases() {
	}

}
