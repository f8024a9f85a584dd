package com.deblox.dockermod.released;

import java.util.Base64;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.util.function.ThrowingFunction;
import org.springframework.util.function.ThrowingSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Something that a release wrote, with the values that it stands for.
 *
 * @param origin the file and line of the sample
 * @param json the content of that line
 * @param isInput whether it is an input for the next release, which can lack its outputs
 * @param recording the receiver of its outputs, or {@code null} if they are compared
 */
public record Sample(String origin, ObjectNode json, boolean isInput, @Nullable Recording recording) {

	/**
	 * The fields that are gone without harm: the release writes them, and never reads
	 * them.
	 */
	private static final Set<String> RETIRED = Set.of("fields/dockermod.node/checksRights",
			"fields/dockermod.container/ownerVerified");

	public String written() {
		return text("written");
	}

	public String text(String field) {
		JsonNode value = this.json.required(field);
		return value.isString() ? value.stringValue() : value.toString();
	}

	public byte[] bytes(String field) {
		return Base64.getDecoder().decode(text(field));
	}

	/**
	 * Records an output that {@link #assertKept} cannot compare, as a random one. It does
	 * nothing to a released sample.
	 * @param today supplies a text, JSON or bytes
	 */
	public void pin(String field, ThrowingSupplier<Object> today) {
		if (!isOpen(field)) {
			return;
		}
		Object value = today.get();
		String text = (value instanceof byte[] bytes) ? Base64.getEncoder().encodeToString(bytes) : value.toString();
		boolean isJson = this.json.has(field) ? !this.json.path(field).isString() : text.matches("[{\\[].*");
		this.json.set(field, isJson ? JsonMapper.shared().readTree(text) : StringNode.valueOf(text));
		if (this.recording != null) {
			this.recording.save(this, field);
		}
	}

	private boolean isOpen(String field) {
		return this.recording != null || (this.isInput && !this.json.has(field));
	}

	/** Reads the sample, and asserts that the result has the released values. */
	public <T> T read(ThrowingFunction<String, T> reader) {
		T value = reader.apply(written(),
				(message, ex) -> new IllegalStateException(this.origin + " is no longer readable: " + message, ex));
		assertKept("values", FieldValues.of(value).toString());
		return value;
	}

	public void assertWritten(String today) {
		assertKept("written", today);
	}

	/**
	 * Asserts that today's text equals a field of the sample. JSON objects may have more
	 * fields, because released readers ignore them.
	 */
	public void assertKept(String field, String today) {
		pin(field, () -> today);
		JsonNode released = this.json.required(field);
		assertKept(field, released,
				released.isString() ? StringNode.valueOf(today) : JsonMapper.shared().readTree(today));
	}

	private void assertKept(String path, JsonNode released, JsonNode today) {
		if (released.isObject() && today.isObject()) {
			released.forEachEntry((name, value) -> assertKept(path + "/" + name, value, today.path(name)));
		}
		else if (released.isArray() && today.isArray() && released.size() == today.size()) {
			for (int i = 0; i < released.size(); i++) {
				assertKept(path + "/" + i, released.path(i), today.path(i));
			}
		}
		else if (holdsObject(released) && holdsObject(today)) {
			assertKept(path, objects(released), objects(today));
		}
		else if (!RETIRED.contains(path)) {
			assertThat(today.toString()).as("%s, %s", this.origin, path).isEqualTo(released.toString());
		}
	}

	/**
	 * Like {@link #assertKept(String, String)}, for a JSON object with random or measured
	 * values. Of these, only the type counts.
	 */
	public void assertSimilar(String field, String today, String... varying) {
		pin(field, () -> today);
		JsonNode released = this.json.required(field);
		ObjectNode object = JsonMapper.shared().readValue(today, ObjectNode.class);
		for (String name : varying) {
			if (object.path(name).getNodeType() == released.required(name).getNodeType()) {
				object.set(name, released.required(name));
			}
		}
		assertKept(field, released, object);
	}

	private static boolean holdsObject(JsonNode text) {
		return text.stringValue("").startsWith("{\"");
	}

	/** Parses a label or a file, which has one JSON object a line. */
	private static JsonNode objects(JsonNode text) {
		return JsonMapper.shared().readTree(text.stringValue().lines().collect(Collectors.joining(",", "[", "]")));
	}

}
