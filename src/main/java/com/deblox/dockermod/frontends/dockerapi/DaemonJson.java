package com.deblox.dockermod.frontends.dockerapi;

import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the JSON of daemons and their clients as trees. Numbers, the order of
 * keys, and unknown fields do not change.
 */
final class DaemonJson {

	private static final JsonMapper JSON = JsonMapper.builder()
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
		.build();

	private DaemonJson() {
	}

	/** Throws a {@link JacksonException} if the bytes are not JSON. */
	static JsonNode read(byte[] json) {
		return JSON.readTree(json);
	}

	static JsonNode read(String json) {
		return JSON.readTree(json);
	}

	static byte[] write(JsonNode tree) {
		return JSON.writeValueAsBytes(tree);
	}

	/** The body: a missing node if there is none, {@code null} if it is not JSON. */
	static @Nullable JsonNode readBody(EngineRequest request) {
		byte[] body = request.body();
		try {
			return (body != null) ? read(body) : JSON.missingNode();
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	/**
	 * Reads the body of a create request. The nodes add labels to it, so no daemon may
	 * get a spec that this class cannot read.
	 * @param kind the kind of object, for the error message
	 * @return the body, or a missing node if there is none
	 */
	static JsonNode readSpec(EngineRequest request, String kind) {
		JsonNode spec = readBody(request);
		if (spec == null) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The " + kind + "'s spec is not JSON");
		}
		return spec;
	}

	/**
	 * A parameter that is JSON: a missing node if there is none, or if it is invalid. The
	 * daemon reports the error then.
	 */
	static JsonNode readParameter(EngineRequest request, String name) {
		String value = request.path().parameter(name);
		try {
			return (value != null) ? read(value) : JSON.missingNode();
		}
		catch (JacksonException ex) {
			return JSON.missingNode();
		}
	}

	/** The values of a filter: an array, or an object in old clients. */
	static List<String> names(JsonNode filter) {
		return filter.isObject() ? List.copyOf(filter.propertyNames())
				: filter.valueStream().map((value) -> value.asString("")).toList();
	}

	/**
	 * Changes the object in a response. Other JSON stays as it is.
	 * @param response the response; is read and closed
	 * @return the response with the new body
	 * @throws EngineException if the body is too long, or not JSON
	 */
	static EngineResponse change(EngineResponse response, Consumer<ObjectNode> change) {
		try (response) {
			byte[] body = response.readBody();
			if (!(read(body) instanceof ObjectNode object)) {
				return response.withBody(body);
			}
			change.accept(object);
			return response.withBody(write(object));
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(response.node(), ex);
		}
	}

}
