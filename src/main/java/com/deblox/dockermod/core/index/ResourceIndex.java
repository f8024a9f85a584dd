package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.networks.Overlay;
import org.jspecify.annotations.Nullable;

/**
 * The index of volumes and networks and their nodes, as this node knows it. It also knows
 * what a lost node had. Any thread may read it, without a lock.
 */
public final class ResourceIndex {

	private final ShardedMap<ResourceEntry> map;

	private final NodeCounts volumesOfProjects = new NodeCounts();

	private final NodeCounts networksOfProjects = new NodeCounts();

	private final FormerHomes formerHomes;

	private volatile BiPredicate<String, NodeName> isReplaced = (project, host) -> false;

	ResourceIndex(ShardedMap<ResourceEntry> map, Clock clock) {
		this.map = map;
		this.formerHomes = new FormerHomes(clock);
		map.addListener(this::changed);
	}

	/**
	 * Finds the nodes that have a volume or a network, sorted by name.
	 */
	public Set<NodeName> nodes(ResourceEntry.Kind kind, String name) {
		return nodes(kind, name, Caller.NODE);
	}

	/**
	 * Finds the nodes that have a volume or a network that the caller may see, sorted by
	 * name.
	 */
	public Set<NodeName> nodes(ResourceEntry.Kind kind, String name, Caller caller) {
		Set<NodeName> nodes = new TreeSet<>();
		for (ResourceEntry entry : this.map.all().tailMap(ResourceEntry.prefix(kind, name), true).values()) {
			if (entry.kind() != kind || !entry.name().equals(name)) {
				break;
			}
			if (caller.sees(entry.owner())) {
				nodes.add(entry.node());
			}
		}
		return nodes;
	}

	/**
	 * Returns the networks of all nodes as a live view, sorted by name.
	 */
	public Collection<ResourceEntry> networks() {
		String prefix = ResourceEntry.prefix(ResourceEntry.Kind.NETWORK);
		return this.map.all().subMap(prefix, true, prefix + Character.MAX_VALUE, false).values();
	}

	/**
	 * Returns the named volumes of all nodes as a live view, sorted by name.
	 */
	public Collection<ResourceEntry> volumes() {
		String prefix = ResourceEntry.prefix(ResourceEntry.Kind.VOLUME);
		return this.map.all().subMap(prefix, true, prefix + Character.MAX_VALUE, false).values();
	}

	/**
	 * Finds the networks of a name: one entry for each node that has one.
	 */
	public List<ResourceEntry> networks(String name) {
		String prefix = ResourceEntry.prefix(ResourceEntry.Kind.NETWORK, name);
		return List.copyOf(this.map.all().subMap(prefix, true, prefix + Character.MAX_VALUE, false).values());
	}

	/**
	 * Finds a network that spans hosts. Of two hosts with one slice, only the first
	 * counts: two sides of a split can choose the same one.
	 * @return the network as each node has it, in a new map; empty for other networks
	 */
	public Map<NodeName, Overlay> overlays(String name) {
		List<ResourceEntry> entries = networks(name).stream()
			.filter((entry) -> entry.network() != null && entry.network().overlay() != null)
			.sorted(Comparator.comparing((entry) -> Objects.requireNonNull(entry.network()).created()))
			.toList();
		Map<NodeName, Overlay> copies = new TreeMap<>();
		for (ResourceEntry entry : entries) {
			Overlay overlay = Objects.requireNonNull(Objects.requireNonNull(entry.network()).overlay());
			// a host that was lost can have an earlier network of the name
			copies.values().removeIf((earlier) -> !earlier.id().equals(overlay.id()));
			if (!copies.containsValue(overlay)) {
				copies.put(entry.node(), overlay);
			}
		}
		return copies;
	}

	/**
	 * Adds a listener for the networks of all nodes.
	 * @param listener runs after each change, and must not block
	 */
	public void onNetworkChange(Runnable listener) {
		this.map.addListener((key, before, now) -> {
			if (key.startsWith(ResourceEntry.prefix(ResourceEntry.Kind.NETWORK))) {
				listener.run();
			}
		});
	}

	/**
	 * Finds a volume, or returns {@code null} if the node does not have it.
	 */
	public @Nullable ResourceEntry volume(String name, NodeName node) {
		return this.map.get(ResourceEntry.prefix(ResourceEntry.Kind.VOLUME, name) + node);
	}

	/**
	 * Finds the storage that the volumes of a name share.
	 * @return the storage; {@link VolumeStorage#HOST} if these are different volumes
	 */
	public VolumeStorage storage(String name, Collection<NodeName> nodes) {
		Set<VolumeStorage> storages = nodes.stream()
			.map((node) -> volume(name, node))
			.map((volume) -> (volume != null) ? volume.storage() : VolumeStorage.HOST)
			.collect(Collectors.toSet());
		return (storages.size() == 1) ? storages.iterator().next() : VolumeStorage.HOST;
	}

	/**
	 * Finds the homes of the volumes of a compose project. A volume that has moved can
	 * name a node that is gone.
	 */
	public Set<NodeName> nodesOfVolumes(String project) {
		return this.volumesOfProjects.nodes(project);
	}

	/**
	 * Finds the nodes that recently had volumes of a compose project, while other nodes
	 * had some, too.
	 */
	public Set<NodeName> formerNodesOfVolumes(String project) {
		return this.formerHomes.find(project);
	}

	/**
	 * Finds the node on which a compose project was first created, from its networks. The
	 * result is empty if the project has no network that was created through the cluster.
	 */
	public Set<NodeName> nodesOfNetworks(String project) {
		return this.networksOfProjects.nodes(project);
	}

	/**
	 * Sets the test for a host that has returned with a part of a project that has gone
	 * on without it.
	 * @param isReplaced gets the key of the project and the host, and must not block
	 */
	public void setReplaced(BiPredicate<String, NodeName> isReplaced) {
		this.isReplaced = isReplaced;
	}

	boolean isReplaced(String project, NodeName host) {
		return this.isReplaced.test(project, host);
	}

	/**
	 * Removes the entry of a volume that a request removed, before its node reports that.
	 */
	public void removeVolume(String name, NodeName node) {
		this.map.remove(ResourceEntry.prefix(ResourceEntry.Kind.VOLUME, name) + node);
	}

	/**
	 * Removes a network of a node that is missing. If the node returns with it, the
	 * network is back in the index.
	 */
	public void removeNetwork(ResourceEntry network) {
		this.map.remove(network.key());
	}

	/** The map calls this under its lock, so one change at a time. */
	private void changed(String key, @Nullable ResourceEntry before, @Nullable ResourceEntry now) {
		// in this order, a reader never misses a node that stays
		count(now, 1);
		count(before, -1);
		if (before != null && now == null && before.kind() == ResourceEntry.Kind.VOLUME
				&& !before.project().isEmpty()) {
			Set<NodeName> nodes = nodesOfVolumes(before.project());
			if (!nodes.isEmpty() && !nodes.contains(before.home())) {
				this.formerHomes.remember(before.project(), before.home());
			}
		}
	}

	private void count(@Nullable ResourceEntry entry, int difference) {
		if (entry != null && !entry.project().isEmpty()) {
			NodeCounts counts = (entry.kind() == ResourceEntry.Kind.VOLUME) ? this.volumesOfProjects
					: this.networksOfProjects;
			counts.add(entry.project(), entry.home(), difference);
		}
	}

}
