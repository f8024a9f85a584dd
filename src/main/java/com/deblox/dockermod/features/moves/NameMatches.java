package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.helpers.DataHost;
import org.jspecify.annotations.Nullable;

/**
 * The containers and the volumes that match the name of a project. Only owner and name
 * together identify a project, because any user can put any project's label on a
 * container or a volume.
 *
 * @param containers the containers with the label of the project
 * @param volumes the volumes with this label
 * @param namesakes the containers whose own name is that name
 * @param withJobs the projects of that name that have only jobs
 */
record NameMatches(List<ContainerEntry> containers, List<ResourceEntry> volumes, List<ContainerEntry> namesakes,
		List<ProjectId> withJobs) {

	/**
	 * Looks up the name of an order.
	 * @param node the only node of interest, or {@code null} for all
	 */
	static NameMatches of(MoveOrder order, @Nullable NodeName node, ContainerIndex containers, ResourceIndex resources,
			List<ProjectId> withJobs) {
		String name = order.name();
		return new NameMatches(
				containers.all()
					.stream()
					.filter((entry) -> name.equals(entry.labels().get(Labels.PROJECT)) && isOn(entry.node(), node))
					.toList(),
				resources.volumes()
					.stream()
					.filter((volume) -> volume.project().equals(ProjectName.of(volume.owner(), name).key())
							&& isOn(volume.node(), node))
					.toList(),
				order.kind().equals(MoveOrder.PROJECT) ? List.of()
						: containers.byName(name).stream().filter((entry) -> isOn(entry.node(), node)).toList(),
				withJobs.stream()
					.filter((project) -> project.name().equals(name) && isOn(project.home(), node))
					.toList());
	}

	private static boolean isOn(NodeName node, @Nullable NodeName wanted) {
		return wanted == null || wanted.equals(node);
	}

	/**
	 * Checks that an order has one meaning.
	 * @return the order. It omits the owner if there is no other, because older nodes
	 * refuse that field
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
		// Do not count the administrators as owners if the project's containers mount
		// their volume, because they can run a project for a user.
		boolean isLent = this.volumes.stream()
			.filter((volume) -> volume.owner() == null)
			.anyMatch((volume) -> this.containers.stream()
				.anyMatch((entry) -> entry.files() != null && entry.files().contains(volume.name())));
		Set<String> owners = Stream
			.concat(this.containers.stream().map((entry) -> ProjectName.ownerOfLabel(entry.owner())),
					this.volumes.stream()
						.map((volume) -> ProjectName.ownerOfLabel(volume.owner()))
						.filter((owner) -> !(isLent && owner.isEmpty())))
			.collect(Collectors.toCollection(TreeSet::new));
		this.withJobs.forEach((project) -> owners.add(project.owner()));
		if (!owners.isEmpty()) {
			this.namesakes.forEach((entry) -> owners.add(ProjectName.ownerOfLabel(entry.owner())));
		}
		return owners;
	}

	/** Keeps what belongs to an owner, or everything for {@code null}. */
	NameMatches only(@Nullable String owner) {
		return (owner == null) ? this : new NameMatches(
				this.containers.stream()
					.filter((entry) -> owner.equals(ProjectName.ownerOfLabel(entry.owner())))
					.toList(),
				this.volumes.stream()
					.filter((volume) -> owner.equals(ProjectName.ownerOfLabel(volume.owner())))
					.toList(),
				this.namesakes.stream()
					.filter((entry) -> owner.equals(ProjectName.ownerOfLabel(entry.owner())))
					.toList(),
				this.withJobs.stream().filter((project) -> owner.equals(project.owner())).toList());
	}

	/** Returns the nodes with containers, volumes or jobs of the project, sorted. */
	Set<NodeName> nodes() {
		return Stream
			.of(this.containers.stream().map(ContainerEntry::node), this.volumes.stream().map(ResourceEntry::node),
					this.withJobs.stream().map((project) -> project.home()))
			.flatMap(Function.identity())
			.collect(Collectors.toCollection(TreeSet::new));
	}

}
