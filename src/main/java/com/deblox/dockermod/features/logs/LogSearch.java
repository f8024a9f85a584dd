package com.deblox.dockermod.features.logs;

import com.deblox.dockermod.base.docker.LogPosition;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A search in the log of one container.
 *
 * @param pattern the text or the regular expression, or {@code null} for all lines
 * @param context the number of lines to show before and after each hit
 * @param position where the search starts
 */
record LogSearch(@Nullable LogPattern pattern, int context, LogPosition position) {

	private static final int MAX_CONTEXT = 100;

	static LogSearch of(DockerPath path) {
		LogPosition position = new LogPosition();
		String after = path.parameter("after");
		if (after != null) {
			position.set(after, number(path.parameter("skip")));
			position.repeat();
		}
		String text = path.parameter("search");
		return new LogSearch((text != null) ? LogPattern.of(text, path.parameter("regex") != null) : null,
				Math.min(MAX_CONTEXT, number(path.parameter("context"))), position);
	}

	private static int number(@Nullable String text) {
		if (text != null && !text.matches("\\d{1,9}")) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "'" + text + "' is not a number");
		}
		return (text != null) ? Integer.parseInt(text) : 0;
	}

	/** The request to the daemon for the log. */
	DockerPath log(DockerPath path) {
		String container = path.parameter("container");
		if (container == null) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "A search needs a container");
		}
		return DockerPath.of("containers", container, "logs")
			.with("stdout", 1)
			.with("stderr", 1)
			.with("timestamps", 1)
			.with("follow", path.parameter("follow"))
			.with("tail", path.parameter("tail"))
			.with("until", path.parameter("until"))
			.with("since", this.position.isBegun() ? this.position.since() : path.parameter("since"));
	}

}
