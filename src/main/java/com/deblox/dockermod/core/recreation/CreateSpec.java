package com.deblox.dockermod.core.recreation;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes the spec that recreates a container. The client's request has the fields that
 * the daemon fills from the image or with its own defaults. The inspected container has
 * all others, with each later update, connect and rename, even those that no node has
 * seen.
 */
public final class CreateSpec {

	static final String HOSTNAME = "Hostname";

	static final String MAC_ADDRESS = "MacAddress";

	static final String LOG_CONFIG = "LogConfig";

	/** The daemon fills these fields of the host configuration with its own defaults. */
	static final List<String> OF_DAEMON = List.of(LOG_CONFIG, "Runtime", "ShmSize", "Ulimits", "MaskedPaths",
			"ReadonlyPaths");

	private static final String HOST_CONFIG = "HostConfig";

	private static final String NETWORKING = "NetworkingConfig";

	private static final String ENDPOINTS = "EndpointsConfig";

	private static final String NETWORK_MODE = "NetworkMode";

	private static final String LINKS = "Links";

	/** The fields of an endpoint that a user chooses. The others are its state. */
	private static final List<String> OF_ENDPOINT = List.of("IPAMConfig", LINKS, "DriverOpts", "GwPriority");

	private final ContainerDetails container;

	private final JsonNode request;

	private CreateSpec(ContainerDetails container, JsonNode request) {
		this.container = container;
		this.request = request;
	}

	/**
	 * Writes the spec from an inspected container and the spec of its
	 * {@link CreateRecord}.
	 */
	static ObjectNode of(ContainerDetails container, JsonNode request) {
		return new CreateSpec(container, request).write();
	}

	private ObjectNode write() {
		ObjectNode spec = (ObjectNode) this.container.config().deepCopy();
		ObjectNode hostConfig = (ObjectNode) this.container.hostConfig().deepCopy();
		take(SpecValue.OF_IMAGE, this.request, spec);
		take(List.of(HOSTNAME), this.request, spec);
		take(OF_DAEMON, ClientJson.get(this.request, HOST_CONFIG), hostConfig);
		writeLogDriver(hostConfig);
		for (SpecValue words : List.of(SpecValue.ENTRYPOINT, SpecValue.CMD)) {
			// older versions of the API accept a string
			if (spec.get(words.field()) instanceof StringNode text) {
				spec.putArray(words.field()).add(text);
			}
		}
		String mode = writeNetworkMode(hostConfig);
		if (hostConfig.path(LINKS).isArray()) {
			hostConfig.set(LINKS, linksOf(hostConfig.path(LINKS)));
		}
		writeMounts(hostConfig);
		if (ReschedulePolicy.of(this.container.labels()) == ReschedulePolicy.EXCLUSIVE) {
			// each host names the control group of its own guard
			hostConfig.remove("CgroupParent");
		}
		spec.set(HOST_CONFIG, hostConfig);
		if (!isOfContainer(mode)) {
			spec.putObject(NETWORKING).set(ENDPOINTS, endpoints());
		}
		return spec;
	}

	/**
	 * Names the driver of options such as {@code max-size}. Another host can have a
	 * default driver that refuses them.
	 */
	private void writeLogDriver(ObjectNode hostConfig) {
		String driver = this.container.settings().logDriver();
		JsonNode options = ClientJson.get(hostConfig.path(LOG_CONFIG), "Config");
		if (List.of("json-file", "local").contains(driver) && !ClientJson.isZero(options)) {
			hostConfig.putObject(LOG_CONFIG).put("Type", driver).set("Config", options);
		}
	}

	private static void take(List<String> fields, JsonNode from, ObjectNode to) {
		for (String field : fields) {
			JsonNode value = ClientJson.get(from, field);
			to.remove(field);
			if (!value.isMissingNode()) {
				to.set(field, value);
			}
		}
	}

	/** Whether the daemon accepts a host name for an inspected container. */
	static boolean canHaveHostname(ContainerDetails container) {
		return !isOfContainer(container.networkMode())
				&& !container.hostConfig().path("UTSMode").asString("").equals("host");
	}

	/** A port that only the old image exposed would not be published any more. */
	public static void exposeBoundPorts(ObjectNode spec) {
		ObjectNode exposed = (spec.get("ExposedPorts") instanceof ObjectNode object) ? object
				: spec.putObject("ExposedPorts");
		new CreateRequest(spec).settings().portBindings().propertyNames().forEach(exposed::putObject);
	}

