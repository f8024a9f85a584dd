package com.deblox.dockermod.core.placement;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.routing.PlaceClaims;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a container on the node of its named volumes. The index answers, so that neither
 * a slow daemon nor a lost node leads to a second volume of the name.
 */
final class VolumeFilter implements PlacementFilter {

	private final Map<String, Set<NodeName>> locations = new LinkedHashMap<>();

	private final Predicate<NodeName> isLost;

	private final Set<String> unknown = new LinkedHashSet<>();

	/** The volumes that are the same on each node that has them. */
	private final Set<String> same = new HashSet<>();

	/**
	 * The best nodes: those that certainly have the driver of a volume, or the one that
	 * received the request, if it has the folder that a volume stands for.
	 */
	private final Set<NodeName> best = new HashSet<>();

	/**
	 * Finds the nodes of the order's volumes.
	 * @param copy the copy of the compose project, if it was created separately on
	 * several hosts: volumes of other copies do not count
	 * @param search finds the nodes of a volume that the index leaves out
	 * @param properties knows the folders that are the same on all hosts
	 */
	VolumeFilter(CreateOrder order, ResourceIndex resources, PlaceClaims claims, Locations.@Nullable ProjectCopy copy,
			Predicate<NodeName> isLost, Function<String, Set<NodeName>> search, PlacementProperties properties) {
		this.isLost = isLost;
		for (String volume : order.volumes()) {
			Set<NodeName> nodes = resources.nodes(ResourceEntry.Kind.VOLUME, volume, order.caller());
			if (nodes.isEmpty()) {
				checkFree(volume, resources);
				if (DockerFormat.isId(volume)) {
					nodes = search.apply(volume);
				}
			}
			if (copy != null) {
				nodes.removeIf((node) -> Stream.ofNullable(resources.volume(volume, node)).anyMatch(copy::isOther));
			}
			if (isShared(volume, resources.storage(volume, nodes), nodes, order.asked(), properties)) {
				continue;
			}
			NodeName claimed = nodes.isEmpty() ? claims.find(PlaceClaims.Kind.VOLUME, volume) : null;
			if (claimed != null) {
				this.locations.put(volume, Set.of(claimed));
			}
			else if (nodes.isEmpty()) {
				this.unknown.add(volume);
			}
			else {
				this.locations.put(volume, nodes);
			}
		}
	}

	/**
	 * Whether any node can have the volume: the one that gets the container also gets the
	 * volume. If all nodes with the volume are lost, nobody knows its options.
	 */
	private boolean isShared(String volume, VolumeStorage storage, Set<NodeName> nodes, @Nullable NodeName asked,
			PlacementProperties properties) {
		if (storage.kind() == VolumeStorage.Kind.HOST) {
			return false;
		}
		this.same.add(volume);
		if (properties.isShared(storage) && !nodes.stream().allMatch(this.isLost)) {
			if (storage.kind() == VolumeStorage.Kind.DRIVER) {
				this.best.addAll(nodes);
			}
			return true;
		}
		if (storage.kind() == VolumeStorage.Kind.FOLDER && asked != null && nodes.contains(asked)) {
			this.best.add(asked);
		}
		return false;
	}

	/**
	 * Refuses the name of a volume that the user does not have, if somebody else has one.
	 */
	static void checkFree(String volume, ResourceIndex resources) {
		if (!resources.nodes(ResourceEntry.Kind.VOLUME, volume).isEmpty()) {
			throw EngineException.nameTaken("volume", volume);
		}
	}

	@Override
	public String name() {
		return "volume";
	}

	@Override
	public @Nullable String refuse(Node node) {
		for (Map.Entry<String, Set<NodeName>> location : this.locations.entrySet()) {
			if (!location.getValue().contains(node.name())) {
				return "its volume " + location.getKey() + " is on "
						+ location.getValue().stream().map(NodeName::value).collect(Collectors.joining(" and "))
						+ (location.getValue().stream().allMatch(this.isLost)
								? " (unregister this node to free the name)" : "");
			}
		}
		return null;
	}

	/**
	 * Prefers some nodes because of the volumes. The others can take the container, too.
	 * @param nodes the nodes that meet the soft rules of the order
	 */
	List<NodeName> prefer(List<NodeName> nodes) {
		List<NodeName> preferred = nodes.stream().filter(this.best::contains).toList();
		return preferred.isEmpty() ? nodes : preferred;
	}

	/** Whether each node can have all volumes. */
	boolean allowsAll() {
		return this.locations.isEmpty() && this.unknown.isEmpty();
	}

	/** Returns the volumes that no node has: they are created with the container. */
	Set<String> unknown() {
		return this.unknown;
	}

	/**
	 * Refuses an order if several of the remaining nodes have a volume of the same name.
	 * @param nodes the nodes that all rules of the order leave
	 */
	void checkUnambiguous(List<Node> nodes) {
		for (Map.Entry<String, Set<NodeName>> location : this.locations.entrySet()) {
			if (nodes.size() > 1 && location.getValue().size() > 1 && !this.same.contains(location.getKey())) {
				throw ambiguous(location.getKey(), location.getValue());
			}
		}
	}

	static EngineException ambiguous(String volume, Set<NodeName> nodes) {
		return new EngineException(ErrorCode.CONFLICT, null, "Several nodes have a volume " + volume + ": "
				+ nodes.stream().map((node) -> node + "/" + volume).collect(Collectors.joining(", "))
				+ ". Name one of them in this form; for a container, choose the node with constraint:node==NAME");
	}

}
