package com.deblox.dockermod.cluster.membership;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import com.hazelcast.cluster.Member;
import org.jspecify.annotations.Nullable;

/**
 * All known nodes, lost ones included. Every method answers from memory, on any thread.
 */
public final class Nodes {

	/** The longest valid name of a node. */
	private static final int MAX_NAME = 128;

	private static final int SHOWN = 60;

	private final NodeName self;

	private final MirroredMap<NodeRecord> records;

	private final MirroredMap<PoolEntry> pool;

	private final Duration retention;

	private final Clock clock;

	private volatile Map<UUID, Member> members = Map.of();

	/** The time at which this node saw a member leave, until the record has a time. */
	private final Map<UUID, Instant> departures = new ConcurrentHashMap<>();

	/** The last member of each node during this process, by name. */
	private final Map<String, Member> lastMembers = new ConcurrentHashMap<>();

	/** The records that have former names. Most clusters have none. */
	private final Map<String, NodeRecord> renamed = new ConcurrentSkipListMap<>();

	private Set<Member> lastSet = Set.of();

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	/** A lost node stays in the lists for the time of the {@code retention}. */
	Nodes(NodeName self, MirroredMap<NodeRecord> records, MirroredMap<PoolEntry> pool, Duration retention,
			Clock clock) {
		this.self = self;
		this.records = records;
		this.pool = pool;
		this.retention = retention;
		this.clock = clock;
		records.addListener((name, before, now) -> this.renamed.compute(name,
				(key, known) -> (now != null && now.identity() != null && !now.identity().formerNames().isEmpty()) ? now
						: null));
	}

	public NodeName self() {
		return this.self;
	}

	/**
	 * Adds a listener for changes of any node.
	 * @param listener runs on any thread, also on Hazelcast's, and so must not block
	 */
	public void addListener(Runnable listener) {
		this.listeners.add(listener);
		this.records.addListener((name, before, now) -> listener.run());
		this.pool.addListener((name, before, now) -> listener.run());
	}

	/**
	 * Adds a listener that runs for each node that the cluster has forgotten, and
	 * whenever it forgets another one.
	 * @param listener runs on any thread, also on Hazelcast's, and so must not block
	 */
	public void onForgotten(Runnable listener) {
		this.pool.addListener((name, before, now) -> {
			UUID member = (now != null) ? now.forgotten() : null;
			if (member != null && (before == null || !member.equals(before.forgotten()))) {
				listener.run();
			}
		});
	}

	/** Returns the records of all nodes that the cluster has not forgotten. */
	List<NodeRecord> records() {
		return this.records.values().stream().filter((node) -> !isForgotten(node)).toList();
	}

	/**
	 * Finds the present name of a node.
	 * @param time a time at which a node had the name, in seconds since 1970
	 * @return the name that this node has today; the same one if it was not renamed since
	 */
	public NodeName presentName(NodeName name, long time) {
		for (NodeRecord node : this.renamed.values()) {
			Long renamed = (node.identity() != null) ? node.identity().formerNames().get(name.value()) : null;
			// a clone can have had the name while its original was off
			if (renamed != null && TimeUnit.SECONDS.toMillis(time) <= renamed
					&& (since(name) > renamed || hasEngineOf(name, node))) {
				return node.name();
			}
		}
		return name;
	}

	/**
	 * Whether a node has served for a shorter time than another one.
	 * @return {@code true} also if only the other one is known to serve
	 */
	public boolean isYounger(NodeName name, NodeName other) {
		return since(name) > since(other);
	}

	private boolean hasEngineOf(NodeName name, NodeRecord other) {
		NodeRecord node = this.records.get(name.value());
		return node != null && Objects.equals(node.engineId(), other.engineId());
	}

	private long since(NodeName name) {
		NodeRecord node = this.records.get(name.value());
		if (node == null) {
			return HostIdentity.NEVER;
		}
		return (node.identity() != null) ? node.identity().since() : 0;
	}

	void notifyListeners() {
		this.listeners.forEach(Runnable::run);
	}

	/**
	 * Returns the nodes that lists contain, sorted by name: all but those that have been
	 * lost for too long.
	 */
	public List<Node> all() {
		return sorted((node) -> !isLostForLong(node));
	}

