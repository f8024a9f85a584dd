package com.deblox.dockermod.base.capacity;

import java.util.concurrent.FutureTask;
import java.util.regex.PatternSyntaxException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ClientPatternTests {

	@ParameterizedTest
	@CsvSource(delimiter = ' ',
			value = { "\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3} from:10.0.0.7",
					"\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2} 2026-12-21T10:00:00Z",
					"[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12} id=123e4567-e89b-12d3-a456-426614174000",
					"(?i)error|warn(ing)? WARN" })
	void isInFindsWhatPeopleSearchFor(String expression, String text) {
		assertThat(ClientPattern.compile(expression).isIn(text)).isTrue();
		assertThat(ClientPattern.compile(expression).isIn("nothing")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "^(a+a+)+!$", "(a*)*b", "(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)"
			+ "(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)(?:|)b" })
	void isInWhenExpressionHasManyPathsEnds(String expression) {
		assertThat(ClientPattern.compile(expression).isIn("a".repeat(10_000) + "?")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "((a{100}){100}){100}", "(x{1000}){1000}", "(a" })
	void compileWhenExpressionIsWrongOrTooLargeThrows(String expression) {
		assertThatExceptionOfType(PatternSyntaxException.class).isThrownBy(() -> ClientPattern.compile(expression));
	}

	@ParameterizedTest
	@ValueSource(strings = { "a{300}\\Q\\E{300}", "a{300}(?i){300}", "(a{300})\\Q\\E{300}", "^{1000}^{900}" })
	void compileWhenRepetitionsAreHiddenOrTooDeepThrows(String expression) {
		assertThatExceptionOfType(PatternSyntaxException.class).isThrownBy(() -> ClientPattern.compile(expression))
			.withMessageContaining("too large");
	}

	@Test
	void compileWhenSearchWouldKeepMegabytesOfCapturesThrows() {
		assertThatExceptionOfType(PatternSyntaxException.class)
			.isThrownBy(() -> ClientPattern.compile("(.)".repeat(300) + ".{1000}"));
	}

	@ParameterizedTest
	@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
	@ValueSource(strings = { "(?i)\\x{1c80}", "(?i:[\\x{80}-\\x{ffff}])" })
	void compileWhenCaseCannotBeIgnoredThrows(String expression) {
		assertThatExceptionOfType(PatternSyntaxException.class).isThrownBy(() -> ClientPattern.compile(expression))
			.withMessageContaining("U+1C80");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a.{0,500}b.{0,500}c.{0,500}", "(\\w+ ?){1,100}", "(?:a?){1000}", "(?i)[а-я\\pL]+",
			"(?i)[\\t-\\x{10ffff}]", "(?i:A)|\\x{1c80}", "(?i)A(?-i:[\\x{80}-\\x{ffff}])?", "a|[^x]{1000}" })
	void isInWhenExpressionIsNearALimitWorksWithTheStackOfANode(String expression) throws Exception {
		FutureTask<Boolean> search = new FutureTask<>(() -> ClientPattern.compile(expression).isIn("abc"));
		Thread.ofPlatform().stackSize(512 * 1024L).start(search);
		assertThat(search.get()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "ERROR.{0,700}refused", "ERROR.{0,1000}.{0,1000}refused" })
	void compileDoesNotDependOnTheStackOfTheCaller(String expression) throws Exception {
		FutureTask<ClientPattern> compilation = new FutureTask<>(() -> ClientPattern.compile(expression));
		Thread.ofPlatform().stackSize(160 * 1024L).start(compilation);
		assertThat(compilation.get().isIn("ERROR: connection refused")).isTrue();
	}

	@Test
	void compileWhenExpressionLooksAheadThrows() {
		assertThatExceptionOfType(PatternSyntaxException.class).isThrownBy(() -> ClientPattern.compile("a(?!b)"))
			.withMessageContaining("(?!");
	}

}
