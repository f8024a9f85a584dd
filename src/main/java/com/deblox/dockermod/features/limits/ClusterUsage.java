package com.deblox.dockermod.features.limits;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.hazelcast.cluster.Member;
import org.jspecify.annotations.Nullable;

/**
 * The usage of each owner on all hosts. Any thread may read it from memory.
 */
public final class ClusterUsage {

	/** The member attribute with {@link Limits#digest()}. */
	static final String ATTRIBUTE = "dockermod.limits";

	/**
	 * A node that restarts keeps its containers. If a host stays unavailable for longer,
	 * its containers stop counting, so that their owners can use other hosts.
	 */
	private static final Duration COUNTED_WHILE_LOST = Duration.ofMinutes(5);

	private final Limits limits;

	private final NavigableMap<String, ResourceUse> uses;

	private final Supplier<List<Node>> nodes;

	private final Clock clock;

	/** Whether a container has been replaced by another one. */
	private final Predicate<ResourceUse> isSuperseded;

	ClusterUsage(Limits limits, NavigableMap<String, ResourceUse> uses, Supplier<List<Node>> nodes, Clock clock,
			Predicate<ResourceUse> isSuperseded) {
		this.limits = limits;
		this.uses = uses;
		this.nodes = nodes;
		this.clock = clock;
		this.isSuperseded = isSuperseded;
	}

	Map<Limit, Long> limitsOf(String owner) {
		return this.limits.of(owner,
				() -> this.nodes.get()
					.stream()
					.filter(Node::registered)
					.map(Node::engine)
					.filter(Objects::nonNull)
					.mapToLong(DaemonInfo::memory)
					.sum());
	}

	/**
	 * Returns the usage of an owner.
	 * @param counts selects the entries of the map
	 */
	OwnerUsage of(String owner, BiPredicate<String, ResourceUse> counts) {
		Instant since = this.clock.instant().minus(COUNTED_WHILE_LOST);
		Map<NodeName, NodeState> present = this.nodes.get()
			.stream()
			.filter((node) -> !node.isLost() || node.since().isAfter(since))
			.collect(Collectors.toMap(Node::name, Node::state, (one, other) -> one));
		List<ResourceUse> found = new ArrayList<>();
		this.uses.subMap(ResourceUse.prefix(owner), ResourceUse.prefix(owner) + Character.MAX_VALUE)
			.forEach((key, use) -> {
				NodeState state = present.get(use.node());
				if (state == null || !counts.test(key, use) || (use.kind() == Limit.CONTAINERS
						&& !ResourceUse.isClaim(key, use) && this.isSuperseded.test(use))) {
					return;
				}
				// a failover needs the room of the container that it replaces
				boolean mayBeReplaced = state != NodeState.UP && use.size() != null && !use.isReservation();
				found.addAll(mayBeReplaced ? List.of(use.stopped(), use.reserved()) : List.of(use));
			});
		return new OwnerUsage(limitsOf(owner), found);
	}

	/**
	 * Describes the limits that concern a client, and their use.
	 * @param caller a user, who gets their own limits and those of their groups, or an
	 * administrator, who gets those of each owner that has something
	 * @return the list of owners, without those that have no limit
	 */
	List<Row> describe(Caller caller) {
		Collection<String> owners = caller.isAdmin()
				? this.uses.values().stream().map(ResourceUse::owner).collect(Collectors.toCollection(TreeSet::new))
				: caller.owners();
		List<Row> rows = new ArrayList<>();
		for (String owner : owners) {
			OwnerUsage usage = of(owner, (key, use) -> true);
			usage.limits().forEach((limit, most) -> {
				if (applies(limit, usage.limits())) {
					rows.add(Row.of(owner, limit, most, usage));
				}
			});
		}
		return rows;
	}

	private static boolean applies(Limit limit, Map<Limit, Long> limits) {
		return switch (limit) {
			case CONTAINER_MEMORY -> limits.containsKey(Limit.MEMORY);
			case CONTAINER_PROCESSORS -> limits.containsKey(Limit.PROCESSORS);
			default -> true;
		};
	}

	/**
	 * Whether every user and every group has limits, and not only some named ones.
	 */
	boolean limitsEverybody() {
		return this.limits.countsEverybody();
	}

	/** Whether a member has other limits than this node. */
	boolean differs(Member member) {
		return !this.limits.digest().equals(Objects.requireNonNullElse(member.getAttribute(ATTRIBUTE), ""));
	}

	/**
	 * Describes the limit that a change of an owner's containers would exceed.
	 * @param removed the ids of the containers that no longer count
	 */
	public Optional<String> findExcess(String owner, Set<String> removed, List<Planned> added) {
		OwnerUsage now = of(owner, (key, use) -> !ResourceUse.isClaim(key, use));
		OwnerUsage after = new OwnerUsage(now.limits(), Stream
			.concat(now.uses().stream().filter((use) -> !removed.contains(use.id())), added.stream()
				.map((one) -> new ResourceUse(owner, Limit.CONTAINERS, one.id(), one.name(), new NodeName("planned"),
						one.runs() ? new ResourceUse.Size(one.memory(), Math.round(one.cpus() * Limit.PROCESSOR),
								one.ports()) : null)))
			.toList());
		return findExcess(owner, now, after);
	}

	/**
	 * Describes the limit that some volumes and networks of an owner would exceed. They
	 * may exist already.
	 */
	public Optional<String> findExcessOf(String owner, Stream<String> volumes, Stream<String> networks) {
		OwnerUsage now = of(owner, (key, use) -> !ResourceUse.isClaim(key, use));
		List<ResourceUse> all = new ArrayList<>(now.uses());
		Map.of(Limit.VOLUMES, volumes, Limit.NETWORKS, networks)
			.forEach((kind, names) -> names.filter(Predicate.not(now.parts(kind)::containsKey))
				.forEach((name) -> all.add(new ResourceUse(owner, kind, name, name, new NodeName("planned"), null))));
		return findExcess(owner, now, new OwnerUsage(now.limits(), all));
	}

	private static Optional<String> findExcess(String owner, OwnerUsage now, OwnerUsage after) {
		return Limit.SUMS.stream()
			.filter((limit) -> after.sum(limit) > Math.max(now.sum(limit),
					now.limits().getOrDefault(limit, Long.MAX_VALUE)))
			.findFirst()
			.map((limit) -> "The limit '" + limit.key() + "' of " + owner + " is "
					+ limit.show(now.limits().getOrDefault(limit, 0L)) + ", and this needs "
					+ limit.show(after.sum(limit)) + " (" + after.largest(limit) + "): " + limit.remedy()
					+ ", or ask an administrator for a higher limit");
	}

	/**
	 * A future container. If one with its id and its name exists, the larger of the two
	 * counts.
	 */
	public record Planned(String id, String name, boolean runs, long memory, double cpus, int ports) {
	}

	/** One limit of one owner. Only a limit of a sum has a use. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Row(String owner, String name, long limit, String limitText, @Nullable Long used, @Nullable String usedText,
			@Nullable String usedBy) {

		static Row of(String owner, Limit limit, long most, OwnerUsage usage) {
			if (!Limit.SUMS.contains(limit)) {
				return new Row(owner, limit.key(), most, limit.show(most), null, null, null);
			}
			long used = usage.sum(limit);
			return new Row(owner, limit.key(), most, limit.show(most), used, limit.show(used), usage.largest(limit));
		}

	}

}
