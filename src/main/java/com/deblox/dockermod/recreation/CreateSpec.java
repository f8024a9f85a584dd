package com.deblox.dockermod.recreation;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.engine.DockerFormat;
import com.deblox.dockermod.engine.ReschedulePolicy;
import com.deblox.dockermod.engine.TemporaryName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The spec that creates a container again. An inspected container shows the values of its
 * image and those of its user mixed. This class leaves out those of the image, so that a
 * newer image brings its own. A value that is equal in both counts as the image's.
 */
public final class CreateSpec {

	private static final String ENTRYPOINT = "Entrypoint";

	private static final String CMD = "Cmd";

	private static final String ENV = "Env";

	private static final String HEALTHCHECK = "Healthcheck";

	private static final String HOSTNAME = "Hostname";

	private static final String NETWORK_MODE = "NetworkMode";

	private static final String LINKS = "Links";

	/** The fields of an endpoint that a user chooses. The others are its state. */
	private static final List<String> OF_ENDPOINT = List.of("IPAMConfig", LINKS, "DriverOpts", "GwPriority");

	private final JsonNode container;

	private final JsonNode image;

	private final String shortId;

	private CreateSpec(JsonNode container, JsonNode image) {
		this.container = container;
		this.image = image.path("Config");
		String id = container.path("Id").asString("");
		this.shortId = id.substring(0, Math.min(id.length(), DockerFormat.SHORT_ID));
	}

	/**
	 * Writes the spec.
	 * @param container the inspected container
	 * @param image its image, as inspected
	 */
	public static ObjectNode of(JsonNode container, JsonNode image) {
		return new CreateSpec(container, image).write();
	}

	private ObjectNode write() {
		ObjectNode spec = (ObjectNode) this.container.path("Config").deepCopy();
		ObjectNode hostConfig = (ObjectNode) this.container.path("HostConfig").deepCopy();
		removeEntriesOfImage(spec);
		removeValuesOfImage(spec);
		removeCommandOfImage(spec);
		String mode = writeNetworkMode(hostConfig);
		if (spec.path(HOSTNAME).asString("").equals(this.shortId) || mode.equals("host") || isOfContainer(mode)) {
			spec.remove(HOSTNAME);
		}
		writeLinks(hostConfig);
		writeMounts(hostConfig);
		if (ReschedulePolicy.of(this.container.path("Config").path("Labels")) == ReschedulePolicy.EXCLUSIVE) {
			// each host names the control group of its own guard
			hostConfig.remove("CgroupParent");
		}
		spec.set("HostConfig", hostConfig);
		if (!isOfContainer(mode)) {
			spec.putObject("NetworkingConfig").set("EndpointsConfig", endpoints());
		}
		return spec;
	}

	private void removeEntriesOfImage(ObjectNode spec) {
		Set<String> ofImage = new HashSet<>();
		this.image.path(ENV).forEach((variable) -> ofImage.add(variable.asString("")));
		ArrayNode variables = JsonNodeFactory.instance.arrayNode();
		for (JsonNode variable : spec.path(ENV)) {
			if (!ofImage.contains(variable.asString(""))) {
				variables.add(variable);
			}
		}
		spec.set(ENV, variables);
		for (String name : List.of("Labels", "Volumes", "ExposedPorts")) {
			if (spec.get(name) instanceof ObjectNode entries) {
				for (Map.Entry<String, JsonNode> entry : this.image.path(name).properties()) {
					if (entry.getValue().equals(entries.get(entry.getKey()))) {
						entries.remove(entry.getKey());
					}
				}
			}
		}
	}

	private void removeValuesOfImage(ObjectNode spec) {
		for (String name : List.of("User", "WorkingDir", "StopSignal", "Shell", "OnBuild")) {
			if (this.image.has(name) && this.image.path(name).equals(spec.get(name))) {
				spec.remove(name);
			}
		}
		if (spec.get(HEALTHCHECK) instanceof ObjectNode check) {
			for (Map.Entry<String, JsonNode> entry : this.image.path(HEALTHCHECK).properties()) {
				if (entry.getValue().equals(check.get(entry.getKey()))) {
					check.remove(entry.getKey());
				}
			}
			if (check.isEmpty()) {
				spec.remove(HEALTHCHECK);
			}
		}
	}

	/** The image's command has no meaning without the image's entrypoint. */
	private void removeCommandOfImage(ObjectNode spec) {
		boolean hasOwnEntrypoint = !isEqual(spec.path(ENTRYPOINT), this.image.path(ENTRYPOINT));
		if (hasOwnEntrypoint) {
			if (isAbsent(spec.path(ENTRYPOINT))) {
				// an empty text removes the entrypoint of the image
				spec.putArray(ENTRYPOINT).add("");
			}
			return;
		}
		spec.remove(ENTRYPOINT);
		if (isEqual(spec.path(CMD), this.image.path(CMD))) {
			spec.remove(CMD);
		}
	}

