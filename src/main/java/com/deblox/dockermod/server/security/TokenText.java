package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.bytes.SavedText;

/**
 * Reads tokens as people save and paste them: in UTF-8 or UTF-16, with a byte-order mark,
 * in quotes, or as the line of a header.
 */
public final class TokenText {

	private static final int MAX_FILE = 1024 * 1024;

	private static final String BLANK = "\\s\\p{Z}\\p{Cf}";

	private static final Pattern AROUND = Pattern.compile("^[" + BLANK + "]+|(?<![" + BLANK + "])[" + BLANK + "]+$");

	private static final Pattern QUOTED = Pattern.compile("[\"'`\u2018\u201c\u201e](.+)[\"'`\u2019\u201c\u201d]");

	private static final Pattern INTRODUCED = Pattern
		.compile("(?i)(?:(?:Authorization:\\s*)?Bearer\\s|(?:export\\s+)?DOCKERMOD_TOKEN=)(.+)");

	/** As in {@code "Authorization: Bearer 'token'"}. */
	private static final int MOST_LAYERS = 4;

	private TokenText() {
	}

	/**
	 * Reads a file with tokens.
	 * @return its text, without a byte-order mark
	 * @throws IOException with a message that says in a few words what is wrong
	 */
	public static String read(Path file) throws IOException {
		byte[] bytes;
		try (InputStream in = Files.newInputStream(file)) {
			bytes = in.readNBytes(MAX_FILE + 1);
		}
		catch (IOException ex) {
			throw new IOException((ex instanceof NoSuchFileException) ? "which does not exist" : "which cannot be read",
					ex);
		}
		if (bytes.length > MAX_FILE) {
			throw new IOException("which is larger than 1 MB");
		}
		try {
			String text = SavedText.decode(bytes).replace("\ufeff", "");
			if (text.isBlank()) {
				throw new IOException("which is empty");
			}
			return text;
		}
		catch (CharacterCodingException ex) {
			throw new IOException("which is not UTF-8 text", ex);
		}
	}

	/**
	 * Splits the text of a file.
	 * @return its lines, without empty ones and comments that begin with #
	 */
	public static List<String> lines(String text) {
		return text.lines()
			.map(String::strip)
			.filter((line) -> !bare(line).isEmpty() && !line.startsWith("#"))
			.toList();
	}

	/**
	 * Removes whitespace, quotes, and a header's or variable's name from around a token.
	 */
	public static String bare(String line) {
		String token = AROUND.matcher(line).replaceAll("");
		for (int i = 0; i < MOST_LAYERS; i++) {
			for (Pattern layer : List.of(QUOTED, INTRODUCED)) {
				Matcher inner = layer.matcher(token);
				token = inner.matches() ? AROUND.matcher(inner.group(1)).replaceAll("") : token;
			}
		}
		return token;
	}

}
