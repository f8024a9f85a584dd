package com.deblox.dockermod.base.capacity;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures text as JSON, without writing it. A limit on the text itself is not enough,
 * because JSON needs up to six bytes for one character.
 */
public final class JsonSize {

	/** An entry of a list or an object needs memory, however short it is. */
	private static final int ENTRY = 32;

	private static final int ESCAPED = 6;

	private static final int MOST_VALUES = 10_000;

	private JsonSize() {
	}

	/** Returns the number of characters that a node writes for one character. */
	public static int of(char character) {
		return switch (character) {
			case '"', '\\', '\n', '\r', '\t' -> 2;
			default -> (character < ' ') ? ESCAPED : 1;
		};
	}

	/**
	 * Returns the bytes that a daemon writes for the texts in a value, and 32 more for
	 * each entry of a list or an object.
	 */
	public static long of(JsonNode value) {
		if (value.isString()) {
			return ofDaemon(value.stringValue());
		}
		return (long) ENTRY * value.size() + value.propertyNames().stream().mapToLong(JsonSize::ofDaemon).sum()
				+ value.valueStream().mapToLong(JsonSize::of).sum();
	}

	/**
	 * Checks the body of a user before it becomes a tree, which needs about 100 bytes for
	 * a value of two. What is not JSON passes, and its reader refuses it.
	 * @throws EngineException {@code TOO_LARGE} if it has too many values
	 */
	public static void checkValues(byte[] body) {
		if (body.length <= MOST_VALUES) {
			return;
		}
		int values = 0;
		try (JsonParser parser = JsonMapper.shared().createParser(body)) {
			for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
				values += (token.isScalarValue() || token.isStructStart()) ? 1 : 0;
				if (values > MOST_VALUES) {
					throw new EngineException(ErrorCode.TOO_LARGE, null,
							"The body has more than " + MOST_VALUES + " values, the most for a user: send fewer");
				}
			}
		}
		catch (JacksonException ex) {
			// no reader gets further than this
		}
	}

	private static long ofDaemon(String text) {
		long bytes = 0;
		for (int i = 0; i < text.length(); i++) {
			char character = text.charAt(i);
			bytes += switch (character) {
				case '<', '>', '&', '\u2028', '\u2029' -> ESCAPED;
				default -> (character < 0x80) ? of(character) : 3;
			};
		}
		return bytes;
	}

}