	private static boolean isEqual(JsonNode one, JsonNode other) {
		return one.equals(other) || (isAbsent(one) && isAbsent(other));
	}

	private static boolean isAbsent(JsonNode value) {
		return value.isNull() || value.isMissingNode() || value.isEmpty();
	}

	/** A port that only the old image exposed would not be published any more. */
	static void exposeBoundPorts(ObjectNode spec) {
		ObjectNode exposed = (spec.get("ExposedPorts") instanceof ObjectNode object) ? object
				: spec.putObject("ExposedPorts");
		spec.path("HostConfig").path("PortBindings").propertyNames().forEach(exposed::putObject);
	}

	/**
	 * The container can have left the network that it began with. Docker would connect it
	 * again.
	 */
	private String writeNetworkMode(ObjectNode hostConfig) {
		String mode = hostConfig.path(NETWORK_MODE).asString("");
		JsonNode networks = this.container.path("NetworkSettings").path("Networks");
		String name = mode.equals("default") ? "bridge" : mode;
		if (isOfContainer(mode) || networks.isEmpty() || networks.has(name)
				|| networks.valueStream().anyMatch((network) -> network.path("NetworkID").asString("").equals(mode))) {
			return mode;
		}
		String other = networks.propertyNames().iterator().next();
		hostConfig.put(NETWORK_MODE, other);
		return other;
	}

	private static boolean isOfContainer(String mode) {
		return mode.startsWith("container:");
	}

	/** An inspected container shows {@code /db:/web/alias} for {@code db:alias}. */
	private static void writeLinks(ObjectNode hostConfig) {
		if (hostConfig.get(LINKS) instanceof ArrayNode links) {
			ArrayNode written = hostConfig.putArray(LINKS);
			for (JsonNode link : links) {
				String[] parts = link.asString("").split(":", 2);
				String alias = parts[parts.length - 1];
				written.add(TemporaryName.original(DockerFormat.withoutSlash(parts[0])) + ":"
						+ alias.substring(alias.lastIndexOf('/') + 1));
			}
		}
	}

	/** Names the volumes that only the container itself knows. */
	private void writeMounts(ObjectNode hostConfig) {
		Set<String> known = new HashSet<>(hostConfig.path("Tmpfs").propertyNames());
		ArrayNode binds = JsonNodeFactory.instance.arrayNode();
		for (JsonNode bind : hostConfig.path("Binds")) {
			String[] parts = bind.asString("").split(":", -1);
			// a path alone stands for a new volume
			if (parts.length > 1) {
				binds.add(bind);
				known.add(clean(parts[1]));
			}
		}
		hostConfig.set("Binds", binds);
		for (JsonNode mount : hostConfig.path("Mounts")) {
			boolean hasSource = !mount.path("Source").asString("").isEmpty();
			if (hasSource || !mount.path("Type").asString("").equals("volume")) {
				known.add(clean(mount.path("Target").asString("")));
			}
		}
		ArrayNode mounts = JsonNodeFactory.instance.arrayNode();
		for (JsonNode mount : hostConfig.path("Mounts")) {
			if (known.contains(clean(mount.path("Target").asString("")))) {
				mounts.add(mount);
			}
		}
		for (JsonNode mount : this.container.path("Mounts")) {
			String target = mount.path("Destination").asString("");
			if (known.add(target)) {
				boolean isVolume = mount.path("Type").asString("").equals("volume");
				mounts.addObject()
					.put("Type", mount.path("Type").asString(""))
					.put("Source", mount.path(isVolume ? "Name" : "Source").asString(""))
					.put("Target", target)
					.put("ReadOnly", !mount.path("RW").asBoolean(true));
			}
		}
		hostConfig.set("Mounts", mounts);
		// the mounts above have their volumes, also if the other container is gone
		hostConfig.remove("VolumesFrom");
	}

	/** Daemons show {@code /data} for {@code /data/}. */
	private static String clean(String path) {
		return Path.of(path).normalize().toString();
	}

	private ObjectNode endpoints() {
		ObjectNode endpoints = JsonNodeFactory.instance.objectNode();
		this.container.path("NetworkSettings").path("Networks").properties().forEach((network) -> {
			ObjectNode endpoint = endpoints.putObject(network.getKey());
			for (String name : OF_ENDPOINT) {
				JsonNode value = network.getValue().path(name);
				if (!isAbsent(value) || value.isNumber()) {
					endpoint.set(name, value);
				}
			}
			ArrayNode aliases = JsonNodeFactory.instance.arrayNode();
			for (JsonNode alias : network.getValue().path("Aliases")) {
				if (!alias.asString("").equals(this.shortId)) {
					aliases.add(alias);
				}
			}
			if (!aliases.isEmpty()) {
				endpoint.set("Aliases", aliases);
			}
		});
		return endpoints;
	}

}
