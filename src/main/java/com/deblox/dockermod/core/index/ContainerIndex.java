package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.jspecify.annotations.Nullable;

/**
 * The index of containers and their nodes, as this node knows it. It may be stale: the
 * daemons are the truth. A container is a node and an id, since a cloned host has the ids
 * of its original. Any thread may read it, without a lock.
 */
public final class ContainerIndex {

	private static final long SETTLED_SECONDS = 2;

	/** The most containers of a short list, which a node can read in one piece. */
	public static final int SHORT_LIST = 1000;

	private final ShardedMap<ContainerEntry> map;

	private final Clock clock;

	private final IdsByName idsByName = new IdsByName();

	private final IdsByGroup idsByProject = new IdsByGroup();

	private final IdsByGroup idsByNetwork = new IdsByGroup();

	private final Map<NodeName, Loads> loads = new ConcurrentHashMap<>();

	private final NodeCounts networks = new NodeCounts();

	private final NodeCounts homes = new NodeCounts();

	private final FormerNames formerNames;

	private final FormerHomes formerHomes;

	private final RecentRemovals removals;

	private final Set<String> ownCopies = ConcurrentHashMap.newKeySet();

	private volatile BiPredicate<@Nullable NodeName, String> isSuperseded = (node, id) -> false;

	private volatile BiPredicate<String, NodeName> hasFailedOver = (project, from) -> false;

	ContainerIndex(ShardedMap<ContainerEntry> map, Clock clock) {
		this.map = map;
		this.clock = clock;
		this.formerNames = new FormerNames(clock);
		this.formerHomes = new FormerHomes(clock);
		this.removals = new RecentRemovals(clock);
		map.addListener(this::changed);
	}

	/**
	 * Finds the containers with a full id: more than one if a host was cloned.
	 */
	public List<ContainerEntry> byId(String id) {
		return this.map.everywhere(id);
	}

	public @Nullable ContainerEntry on(NodeName node, String id) {
		return this.map.get(node, id);
	}

	/**
	 * Returns the containers of each name that several have, superseded ones included.
	 */
	public Stream<List<ContainerEntry>> namesakes() {
		return this.idsByName.shared().map((ids) -> entries(ids.stream()).toList());
	}

	public List<ContainerEntry> byName(String name) {
		List<ContainerEntry> found = new ArrayList<>();
		for (String id : this.idsByName.get(name)) {
			ContainerEntry entry = this.map.get(id);
			if (entry != null) {
				found.add(entry);
			}
		}
		if (found.size() > 1) {
			found.removeIf(this::isSuperseded);
		}
		return found;
	}

	/**
	 * Finds the containers of a compose project on all nodes, sorted by id, without
	 * scanning the index.
	 * @param project the project, as {@link ContainerEntry#project()} names it
	 */
	public List<ContainerEntry> byProject(String project) {
		return entries(this.idsByProject.get(project)).filter((entry) -> entry.project().equals(project)).toList();
	}

	/**
	 * Finds the containers in the networks of a name on all nodes, sorted by id, without
	 * scanning the index.
	 */
	public Stream<ContainerEntry> byNetwork(String network) {
		return entries(this.idsByNetwork.get(network)).filter((entry) -> entry.networks().contains(network));
	}

	private Stream<ContainerEntry> entries(Stream<String> ids) {
		return ids.map(this.map::get).filter(Objects::nonNull);
	}

	/** The listener runs after each change, and must not block. */
	public void addListener(Runnable listener) {
		this.map.addListener((key, before, now) -> listener.run());
	}

	/**
	 * Adds a test for containers that have failed over to another host, or that compose
	 * has replaced there. Their names mean the newer copies.
	 * @param isSuperseded gets the arguments of {@link #isSuperseded(NodeName, String)},
	 * and must not block
	 */
	public synchronized void addSuperseded(BiPredicate<@Nullable NodeName, String> isSuperseded) {
		this.isSuperseded = this.isSuperseded.or(isSuperseded);
	}

	/**
	 * Whether a container has failed over to another host, or was replaced there.
	 * @param node its node, or {@code null} for each node that has the id
	 * @param id its full or short id
	 */
	public boolean isSuperseded(@Nullable NodeName node, String id) {
		return this.isSuperseded.test(node, id);
	}

