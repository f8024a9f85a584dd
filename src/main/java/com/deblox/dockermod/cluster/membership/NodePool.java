package com.deblox.dockermod.cluster.membership;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;

/**
 * Registers, unregisters and drains nodes. Each node remembers the whole pool, and
 * restores it after a loss.
 */
public final class NodePool {

	private final Nodes nodes;

	private final MirroredMap<NodeRecord> records;

	private final MirroredMap<PoolEntry> entries;

	private final WriteBarrier barrier;

	private final HazelcastInstance hazelcast;

	NodePool(Nodes nodes, MirroredMap<NodeRecord> records, MirroredMap<PoolEntry> entries, HazelcastInstance hazelcast,
			TaskHandlers handlers) {
		this.nodes = nodes;
		this.records = records;
		this.entries = entries;
		this.barrier = new WriteBarrier(hazelcast, handlers, entries);
		this.hazelcast = hazelcast;
	}

	/**
	 * Adds a node to the pool.
	 * @throws EngineException if there is no such node
	 */
	public void register(String node) {
		setRegistered(this.nodes.get(node).name(), true);
	}

	/**
	 * Removes a node from the pool: it gets no new containers, and cluster-wide answers
	 * leave it out. Its containers keep running. The cluster forgets a lost node.
	 * @throws EngineException if there is no such node
	 */
	public void unregister(String node) {
		NodeName name = this.nodes.get(node).name();
		NodeRecord record = this.records.get(name.value());
		if (record != null && this.nodes.isLost(record)) {
			forget(record);
			awaitOthers(name);
		}
		else {
			setRegistered(name, false);
		}
	}

	/**
	 * Stops placing new containers on a node. Its containers keep running. A lost node is
	 * still draining when it returns.
	 * @throws EngineException if there is no such node
	 */
	public void drain(String node) {
		setDraining(this.nodes.get(node).name(), true);
	}

	/**
	 * Allows new containers on a node again. This starts no container.
	 * @throws EngineException if there is no such node
	 */
	public void undrain(String node) {
		setDraining(this.nodes.get(node).name(), false);
	}

	void setRegistered(NodeName node, boolean registered) {
		update(node, (entry) -> new PoolEntry(registered, entry.draining(), entry.forgotten(), after(entry)));
		awaitOthers(node);
	}

	void setDraining(NodeName node, boolean draining) {
		update(node, (entry) -> new PoolEntry(entry.registered(), draining, entry.forgotten(), after(entry)));
		awaitOthers(node);
	}

	/** Copies the pool state of a renamed node to its new name. */
	void rename(NodeName former, NodeName name) {
		PoolEntry state = this.entries.get(former.value());
		if (state != null && (state.draining() || !state.registered())) {
			update(name,
					(entry) -> new PoolEntry(state.registered(), state.draining(), entry.forgotten(), after(entry)));
			awaitOthers(name);
		}
	}

	/** Waits until all nodes see the change, so that their placement respects it. */
	private void awaitOthers(NodeName changed) {
		this.barrier.written(Set.of(changed.value()));
		this.barrier.await();
	}

	/**
	 * Forgets a lost node. Each node then drops its shards. The entry changes first, so
	 * that no other node restores the record. A node that has just returned keeps it.
	 */
	void forget(NodeRecord node) {
		update(node.name(), (entry) -> node.member().equals(entry.forgotten()) ? entry
				: new PoolEntry(true, false, node.member(), after(entry)));
		NodeRecord now = this.records.shared().get(node.name().value());
		if (now != null && now.member().equals(node.member())) {
			this.records.replace(node.name().value(), now, null);
		}
	}

	/**
	 * Clears the {@code forgotten} field of a node that has returned. Otherwise the node
	 * would count as forgotten wherever its record is missing for a moment.
	 */
	void unforget(NodeName name) {
		PoolEntry own = this.entries.get(name.value());
		if (own != null && own.forgotten() != null && this.nodes.member(name) != null) {
			update(name, (entry) -> new PoolEntry(entry.registered(), entry.draining(), null, after(entry)));
		}
	}

	/**
	 * Writes the entries that are missing or older in the shared map, as after a merge or
	 * a loss.
	 */
	void restore() {
		Map.copyOf(this.entries.all())
			.forEach((name, own) -> updateShared(name, (shared) -> own.isNewerThan(shared) ? own : shared));
	}

	/** Returns what this node should keep on its disk. Does not block. */
	public KnownHosts known() {
		Map<String, KnownHosts.State> pool = new TreeMap<>();
		this.entries.all().forEach((name, entry) -> pool.put(name, KnownHosts.State.of(entry)));
		return new KnownHosts(pool,
				this.nodes.records()
					.stream()
					.filter((node) -> !node.name().equals(this.nodes.self()))
					.map(KnownHosts.Host::of)
					.toList());
	}

	/**
	 * Adds what this node has read from its disk, unless the cluster knows better. A host
	 * that nobody knows becomes a lost node. Blocks.
	 * @return the hosts that are known only from disks
	 */
	public List<NodeName> remember(KnownHosts known) {
		known.pool()
			.forEach((name, state) -> update(new NodeName(name),
					(shared) -> state.entry().isNewerThan(shared) ? state.entry() : shared));
		List<NodeName> absent = new ArrayList<>();
		for (KnownHosts.Host host : known.hosts()) {
			NodeRecord record = host.asLostNode();
			if (!this.nodes.isForgotten(record) && Members.of(this.hazelcast).of(record.name()) == null) {
				this.records.shared().putIfAbsent(host.name(), record);
				this.records.reload(Set.of(host.name()));
				absent.add(record.name());
			}
		}
		return absent.stream().filter(this.nodes::isRemembered).toList();
	}

	private void update(NodeName node, UnaryOperator<PoolEntry> change) {
		this.entries.apply(node.value(), updateShared(node.value(), change));
	}

	private PoolEntry updateShared(String name, UnaryOperator<PoolEntry> change) {
		IMap<String, PoolEntry> shared = this.entries.shared();
		while (true) {
			PoolEntry before = shared.get(name);
			PoolEntry next = change.apply((before != null) ? before : PoolEntry.DEFAULT);
			if (next.equals(before) || ((before != null) ? shared.replace(name, before, next)
					: shared.putIfAbsent(name, next) == null)) {
				return next;
			}
		}
	}

	/** Later than the entry that it replaces, even if the nodes' clocks differ. */
	private Instant after(PoolEntry entry) {
		Instant now = Instant.ofEpochMilli(this.hazelcast.getCluster().getClusterTime());
		return now.isAfter(entry.changed()) ? now : entry.changed().plusMillis(1);
	}

}
