package com.deblox.dockermod.core.routing;

import java.util.List;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.BodyFields;
import com.deblox.dockermod.fuzz.FuzzTarget;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@link JsonSlice} finds the same values as Jackson. {@link BodyFields} leaves no field
 * twice in a body, and nothing for a second pass to change.
 */
class JsonFuzzTarget extends FuzzTarget {

	private static final Operation CREATE = Requests.post("containers", "create").operation();

	@Override
	protected boolean check(byte[] input) {
		byte[] normal = BodyFields.normalize(CREATE, input);
		assertThat(BodyFields.normalize(CREATE, normal)).isEqualTo(normal);
		JsonNode tree = read(() -> JsonMapper.shared().readTree(input));
		if (tree != null && tree.isObject()) {
			JsonNode spec = JsonMapper.shared()
				.reader()
				.with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
				.readTree(normal);
			assertThat(spec.propertyNames()).filteredOn((name) -> name.matches("(?i)HostConfig"))
				.isSubsetOf("HostConfig");
		}
		JsonNode sliced = read(() -> rebuild(JsonSlice.of(input)));
		// a daemon writes UTF-8 without a byte-order mark, and Jackson reads more
		if (tree != null && tree.equals(read(() -> JsonMapper.shared().readTree(text(input))))
				&& !tree.isMissingNode()) {
			assertThat(sliced).isEqualTo(tree);
		}
		return sliced != null;
	}

	private static JsonNode rebuild(JsonSlice slice) {
		if (slice.isObject()) {
			ObjectNode object = JsonMapper.shared().createObjectNode();
			slice.members((name, value) -> object.set(name, rebuild(value)));
			return object;
		}
		return slice.isArray()
				? JsonMapper.shared()
					.createArrayNode()
					.addAll(slice.items().stream().map(JsonFuzzTarget::rebuild).toList())
				: JsonMapper.shared().readTree(slice.bytes());
	}

	private static @Nullable JsonNode read(Supplier<JsonNode> parser) {
		try {
			return parser.get();
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	@Override
	protected List<byte[]> samples() {
		return utf8(
				"{\"image\":\"a\",\"Image\":null,\"hostconfig\":{\"Binds\":[\"a\"],\"init\":true},\"HostConfig\":{\"Memory\":1.0}}",
				"[{\"Id\":\"a\", \"Labels\":{\"a\\\"]\":\"}\\\\\"},\"Ports\":[ ],\"Created\":-1e3}]");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("\"", "\\", "\\\"", "\\u0041", "\\ud800", "{}", "[]", "[", "]", "}", ",", ":", " ", "null", "1e9",
				"9", "ſ", "\"env\":[],");
	}

}
