package com.deblox.dockermod.features.updates;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.formats.MergePatch;
import com.deblox.dockermod.core.recreation.SpecDiff;
import com.deblox.dockermod.features.helpers.HostPaths;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The differences between a new container and the one that it replaces.
 *
 * @param image another image, or {@code null} for the newest one of the same name
 * @param env variables by name; {@code null} in JSON removes one
 * @param spec a JSON merge patch for the spec that creates the container
 * @param keepsImage whether the container keeps its current image
 * @param acceptsDifferences whether the client accepts the differences that
 * {@link SpecDiff} finds
 * @param followers the names of those {@link Followers} that get the same change, so that
 * their old version never starts again
 * @param restarting the names of the containers whose replacement stands in for a
 * restart, so that they get their {@code pre_stop}
 */
record SpecChange(@Nullable String image, JsonNode env, JsonNode spec, boolean keepsImage, boolean acceptsDifferences,
		Set<String> followers, Set<String> restarting) {

	static final String FOLLOWERS = "followers";

	static final String RESTARTING = "restarting";

	private static final String ENV = "Env";

	static SpecChange of(byte @Nullable [] body) {
		JsonNode json = JsonMapper.shared()
			.readTree((body != null && body.length > 0) ? body : new byte[] { '{', '}' });
		return new SpecChange(json.path("image").asString(null), json.path("env"), json.path("spec"),
				json.path("keepImage").asBoolean(false), json.path("acceptDifferences").asBoolean(false),
				names(json.path(FOLLOWERS)), names(json.path(RESTARTING)));
	}

	private static Set<String> names(JsonNode array) {
		return array.valueStream().map((name) -> name.asString("")).collect(Collectors.toSet());
	}

	/**
	 * Returns the change for a follower that the client has not chosen. It accepts
	 * differences with a warning, because the follower cannot start again unless it is
	 * replaced.
	 */
	static SpecChange none(boolean keepsImage) {
		return new SpecChange(null, MissingNode.getInstance(), MissingNode.getInstance(), keepsImage, true, Set.of(),
				Set.of());
	}

	/**
	 * Returns the change for one container. One that keeps data gets another image only
	 * on request, and so not with a change of its settings.
	 */
	SpecChange sparingDataOf(ContainerDetails container, EngineClient client) {
		boolean keepsData = container.mounts()
			.filter(MountPoint::isWritable)
			.anyMatch((mount) -> mount.isVolume() || (mount.isBind() && !HostPaths.isOfHost(mount.source())
					&& !HostPaths.isOfSystem(mount.source())));
		// a host loses the image only when a build takes its tag
		return (keepsData && !isEmpty() && this.image == null && !this.spec.has("Image")
				&& !client.findImageOf(container).isMissing())
						? new SpecChange(null, this.env, this.spec, true, this.acceptsDifferences, this.followers,
								this.restarting)
						: this;
	}

	/** Adds fields of the host configuration. */
	SpecChange with(ObjectNode hostConfig) {
		ObjectNode patch = (this.spec instanceof ObjectNode own) ? own.deepCopy()
				: JsonNodeFactory.instance.objectNode();
		patch.withObjectProperty("HostConfig").setAll(hostConfig);
		return new SpecChange(this.image, this.env, patch, this.keepsImage, this.acceptsDifferences, Set.of(),
				Set.of());
	}

	/** Whether the client wants only a newer image of the same name. */
	boolean isEmpty() {
		return this.image == null && this.env.isEmpty() && this.spec.isEmpty() && !this.keepsImage;
	}

	/** Changes the spec of the old container. */
	void apply(ObjectNode spec) {
		if (this.image != null) {
			spec.put("Image", this.image);
		}
		if (!this.env.isEmpty()) {
			spec.set(ENV, changeVariables(spec.path(ENV)));
		}
		if (this.spec instanceof ObjectNode patch) {
			if (patch.path("HostConfig").has("Memory") && spec.get("HostConfig") instanceof ObjectNode limits) {
				moveSwap(limits, patch.path("HostConfig").path("Memory").asLong(0));
			}
			MergePatch.apply(patch, spec);
		}
	}

	/**
	 * Adjusts {@code MemorySwap} to a new memory limit, because it includes the memory.
	 * Docker's default, twice the memory, stays the default.
	 */
	private static void moveSwap(ObjectNode limits, long memory) {
		long before = limits.path("Memory").asLong(0);
		long total = limits.path("MemorySwap").asLong(0);
		if (total > 0) {
			limits.put("MemorySwap", (memory == 0 || total == 2 * before) ? 0 : memory + total - before);
		}
	}

	private ArrayNode changeVariables(JsonNode before) {
		Map<String, String> variables = new LinkedHashMap<>();
		for (JsonNode variable : before) {
			String text = variable.asString("");
			variables.put(text.split("=", 2)[0], text);
		}
		for (Map.Entry<String, JsonNode> variable : this.env.properties()) {
			String name = variable.getKey();
			// Docker unsets a variable that has no "=", even if the image sets it.
			variables.put(name, variable.getValue().isNull() ? name : name + "=" + variable.getValue().asString());
		}
		ArrayNode changed = JsonNodeFactory.instance.arrayNode();
		variables.values().forEach(changed::add);
		return changed;
	}

}
