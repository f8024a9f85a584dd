package com.deblox.dockermod.core.recreation;

import java.time.OffsetDateTime;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the names in a container that another owner has taken since its create. A
 * container still names a network or a source of volumes after their removal, and a
 * recreation has the rights to use whatever has the name now.
 * <p>
 * An object of another owner is fine if the container really had it: an administrator or
 * a member of a group can have connected them. A mounted volume needs no check, because
 * nobody can remove it.
 *
 * @param container the inspected container
 */
public record TakenNames(ContainerDetails container, EngineClient client) {

	private static final String NETWORK_MODE = "NetworkMode";

	private static final String VOLUMES_FROM = "VolumesFrom";

	private static final List<String> PREDEFINED = List.of("", "default", "bridge", "host", "none");

	/** Returns the networks that the container names, and must not join. */
	public List<String> networks() {
		return this.container.networks()
			// nobody can remove a network with an active endpoint
			.filter((name) -> !PREDEFINED.contains(name) && !this.container.endpoint(name).isAttached())
			.filter((name) -> isTaken(name, this.container.endpoint(name).networkId()))
			.toList();
	}

	private boolean isTaken(String name, String id) {
		NetworkDetails network = this.client.privileged().findNetwork(name);
		return network != null && !network.owner().equals(this.container.owner())
				&& (id.isEmpty() ? isNewer(network) : !network.id().equals(id));
	}

	private boolean isTakenSource(JsonNode from) {
		String reference = from.asString("").split(":", 2)[0];
		ContainerDetails source = DockerFormat.isId(reference) ? null : this.client.privileged().find(reference);
		return source != null && !source.owner().equals(this.container.owner()) && isNewer(source);
	}

	private boolean isNewer(DockerObject object) {
		return createdAt(object).isAfter(createdAt(this.container));
	}

	private static OffsetDateTime createdAt(DockerObject object) {
		return OffsetDateTime.parse(object.createdText());
	}

	/** Returns a copy of the container without these names. */
	ContainerDetails removed() {
		ContainerDetails copy = new ContainerDetails(this.container.json().deepCopy());
		ObjectNode hostConfig = (ObjectNode) copy.hostConfig();
		if (hostConfig.get(VOLUMES_FROM) instanceof ArrayNode sources) {
			sources.removeIf(this::isTakenSource);
		}
		if (copy.endpoints() instanceof ObjectNode endpoints) {
			endpoints.remove(networks());
		}
		String mode = hostConfig.path(NETWORK_MODE).asString("");
		// anybody can have taken the name of a network that it has left, on any host
		if (copy.endpoints().isObject() && copy.endpoints().isEmpty() && !PREDEFINED.contains(mode)
				&& !mode.startsWith("container:")) {
			hostConfig.put(NETWORK_MODE, "none");
		}
		return copy;
	}

}
