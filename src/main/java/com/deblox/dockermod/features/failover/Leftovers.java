package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.LocalCopy;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Leftover}s of all hosts. For the rest of the cluster, they no longer exist.
 * Reads need no network. Thread-safe.
 */
final class Leftovers {

	/**
	 * How long a record lasts at least. It also waits for its host, however late that
	 * returns.
	 */
	private static final Duration KEPT = Duration.ofDays(30);

	private final DurableMap<Leftover> map;

	private final CopyRecords copies;

	private final ContainerIndex containers;

	private final ResourceIndex resources;

	/** The containers that running creates replace, with one entry for each create. */
	private final Collection<ContainerEntry> replacing = new ConcurrentLinkedQueue<>();

	Leftovers(DurableMap<Leftover> map, CopyRecords copies, ContainerIndex containers, ResourceIndex resources) {
		this.map = map;
		this.copies = copies;
		this.containers = containers;
		this.resources = resources;
	}

	/** Lets a record expire once its host has been back for a day. */
	void expireWith(Nodes nodes) {
		this.map.expire((leftover) -> {
			Node host = nodes.find(new NodeName(leftover.node()));
			return leftover.changed() < this.copies.now() - KEPT.toMillis() && host != null && host.isTracked()
					&& host.since().plus(Duration.ofDays(1)).toEpochMilli() < this.copies.now();
		});
	}

	/** The listener first gets each existing record. It must not block. */
	void addListener(LocalCopy.Listener<Leftover> listener) {
		this.map.copy().addListener(listener);
	}

	/** Finds the records for a full or short id. A cloned host has the same ids. */
	private Stream<Leftover> find(String id) {
		return (id.length() < DockerFormat.SHORT_ID) ? Stream.empty()
				: this.map.copy()
					.all()
					.tailMap(id, true)
					.values()
					.stream()
					.takeWhile((leftover) -> leftover.id().startsWith(id))
					.filter((leftover) -> leftover.kind() == Leftover.Kind.CONTAINER);
	}

	/** Whether an id refers to a leftover of the client, and no other container. */
	boolean isGone(String id, Caller caller) {
		return find(id).anyMatch((leftover) -> caller.owns(leftover.owner())
				&& this.containers.byId(leftover.id()).stream().allMatch(this::hasRecord));
	}

	boolean hasRecord(ContainerEntry container) {
		return find(container.id()).anyMatch((leftover) -> leftover.node().equals(container.node().value()));
	}

	boolean isSuperseded(@Nullable NodeName node, String id) {
		return find(id).anyMatch((leftover) -> node == null || leftover.node().equals(node.value()))
				|| this.replacing.stream()
					.anyMatch((old) -> old.id().equals(id) && (node == null || old.node().equals(node)));
	}

	/**
	 * Frees the names of the old containers for a create, and records them as leftovers
	 * only if it succeeds.
	 */
	EngineResponse replace(List<ContainerEntry> old, Supplier<EngineResponse> create) {
		this.replacing.addAll(old);
		try {
			EngineResponse response = create.get();
			if (!response.isError()) {
				old.forEach(this::addContainer);
			}
			return response;
		}
		finally {
			old.forEach(this.replacing::remove);
		}
	}

	/**
	 * Hides the containers of a network while it is removed, and records them as
	 * leftovers only if that succeeds.
	 */
	EngineResponse removeWithNetwork(List<ContainerEntry> users, Supplier<EngineResponse> removal) {
		users.forEach((container) -> this.containers.remove(container.node(), container.id()));
		try {
			return replace(users, removal);
		}
		finally {
			users.stream().filter((container) -> !hasRecord(container)).forEach(this.containers::add);
		}
	}

	private void addContainer(ContainerEntry container) {
		CopyRecord copy = this.copies.find(container.node(), container.id());
		if (copy != null && this.copies.isCurrent(copy)) {
			// give the container up, or its failover policy would bring it back
			this.copies.put(copy.forgotten(this.copies.now()));
		}
		this.map.write(new Leftover(Leftover.Kind.CONTAINER, container.id(), String.join(", ", container.names()),
				container.node().value(), container.owner(), 0));
		this.containers.remove(container.node(), container.id());
	}

	void addNetwork(ResourceEntry network) {
		this.map.write(new Leftover(Leftover.Kind.NETWORK, Objects.requireNonNull(network.network()).id(),
				network.name(), network.node().value(), network.owner(), 0));
		this.resources.removeNetwork(network);
	}

}
