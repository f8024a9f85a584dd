package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells whether some containers have the newest image of their tag.
 *
 * @param error why the result is unknown, or {@code null}
 * @param containers the containers of this image with this result
 * @param failure why an update of their service to the newer image has failed, or
 * {@code null}
 */
record ImageVersion(String image, Status status, @Nullable String error, List<UpdateTarget> containers,
		@Nullable String failure) {

	ImageVersion(String image, Status status, @Nullable String error, List<UpdateTarget> containers) {
		this(image, status, error, containers, null);
	}

	ObjectNode toJson() {
		ObjectNode json = JsonNodeFactory.instance.objectNode()
			.put("image", this.image)
			.put("status", this.status.name().toLowerCase(Locale.ROOT));
		json.putArray("containers").addAll(this.containers.stream().map(UpdateTarget::toJson).toList());
		if (this.failure != null) {
			json.put("failure", this.failure);
		}
		return (this.error != null) ? json.put("error", this.error) : json;
	}

	/**
	 * The results, the most urgent one first.
	 */
	enum Status {

		/** The registry or a host has a newer image. */
		OUTDATED,

		/** The check could not compare the images. */
		UNKNOWN,

		/** The registry has the same image. */
		CURRENT,

		/** The image was built or loaded on a host, and no host has a newer one. */
		LOCAL,

		/** A digest or an id names the image, so it never changes. */
		PINNED

	}

}
