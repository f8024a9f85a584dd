package com.deblox.dockermod.core.projects;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ResourceEntry;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster has of a project at one home. Any part can be missing: a job has no
 * container between its runs, and a project that compose has started has no records.
 *
 * @param containers those in the index, also of lost hosts
 * @param hasNetworks whether a host has a network of the project
 * @param isLeft whether only records are here, and the objects of the project have
 * another home
 * @param records {@code null} without stored files and a history
 */
public record ProjectEntry(ProjectId id, List<ContainerEntry> containers, List<ResourceEntry> volumes,
		boolean hasNetworks, boolean isLeft, StoredProjects.@Nullable Records records) {

	/** Orders by the time of the stored files, and puts those without any last. */
	public static final Comparator<ProjectEntry> NEWEST_FIRST = Comparator
		.comparing((ProjectEntry entry) -> Optional.ofNullable(entry.files())
			.map(StoredProjects.Files::changed)
			.orElse(Instant.MIN))
		.reversed();

	public boolean hasRecords() {
		return this.records != null;
	}

	public StoredProjects.@Nullable Files files() {
		return (this.records != null) ? this.records.files() : null;
	}

	public StoredProjects.@Nullable Version version() {
		return (this.records != null) ? this.records.version() : null;
	}

	/** Returns the start of the last successful deploy. */
	Instant began() {
		StoredProjects.Version version = version();
		return (version != null) ? version.began() : Instant.EPOCH;
	}

	/** Returns a time at which the records were at this home. */
	Instant changed() {
		StoredProjects.Files files = files();
		return (files != null) ? files.changed() : began();
	}

	/** Returns this entry with the records of a former home. */
	ProjectEntry inheriting(ProjectEntry former) {
		return new ProjectEntry(this.id, this.containers, this.volumes, former.hasNetworks, false,
				new StoredProjects.Records(this.id, (former.files() != null) ? former.files() : files(),
						former.version()));
	}

	/** Returns the services with an active schedule. */
	public List<String> jobs() {
		StoredProjects.Version version = version();
		return (version != null) ? version.jobs() : List.of();
	}

	/** Whether a deploy has succeeded, and nobody has removed the project since. */
	public boolean isDeployed() {
		StoredProjects.Version version = version();
		return version != null && (!this.containers.isEmpty() || !version.jobs().isEmpty() || this.hasNetworks
				|| !version.showsRemoval());
	}

	/** Whether something is missing if the project has no container. */
	public boolean expectsContainers() {
		StoredProjects.Version version = version();
		return version == null || !version.standalone();
	}

	/** Whether it has containers, or needs none to do its work. */
	public boolean isActive() {
		return !this.containers.isEmpty() || (!expectsContainers() && !this.isLeft);
	}

}
