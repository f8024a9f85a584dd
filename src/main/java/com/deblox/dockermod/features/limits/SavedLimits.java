package com.deblox.dockermod.features.limits;

import java.util.Map;
import java.util.function.Consumer;

import com.deblox.dockermod.base.storage.ClusterState;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The limits in the backup of the cluster, as the settings below
 * {@code dockermod.limits}. A node cannot write its settings, so the command does that
 * before the node starts.
 */
record SavedLimits(LimitsProperties properties) implements ClusterState {

	@Override
	public String name() {
		return "limits";
	}

	@Override
	public JsonNode save() {
		ObjectNode saved = JsonMapper.shared().valueToTree(this.properties.general());
		Map.of("users", this.properties.users(), "groups", this.properties.groups())
			.forEach((kind, owners) -> owners.forEach(
					(name, limits) -> limits.forEach(saved.withObjectProperty(kind).putObject("[" + name + "]")::put)));
		return saved;
	}

	@Override
	public void restore(JsonNode saved, Consumer<String> lacks) {
		if (!saved.equals(save())) {
			lacks.accept("This node has other limits than the backup: write 'dockermod.limits: " + saved
					+ "' into limits.yaml on all hosts, and restart their nodes");
		}
	}

}
