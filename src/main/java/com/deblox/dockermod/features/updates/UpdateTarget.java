package com.deblox.dockermod.features.updates;

import java.util.Objects;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A container that somebody wants to update.
 *
 * @param image its image as the create spec names it
 * @param service a key that the containers of one service share. They have the same owner
 * and the same compose service or, outside compose, the same image name
 * @param project the name of its compose project, or an empty string
 */
record UpdateTarget(NodeName node, String id, String name, String image, String imageId, String service,
		String project) {

	static UpdateTarget of(NodeName node, ContainerView container) {
		return new UpdateTarget(node, container.id(), container.name(), container.imageName(), container.imageId(),
				service(container.labels(), container.imageName()), container.label(Labels.PROJECT));
	}

	/** Returns the service's key. It omits the tag, which an update can change. */
	private static String service(JsonNode labels, String image) {
		String tag = ImageReference.toTag(image.replaceFirst("@.*", ""));
		String name = labels.has(Labels.SERVICE)
				? labels.path(Labels.PROJECT).asString("") + " " + labels.path(Labels.SERVICE).asString("")
				: (tag != null) ? ImageReference.parse(tag).name() : image;
		return Sha256.hex(labels.path(Caller.OWNER).asString("") + " " + name);
	}

	/**
	 * Returns the tag as daemons list it, or {@code null} if a digest or an id names the
	 * image.
	 */
	@Nullable String tag() {
		return tagOf(this.image);
	}

	static @Nullable String tagOf(String image) {
		boolean isId = image.length() >= DockerFormat.SHORT_ID && DockerFormat.isIdOrBeginning(image);
		return isId ? null : ImageReference.toTag(image);
	}

	/**
	 * Whether both containers have the same image or belong to one service, so that a
	 * failed update of one is a risk for the other.
	 */
	boolean sharesFateWith(UpdateTarget other) {
		return this.service.equals(other.service) || Objects.requireNonNullElse(tag(), this.image)
			.equals(Objects.requireNonNullElse(other.tag(), other.image));
	}

	/**
	 * Returns {@code node/name}, which stays valid when an update gives the container
	 * another id.
	 */
	String reference() {
		return this.node + "/" + this.name;
	}

	ObjectNode toJson() {
		return JsonNodeFactory.instance.objectNode()
			.put("containerId", this.id)
			.put("name", this.name)
			.put("dockerInstance", this.node.value());
	}

}
