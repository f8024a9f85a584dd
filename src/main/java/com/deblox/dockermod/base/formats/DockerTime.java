package com.deblox.dockermod.base.formats;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Parses a time as clients send it: Unix time in seconds, or RFC 3339.
 */
public final class DockerTime {

	private static final Pattern SECONDS = Pattern.compile("\\d{1,12}(\\.\\d{1,9})?");

	private DockerTime() {
	}

	/** Returns {@code null} if the text is no such time. */
	public static @Nullable Instant parse(String text) {
		try {
			return SECONDS.matcher(text).matches() ? Instant.EPOCH.plus(Duration.parse("PT" + text + "S"))
					: OffsetDateTime.parse(text).toInstant();
		}
		catch (DateTimeException ex) {
			return null;
		}
	}

}
