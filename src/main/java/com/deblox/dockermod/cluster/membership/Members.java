package com.deblox.dockermod.cluster.membership;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster at one moment.
 *
 * @param all all members, in the order in which they joined
 * @param refused the ids of the members that are known not to serve, because of an
 * identity conflict
 */
public record Members(Member self, Set<Member> all, Set<UUID> refused) {

	public static Members of(HazelcastInstance hazelcast) {
		return new Members(hazelcast.getCluster().getLocalMember(), hazelcast.getCluster().getMembers(), Set.of());
	}

	Members withRefused(Set<UUID> refused) {
		return new Members(this.self, this.all, refused);
	}

	boolean isRefused(Member member) {
		return this.refused.contains(member.getUuid());
	}

	@Nullable Member find(UUID id) {
		return this.all.stream().filter((member) -> member.getUuid().equals(id)).findAny().orElse(null);
	}

	public static NodeName nameOf(Member member) {
		return new NodeName(member.getAttribute(HazelcastSettings.NODE_NAME));
	}

	/** Returns the name of a member, or {@code null} if there is no such member. */
	public @Nullable NodeName nameOf(UUID id) {
		Member member = find(id);
		return (member != null) ? nameOf(member) : null;
	}

	/**
	 * Finds the member of a node. Of two with one name, the first one serves, unless it
	 * is refused.
	 * @return the member, or {@code null} if the node is lost or unknown
	 */
	public @Nullable Member of(NodeName node) {
		for (Member member : this.all) {
			if (node.value().equals(member.getAttribute(HazelcastSettings.NODE_NAME)) && !isRefused(member)) {
				return member;
			}
		}
		return null;
	}

	/**
	 * Whether this member is the one that serves under a name.
	 * @return {@code false} also if another member has the same name, and serves
	 */
	public boolean isSelf(NodeName node) {
		return this.self.equals(of(node));
	}

	public Set<NodeName> names() {
		return this.all.stream()
			.filter((member) -> !isRefused(member))
			.map(Members::nameOf)
			.collect(Collectors.toSet());
	}

	/** Returns the other members in the order in which they joined. */
	public List<Member> peers() {
		return this.all.stream().filter((member) -> !member.equals(this.self)).toList();
	}

	/**
	 * Whether this member does the work that one member does for the whole cluster: it
	 * joined first.
	 */
	public boolean isFirst() {
		return this.all.stream().findFirst().filter(this.self::equals).isPresent();
	}

	/**
	 * Whether this member does the cluster-wide work that changes other hosts: it joined
	 * first, among those that serve.
	 */
	public boolean isFirstServing() {
		return this.all.stream()
			.filter((member) -> !isRefused(member))
			.findFirst()
			.filter(this.self::equals)
			.isPresent();
	}

}
