package com.deblox.dockermod.cluster.rejoin;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.cluster.rejoin.MemberView.Peer;
import org.jspecify.annotations.Nullable;

/**
 * The members that follow one oldest member. A paused member wakes up with an old list,
 * so a member counts only if it names the oldest one, and that one lists it.
 *
 * @param master the address of the oldest member
 * @param leader its view, or {@code null} if it has not answered as the oldest member
 */
record ClusterPart(String master, @Nullable MemberView leader, List<Peer> followers) {

	/**
	 * Finds the oldest member of the part into which this member should move. It counts
	 * another part by its answers, and its own with all members that may be alive. So two
	 * parts never both take the other one for larger. Of equal parts, the one that
	 * Hazelcast would choose stays.
	 * @param trusted the members that this one does not suspect, itself included
	 * @param views the answers, and this member's own view
	 * @return its view, or {@code null} if this member should stay
	 */
	static @Nullable MemberView findLarger(MemberView own, List<Peer> trusted, Collection<MemberView> views) {
		List<ClusterPart> parts = views.stream()
			.filter((view) -> !view.master().isEmpty())
			.collect(Collectors.groupingBy(MemberView::master))
			.values()
			.stream()
			.map(ClusterPart::of)
			.sorted(Comparator.comparingInt((ClusterPart part) -> -part.followers.size())
				.thenComparing(ClusterPart::master))
			.toList();
		if (parts.isEmpty()) {
			return null;
		}
		ClusterPart largest = parts.getFirst();
		MemberView leader = largest.leader;
		Set<Peer> answered = views.stream().map(MemberView::self).collect(Collectors.toSet());
		// the oldest member would remove one that does not reach all others again
		if (leader == null || !leader.open() || largest.lists(own.self()) || !answered.containsAll(leader.members())) {
			return null;
		}
		Set<String> theirs = largest.followers.stream().map(Peer::address).collect(Collectors.toSet());
		long ours = trusted.stream().filter((peer) -> !theirs.contains(peer.address())).count();
		boolean winsTie = parts.stream()
			.anyMatch((part) -> part.lists(own.self()) && largest.master.compareTo(part.master) < 0);
		return (theirs.size() > ours || (theirs.size() == ours && winsTie)) ? leader : null;
	}

	private static ClusterPart of(List<MemberView> views) {
		MemberView leader = views.stream().filter(MemberView::leads).findAny().orElse(null);
		return new ClusterPart(views.getFirst().master(), leader,
				views.stream()
					.map(MemberView::self)
					.filter((peer) -> leader == null || leader.members().contains(peer))
					.toList());
	}

	private boolean lists(Peer peer) {
		return this.leader != null && this.leader.members().contains(peer);
	}

}
