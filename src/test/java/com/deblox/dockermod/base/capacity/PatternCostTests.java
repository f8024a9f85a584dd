package com.deblox.dockermod.base.capacity;

import java.lang.reflect.Method;
import java.util.regex.PatternSyntaxException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class PatternCostTests {

	/** RE2/J mixes its own tables with those of Java, so an upgrade can add some. */
	@Test
	void ofRefusesEachCharacterWhoseCasesDoNotLeadBackToIt() throws ReflectiveOperationException {
		Method fold = Class.forName("com.google.re2j.Unicode").getDeclaredMethod("simpleFold", int.class);
		fold.setAccessible(true);
		for (int character = 0; character <= Character.MAX_CODE_POINT; character++) {
			int other = (int) fold.invoke(null, character);
			for (int i = 0; i < 8 && other != character; i++) {
				other = (int) fold.invoke(null, other);
			}
			if (other != character) {
				String expression = "(?i)\\x{%x}".formatted(character);
				assertThatExceptionOfType(PatternSyntaxException.class).as(expression)
					.isThrownBy(() -> PatternCost.of(expression));
			}
		}
	}

}
