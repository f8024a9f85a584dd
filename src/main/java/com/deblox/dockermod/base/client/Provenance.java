package com.deblox.dockermod.base.client;

import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides what a node may believe about a container. A label proves nothing, because a
 * container inherits each label of its image that its create request lacks, and users
 * write images.
 * <ul>
 * <li>The owner is in {@code HostConfig.ContainerIDFile}. Daemons store this field and do
 * not use it, no image can set it, and no user can send it.
 * <li>A container of the node has no owner, and a name that no user may choose.
 * <li>Any other label of DockerMod counts only if the create request had it.
 * </ul>
 */
public final class Provenance {

	/** The name of the proxy on an ingress host. */
	public static final String INGRESS = "dockermod-ingress";

	/** The TCP ports that this proxy opens in the network of its host. */
	public static final List<Integer> INGRESS_PORTS = List.of(80, 443);

	private static final String HOST_CONFIG = "HostConfig";

	private static final String LABELS = "Labels";

	private static final String FIELD = "ContainerIDFile";

	private static final String PREFIX = Caller.OWNER + "=";

	/** The node's own containers, and the volumes of moves. */
	private static final Pattern RESERVED = Pattern
		.compile("dockermod-(move|helper)-x?[0-9a-f]{12,16}[.-].*|dockermod-files-[0-9a-f-]{36}"
				+ "|.*\\.dockermod-(new|old)-x?[0-9a-f]{12,16}");

	private Provenance() {
	}

	/**
	 * Returns the verified owner of an inspected container, or of a create spec that has
	 * passed the rights check. A listed container does not show it.
	 * @return a user, a group after {@code @}, or an empty string for the administrators
	 */
	public static String ownerOf(JsonNode container) {
		String stored = container.path(HOST_CONFIG).path(FIELD).asString("");
		return stored.startsWith(PREFIX) ? stored.substring(PREFIX.length()) : "";
	}

	/**
	 * Returns the owner of a volume or a network, which inherit no labels, or the one
	 * that the label of a create spec names.
	 */
	public static String ownerOfResource(JsonNode resource) {
		return resource.path(LABELS).path(Caller.OWNER).asString("");
	}

	/** Writes an owner into a create spec. The label lets a daemon select by owner. */
	public static void writeOwner(String owner, ObjectNode spec) {
		objectIn(spec, HOST_CONFIG).put(FIELD, PREFIX + owner);
		objectIn(spec, LABELS).put(Caller.OWNER, owner);
	}

	private static ObjectNode objectIn(ObjectNode spec, String field) {
		return (spec.get(field) instanceof ObjectNode object) ? object : spec.putObject(field);
	}

	/** Whether only nodes may give this name to a container or a volume. */
	public static boolean isReserved(String name) {
		return name.equals(INGRESS) || RESERVED.matcher(name).matches();
	}

	/**
	 * Whether a node has created a container for its own work.
	 * @param owner the verified owner
	 */
	public static boolean isOfNode(String name, String owner) {
		return owner.isEmpty() && isReserved(name);
	}

	/**
	 * Whether an inspected container has a label from its create request, and not from
	 * its image. Without a create record, the image tells. If the host has lost that,
	 * too, only the administrators' containers are believed.
	 */
	public static boolean isRequested(String label, ContainerDetails container, EngineClient client) {
		JsonNode value = container.labels().path(label);
		JsonNode record = client.findRecord(container.id());
		if (record != null) {
			return record.path("spec").path(LABELS).path(label).equals(value);
		}
		ImageDetails image = client.findImageOf(container);
		return showsValues(image) ? !image.labels().path(label).equals(value) : container.owner().isEmpty();
	}

	/**
	 * The containerd store can show an image without its layers and values, and a node
	 * leaves out values that are too large.
	 */
	public static boolean showsValues(ImageDetails image) {
		return image.json().has("Config") && !(image.json().has("RootFS") && image.json().path("RootFS").isEmpty())
				&& !image.hasLabel(Labels.OMITTED);
	}

}
