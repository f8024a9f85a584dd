package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.helpers.DataHost;

/**
 * Containers of one host that only move together: they belong to one project, or share a
 * network that does not span hosts.
 *
 * @param names their names, sorted
 * @param services the service of each one that runs and has a failover policy. The image
 * stands for the service of a standalone container
 * @param ports the host ports that they publish
 */
record MoveGroup(MoveOrder order, NodeName node, List<String> names, List<String> services, Set<String> ports) {

	/**
	 * Groups the listed containers of a host, and leaves out groups whose weight is 0.
	 */
	static List<MoveGroup> of(NodeName node, List<ContainerSummary> rows, BridgeNetworks bridges) {
		Map<String, List<ContainerSummary>> groups = new HashMap<>();
		for (ContainerSummary row : rows) {
			List<ContainerSummary> group = new ArrayList<>(List.of(row));
			ties(row, bridges).map(groups::get).filter(Objects::nonNull).distinct().forEach(group::addAll);
			group.stream().flatMap((member) -> ties(member, bridges)).forEach((tie) -> groups.put(tie, group));
		}
		return groups.values()
			.stream()
			.distinct()
			.map((group) -> of(node, group))
			.filter((unit) -> unit.weight() > 0)
			.sorted(Comparator.comparing((unit) -> unit.names().getFirst()))
			.toList();
	}

	private static Stream<String> ties(ContainerSummary row, BridgeNetworks bridges) {
		String project = row.label(Labels.PROJECT);
		return Stream.concat(
				Stream.of(project.isEmpty() ? "container " + row.name()
						: "project " + DataHost.owner(row) + "/" + project),
				bridges.joinedBy(row).map((network) -> "network " + network));
	}

	private static MoveGroup of(NodeName node, List<ContainerSummary> rows) {
		ContainerSummary first = Collections.min(rows,
				Comparator.comparing((ContainerSummary row) -> row.label(Labels.PROJECT).isEmpty())
					.thenComparing((row) -> !BridgeNetworks.hasPolicy(row))
					.thenComparing(DockerObject::name));
		return new MoveGroup(Evacuation.order(first, MoveOrder.CONTAINER, node), node,
				rows.stream().map(DockerObject::name).sorted().toList(),
				rows.stream()
					.filter((row) -> BridgeNetworks.hasPolicy(row)
							&& List.of("running", "paused", "restarting").contains(row.status()))
					.map(MoveGroup::service)
					.toList(),
				rows.stream()
					.flatMap((row) -> row.ports().stream())
					.filter((port) -> port.publicPort() != 0)
					.map((port) -> port.publicPort() + "/" + port.type())
					.collect(Collectors.toSet()));
	}

	private static String service(ContainerSummary row) {
		String service = row.label(Labels.SERVICE);
		return service.isEmpty() ? row.imageName()
				: String.join(" ", DataHost.owner(row), row.label(Labels.PROJECT), service);
	}

	/**
	 * Refuses a move that would touch a container without a policy, or split the group.
	 */
	void checkMovesAs(MoveSelection selection) {
		List<String> moving = selection.containers()
			.stream()
			.filter(BridgeNetworks::hasPolicy)
			.map(DockerObject::name)
			.toList();
		Stream.concat(this.names.stream(), selection.containers().stream().map(DockerObject::name))
			.filter((name) -> !moving.contains(name))
			.findFirst()
			.ifPresent((name) -> {
				throw DataHost.refusal(this.order.name() + " is tied to " + name
						+ ", which has no failover policy or belongs to another project: 'dockermod move' can move it");
			});
	}

	/** Returns the number of containers that count for the spread. */
	int weight() {
		return this.services.size();
	}

}
