package com.deblox.dockermod.frontends.actions;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.server.rest.MessageField;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Times in messages. Clients send Unix time in seconds, or RFC 3339. The daemon accepts
 * Unix time.
 */
final class Timestamps {

	private static final String ALLOWED = "Unix time in seconds, as in 1416312239, or RFC 3339, as in "
			+ "\"2014-11-18T12:03:59Z\"";

	private static final BigDecimal LATEST = BigDecimal.valueOf(253_402_300_799L);

	private static final int MAX_LENGTH = 40;

	private Timestamps() {
	}

	static MessageField field(String name) {
		return new MessageField(name, false, ALLOWED, (value) -> toUnixTime(value) != null);
	}

	/**
	 * Returns the seconds with their fraction, or {@code null} if the value is not a
	 * time.
	 */
	static @Nullable String toUnixTime(JsonNode value) {
		if (value.isNumber()) {
			return seconds(value.numberValue().toString());
		}
		if (!value.isString() || value.stringValue().length() > MAX_LENGTH) {
			return null;
		}
		String text = value.stringValue();
		try {
			Instant instant = OffsetDateTime.parse(text).toInstant();
			return seconds(DockerFormat.unixTime(instant));
		}
		catch (DateTimeException ex) {
			return seconds(text);
		}
	}

	private static @Nullable String seconds(String text) {
		try {
			BigDecimal seconds = new BigDecimal(text);
			// compares first: a number with a huge exponent would have a huge text
			boolean valid = seconds.scale() <= 9 && seconds.signum() >= 0 && seconds.compareTo(LATEST) <= 0;
			return valid ? seconds.toPlainString() : null;
		}
		catch (NumberFormatException ex) {
			return null;
		}
	}

}
