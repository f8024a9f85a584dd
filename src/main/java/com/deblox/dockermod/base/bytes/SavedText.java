package com.deblox.dockermod.base.bytes;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;

import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes a file that a person has saved: in UTF-8, or in UTF-16 with a byte order mark,
 * as Windows PowerShell writes it.
 */
public final class SavedText {

	private SavedText() {
	}

	/**
	 * Returns the text without its byte order mark.
	 * @throws CharacterCodingException if the bytes are no such text
	 */
	public static String decode(byte[] bytes) throws IOException {
		try (Reader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
			String text = reader.readAllAsString();
			if (text.indexOf(0) >= 0) {
				throw new CharacterCodingException();
			}
			return text;
		}
	}

}
