package com.deblox.dockermod.features.logs;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.index.ContainerEntry;

/**
 * Describes the log of a removed container. Its JSON is the format between nodes and on
 * their disks: other versions read these names.
 *
 * @param id the full id of the container
 * @param owner its verified owner, or an empty string for the administrators
 * @param project its compose project, or an empty string
 * @param removed the time of its removal, in milliseconds since 1970
 */
record KeptLog(String id, String name, String image, String owner, String project, String service, long removed,
		Content content) {

	static KeptLog of(ContainerDetails container, Instant removed, Content content) {
		// compose also writes the project into the images that it builds, but no hash
		boolean isOfCompose = container.hasLabel(Labels.CONFIG_HASH);
		return new KeptLog(container.id(), ContainerEntry.indexed(TemporaryName.lasting(container.name())),
				ContainerEntry.indexed(container.imageName()), container.owner(),
				isOfCompose ? ContainerEntry.indexed(container.label(Labels.PROJECT)) : "",
				isOfCompose ? ContainerEntry.indexed(container.label(Labels.SERVICE)) : "", removed.toEpochMilli(),
				content);
	}

	KeptLog with(Content content) {
		return new KeptLog(this.id, this.name, this.image, this.owner, this.project, this.service, this.removed,
				content);
	}

	/** Returns the container as the index would have it, for searches and rights. */
	ContainerEntry toEntry(NodeName node) {
		Map<String, String> labels = new HashMap<>(
				Map.of(Caller.OWNER, this.owner, Labels.PROJECT, this.project, Labels.SERVICE, this.service));
		labels.values().removeIf(String::isEmpty);
		return new ContainerEntry(this.id, node, List.of(this.name), this.image, "exited", labels, 0, List.of());
	}

	/** Says what is missing, or returns an empty string. */
	String describeLoss(NodeName node) {
		return this.content.loss().isEmpty() ? ""
				: "The log of " + node + "/" + this.name + " is missing before "
						+ Instant.ofEpochMilli(this.content.first()).truncatedTo(ChronoUnit.SECONDS) + ", because "
						+ this.content.loss();
	}

	/**
	 * What a host has of a log.
	 *
	 * @param bytes the size of its file
	 * @param first the time of its first line, in milliseconds since 1970
	 * @param last a time just after its last line
	 * @param loss why the lines before the first one are missing, or an empty string
	 */
	record Content(int lines, long bytes, long first, long last, String loss) {

		static Content none(long time, String loss) {
			return new Content(0, 0, time, time, loss);
		}

	}

}
