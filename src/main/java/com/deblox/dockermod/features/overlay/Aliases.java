package com.deblox.dockermod.features.overlay;

import java.nio.charset.StandardCharsets;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.engine.EngineResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Hides the aliases of containers from the daemon. Its own name server would answer an
 * alias with the containers of its host only, and never ask ours. So the daemon stores
 * each alias with a suffix, which clients do not see.
 */
final class Aliases {

	/** Existing containers store this suffix, so it must never change. */
	static final String SUFFIX = ".dockermod-alias";

	private static final BytePattern IN_JSON = new BytePattern(SUFFIX + '"');

	private Aliases() {
	}

	/** Adds the suffix to the aliases in the spec of an endpoint. */
	static void hide(JsonNode endpoint) {
		if (endpoint.path("Aliases") instanceof ArrayNode aliases) {
			for (int i = 0; i < aliases.size(); i++) {
				aliases.set(i, show(aliases.get(i).asString("")) + SUFFIX);
			}
		}
	}

	static String show(String alias) {
		return alias.endsWith(SUFFIX) ? alias.substring(0, alias.length() - SUFFIX.length()) : alias;
	}

	/** Removes the suffix from an inspected container. */
	static EngineResponse show(EngineResponse inspected) {
		byte[] body = inspected.bodyInMemory();
		if (body == null || IN_JSON.find(body, 0, body.length) < 0) {
			return inspected;
		}
		return inspected.withBody(
				new String(body, StandardCharsets.UTF_8).replace(SUFFIX + '"', "\"").getBytes(StandardCharsets.UTF_8));
	}

}
