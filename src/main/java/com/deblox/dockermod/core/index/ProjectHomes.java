package com.deblox.dockermod.core.index;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * Finds the present home of a project, since the labels of its containers and volumes
 * keep the first one.
 */
public record ProjectHomes(Nodes nodes, ContainerIndex containers, ResourceIndex resources) {

	/** Returns the home of an indexed container, or its heir. */
	public NodeName present(ContainerEntry entry) {
		return isKnown(entry.home()) ? entry.home() : heirOf(entry);
	}

	/**
	 * Returns the home of a container that a daemon has shown. Its label counts only
	 * until the index has it, because it is wrong on a cloned or renamed host.
	 */
	public NodeName present(NodeName host, ContainerView container) {
		ContainerEntry entry = this.containers.on(host, container.id());
		return (entry != null) ? present(entry) : known(container.label(Labels.HOME), host);
	}

	/** Returns the home of a volume that a daemon has shown, or is about to get. */
	public NodeName present(NodeName host, VolumeDetails volume) {
		ResourceEntry entry = this.resources.volume(volume.name(), host);
		return (entry != null) ? present(entry) : known(volume.label(Labels.HOME), host);
	}

	/** Returns the home of an indexed volume, which a failover can have left behind. */
	public NodeName present(ResourceEntry volume) {
		Set<NodeName> homes = ofData(volume.project());
		return (homes.size() == 1) ? homes.iterator().next() : known(volume.home().value(), volume.node());
	}

	private NodeName known(String home, NodeName otherwise) {
		return (NodeName.isValid(home) && isKnown(new NodeName(home))) ? new NodeName(home) : otherwise;
	}

	/**
	 * Finds the homes of a project, sorted: those of its containers and volumes, or else
	 * those of its networks. There are several if hosts have started it separately.
	 * @param project its {@linkplain ProjectName#key() key}
	 */
	public Set<NodeName> ofProject(String project) {
		Set<NodeName> homes = ofData(project);
		if (homes.isEmpty()) {
			homes.addAll(this.resources.nodesOfNetworks(project));
			homes.removeIf((home) -> this.resources.isReplaced(project, home));
		}
		return homes;
	}

	/** As {@link #ofProject}, without the networks. */
	public Set<NodeName> ofData(String project) {
		Set<NodeName> homes = new TreeSet<>();
		for (NodeName home : this.containers.homes(project)) {
			if (isKnown(home)) {
				homes.add(home);
			}
			else {
				// the node has another name now, or is gone for good
				this.containers.byProject(project)
					.stream()
					.filter((container) -> container.home().equals(home))
					.map(this::heirOf)
					.forEach(homes::add);
			}
		}
		boolean hasContainers = !homes.isEmpty();
		// a failover leaves the volumes behind that only tasks mount, and they still
		// belong to the project
		this.resources.nodesOfVolumes(project)
			.stream()
			.filter((home) -> !homes.contains(home) && isKnown(home)
					&& !(hasContainers && this.containers.hasFailedOver(project, home)))
			.toList()
			.forEach(homes::add);
		homes.removeIf((home) -> this.resources.isReplaced(project, home));
		return homes;
	}

	/**
	 * Chooses one new home for the indexed containers whose home was renamed, or is gone
	 * for good. Each host corrects its entries at another time, so their result comes
	 * first: otherwise the project would seem to exist separately on two hosts. Else it
	 * is one of their hosts, and one that is a home already if possible.
	 */
	private NodeName heirOf(ContainerEntry orphan) {
		NodeName heir = of(orphan);
		if (!heir.equals(orphan.home()) && isKnown(heir)) {
			return heir;
		}
		Set<NodeName> known = this.containers.homes(orphan.project());
		Set<NodeName> ofVolumes = this.resources.nodesOfVolumes(orphan.project());
		return this.containers.byProject(orphan.project())
			.stream()
			.filter((one) -> one.home().equals(orphan.home()))
			.map(ContainerEntry::node)
			.sorted()
			.min(Comparator.comparing((node) -> !known.contains(node) && !ofVolumes.contains(node)))
			.orElse(orphan.node());
	}

