package com.deblox.dockermod.features.updates;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.core.recreation.SpecValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values of a container of which the node cannot tell whether the client set them or
 * the image did. If a new image has other values, the container keeps its current ones.
 *
 * @param open the values that are still ambiguous, in the form of a create spec
 * @param kept the values that the container keeps although its new image has others
 */
record AmbiguousValues(ObjectNode open, Map<SpecValue, JsonNode> kept) {

	/**
	 * Resolves the ambiguous values for a new image.
	 * @param doubts the ambiguous values
	 * @param spec gets the values that the image would change
	 * @param image the new image, as inspected
	 */
	static AmbiguousValues settle(JsonNode doubts, ObjectNode spec, ImageDetails image) {
		AmbiguousValues result = new AmbiguousValues(JsonNodeFactory.instance.objectNode(), new LinkedHashMap<>());
		Map<SpecValue, JsonNode> chosen = SpecValue.ofImageIn(spec);
		Map<SpecValue, JsonNode> ofImage = SpecValue.ofImageIn(image.config());
		ofImage.putIfAbsent(SpecValue.ENTRYPOINT, SpecValue.noEntrypoint());
		SpecValue.ofImageIn(doubts).forEach((setting, value) -> {
			if (!chosen.getOrDefault(setting, value).equals(value)) {
				return;
			}
			setting.remove(spec);
			// Docker ignores the image's command if the spec has an entrypoint.
			boolean isInherited = !setting.equals(SpecValue.CMD) || !spec.has(SpecValue.ENTRYPOINT.field());
			if (isInherited && value.equals(ofImage.get(setting))) {
				setting.add(value, result.open);
				return;
			}
			setting.add(value, spec);
			if (ofImage.containsKey(setting) || !chosen.containsKey(setting)) {
				result.kept.put(setting, value);
			}
		});
		return result;
	}

	/**
	 * Returns a warning about the kept values that a spec still has, or an empty string.
	 */
	String describe(String name, JsonNode spec) {
		Map<SpecValue, JsonNode> values = SpecValue.ofImageIn(spec);
		List<SpecValue> settings = this.kept.keySet()
			.stream()
			.filter((setting) -> Objects.equals(this.kept.get(setting), values.get(setting)))
			.toList();
		return settings.isEmpty() ? ""
				: "No node saw which of its values " + name + " got from its old image, so it keeps these, although "
						+ "the new image has others: " + SpecValue.list(settings)
						+ ". To get those of the image, create it again, or remove them as in --spec '{\"Cmd\": null}'";
	}

}
