package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.core.rights.AllowedFields.NUMBER;
import static com.deblox.dockermod.core.rights.AllowedFields.TEXT;

/**
 * Checks the parts of a spec that name other containers or networks, which must belong to
 * the user.
 */
record ContainerReferences(UserObjects objects, EngineRequest request) {

	private static final String CONTAINER = "container:";

	private static final Pattern ONE_CHARACTER = Pattern.compile("[A-Za-z0-9]");

	private static final String HOST = "host";

	private static final String NETWORKING = "NetworkingConfig";

	private static final String ENDPOINTS = "EndpointsConfig";

	/** Clients copy these from another container. The daemon would use the NetworkID. */
	private static final String[] STATE = { "NetworkID", "EndpointID", "Gateway", "IPAddress", "IPPrefixLen",
			"IPv6Gateway", "GlobalIPv6Address", "GlobalIPv6PrefixLen", "DNSNames" };

	String ipcMode(String mode, String path) {
		return List.of("", "none", "private", "shareable").contains(mode) ? mode : ofContainer(mode, path);
	}

	String pidMode(String mode, String path) {
		return mode.isEmpty() ? mode : ofContainer(mode, path);
	}

	String networkMode(String mode, String path) {
		if (mode.equals(HOST)) {
			throw UserRefusals.forbiddenValue(mode, "NetworkMode");
		}
		if (mode.startsWith(CONTAINER)) {
			return ofContainer(mode, path);
		}
		if (isOfUser(mode)) {
			this.objects.network(mode, this.request);
		}
		return mode;
	}

	private String ofContainer(String mode, String path) {
		if (!mode.startsWith(CONTAINER)) {
			throw UserRefusals.forbiddenValue(mode, path);
		}
		return CONTAINER + this.objects.container(mode.substring(CONTAINER.length()), this.request);
	}

	/** Returns the mounts that a checked spec takes from other containers. */
	List<JsonNode> inheritedMounts(JsonNode spec) {
		return new CreateRequest(spec).settings()
			.volumesFrom()
			.stream()
			.map((source) -> source.split(":", 2)[0])
			.distinct()
			.map((id) -> this.objects.get(DockerPath.of("containers", id, "json"), this.request))
			.filter(Objects::nonNull)
			.flatMap((container) -> new ContainerDetails(container).mounts().map(MountPoint::json))
			.toList();
	}

	/** Checks {@code container} or {@code container:rest}. */
	String container(String text) {
		int colon = text.indexOf(':');
		String name = DockerFormat.withoutSlash((colon < 0) ? text : text.substring(0, colon));
		if (name.isEmpty()) {
			throw UserRefusals.noContainer(text);
		}
		return this.objects.container(name, this.request) + ((colon < 0) ? "" : text.substring(colon));
	}

	/**
	 * Without an alias, a link has the name of the container. The daemon builds a path
	 * from the alias, which could lead to the name of another container.
	 */
	String link(String text) {
		int colon = text.indexOf(':');
		String alias = text.substring(Math.max(colon, text.lastIndexOf('/')) + 1);
		boolean isSafe = colon < 0 || ONE_CHARACTER.matcher(alias).matches();
		return container((colon < 0) ? text : text.substring(0, colon)) + ":"
				+ (isSafe ? alias : UserObjects.checkName(alias));
	}

	/** The settings of a container in each of its networks. */
	ObjectNode endpoints(JsonNode sent, String path) {
		ObjectNode endpoints = JsonNodeFactory.instance.objectNode();
		for (Map.Entry<String, JsonNode> endpoint : sent.properties()) {
			// withId checks the networks of users
			String network = isOfUser(endpoint.getKey()) ? endpoint.getKey() : networkMode(endpoint.getKey(), path);
			ObjectNode settings = endpoint.getValue().isNull() ? JsonNodeFactory.instance.objectNode()
					: endpoint(endpoint.getValue(), path);
			endpoints.set(network, withId(network, settings));
		}
		return endpoints;
	}

	/** Adds the network of the container to its endpoints, with the id. */
	void addNetwork(ObjectNode spec) {
		String mode = new CreateRequest(spec).settings().networkMode();
		if (isOfUser(mode) && !spec.path(NETWORKING).path(ENDPOINTS).has(mode)) {
			spec.withObjectProperty(NETWORKING)
				.withObjectProperty(ENDPOINTS)
				.set(mode, withId(mode, JsonNodeFactory.instance.objectNode()));
		}
	}

	/**
	 * Adds the id of a network to the settings of an endpoint. Without it, a daemon looks
	 * for the name when the container starts, and another user can have the name by then.
	 */
	ObjectNode withId(String network, ObjectNode endpoint) {
		return isOfUser(network)
				? endpoint.put("NetworkID", new NetworkDetails(this.objects.network(network, this.request)).id())
				: endpoint;
	}

	private static boolean isOfUser(String network) {
		return !network.isEmpty() && !network.equals(HOST) && !network.startsWith(CONTAINER)
				&& !UserObjects.COMMON_NETWORKS.contains(network);
	}

	/** Compose repeats the name of the container, which may be older than the limit. */
	private String checkAlias(String alias) {
		String container = this.request.path().parameter("name");
		return (container != null && container.contains(alias)) ? alias : UserObjects.checkLength(alias);
	}

	ObjectNode endpoint(JsonNode sent, String path) {
		return SpecSizes.checkEndpoint(new AllowedFields()
			.with(AllowedFields.listOf(AllowedFields.text((alias, name) -> checkAlias(alias))), "Aliases")
			.with(AllowedFields.listOf(AllowedFields.text((text, name) -> link(text))), "Links")
			.with(NUMBER, "GwPriority")
			.with(new AllowedFields().with(TEXT, "IPv4Address", "IPv6Address").asRule(), "IPAMConfig")
			.with((value, where) -> null, STATE)
			.write(sent, path + "."));
	}

}
