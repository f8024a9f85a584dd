package com.deblox.dockermod.base.settings;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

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

	/** The parser reports a trailing comma or a missing one only at the next token. */
	private static final String ADVICE = ": check that place and the line before it. JSON needs UTF-8 and straight double quotes, "
			+ "and allows no comments and no trailing commas";

	/** Keeps numbers as they are. */
	private static final ObjectReader JSON = JsonMapper.shared()
		.reader()
		.with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

	private final byte[] content;

	private final ObjectNode object;

	private JsonFile(Path file, ObjectReader reader) throws IOException {
		this.content = content(file);
		this.object = parse(this.content, reader);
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
		int line = 1;
		try (JsonParser parser = JSON.createParser(this.content)) {
			for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
				if (!token.isStructEnd() && parser.streamReadContext().pathAsPointer().equals(value)) {
					line = parser.currentTokenLocation().getLineNr();
				}
			}
		}
		return line;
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

	private static ObjectNode parse(byte[] content, ObjectReader reader) throws MalformedException {
		try (JsonParser parser = reader.createParser(content)) {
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
				throw new MalformedException("holds a number that is too large or too small: correct it");
			}
			throw notJson(ParserError.describe(ex) + ADVICE);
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
