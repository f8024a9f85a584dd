package com.deblox.dockermod.base.formats;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Reads a duration as Go writes it, such as {@code 1m30s}.
 */
public final class GoDuration {

	private static final Pattern DURATION = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(ns|us|µs|ms|s|m|h)");

	private static final Map<String, BigDecimal> NANOS = Map.of("ns", BigDecimal.ONE, "us", new BigDecimal("1e3"), "µs",
			new BigDecimal("1e3"), "ms", new BigDecimal("1e6"), "s", new BigDecimal("1e9"), "m", new BigDecimal("6e10"),
			"h", new BigDecimal("3.6e12"));

	private GoDuration() {
	}

	/** Returns {@code null} for any other text, and for a negative or too long time. */
	public static @Nullable Duration parse(String text) {
		Matcher matcher = DURATION.matcher(text);
		BigDecimal nanos = BigDecimal.ZERO;
		int end = 0;
		while (matcher.region(end, text.length()).lookingAt()) {
			nanos = nanos.add(new BigDecimal(matcher.group(1)).multiply(NANOS.get(matcher.group(2))));
			end = matcher.end();
		}
		return (end > 0 && end == text.length() && nanos.toBigInteger().bitLength() < Long.SIZE)
				? Duration.ofNanos(nanos.longValue()) : null;
	}

}
