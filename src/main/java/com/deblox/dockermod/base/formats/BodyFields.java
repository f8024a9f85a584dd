package com.deblox.dockermod.base.formats;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Operation;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the body of a request as a daemon does, by the rules of Go's
 * <a href="https://pkg.go.dev/encoding/json#Unmarshal">encoding/json</a>: field names are
 * case-insensitive, and a repeated field is merged into its earlier value. The result has
 * each field once, in the spelling of the table {@code body-fields.txt}. So placement,
 * rights, limits and records see what the daemon will see.
 */
public final class BodyFields {

	private static final JsonMapper JSON = JsonMapper.builder()
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
		.build();

	private static final String CREATE = "POST /containers/create";

	private static final JsonNode NONE = MissingNode.getInstance();

	/** The fields of each type, by their folded names. */
	private static final Map<String, Map<String, Field>> TYPES = readTable();

	private final JsonParser parser;

	private boolean changed;

	private BodyFields(JsonParser parser) {
		this.parser = parser;
	}

	/**
	 * Normalizes the body of a request.
	 * @return the same bytes if they are normalized already, or if they are not JSON:
	 * whoever parses them reports the error
	 */
	public static byte[] normalize(Operation operation, byte[] body) {
		return TYPES.containsKey(operation.name()) ? normalize(operation.name(), body) : body;
	}

	/**
	 * Normalizes the spec of a container, or a merge patch for one. The argument does not
	 * change.
	 */
	public static ObjectNode normalizeSpec(ObjectNode spec) {
		return (ObjectNode) JSON.readTree(normalize(CREATE, JSON.writeValueAsBytes(spec)));
	}

	/**
	 * Finds the values in the spec of a container that a daemon refuses for their type,
	 * such as a number in quotes. Unknown fields can have any value.
	 */
	public static List<WrongValue> findWrongValues(ObjectNode spec) {
		return wrongValues(CREATE, spec, JsonPointer.empty()).toList();
	}

	private static Stream<WrongValue> wrongValues(String type, JsonNode value, JsonPointer place) {
		if (value.isArray()) {
			return IntStream.range(0, value.size())
				.boxed()
				.flatMap((index) -> wrongValues(type, value.get(index), place.appendIndex(index)));
		}
		if (value.isObject()) {
			return value.propertyStream().flatMap((entry) -> {
				String inner = typeOf(entry.getKey(), type);
				return (inner != null) ? wrongValues(inner, entry.getValue(), place.appendProperty(entry.getKey()))
						: Stream.empty();
			});
		}
		String advice = value.isNull() ? null : adviceFor(type, value);
		return (advice != null) ? Stream.of(new WrongValue(place, advice)) : Stream.empty();
	}

	private static @Nullable String typeOf(String name, String parent) {
		if (parent.startsWith("{")) {
			return parent.substring(1, parent.length() - 1);
		}
		Field field = TYPES.getOrDefault(parent, Map.of()).get(fold(name));
		return (field != null) ? field.type() : null;
	}

	private static @Nullable String adviceFor(String type, JsonNode value) {
		return switch (type) {
			case "number" -> value.isIntegralNumber() ? null
					: (value.isString() && value.stringValue().matches("-?\\d+")) ? "a number in quotes: remove them"
							: "no whole number: write one, without quotes, unit or decimal point";
			case "flag" -> value.isBoolean() ? null : "neither true nor false: write one of them, without quotes";
			case "" -> value.isString() ? null : "a value without quotes where a string belongs: put it in quotes";
			default -> "a single value where an object belongs: write it with { and }";
		};
	}

	private static byte[] normalize(String type, byte[] body) {
		try (JsonParser parser = JSON.createParser(body)) {
			if (parser.nextToken() != JsonToken.START_OBJECT) {
				return body;
			}
			BodyFields reader = new BodyFields(parser);
			JsonNode normal = reader.read(type, NONE);
			return (reader.changed && parser.nextToken() == null) ? JSON.writeValueAsBytes(normal) : body;
		}
		catch (JacksonException ex) {
			return body;
		}
	}

	private JsonNode read(String type, JsonNode earlier) {
		if (this.parser.hasToken(JsonToken.START_OBJECT)) {
			return readObject(type, (earlier instanceof ObjectNode object) ? object : JSON.createObjectNode());
		}
		if (this.parser.hasToken(JsonToken.START_ARRAY)) {
			ArrayNode list = JSON.createArrayNode();
			while (this.parser.nextToken() != JsonToken.END_ARRAY) {
				list.add(read(type, earlier.path(list.size())));
			}
			return list;
		}
		if (this.parser.hasToken(JsonToken.VALUE_NULL)) {
			return earlier.isValueNode() ? earlier : JSON.nullNode();
		}
		return this.parser.readValueAsTree();
	}

	private ObjectNode readObject(String type, ObjectNode object) {
		Map<String, Field> fields = TYPES.getOrDefault(type, Map.of());
		String entryType = type.startsWith("{") ? type.substring(1, type.length() - 1) : "";
		for (String sent = this.parser.nextName(); sent != null; sent = this.parser.nextName()) {
			this.parser.nextToken();
			Field field = fields.isEmpty() ? null : fields.get(fold(sent));
			String name = (field != null) ? field.name() : sent;
			this.changed |= object.has(name) || !name.equals(sent);
			object.set(name, (field != null) ? read(field.type(), object.path(name)) : read(entryType, NONE));
		}
		return object;
	}

	/** In Go, the long s and the Kelvin sign are cases of s and k. */
	private static String fold(String name) {
		return name.replace('\u017f', 's').toLowerCase(Locale.ROOT);
	}

	private static Map<String, Map<String, Field>> readTable() {
		try (InputStream table = Objects.requireNonNull(BodyFields.class.getResourceAsStream("/body-fields.txt"))) {
			Map<String, Map<String, Field>> types = new HashMap<>();
			new String(table.readAllBytes(), StandardCharsets.UTF_8).lines()
				.filter((line) -> !line.isEmpty() && line.charAt(0) != '#')
				.forEach((line) -> addRow(line.split(" *\\| ", -1), types));
			return types;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void addRow(String[] columns, Map<String, Map<String, Field>> types) {
		Map<String, Field> fields = types.computeIfAbsent(columns[0], (type) -> new HashMap<>());
		for (String word : columns[1].split(" ", -1)) {
			String[] parts = word.split(":", -1);
			if (word.startsWith("+")) {
				fields.putAll(Objects.requireNonNull(types.get(word.substring(1)), word));
			}
			else {
				fields.put(fold(parts[0]), new Field(parts[0], (parts.length > 1) ? parts[1] : ""));
			}
		}
	}

	/**
	 * A value of the wrong type.
	 *
	 * @param advice what it is, and how to fix it
	 */
	public record WrongValue(JsonPointer place, String advice) {
	}

	private record Field(String name, String type) {
	}

}