	public boolean isSuperseded(ContainerEntry container) {
		return isSuperseded(container.node(), container.id());
	}

	/**
	 * Sets the test for a compose project with a container that has failed over from a
	 * host.
	 * @param hasFailedOver gets the key of the project and the host, and must not block
	 */
	public void setFailedOver(BiPredicate<String, NodeName> hasFailedOver) {
		this.hasFailedOver = hasFailedOver;
	}

	public boolean hasFailedOver(String project, NodeName from) {
		return this.hasFailedOver.test(project, from);
	}

	/**
	 * Removes a container of a lost node, which cannot do that itself.
	 */
	public void remove(NodeName node, String id) {
		this.map.remove(node, id);
	}

	/**
	 * Returns the containers that clients of this node removed recently. The caller may
	 * change the result.
	 */
	public RecentRemovals removals() {
		return this.removals;
	}

	/**
	 * Returns the compose projects whose copy on this host somebody has removed, while
	 * other hosts had copies of their own. The caller may change the result, which
	 * survives a restart.
	 */
	public Set<String> ownCopies() {
		return this.ownCopies;
	}

	/**
	 * Finds the nodes with containers in a network, running or not, lost nodes included.
	 * @param network the name of the network
	 */
	public Set<NodeName> nodesOfNetwork(String network) {
		return this.networks.nodes(network);
	}

	/**
	 * Whether a container is in the network of this name, so that {@link #nodesOfNetwork}
	 * counts it.
	 */
	public boolean isInNetwork(String id, String network) {
		return this.map.announced(id).stream().anyMatch((entry) -> entry.networks().contains(network));
	}

	/**
	 * Finds the {@link ContainerEntry#home() homes} of a compose project's containers:
	 * several if the project was created separately on several hosts.
	 */
	public Set<NodeName> homes(String project) {
		return this.homes.nodes(project);
	}

	/**
	 * Finds the nodes that recently had a copy of a compose project, while other hosts
	 * had copies of their own.
	 */
	public Set<NodeName> formerHomes(String project) {
		return this.formerHomes.find(project);
	}

	/** Finds the projects of which a node is one of the {@link #formerHomes}. */
	public List<String> formerProjects(NodeName home) {
		return this.formerHomes.projectsOf(home);
	}

	/**
	 * Finds the last container that had a name until it was recently removed or renamed,
	 * or returns {@code null}.
	 */
	public @Nullable ContainerEntry formerly(String name) {
		List<FormerNames.Former> former = this.formerNames.find(name);
		return former.isEmpty() ? null : former.getFirst().container();
	}

	/**
	 * Finds the containers that recently had a name, while containers of other nodes had
	 * the same name. The name is still free on their nodes.
	 * @return the containers, one for each node
	 */
	public List<ContainerEntry> formerlyShared(String name) {
		return this.formerNames.find(name)
			.stream()
			.filter(FormerNames.Former::wasShared)
			.map(FormerNames.Former::container)
			.toList();
	}

	/**
	 * Whether a node recently had one of the {@linkplain #formerlyShared containers} that
	 * shared a name, so that a new container there can have the name again.
	 */
	public boolean wasSharedBy(String name, NodeName node) {
		return formerlyShared(name).stream().anyMatch((former) -> former.node().equals(node));
	}

	/**
	 * Whether a container is older than the delay with which the index follows the
	 * daemons. A younger one may have got its name from a container that the index still
	 * shows.
	 */
	public boolean isSettled(ContainerEntry container) {
		return container.created() > 0
				&& container.created() + SETTLED_SECONDS <= this.clock.instant().getEpochSecond();
	}

	/**
	 * Returns the containers of all nodes as a live, read-only view, sorted by id.
	 */
	public Collection<ContainerEntry> all() {
		return this.map.values();
	}

	/**
	 * Finds the containers that a reference can mean: by the full id, else by the name,
	 * else by an id prefix. For users, the containers of others do not exist.
	 * @param limit the maximum number of results for an id prefix
	 */
	public List<ContainerEntry> find(String reference, int limit, Caller caller) {
		List<ContainerEntry> exact = new ArrayList<>(byId(reference));
		exact.removeIf((container) -> !container.isVisibleTo(caller));
		if (!exact.isEmpty()) {
			return exact;
		}
		List<ContainerEntry> named = byName(reference);
		named.removeIf((container) -> !container.isVisibleTo(caller));
		return named.isEmpty() ? byPrefix(reference, limit, caller) : named;
	}

