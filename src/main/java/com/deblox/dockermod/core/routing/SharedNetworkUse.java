package com.deblox.dockermod.core.routing;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the use of networks from the shared index, and locks their names in a shared map.
 *
 * @param names the map of claimed names. A lock needs no entry in it
 * @param containers the containers of all nodes
 * @param resources the networks of all nodes
 * @param isListed whether lists contain a node
 * @param isUp whether a node and its daemon are up
 */
record SharedNetworkUse(IMap<String, Claim> names, ContainerIndex containers, ResourceIndex resources,
		Predicate<NodeName> isListed, Predicate<NodeName> isUp) implements NetworkUse {

	/** A name of a container has no slash, and no other key has this prefix. */
	private static final String KEY = "new-network/";

	/** A daemon creates a network in less than a second. */
	private static final long WAIT_SECONDS = 15;

	/** The lock expires after this time: its holder must be hanging. */
	private static final long LEASE_SECONDS = 30;

	/** The node of the container changes the index after some 20 ms. */
	private static final Duration LONGEST_DELAY = Duration.ofSeconds(2);

	private static final Duration PAUSE = Duration.ofMillis(5);

	/** By then, the index of every node has a new network. */
	private static final long INDEX_SECONDS = 30;

	@Override
	public Set<NodeName> users(String network) {
		return listed(this.containers.nodesOfNetwork(network));
	}

	@Override
	public Set<NodeName> holders(String network) {
		Set<NodeName> holders = new TreeSet<>(this.resources.nodes(ResourceEntry.Kind.NETWORK, network));
		Claim created = this.names.get(KEY + network);
		if (created != null) {
			holders.add(created.node());
		}
		return listed(holders);
	}

	@Override
	public NodeName nearestHolder(String reference, NodeName asked) {
		List<NodeName> holders = find(reference).stream().map(ResourceEntry::node).filter(this.isUp).toList();
		return (holders.isEmpty() || holders.contains(asked)) ? asked : holders.getFirst();
	}

	@Override
	public @Nullable NetworkDefinition definition(String name, Caller caller) {
		return this.resources.networks(name)
			.stream()
			.filter((entry) -> isVisible(entry, caller))
			// a node that is missing can have an old network of the name
			.min(Comparator.comparing((entry) -> !this.isUp.test(entry.node())))
			.map(ResourceEntry::network)
			.orElse(null);
	}

	/** In Docker's order: by the name, then by an id prefix. */
	private List<ResourceEntry> find(String reference) {
		List<ResourceEntry> named = this.resources.networks(reference);
		return (!named.isEmpty() || !DockerFormat.isIdOrBeginning(reference)) ? named
				: ofCluster().filter((entry) -> definition(entry).id().startsWith(reference)).toList();
	}

	@Override
	public @Nullable MissingNetwork missing(String reference, Caller caller) {
		List<ResourceEntry> found = find(reference);
		if (found.isEmpty() || this.resources.networks(found.getFirst().name())
			.stream()
			.map(ResourceEntry::node)
			.anyMatch(this.isUp)) {
			return null;
		}
		List<ResourceEntry> visible = found.stream().filter((entry) -> isVisible(entry, caller)).toList();
		return visible.isEmpty() ? null : new MissingNetwork(definition(visible.getFirst()),
				visible.stream().map(ResourceEntry::node).collect(Collectors.toCollection(TreeSet::new)));
	}

	private boolean isVisible(ResourceEntry entry, Caller caller) {
		return entry.network() != null && caller.sees(entry.owner()) && this.isListed.test(entry.node());
	}

	@Override
	public void forget(MissingNetwork network) {
		ofCluster().filter((entry) -> definition(entry).id().equals(network.definition().id()))
			.toList()
			.forEach(this.resources::removeNetwork);
		removed(network.definition().name());
	}

	private Stream<ResourceEntry> ofCluster() {
		return this.resources.networks().stream().filter((entry) -> entry.network() != null);
	}

	private static NetworkDefinition definition(ResourceEntry entry) {
		return Objects.requireNonNull(entry.network());
	}

	/** A node that has been lost for long must not keep a network forever. */
	private Set<NodeName> listed(Set<NodeName> nodes) {
		return nodes.stream().filter(this.isListed).collect(Collectors.toSet());
	}

	@Override
	public void follow(String container, String network, boolean isConnected) {
		if (ContainerEntry.PREDEFINED_NETWORKS.contains(network)) {
			return;
		}
		Deadline deadline = Deadline.in(LONGEST_DELAY);
		while (this.containers.isInNetwork(container, network) != isConnected && !deadline.isExpired()) {
			try {
				Thread.sleep(PAUSE);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return;
			}
		}
	}

	@Override
	public <T> T createLocked(String network, Supplier<T> create) {
		String key = KEY + network;
		try {
			if (!this.names.tryLock(key, WAIT_SECONDS, TimeUnit.SECONDS, LEASE_SECONDS, TimeUnit.SECONDS)) {
				throw new EngineException(ErrorCode.CONFLICT, null, "Another request has been creating the network "
						+ network + " for " + WAIT_SECONDS + " s: try again later");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(null, ex);
		}
		try {
			return create.get();
		}
		finally {
			unlock(key);
		}
	}

	@Override
	public void created(String network, NodeName node) {
		this.names.set(KEY + network, new Claim(node, "", ""), INDEX_SECONDS, TimeUnit.SECONDS);
	}

	@Override
	public void removed(String network) {
		// a create that holds the lock writes its own claim
		this.names.tryRemove(KEY + network, 0, TimeUnit.SECONDS);
	}

	private void unlock(String key) {
		try {
			this.names.unlock(key);
		}
		catch (IllegalMonitorStateException ex) {
			// the lock has expired
		}
	}

}
