package com.deblox.dockermod.base.archive;

import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;

/**
 * A mount of a container in the manifest of a backup. What does not apply is an empty
 * string.
 *
 * @param path the path in the container
 * @param type {@code volume}, {@code bind}, or another of Docker's types
 * @param source the name of the volume, or the path on the host
 * @param copy its place in the archive, as {@code volumes/NAME} or {@code folders/PATH}
 * @param reason why the archive lacks its data, or a part of them
 * @param database the kind of the database in it that was copied while it ran
 */
public record SavedMount(String node, String container, String service, String path, String type, String source,
		String copy, String reason, String database) {

	/** Archives store this reason, and a restore reads it, so it must not change. */
	public static final String LEFT_BY_LABEL = "the label " + Labels.BACKUP_LEAVE + " names it";

	static SavedMount of(JsonNode one) {
		return new SavedMount(one.path("dockerInstance").asString(""), one.path("container").asString(""),
				one.path("service").asString(""), one.path("path").asString(""), one.path("type").asString(""),
				one.path("source").asString(""), one.path("copy").asString(""), one.path("reason").asString(""),
				one.path("database").asString(""));
	}

	public boolean isLeftByLabel() {
		return this.reason.equals(LEFT_BY_LABEL);
	}

	public boolean hasDatabase() {
		return !this.database.isEmpty();
	}

}
