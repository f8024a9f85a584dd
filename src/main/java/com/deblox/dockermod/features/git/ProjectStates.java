package com.deblox.dockermod.features.git;

import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.failover.Failovers;
import com.deblox.dockermod.features.failover.SplitSides;
import com.deblox.dockermod.features.problems.ContainerFailures;

/** Tells where a followed project is at home, and whether it runs. */
record ProjectStates(ProjectDirectory directory, RecordsHome records, ProjectCatalog catalog,
		ContainerFailures failures, Holds holds, Failovers failovers) {

	/**
	 * Finds the one host that may check. There is none while the records are on their
	 * way, or if hosts have started the project separately.
	 */
	Optional<NodeName> findHome(GitSource source) {
		ProjectName name = source.name();
		List<String> ofContainers = this.catalog.homesOf(name.name(), name.owner());
		List<ProjectId> withRecords = this.directory.find(name)
			.stream()
			.filter((entry) -> entry.files() != null || entry.version() != null)
			.map(ProjectEntry::id)
			.toList();
		if (withRecords.isEmpty()) {
			return only(ofContainers.isEmpty() ? List.of(source.project().node()) : ofContainers);
		}
		return only(withRecords.stream()
			.filter((project) -> this.records.isAtHome(project, () -> ofContainers))
			.map(ProjectId::node)
			.toList());
	}

	private static Optional<NodeName> only(List<String> homes) {
		return (homes.size() == 1) ? Optional.of(new NodeName(homes.getFirst())) : Optional.empty();
	}

	/** Returns a home to name in a message. It answers from memory. */
	NodeName shownHome(GitSource source) {
		return this.directory.withRecords(source.name()).stream().findFirst().orElse(source.project()).home();
	}

	/**
	 * Whether somebody has stopped the project, or removed its containers. One that has
	 * crashed needs the next commit.
	 */
	boolean isStopped(ProjectId project) {
		ProjectEntry entry = this.directory.get(project);
		List<ContainerEntry> replicas = replicasOf(project);
		if (replicas.isEmpty()) {
			return entry.version() != null && entry.expectsContainers();
		}
		return entry.expectsContainers() && replicas.stream()
			.noneMatch((one) -> one.isRunning() || one.state().equals("restarting") || this.failures.hasFailed(one));
	}

	/**
	 * Whether most nodes may have failed the project over, and go on without this host.
	 */
	boolean mayRunElsewhere(ProjectId project) {
		return new SplitSides(this.records.nodes(), this.failovers).mayRunElsewhere(this.catalog.indexed(project));
	}

	/** Whether it has no replica, or one that has never run. */
	boolean lacksStart(ProjectId project) {
		List<ContainerEntry> replicas = replicasOf(project);
		return replicas.isEmpty() || replicas.stream().anyMatch((one) -> one.state().equals("created"));
	}

	private List<ContainerEntry> replicasOf(ProjectId project) {
		return this.catalog.indexed(project).stream().filter((one) -> !one.has(ReplicaTrait.ONE_OFF)).toList();
	}

	boolean isChanging(ProjectName project) {
		return this.holds.isChanging(project.owner(), project.name());
	}

}
