package com.deblox.dockermod.base.capacity;

import java.util.List;
import java.util.regex.PatternSyntaxException;

import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An expression is refused, or RE2/J compiles it to no more instructions than
 * {@link PatternCost} has measured.
 */
class PatternFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		String expression = text(input);
		ClientPattern pattern;
		try {
			pattern = ClientPattern.compile(expression);
		}
		catch (PatternSyntaxException ex) {
			assertThat(ex.getDescription()).isNotEmpty();
			return false;
		}
		assertThat(PatternCost.of(expression).instructions()).isBetween((long) pattern.size(),
				(long) PatternCost.MAX_INSTRUCTIONS);
		assertThat(pattern.weight()).isLessThanOrEqualTo(ClientPattern.MAX_WEIGHT);
		pattern.isIn("abK " + Character.toString(0x1c80));
		return true;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("", "a|ab", "(a(b|)*)+", "(?i:K[a-z]\\pL)", "(?:(?:a?){1,5}\\b){1,5}", "[^]a[:alpha:]\\d-]{2,30}",
				"^(?P<n>\\Qa)\\E){3}$", "(?i)[\\x{100}-\\x{200}]*?");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("a", "ab", "K", ".", "😀", "\n", "|", "(", ")", "()", "(?:", "(?i)", "(?-i)", "(?)", "(?<n>", "[",
				"[^", "]", "-", "[:alpha:]", "[:", ":]", "\\", "\\Q", "\\E", "\\Q\\E", "^", "$", "\\b", "\\d", "\\pL",
				"\\p{Greek}", "\\x41", "\\x{100}", "\\x{2000}", "\\x{01c80}", Character.toString(0x1c88), "\\x{10ffff}",
				"\\0", "\\101", "\\t", "*", "+", "?", "{0}", "{0,}", "{3}", "{2,}", "{0,7}", "{2,30}", "{300}", "{03}",
				"{,3}", "{", "}");
	}

	@Override
	protected int mutations() {
		return 10_000;
	}

}
