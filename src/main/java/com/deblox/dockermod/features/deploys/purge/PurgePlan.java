package com.deblox.dockermod.features.deploys.purge;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * What the purge of a project removes, and what it keeps.
 *
 * @param owners its owner, and those to whom its labels have given containers
 * @param records the ids under which the cluster can have its files and its history
 * @param isLast whether no other host has a project with its name, which would share its
 * secrets and logs
 * @param images the images to remove, in this order
 */
public record PurgePlan(ProjectId project, Set<String> owners, List<ProjectId> records, boolean isLast,
		List<Item> items, List<Deploy.Image> images) {

	public Stream<Item> removed(Kind kind) {
		return this.items.stream().filter((item) -> item.kind() == kind && item.stays() == null);
	}

	public Stream<Item> kept(Kind kind) {
		return this.items.stream().filter((item) -> item.kind() == kind && item.stays() != null);
	}

	public Preview preview() {
		String data = Stream.of(Kind.VOLUME, Kind.SECRET, Kind.HISTORY)
			.flatMap(this::removed)
			.map((item) -> item.node() + "/" + item.name())
			.sorted()
			.collect(Collectors.joining("\n"));
		return new Preview(this.project.node(), this.items, Sha256.hex(data));
	}

	/** The kinds of a project's parts. */
	public enum Kind {

		CONTAINER, NETWORK, VOLUME, FOLDER, IMAGE, SECRET, FILES, HISTORY, LOGS;

		@JsonValue
		public String word() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	/**
	 * A part of a project. Clients read these names.
	 *
	 * @param node its host, or an empty string if it is not tied to one
	 * @param stays why the purge keeps it, or {@code null}
	 * @param id that of a container
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Item(Kind kind, String name, String node, @Nullable String stays, @Nullable String id) {

		Item(Kind kind, String name, String node, @Nullable String stays) {
			this(kind, name, node, stays, null);
		}

	}

	/**
	 * The plan for a client.
	 *
	 * @param digest changes with the volumes, secrets and deploys that would be removed
	 */
	public record Preview(String dockerInstance, List<Item> items, String digest) {
	}

}
