package com.deblox.dockermod.cluster.membership;

import java.util.Collection;
import java.util.List;
import java.util.UUID;

import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.hazelcast.cluster.Member;
import org.jspecify.annotations.Nullable;

/**
 * Finds the host that has a better claim to this node's name or engine. Of two present
 * hosts, that is the one with the older {@link HostIdentity}. A lost host keeps its name
 * and its engine against every other host. This host counts as the lost one itself if it
 * has its address, or its name and its engine.
 *
 * @param own the identity that this node would serve with
 * @param rival the address of a host that was a member at the same time as this one, and
 * so is a different host, or an empty string
 */
record IdentityConflicts(HostIdentity own, Members members, String rival) {

	private static final String NEW_NAME = "give this node another name with dockermod.node.name";

	private static final String NEW_ENGINE = "give this host's Docker engine another id "
			+ "(rm -f /var/lib/docker/engine-id /etc/docker/key.json && systemctl restart docker)";

	/** Returns {@code null} if this node may serve. */
	@Nullable Conflict find(Collection<NodeRecord> records) {
		for (NodeRecord other : records) {
			if ((hasName(other) || hasEngine(other)) && !other.isRemembered()
					&& !other.member().equals(this.members.self().getUuid())) {
				Member member = this.members.find(other.member());
				if (!(member == null && isThisHost(other)) && !wins(other, member)) {
					return describe(other, member);
				}
			}
		}
		return findStarting(records);
	}

	private boolean hasName(NodeRecord other) {
		return other.name().value().equals(this.own.name());
	}

	private boolean hasEngine(NodeRecord other) {
		return this.own.engineId().equals(other.engineId());
	}

	private boolean isThisHost(NodeRecord lost) {
		return lost.host().equals(this.own.address())
				|| (hasName(lost) && (hasEngine(lost) || lost.engineId() == null) && !lost.host().equals(this.rival));
	}

	/** Without an identity, the order of the members decides. */
	private boolean wins(NodeRecord other, @Nullable Member member) {
		HostIdentity theirs = other.identity();
		if (theirs == null || theirs.since() == this.own.since()) {
			return member != null && !earlierMembers().contains(member);
		}
		return hasName(other) ? this.own.winsNameFrom(theirs) : this.own.isOlderThan(theirs);
	}

	/** Of two nodes that start at once, the first member decides first. */
	private @Nullable Conflict findStarting(Collection<NodeRecord> records) {
		List<UUID> recorded = records.stream().filter(this::hasName).map(NodeRecord::member).toList();
		if (recorded.contains(this.members.self().getUuid())) {
			return null;
		}
		return earlierMembers().stream()
			.filter((member) -> Members.nameOf(member).value().equals(this.own.name())
					&& !this.members.isRefused(member) && !recorded.contains(member.getUuid()))
			.findFirst()
			.map((member) -> new Conflict(ofName(addressOf(member)) + MatchedPhrases.WAS_FIRST, NEW_NAME, ""))
			.orElse(null);
	}

	/** Every node gets the same order from Hazelcast: the oldest member comes first. */
	private List<Member> earlierMembers() {
		return this.members.all().stream().takeWhile((member) -> !member.equals(this.members.self())).toList();
	}

	private Conflict describe(NodeRecord other, @Nullable Member member) {
		String address = (member != null) ? addressOf(member) : other.host();
		String what = hasName(other) ? ofName(address)
				: "its Docker engine (id " + this.own.engineId() + ") is that of " + other.name() + " at " + address;
		String fix = NEW_NAME;
		if (hasEngine(other)) {
			fix = other.host().equals(this.own.address()) ? "run only one node for each Docker engine"
					: "this host is a clone, so " + NEW_ENGINE + (hasName(other) ? ", and " + NEW_NAME : "");
		}
		return (member != null) ? new Conflict(what + MatchedPhrases.WAS_FIRST, fix, other.host())
				: new Conflict(
						what + MatchedPhrases.IS_LOST, fix + ". If this host takes the place of " + other.name()
								+ ", run 'dockermod nodes unregister " + other.name() + "' on another host instead",
						this.rival);
	}

	private String ofName(String address) {
		return "its name, " + this.own.name() + ", is that of the node at " + address;
	}

	private static String addressOf(Member member) {
		return member.getAddress().getHost() + ":" + member.getAddress().getPort();
	}

	/**
	 * The reason why a node does not serve.
	 *
	 * @param what the other host, and what the two share
	 * @param rival the address of the other host, if it is certainly another one
	 */
	record Conflict(String what, String fix, String rival) {

		String message() {
			return "This node does not serve: " + this.what + ": " + this.fix;
		}

	}

}
