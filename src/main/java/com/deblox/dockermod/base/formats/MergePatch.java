package com.deblox.dockermod.base.formats;

import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A <a href="https://www.rfc-editor.org/rfc/rfc7396">JSON merge patch</a>.
 */
public final class MergePatch {

	private MergePatch() {
	}

	/**
	 * Applies a patch.
	 * @param patch the patch: {@code null} in it removes a member
	 * @param target the object, which changes
	 */
	public static void apply(ObjectNode patch, ObjectNode target) {
		for (Map.Entry<String, JsonNode> change : patch.properties()) {
			String name = change.getKey();
			if (change.getValue().isNull()) {
				target.remove(name);
			}
			else if (change.getValue() instanceof ObjectNode inner) {
				apply(inner, (target.get(name) instanceof ObjectNode existing) ? existing : target.putObject(name));
			}
			else {
				target.set(name, change.getValue());
			}
		}
	}

}
