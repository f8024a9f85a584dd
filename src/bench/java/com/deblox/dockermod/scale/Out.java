package com.deblox.dockermod.scale;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Prints the results.
 */
final class Out {

	private static final PrintStream OUT = System.out;

	private static final double BEGIN = Time.now();

	private Out() {
	}

	static void line(String text) {
		OUT.println(text);
	}

	static void progress(String text) {
		line(String.format(Locale.ROOT, "%4.0f s  %s", Time.now() - BEGIN, text));
	}

	static void row(String name, List<String> cells) {
		line("%-52s".formatted(name) + cells.stream().map("%10s"::formatted).collect(Collectors.joining()));
	}

	static void figures(String name, double... values) {
		row(name, Arrays.stream(values).mapToObj(Out::number).toList());
	}

	/** Keeps whole numbers, and three digits of a fraction. */
	static String number(double value) {
		if (!Double.isFinite(value)) {
			return "-";
		}
		return (Math.abs(value) >= 100) ? Long.toString(Math.round(value))
				: BigDecimal.valueOf(Math.round(value * 1e4), 4)
					.round(new MathContext(3))
					.stripTrailingZeros()
					.toPlainString();
	}

}
