package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.helpers.DataHost;
import org.jspecify.annotations.Nullable;

/**
 * What matches the name of a project. Only owner and name together identify a project,
 * because any user can put any project's label on a container or a volume.
 *
 * @param projects the projects of that name
 * @param namesakes the containers whose own name is that name
 * @param node the only node of interest, or {@code null} for all
 */
record NameMatches(List<ProjectEntry> projects, List<ContainerEntry> namesakes, @Nullable NodeName node) {

	List<ContainerEntry> containers() {
		return this.projects.stream()
			.flatMap((project) -> project.containers().stream())
			.filter((entry) -> isOn(entry.node()))
			.toList();
	}

	private List<ResourceEntry> volumes() {
		return this.projects.stream()
			.flatMap((project) -> project.volumes().stream())
			.filter((entry) -> isOn(entry.node()))
			.toList();
	}

	/** Returns the projects that are at their homes, whatever the daemons show. */
	List<ProjectId> withoutContainers() {
		return this.projects.stream()
			.filter((project) -> project.isActive() && !project.expectsContainers() && isOn(project.id().home()))
			.map(ProjectEntry::id)
			.toList();
	}

	List<ContainerEntry> namesakesOnNode() {
		return this.namesakes.stream().filter((entry) -> isOn(entry.node())).toList();
	}

	private boolean isOn(NodeName host) {
		return this.node == null || this.node.equals(host);
	}

	/**
	 * Checks that an order has one meaning.
	 * @return the order. It omits the owner if there is no other, so that it also covers
	 * the volumes that the administrators have lent to the project
	 */
	MoveOrder settle(MoveOrder order) {
		Set<String> owners = owners();
		if (order.owner() == null && owners.size() > 1) {
			throw DataHost.refusal("The name " + order.name() + " means something else for each of "
					+ owners.stream().map(ProjectName::describeOwner).collect(Collectors.joining(", "))
					+ ": name the owner with --owner (--owner - for the administrators)");
		}
		return (owners.size() == 1 && owners.iterator().next().equals(order.owner())) ? order.withOwner(null) : order;
	}

	private Set<String> owners() {
		List<ContainerEntry> containers = containers();
		// Do not count the administrators as owners if the project's containers mount
		// their volume, because they can run a project for a user.
		boolean isLent = volumes().stream()
			.filter((volume) -> volume.owner() == null)
			.anyMatch((volume) -> containers.stream()
				.anyMatch((entry) -> entry.files() != null && entry.files().contains(volume.name())));
		Set<String> owners = Stream
			.concat(containers.stream().map((entry) -> entry.projectName().owner()),
					volumes().stream()
						.map((volume) -> volume.projectName().owner())
						.filter((owner) -> !(isLent && owner.isEmpty())))
			.collect(Collectors.toCollection(TreeSet::new));
		withoutContainers().forEach((project) -> owners.add(project.owner()));
		if (!owners.isEmpty()) {
			namesakesOnNode().forEach((entry) -> owners.add(entry.projectName().owner()));
		}
		return owners;
	}

	/** Keeps what belongs to an owner, or everything for {@code null}. */
	NameMatches only(@Nullable String owner) {
		return (owner == null) ? this
				: new NameMatches(
						this.projects.stream().filter((project) -> owner.equals(project.id().owner())).toList(),
						this.namesakes.stream().filter((entry) -> owner.equals(entry.projectName().owner())).toList(),
						this.node);
	}

	/** Returns the nodes with a part of the project, sorted. */
	Set<NodeName> nodes() {
		return Stream
			.of(containers().stream().map(ContainerEntry::node), volumes().stream().map(ResourceEntry::node),
					withoutContainers().stream().map(ProjectId::home))
			.flatMap(Function.identity())
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/** Returns the homes of the containers. Several of them are separate projects. */
	List<NodeName> homes() {
		return this.projects.stream()
			.filter((project) -> !project.containers().isEmpty())
			.map((project) -> project.id().home())
			.distinct()
			.toList();
	}

}
