package com.deblox.dockermod.cli.output;

import java.util.List;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the JSON of a node, and prints JSON for scripts.
 */
public final class CliJson {

	private static final JsonFactory PARSERS = new JsonFactory();

	private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

	private CliJson() {
	}

	/** Reads a body. An empty one becomes an empty object. */
	public static JsonNode read(byte[] bytes) {
		return (bytes.length > 0) ? read(PARSERS.createParser(ObjectReadContext.empty(), bytes)) : NODES.objectNode();
	}

	public static JsonNode read(String text) {
		return read(PARSERS.createParser(ObjectReadContext.empty(), text));
	}

	/** To create a {@link JsonMapper} for this would cost a tenth of a command's time. */
	private static JsonNode read(JsonParser parser) {
		try (parser) {
			if (parser.nextToken() == null) {
				return NODES.missingNode();
			}
			JsonNode value = value(parser);
			if (parser.nextToken() != null) {
				throw new StreamReadException(parser, "Other text follows the JSON value");
			}
			return value;
		}
	}

	/** The parser limits the depth, and fails if the text ends too early. */
	private static JsonNode value(JsonParser parser) {
		return switch (parser.currentToken()) {
			case START_OBJECT -> object(parser);
			case START_ARRAY -> array(parser);
			case VALUE_STRING -> NODES.stringNode(parser.getString());
			case VALUE_NUMBER_INT -> switch (parser.getNumberType()) {
				case INT -> NODES.numberNode(parser.getIntValue());
				case LONG -> NODES.numberNode(parser.getLongValue());
				default -> NODES.numberNode(parser.getBigIntegerValue());
			};
			case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
			case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
			default -> NODES.nullNode();
		};
	}

	private static JsonNode object(JsonParser parser) {
		ObjectNode object = NODES.objectNode();
		for (String name = parser.nextName(); name != null; name = parser.nextName()) {
			parser.nextToken();
			object.set(name, value(parser));
		}
		return object;
	}

	private static JsonNode array(JsonParser parser) {
		ArrayNode array = NODES.arrayNode();
		while (parser.nextToken() != JsonToken.END_ARRAY) {
			array.add(value(parser));
		}
		return array;
	}

	/**
	 * Reads a field for a terminal, with control characters replaced: the output of a
	 * container must not move the cursor.
	 */
	public static String text(JsonNode object, String field) {
		return printable(object.path(field));
	}

	/** Reads an array of texts for a terminal. */
	public static List<String> texts(JsonNode object, String field) {
		return object.path(field).valueStream().map(CliJson::printable).toList();
	}

	private static String printable(JsonNode value) {
		return printable(value.asString(""));
	}

	public static String printable(String text) {
		return text.replaceAll("[\\p{Cc}&&[^\\n\\t]]", "?");
	}

	/** Replaces the control characters in all texts, for a typed view of the JSON. */
	public static JsonNode printableCopy(JsonNode json) {
		if (json.isObject()) {
			ObjectNode copy = NODES.objectNode();
			json.forEachEntry((name, value) -> copy.set(name, printableCopy(value)));
			return copy;
		}
		if (json.isArray()) {
			return NODES.arrayNode().addAll(json.valueStream().map(CliJson::printableCopy).toList());
		}
		return json.isString() ? NODES.stringNode(printable(json)) : json;
	}

	public static String pretty(JsonNode json) {
		return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(json);
	}

}
