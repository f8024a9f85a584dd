package com.deblox.dockermod.features.recovery;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/** Reports each project of which a replica runs on two hosts that are up. */
record DuplicateReplicas(ContainerIndex containers, ResourceIndex resources, Nodes nodes,
		Holds holds) implements ProblemSource {

	@Override
	public List<Problem> problems() {
		List<NodeName> up = this.nodes.up();
		return this.containers.namesakes()
			.flatMap((all) -> all.stream()
				.filter((one) -> one.isRunning() && !one.project().isEmpty() && up.contains(one.node()))
				.sorted(Comparator.comparing(ContainerEntry::node))
				.collect(Collectors.groupingBy(ContainerEntry::project))
				.values()
				.stream())
			.filter(this::areOneReplica)
			.collect(Collectors.groupingBy((twins) -> twins.getFirst().projectName()))
			.entrySet()
			.stream()
			.filter((project) -> !this.holds.isChanging(project.getKey().owner(), project.getKey().name()))
			.map((project) -> describe(project.getKey(), project.getValue()))
			.toList();
	}

	/**
	 * Hosts that have each started a project at their own daemon, such as an agent, have
	 * separate projects.
	 */
	private boolean areOneReplica(List<ContainerEntry> twins) {
		return twins.stream().map(ContainerEntry::node).distinct().count() > 1
				&& (twins.stream().map(ContainerEntry::home).distinct().count() < twins.size()
						|| twins.stream().anyMatch(this.containers::isSuperseded)
						|| twins.stream().anyMatch(this::isStartedByCluster));
	}

	/** A later change through a node keeps the networks of the first start. */
	private boolean isStartedByCluster(ContainerEntry container) {
		return container.networks()
			.stream()
			.flatMap((name) -> this.resources.networks(name).stream())
			.anyMatch((entry) -> entry.node().equals(container.node()) && entry.network() != null
					&& new NetworkDetails(entry.network().json()).label(Labels.PROJECT)
						.equals(container.projectName().name()));
	}

	private static Problem describe(ProjectName project, List<List<ContainerEntry>> replicas) {
		List<ContainerEntry> all = replicas.stream()
			.flatMap(List::stream)
			.sorted(Comparator.comparing(ContainerEntry::node))
			.toList();
		return Problem.of(Problem.Kind.DUPLICATE_REPLICA, all.getFirst().node(), project.name(), project.owner(),
				Instant.ofEpochSecond(
						all.stream().mapToLong((one) -> Math.max(one.since(), one.created())).max().orElseThrow()),
				replicas.stream()
					.map((twins) -> twins.getFirst().name() + " runs on "
							+ twins.stream().map((one) -> one.node().value()).collect(Collectors.joining(" and ")))
					.sorted()
					.collect(Collectors.joining(", "))
						+ ", and each copy can take writes: stop the outdated one with 'docker stop NODE/NAME'",
				"");
	}

}