	/**
	 * Follows a rename of the home. If the home is gone for good, the containers that
	 * share an overlay agree on one heir: the one that any of them has already, or else
	 * the first of their nodes by name.
	 */
	NodeName of(ContainerEntry entry) {
		NodeName home = this.nodes.presentName(entry.home(), entry.created());
		ContainerEntry before = this.containers.on(entry.node(), entry.id());
		if (before != null && before.labels().containsKey(Labels.HOME) && !before.isCloned()
				&& !home.equals(entry.node())) {
			home = keepHeir(entry.project(), home, this.nodes.presentName(before.home(), entry.created()));
		}
		if (!this.nodes.isGone(home)) {
			return (home.equals(entry.node()) || !isInOverlay(entry)) ? home
					: findHeir(entry.project(), home).orElse(home);
		}
		// a container outside the overlays, such as a sidecar, gets the heir of the
		// others
		List<ContainerEntry> parts = Stream
			.concat(Stream.of(entry.withLabel(Labels.HOME, home.value())),
					this.containers.byProject(entry.project()).stream())
			.filter((part) -> isInOverlay(part) && isKnown(part.node()))
			.toList();
		return parts.stream()
			.map(ContainerEntry::home)
			.filter(this::isKnown)
			.min(Comparator.naturalOrder())
			.or(() -> parts.stream().map(ContainerEntry::node).min(Comparator.naturalOrder()))
			.orElse(home);
	}

	/** A volume that has moved away from a home gets the heir of the containers. */
	ResourceEntry withPresentHome(ResourceEntry volume) {
		if (volume.home().equals(volume.node())) {
			return volume;
		}
		Set<NodeName> homes = this.containers.homes(volume.project());
		Optional<NodeName> heir = findHeir(volume.project(), volume.home());
		if (heir.isPresent()) {
			return volume.withHome(heir.get().value());
		}
		if (homes.contains(volume.home()) && !this.resources.isReplaced(volume.project(), volume.home())) {
			return volume;
		}
		ResourceEntry before = this.resources.volume(volume.name(), volume.node());
		NodeName home = (before != null) ? keepHeir(volume.project(), volume.home(), before.home()) : volume.home();
		boolean isInherited = this.nodes.isGone(home) && homes.size() == 1
				&& this.containers.byProject(volume.project()).stream().anyMatch(this::isInOverlay);
		return volume.withHome((isInherited ? homes.iterator().next() : home).value());
	}

	/**
	 * Once the data is no longer awaited, new containers have the heir in their labels.
	 * So a first home that returns without any part of the project, as after a new
	 * installation, does not get it back.
	 * @param indexed the home that the index has so far
	 */
	private NodeName keepHeir(String project, NodeName first, NodeName indexed) {
		return (indexed.equals(first) || this.nodes.isGone(first) || hasOwnPart(first, project)) ? first : indexed;
	}

	/**
	 * Finds the home of a project's other containers, if its first one is back without a
	 * part of it. After a stop of all nodes, only labels are left to ask.
	 */
	private Optional<NodeName> findHeir(String project, NodeName first) {
		List<NodeName> others = this.containers.homes(project).stream().filter((home) -> !home.equals(first)).toList();
		return others.stream()
			.findFirst()
			.filter((heir) -> others.size() == 1 && isKnown(heir) && !hasOwnPart(first, project)
					&& this.containers.byProject(project)
						.stream()
						.anyMatch((part) -> part.node().equals(heir) && part.home().equals(heir) && isInOverlay(part)));
	}

	private boolean hasOwnPart(NodeName host, String project) {
		if (this.resources.isReplaced(project, host)) {
			return false;
		}
		return this.containers.byProject(project)
			.stream()
			.anyMatch((part) -> part.node().equals(host) && part.home().equals(host))
				|| (this.resources.nodesOfVolumes(project).contains(host) && this.resources.volumes()
					.stream()
					.anyMatch((part) -> part.project().equals(project) && part.node().equals(host)
							&& part.home().equals(host)));
	}

	private boolean isInOverlay(ContainerEntry entry) {
		return entry.networks().stream().anyMatch((network) -> !this.resources.overlays(network).isEmpty());
	}

	private boolean isKnown(NodeName node) {
		return this.nodes.find(node) != null;
	}

}
