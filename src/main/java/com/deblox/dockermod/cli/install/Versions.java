package com.deblox.dockermod.cli.install;

import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the versions of DockerMod, Docker and their packages.
 */
final class Versions {

	private static final Pattern VERSION = Pattern.compile("(?:\\d+:|v)?(\\d{1,9}(?:\\.\\d{1,9})*)(.*)");

	/** As for apt, {@code 2.0.0~TIME} comes before {@code 2.0.0}. */
	static final Comparator<String> ORDER = Comparator.<String, int[]>comparing(Versions::numbers, Arrays::compare)
		.thenComparing((version) -> !version.contains("~"))
		.thenComparing(Comparator.naturalOrder());

	private Versions() {
	}

	/** A missing version is below all others. */
	static boolean isAtLeast(String version, String minimum) {
		return Arrays.compare(numbers(version), numbers(minimum)) >= 0;
	}

	private static int[] numbers(String version) {
		Matcher parts = VERSION.matcher(version);
		return parts.matches() ? Stream.of(parts.group(1).split("\\.", -1)).mapToInt(Integer::parseInt).toArray()
				: new int[0];
	}

}
