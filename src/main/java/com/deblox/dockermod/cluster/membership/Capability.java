package com.deblox.dockermod.cluster.membership;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.MemberAttributeConfig;
import org.jspecify.annotations.Nullable;

/**
 * Something that a node can do, and that a released build cannot. Each node publishes
 * these names, so they never change. {@link ReleasedBuild} has those of the builds that
 * publish none.
 */
public enum Capability {

	/** It sends its part of the index as shards, and reads batches of events. */
	SHARDS,

	/** It honors a reschedule policy. */
	FAILOVER,

	/** It moves, backs up and restores data. */
	MOVES,

	/** It replaces a container in an update. */
	UPDATES,

	/** It reports the problems of its containers. */
	PROBLEM_REPORTS,

	/** It hides the images that a user has built from other users. */
	USER_BUILDS,

	/** It knows default groups, renewable tokens and shared projects. */
	TEAM_TOKENS,

	/** It plans its part of a backup, and can stop containers for it. */
	BACKUP_PLANS,

	/** It restores folders, and can leave out volumes. */
	RESTORE_CHOICES,

	/** It tells projects of one name apart by their owners in a move or a backup. */
	PROJECT_OWNERS,

	/** It can keep the image in an update. */
	KEPT_IMAGES,

	/** It fills the volume from which containers mount the files of a project. */
	FILE_MOUNTS,

	/** It also mounts whole folders of such files. */
	FOLDER_MOUNTS,

	/** It reads the home of a project in the labels of a volume. */
	VOLUME_HOMES,

	/** It deploys a project, and rolls it back. */
	DEPLOYS,

	/** It reads the hooks in the files of a project. */
	HOOKS,

	/** It keeps the last hour of its host and its containers. */
	HISTORY,

	/** It can start a project that it has restored. */
	RESTORE_STARTS,

	/** It can leave out a part of a folder in a restore. */
	RESTORE_SUBFOLDERS,

	/** It reports the domains of its containers, and can be an ingress host. */
	INGRESS,

	/** It stores the snapshots of mounted files, and mounts them. */
	SNAPSHOTS,

	/** It stores secrets, and gives them to the containers of a deploy. */
	SECRETS,

	/** It takes holds for its changes, and lets another node deploy in its place. */
	HOLDS,

	/** It reports the middlewares of its containers, and gives them to its proxy. */
	MIDDLEWARES,

	/** It can restore a project under another name. */
	RESTORE_COPIES;

	/** The member attribute with the names, separated by commas. */
	static final String ATTRIBUTE = "dockermod.capabilities";

	static final Set<Capability> ALL = Set.of(values());

	private static final String OWN = Stream.of(values()).map(Capability::name).collect(Collectors.joining(","));

	static void publish(MemberAttributeConfig attributes) {
		attributes.setAttribute(ATTRIBUTE, OWN);
		// released nodes read these two instead
		attributes.setAttribute(ReleasedBuild.BATCHES, "true").setAttribute("dockermod.problems", "true");
	}

	/**
	 * Finds out what a member can do.
	 * @param node its record. Without it, a released build counts as the oldest one that
	 * has its attributes
	 */
	static Set<Capability> of(Member member, @Nullable NodeRecord node) {
		String published = member.getAttribute(ATTRIBUTE);
		if (published == null) {
			return ReleasedBuild.of(member, node).capabilities();
		}
		if (published.equals(OWN)) {
			return ALL;
		}
		// a newer node also publishes names that this one does not know
		List<String> names = List.of(published.split(",", -1));
		return ALL.stream().filter((each) -> names.contains(each.name())).collect(Collectors.toUnmodifiableSet());
	}

}
