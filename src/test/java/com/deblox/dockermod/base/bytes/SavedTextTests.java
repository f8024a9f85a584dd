package com.deblox.dockermod.base.bytes;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class SavedTextTests {

	@ParameterizedTest
	@CsvSource({ "UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true" })
	void decodeKeepsAllButTheMark(String charset, boolean hasMark) throws IOException {
		for (String text : new String[] { "", "a", "a: Müller\r\n" }) {
			assertThat(SavedText.decode(saved(text, charset, hasMark))).isEqualTo(text);
		}
	}

	@ParameterizedTest
	@CsvSource({ "Müller, windows-1252, false", "a, UTF-16LE, false", "a, UTF-16BE, false", "a, UTF-32LE, true" })
	void decodeWhenTheEncodingIsAnotherRefuses(String text, String charset, boolean hasMark) {
		assertThatExceptionOfType(CharacterCodingException.class)
			.isThrownBy(() -> SavedText.decode(saved(text, charset, hasMark)));
	}

	private static byte[] saved(String text, String charset, boolean hasMark) {
		return ((hasMark ? "\ufeff" : "") + text).getBytes(Charset.forName(charset));
	}

}
