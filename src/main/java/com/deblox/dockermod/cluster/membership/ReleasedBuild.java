package com.deblox.dockermod.cluster.membership;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.hazelcast.cluster.Member;
import org.jspecify.annotations.Nullable;

/**
 * The table of the released builds that publish no {@linkplain Capability capabilities}.
 * It is complete, because each later build publishes its own. Their versions can be
 * equal, so other things that they publish tell them apart.
 *
 * @param capabilities what the build can do
 */
record ReleasedBuild(Set<Capability> capabilities) {

	/** Released nodes look for this member attribute, so each node still sets it. */
	static final String BATCHES = "dockermod.batches";

	/** Commit 8654da69, which lacks the attribute {@link #BATCHES}. */
	static final ReleasedBuild FIRST = new ReleasedBuild(Set.of());

	/** Commits 53790888 and edc1c718, whose node records have no identity. */
	static final ReleasedBuild WITH_BATCHES = FIRST.plus(Capability.SHARDS, Capability.FAILOVER, Capability.MOVES,
			Capability.UPDATES, Capability.PROBLEM_REPORTS, Capability.USER_BUILDS, Capability.TEAM_TOKENS);

	/** Commit d1d9fb84. */
	static final ReleasedBuild WITH_IDENTITY = WITH_BATCHES.plus(Capability.BACKUP_PLANS, Capability.RESTORE_CHOICES,
			Capability.PROJECT_OWNERS, Capability.KEPT_IMAGES, Capability.FILE_MOUNTS);

	static ReleasedBuild of(Member member, @Nullable NodeRecord node) {
		if (member.getAttribute(BATCHES) == null) {
			return FIRST;
		}
		return (node != null && node.identity() != null) ? WITH_IDENTITY : WITH_BATCHES;
	}

	private ReleasedBuild plus(Capability... added) {
		return new ReleasedBuild(
				Stream.concat(this.capabilities.stream(), Stream.of(added)).collect(Collectors.toUnmodifiableSet()));
	}

}