	/**
	 * The container can have left the network that it was created with. Docker would
	 * connect it again.
	 */
	private String writeNetworkMode(ObjectNode hostConfig) {
		String mode = hostConfig.path(NETWORK_MODE).asString("");
		JsonNode networks = this.container.endpoints();
		String name = mode.equals("default") ? "bridge" : mode;
		if (isOfContainer(mode) || networks.isEmpty() || networks.has(name)
				|| this.container.allEndpoints().anyMatch((network) -> network.networkId().equals(mode))) {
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
	static ArrayNode linksOf(JsonNode inspected) {
		ArrayNode links = JsonNodeFactory.instance.arrayNode();
		for (JsonNode link : inspected) {
			String[] parts = link.asString("").split(":", 2);
			String alias = parts[parts.length - 1];
			links.add(TemporaryName.original(DockerFormat.withoutSlash(parts[0])) + ":"
					+ alias.substring(alias.lastIndexOf('/') + 1));
		}
		return links;
	}

	/**
	 * Adds the volumes that only inspecting the container shows, such as anonymous ones.
	 */
	private void writeMounts(ObjectNode hostConfig) {
		Set<String> known = new HashSet<>();
		HostConfig settings = new HostConfig(hostConfig);
		settings.tmpfsPaths().forEach((path) -> known.add(UnixPaths.clean(path)));
		ArrayNode binds = JsonNodeFactory.instance.arrayNode();
		for (JsonNode bind : hostConfig.path("Binds")) {
			String[] parts = bind.asString("").split(":", -1);
			// a path alone stands for a new volume
			if (parts.length > 1) {
				binds.add(bind);
				known.add(UnixPaths.clean(parts[1]));
			}
		}
		hostConfig.set("Binds", binds);
		Map<String, ObjectNode> mounts = new LinkedHashMap<>();
		settings.mounts().forEach((mount) -> mounts.put(UnixPaths.clean(mount.target()), (ObjectNode) mount.json()));
		// this also keeps the volumes of VolumesFrom if the other container is gone
		for (MountPoint mount : this.container.mounts().toList()) {
			String target = mount.destination();
			ObjectNode written = known.contains(target) ? null
					: mounts.computeIfAbsent(target, (key) -> mountOf(mount));
			if (written != null && new MountRequest(written).isAnonymousVolume()) {
				written.put("Source", mount.name());
			}
		}
		hostConfig.putArray("Mounts").addAll(mounts.values());
	}

	private static ObjectNode mountOf(MountPoint inspected) {
		ObjectNode mount = JsonNodeFactory.instance.objectNode()
			.put("Type", inspected.type())
			.put("Source", inspected.sourceInSpec())
			.put("Target", inspected.destination())
			.put("ReadOnly", inspected.isReadOnly());
		String propagation = inspected.json().path("Propagation").asString("");
		if (inspected.isBind() && !List.of("", "rprivate").contains(propagation)) {
			mount.putObject("BindOptions").put("Propagation", propagation);
		}
		return mount;
	}

	/**
	 * A daemon shows a MAC address even if it has chosen it itself, so only those of the
	 * request are kept.
	 */
	private ObjectNode endpoints() {
		ObjectNode endpoints = endpointsOf(this.container);
		JsonNode sent = ClientJson.get(this.request, NETWORKING, ENDPOINTS);
		this.container.endpoints().properties().forEach((network) -> {
			String id = new EndpointSettings(network.getValue()).networkId();
			String key = sent.has(network.getKey()) ? network.getKey()
					: sent.propertyNames()
						.stream()
						.filter((name) -> (name.length() >= DockerFormat.SHORT_ID && id.startsWith(name))
								|| (name.equals("default") && network.getKey().equals("bridge")))
						.findFirst()
						.orElse("");
			String address = ClientJson.get(sent.path(key), MAC_ADDRESS).asString("");
			if (!address.isEmpty()) {
				endpoints.withObjectProperty(network.getKey()).put(MAC_ADDRESS, address);
			}
		});
		return endpoints;
	}

	/** Whether a request sets the MAC address of any endpoint. */
	static boolean hasAddresses(JsonNode request) {
		return ClientJson.get(request, NETWORKING, ENDPOINTS)
			.valueStream()
			.anyMatch((endpoint) -> !ClientJson.isZero(ClientJson.get(endpoint, MAC_ADDRESS)));
	}

	/** Returns a request with the MAC address of one endpoint, which can be empty. */
	static ObjectNode withAddress(ObjectNode request, String network, String address) {
		ObjectNode changed = request.deepCopy();
		changed.withObjectProperty(NETWORKING)
			.withObjectProperty(ENDPOINTS)
			.putObject(network)
			.put(MAC_ADDRESS, address);
		return changed;
	}

	/** Returns the settings of an inspected container in each of its networks. */
	static ObjectNode endpointsOf(ContainerDetails container) {
		String id = container.id();
		String shortId = id.substring(0, Math.min(id.length(), DockerFormat.SHORT_ID));
		ObjectNode endpoints = JsonNodeFactory.instance.objectNode();
		container.endpoints().properties().forEach((network) -> {
			ObjectNode endpoint = endpoints.putObject(network.getKey());
			for (String name : OF_ENDPOINT) {
				JsonNode value = network.getValue().path(name);
				if (!ClientJson.isZero(value) || value.isNumber()) {
					endpoint.set(name, value);
				}
			}
			ArrayNode aliases = JsonNodeFactory.instance.arrayNode();
			for (JsonNode alias : network.getValue().path("Aliases")) {
				if (!alias.asString("").equals(shortId)) {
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
