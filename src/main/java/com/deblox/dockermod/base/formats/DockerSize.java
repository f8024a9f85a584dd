package com.deblox.dockermod.base.formats;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a size as Docker does, in powers of 1024. Spring's {@code DataSize} refuses
 * {@code 512m}, {@code 1.5GB} and {@code 1GiB}.
 */
public final class DockerSize {

	private static final Pattern SIZE = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,20})?) ?(?:([kmgt])i?)?b?");

	private static final long MOST = 1L << 50;

	private DockerSize() {
	}

	/** Returns the bytes, or -1 if the text is invalid. */
	public static long parse(String text) {
		Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
		if (!size.matches()) {
			return -1;
		}
		long unit = (size.group(2) == null) ? 1 : 1L << (10 * ("kmgt".indexOf(size.group(2)) + 1));
		return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(unit))
			.min(BigDecimal.valueOf(MOST))
			.longValue();
	}

}
