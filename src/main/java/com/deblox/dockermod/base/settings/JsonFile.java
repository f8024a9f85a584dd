package com.deblox.dockermod.base.settings;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A file with a JSON object that a person has written, in UTF-8, UTF-16 or UTF-32, with
 * or without a byte order mark. An error names the line and the cause, and never shows
 * the content, which can have passwords.
 */
public final class JsonFile {

	private static final int LIMIT = 1024 * 1024;

	/** The start of a file in UTF-32 is also valid UTF-16, so the order matters. */
	private static final List<Charset> WIDE = List.of(StandardCharsets.UTF_32LE, StandardCharsets.UTF_32BE,
			StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

	/** Keeps numbers as they are. */
	private static final ObjectReader JSON = JsonMapper.shared()
		.reader()
		.with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

	private final String text;

	private final ObjectNode object;

	private JsonFile(Path file, ObjectReader reader) throws IOException {
		this.text = decode(content(file));
		this.object = parse(this.text, reader);
	}

	/**
	 * Reads a file in which an object has each field once.
	 * @throws MalformedException if it has no JSON object
	 */
	public static JsonFile read(Path file) throws IOException {
		return new JsonFile(file, JSON.with(StreamReadFeature.STRICT_DUPLICATE_DETECTION));
	}

	/**
	 * Reads a file that docker reads, too, so a field can be repeated. The last one
	 * counts.
	 * @throws MalformedException if it has no JSON object
	 */
	public static JsonFile readWithDuplicates(Path file) throws IOException {
		return new JsonFile(file, JSON);
	}

	public ObjectNode object() {
		return this.object;
	}

	/** Returns the line of a value, for an error about it. */
	public int lineOf(JsonPointer value) {
		long offset = 0;
		try (JsonParser parser = JSON.createParser(this.text.toCharArray())) {
			for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
				if (!token.isStructEnd() && parser.streamReadContext().pathAsPointer().equals(value)) {
					offset = parser.currentTokenLocation().getCharOffset();
				}
			}
		}
		return JsonMistakes.lineAt(this.text, (int) offset);
	}

	private static byte[] content(Path file) throws IOException {
		try (InputStream in = Files.newInputStream(file)) {
			byte[] content = in.readNBytes(LIMIT + 1);
			if (content.length > LIMIT) {
				throw new MalformedException("is longer than " + LIMIT + " bytes, the maximum");
			}
			return content;
		}
	}

	private static String decode(byte[] content) throws MalformedException {
		Charset charset = WIDE.stream()
			.filter((wide) -> new String(content, 0, Math.min(content.length, 8), wide).matches("(?s)[\\ufeff\\t-~].*"))
			.findFirst()
			.orElse(StandardCharsets.UTF_8);
		CharBuffer decoded = CharBuffer.allocate(content.length);
		boolean isWrong = charset.newDecoder().decode(ByteBuffer.wrap(content), decoded, true).isError();
		String text = decoded.flip().toString();
		if (isWrong) {
			throw notJson("line " + JsonMistakes.lineAt(text, text.length())
					+ " has a character in another encoding: save the file as UTF-8");
		}
		return text.startsWith("\ufeff") ? text.substring(1) : text;
	}

	private static ObjectNode parse(String text, ObjectReader reader) throws MalformedException {
		try (JsonParser parser = reader.createParser(text.toCharArray())) {
			return parse(text, reader, parser);
		}
	}

	/** The exceptions of the parser quote the file, so none of them becomes a cause. */
	private static ObjectNode parse(String text, ObjectReader reader, JsonParser parser) throws MalformedException {
		try {
			if (!(reader.readTree(parser) instanceof ObjectNode object)) {
				throw new MalformedException("is not a JSON object: put its fields between { and }");
			}
			if (parser.nextToken() != null) {
				throw notJson("line " + parser.currentTokenLocation().getLineNr()
						+ " has text after the end of the object: remove it, or check the brackets before it");
			}
			return object;
		}
		catch (JacksonException ex) {
			if (ex.getCause() instanceof NumberFormatException) {
				throw new MalformedException("holds a number that is too large or too small, in line "
						+ parser.currentTokenLocation().getLineNr() + ": correct it");
			}
			throw notJson(JsonMistakes.explain(text, ex, parser.currentLocation()));
		}
	}

	private static MalformedException notJson(String mistake) {
		return new MalformedException("is not JSON: " + mistake);
	}

	/**
	 * A file has no JSON object. The message continues after the file's name.
	 */
	public static final class MalformedException extends IOException {

		private static final long serialVersionUID = 1L;

		MalformedException(String message) {
			super(message);
		}

		@Override
		public String getMessage() {
			return String.valueOf(super.getMessage());
		}

	}

}
