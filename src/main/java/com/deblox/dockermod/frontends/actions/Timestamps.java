package com.deblox.dockermod.frontends.actions;

import java.math.BigDecimal;
import java.time.Instant;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.DockerTime;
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

	/** The end of the year 9999. */
	private static final long LATEST = 253_402_300_799L;

	/** A number with a huge exponent would have a huge text. */
	private static final int MAX_SCALE = 12;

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
		Instant time = DockerTime.parse(textOf(value));
		return (time != null && time.getEpochSecond() >= 0 && time.getEpochSecond() <= LATEST)
				? DockerFormat.unixTime(time) : null;
	}

	private static String textOf(JsonNode value) {
		return value.decimalValueOpt()
			.filter((number) -> number.scale() >= -MAX_SCALE && number.scale() <= MAX_SCALE)
			.map(BigDecimal::toPlainString)
			.orElseGet(() -> value.stringValue(""));
	}

}
