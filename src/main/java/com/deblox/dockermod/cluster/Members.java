package com.deblox.dockermod.cluster;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import com.deblox.dockermod.discovery.HazelcastSettings;
import com.deblox.dockermod.engine.NodeName;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster at one moment. An <em>older</em> member runs a version that
 * knows neither shards nor batches of events.
 *
 * @param self this member
 * @param all all members, in the order in which they joined
 */
public record Members(Member self, Set<Member> all) {

	/** The attribute of all members that are not older. */
	static final String BATCHES = "dockermod.batches";

	public static Members of(HazelcastInstance hazelcast) {
		return new Members(hazelcast.getCluster().getLocalMember(), hazelcast.getCluster().getMembers());
	}

	public static boolean isOlder(Member member) {
		return member.getAttribute(BATCHES) == null;
	}

	public static NodeName nameOf(Member member) {
		return new NodeName(member.getAttribute(HazelcastSettings.NODE_NAME));
	}

	/**
	 * Finds the name of a member.
	 * @param id the member's id
	 * @return the name, or {@code null} if there is no such member
	 */
	public @Nullable NodeName nameOf(UUID id) {
		return this.all.stream()
			.filter((member) -> member.getUuid().equals(id))
			.findAny()
			.map(Members::nameOf)
			.orElse(null);
	}

	/**
	 * Finds the member of a node. Of two with one name, the first one serves.
	 * @param node the node's name
	 * @return the member, or {@code null} if the node is lost or unknown
	 */
	public @Nullable Member of(NodeName node) {
		for (Member member : this.all) {
			if (node.value().equals(member.getAttribute(HazelcastSettings.NODE_NAME))) {
				return member;
			}
		}
		return null;
	}

	/**
	 * Whether this member is the one that serves under a name.
	 * @param node the name
	 * @return {@code false} also if an earlier member has the same name
	 */
	public boolean isSelf(NodeName node) {
		return this.self.equals(of(node));
	}

	public Set<NodeName> names() {
		return this.all.stream().map(Members::nameOf).collect(Collectors.toSet());
	}

	/**
	 * Gets the other members, without the older ones.
	 * @return the members, in the order in which they joined
	 */
	public List<Member> peers() {
		return this.all.stream().filter((member) -> !member.equals(this.self) && !isOlder(member)).toList();
	}

	public List<Member> older() {
		return this.all.stream().filter(Members::isOlder).toList();
	}

	/**
	 * Whether this member does the chores that one member must do for all.
	 * @return whether it joined first, among those that are not older
	 */
	public boolean isFirst() {
		return this.all.stream().filter((member) -> !isOlder(member)).findFirst().filter(this.self::equals).isPresent();
	}

}