	/**
	 * Finds the containers whose id starts with a prefix. For users, the containers of
	 * others do not exist.
	 */
	public List<ContainerEntry> byPrefix(String prefix, int limit, Caller caller) {
		List<ContainerEntry> found = new ArrayList<>();
		for (ContainerEntry entry : this.map.all().tailMap(prefix, true).values()) {
			if (found.size() == limit || !entry.id().startsWith(prefix)) {
				break;
			}
			if (entry.isVisibleTo(caller)) {
				found.add(entry);
			}
		}
		return found;
	}

	/**
	 * Estimates how many containers a caller may see. A small cluster is not worth a
	 * scan, so the containers of others count there too.
	 */
	public long estimate(Caller caller, boolean withStopped) {
		long most = this.loads.values()
			.stream()
			.mapToLong((node) -> (withStopped ? node.containers : node.running).get())
			.sum();
		return (caller.isAdmin() || most <= SHORT_LIST) ? most
				: all().stream()
					.filter((entry) -> (withStopped || entry.isRunning()) && entry.isVisibleTo(caller))
					.count();
	}

	public NodeLoad load(NodeName node) {
		Loads loads = this.loads.get(node);
		return (loads != null) ? new NodeLoad(loads.containers.get(), loads.running.get()) : new NodeLoad(0, 0);
	}

	/**
	 * Adds a container that was just created, unless its own node was faster. Does not
	 * wait for the other nodes.
	 */
	public void add(ContainerEntry entry) {
		this.map.putIfAbsent(entry.id(), entry);
	}

	/**
	 * The map calls this under its lock, so one change at a time. It adds before it
	 * removes, so that a reader never misses a name or a network that stays.
	 */
	private void changed(String id, @Nullable ContainerEntry before, @Nullable ContainerEntry now) {
		this.idsByProject.change(id, projectsOf(before), projectsOf(now));
		this.idsByNetwork.change(id, (before != null) ? before.networks() : List.of(),
				(now != null) ? now.networks() : List.of());
		if (now != null) {
			now.names().forEach((name) -> this.idsByName.add(name, id));
			count(now, 1);
		}
		if (before != null) {
			count(before, -1);
			for (String name : before.names()) {
				if (now == null || !now.names().contains(name)) {
					this.idsByName.remove(name, id);
					// failover copies of one container do not count as sharing the name
					this.formerNames.remember(name, before, !isSuperseded(before)
							&& byName(name).stream().anyMatch((other) -> isSettled(other) && !isSuperseded(other)));
				}
			}
		}
		// a container that only gets another home leaves no copy behind
		if (before != null && now == null && !before.project().isEmpty()) {
			rememberHome(before.project(), before.home());
		}
	}

	private static List<String> projectsOf(@Nullable ContainerEntry entry) {
		return (entry == null || entry.project().isEmpty()) ? List.of() : List.of(entry.project());
	}

	/**
	 * Remembers the home of a copy without containers, if other copies remain. A very new
	 * one can be the same project, created again elsewhere.
	 */
	private void rememberHome(String project, NodeName home) {
		Set<NodeName> homes = homes(project);
		if (!homes.isEmpty() && !homes.contains(home) && byProject(project).stream().anyMatch(this::isSettled)) {
			this.formerHomes.remember(project, home);
		}
	}

	private void count(ContainerEntry entry, int difference) {
		Loads loads = this.loads.computeIfAbsent(entry.node(), (node) -> new Loads());
		loads.containers.addAndGet(difference);
		if (entry.isRunning()) {
			loads.running.addAndGet(difference);
		}
		entry.networks().forEach((network) -> this.networks.add(network, entry.node(), difference));
		if (!entry.project().isEmpty()) {
			this.homes.add(entry.project(), entry.home(), difference);
		}
	}

	private static final class Loads {

		private final AtomicInteger containers = new AtomicInteger();

		private final AtomicInteger running = new AtomicInteger();

	}

}