	/**
	 * Returns all nodes sorted by name, also those that lists no longer contain. Their
	 * volumes and projects can still come back.
	 */
	public List<Node> allKnown() {
		return sorted((node) -> true);
	}

	private List<Node> sorted(Predicate<NodeRecord> condition) {
		return this.records.values()
			.stream()
			.filter((node) -> !isForgotten(node) && condition.test(node))
			.map(this::toNode)
			.sorted(Comparator.comparing(Node::name))
			.toList();
	}

	/**
	 * Gets the nodes that can answer requests, in the pool or not.
	 * @return the nodes that are up and not stopping: this one first, then by name
	 */
	public List<NodeName> up() {
		return all().stream()
			.filter((node) -> node.state() == NodeState.UP && !node.leaving())
			.map(Node::name)
			.sorted(Comparator.comparing((name) -> !name.equals(this.self)))
			.toList();
	}

	public @Nullable Node find(NodeName name) {
		NodeRecord node = this.records.get(name.value());
		return (node != null && !isForgotten(node)) ? toNode(node) : null;
	}

	/** Throws an {@link EngineException} if there is no such node. */
	public Node get(NodeName name) {
		Node node = find(name);
		if (node == null) {
			throw notFound(name.value());
		}
		return node;
	}

	/**
	 * Gets a node by a name that a client sent, valid or not.
	 * @throws EngineException if there is no such node
	 */
	public Node get(String name) {
		if (!NodeName.isValid(name)) {
			throw notFound(name);
		}
		return get(new NodeName(name));
	}

	private EngineException notFound(String name) {
		String shown = (name.length() > MAX_NAME) ? name.substring(0, SHOWN) + "…" : name;
		String known = allKnown().stream().map((node) -> node.name().value()).collect(Collectors.joining(", "));
		return new EngineException(ErrorCode.NOT_FOUND, null, "No such node: " + shown + ". The nodes are: " + known);
	}

	/**
	 * Returns a node's Hazelcast member, or {@code null} if the node is lost or unknown.
	 */
	public @Nullable Member member(NodeName name) {
		NodeRecord node = this.records.get(name.value());
		return (node != null) ? this.members.get(node.member()) : null;
	}

	/** Gets the address at which a member accepts streams from other nodes. */
	public static InetSocketAddress streamAddress(Member member) {
		return new InetSocketAddress(member.getAddress().getHost(),
				Integer.parseInt(member.getAttribute(HazelcastSettings.STREAM_PORT)));
	}

	/**
	 * Gets the address at which a node accepts streams from other nodes.
	 * @return {@code host:port}, or an empty string if the node is lost or unknown
	 */
	public String streamAddress(NodeName name) {
		Member member = member(name);
		return (member != null)
				? member.getAddress().getHost() + ":" + member.getAttribute(HazelcastSettings.STREAM_PORT) : "";
	}

	/** Gets the address at which this node accepts streams from other nodes. */
	public InetSocketAddress ownStreamAddress() {
		return streamAddress(Objects.requireNonNull(this.lastMembers.get(this.self.value())));
	}

	/**
	 * Gets the address at which a node accepts streams, or did so before it was lost.
	 * @return the address, or {@code null} if the cluster does not know the node
	 */
	public @Nullable InetSocketAddress lastStreamAddress(NodeName name) {
		Member present = member(name);
		Member last = (present != null) ? present : this.lastMembers.get(name.value());
		Node node = find(name);
		// the last member with the name can be one that never served
		if (last != null && (node == null || node.host().equals(last.getAddress().getHost()))) {
			return streamAddress(last);
		}
		return (node != null) ? new InetSocketAddress(node.host(), ownStreamAddress().getPort()) : null;
	}

	/**
	 * Returns the last member of each node that has been in one cluster with this
	 * process, and is not forgotten. This node is one of them.
	 */
	public List<Member> metMembers() {
		return this.lastMembers.values().stream().filter((member) -> !isForgotten(Members.nameOf(member))).toList();
	}

