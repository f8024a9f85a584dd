package com.deblox.dockermod.core.projects;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What one container uses of another one on its host: namespaces, links and volumes. A
 * listed container shows only its network mode.
 */
public final class Sharing {

	/** The fields of a host configuration that can name another container. */
	public static final List<String> MODES = List.of("NetworkMode", "PidMode", "IpcMode");

	/** Stands before the name or the id in such a field. */
	public static final String OF_CONTAINER = "container:";

	private static final String VOLUMES_FROM = "VolumesFrom";

	private Sharing() {
	}

	/** Whether a container uses anything of another one. */
	public static boolean usesAnother(ContainerView container) {
		HostConfig settings = container.settings();
		return !settings.links().isEmpty() || !settings.volumesFrom().isEmpty()
				|| MODES.stream().anyMatch((mode) -> settings.json().path(mode).asString("").startsWith(OF_CONTAINER));
	}

	/** Whether a container is tied to another one, or mounts its volumes. */
	public static boolean uses(ContainerView container, ContainerView other) {
		return isTied(container, other)
				|| container.settings().volumesFrom().stream().anyMatch((from) -> takesVolumes(from, other));
	}

	/**
	 * Whether a container uses a namespace of another one, or has a link to it. It must
	 * restart when that one does.
	 */
	public static boolean isTied(ContainerView container, ContainerView other) {
		JsonNode hostConfig = container.hostConfig();
		return MODES.stream().anyMatch((mode) -> means(hostConfig.path(mode).asString(""), other))
				|| container.settings().links().stream().anyMatch((link) -> link.startsWith("/" + other.name() + ":"));
	}

	/** Whether a value such as {@code container:db} names a container. */
	public static boolean means(String mode, ContainerView container) {
		return mode.equals(OF_CONTAINER + container.id()) || mode.equals(OF_CONTAINER + container.name());
	}

	/** Whether a value such as {@code db:ro} names a container. */
	public static boolean takesVolumes(String from, ContainerView container) {
		String reference = from.split(":", 2)[0];
		return reference.equals(container.name())
				|| (reference.length() >= DockerFormat.SHORT_ID && container.id().startsWith(reference));
	}

	/**
	 * Returns the fields of a host configuration with which a container uses the
	 * replacements of others.
	 * @param replacements the new ids by the old ones
	 */
	public static ObjectNode redirect(ContainerDetails container, Map<String, String> replacements) {
		ObjectNode fields = JsonNodeFactory.instance.objectNode();
		for (String mode : MODES) {
			String replacement = replacements
				.get(container.hostConfig().path(mode).asString("").replace(OF_CONTAINER, ""));
			if (replacement != null) {
				fields.put(mode, OF_CONTAINER + replacement);
			}
		}
		for (JsonNode from : container.hostConfig().path(VOLUMES_FROM)) {
			String reference = from.asString("").split(":", 2)[0];
			String now = replacements.entrySet()
				.stream()
				.filter((ids) -> reference.length() >= DockerFormat.SHORT_ID && ids.getKey().startsWith(reference))
				.map(Map.Entry::getValue)
				.findFirst()
				.orElse(reference);
			fields.withArrayProperty(VOLUMES_FROM).add(now + from.asString("").substring(reference.length()));
		}
		return fields;
	}

}