	synchronized void setMembers(Set<Member> current) {
		if (current.equals(this.lastSet) && this.departures.isEmpty()) {
			return;
		}
		this.lastSet = current;
		Map<UUID, Member> members = new ConcurrentHashMap<>();
		Map<String, Member> named = new HashMap<>();
		for (Member member : current) {
			members.put(member.getUuid(), member);
			String name = String.valueOf(member.getAttribute(HazelcastSettings.NODE_NAME));
			named.merge(name, member, (first, later) -> later.localMember() ? later : first);
		}
		this.lastMembers.putAll(named);
		for (UUID before : this.members.keySet()) {
			if (!members.containsKey(before)) {
				this.departures.put(before, this.clock.instant());
			}
		}
		boolean isChange = !members.keySet().equals(this.members.keySet());
		this.members = members;
		this.departures.keySet().removeAll(members.keySet());
		this.departures.keySet()
			.removeIf((uuid) -> this.records.values().stream().noneMatch((node) -> node.member().equals(uuid)));
		if (isChange) {
			notifyListeners();
		}
	}

	/** Whether a node is known, but not a member of the cluster. */
	public boolean isLost(NodeName name) {
		NodeRecord node = this.records.get(name.value());
		return node != null && isLost(node) && !isForgotten(node);
	}

	boolean isLost(NodeRecord node) {
		return !this.members.containsKey(node.member());
	}

	/** Whether lists contain a node: it is known, and has not been lost for too long. */
	public boolean isListed(NodeName name) {
		NodeRecord node = this.records.get(name.value());
		return node != null && !isForgotten(node) && !isLostForLong(node);
	}

	/** Whether the retention of a lost node is over. */
	boolean isLostForLong(NodeRecord node) {
		Instant lostSince = node.lostSince();
		return lostSince != null && isLost(node) && lostSince.plus(this.retention).isBefore(this.clock.instant());
	}

	/**
	 * Whether the cluster has forgotten a node, so that its remaining data can be
	 * deleted.
	 * @return {@code false} if the node is known, or never was
	 */
	public boolean isForgotten(NodeName name) {
		return find(name) == null && poolEntry(name).forgotten() != null;
	}

	/**
	 * Whether somebody has unregistered a host for good. The cluster also forgets the
	 * former name of a renamed host, and a starting node can have a forgotten name.
	 * @return whether no host is expected to have its containers
	 */
	public boolean isGone(NodeName name) {
		return isForgotten(name) && presentName(name, 0).equals(name) && !hasJoined(name);
	}

	/**
	 * Whether a member has a name. A starting node counts as lost until it has written
	 * its record.
	 */
	public boolean hasJoined(NodeName name) {
		return this.members.values().stream().map(Members::nameOf).anyMatch(name::equals);
	}

	/** Whether this record is left over from a forgotten node. */
	boolean isForgotten(NodeRecord node) {
		UUID forgotten = poolEntry(node.name()).forgotten();
		return forgotten != null && isLost(node) && (node.member().equals(forgotten) || node.isRemembered());
	}

	/**
	 * Whether a node is known only from a disk, and has not run since all nodes stopped.
	 */
	public boolean isRemembered(NodeName name) {
		NodeRecord node = this.records.get(name.value());
		return node != null && node.isRemembered() && !isForgotten(node);
	}

	/** The time in the record, or else the time at which this node noticed the loss. */
	Instant lostSince(NodeRecord node) {
		Instant recorded = node.lostSince();
		return (recorded != null) ? recorded : this.departures.getOrDefault(node.member(), this.clock.instant());
	}

	private PoolEntry poolEntry(NodeName name) {
		PoolEntry entry = this.pool.get(name.value());
		return (entry != null) ? entry : PoolEntry.DEFAULT;
	}

	private Node toNode(NodeRecord node) {
		PoolEntry entry = poolEntry(node.name());
		Member member = this.members.get(node.member());
		boolean lost = member == null;
		NodeState state = lost ? NodeState.LOST : (node.engineUp() ? NodeState.UP : NodeState.ENGINE_DOWN);
		return new Node(node.name(), state, lost ? lostSince(node) : node.since(), entry.registered(), entry.draining(),
				node.address(), node.labels(), node.engine(), node.version(), node.tracking(), node.leaving(),
				node.page(), lost ? null : node.disk(), (member != null) ? Capability.of(member) : Capability.ALL);
	}

}
