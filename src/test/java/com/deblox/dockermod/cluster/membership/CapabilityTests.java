package com.deblox.dockermod.cluster.membership;

import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import com.deblox.dockermod.cluster.discovery.OldestRelease;
import com.hazelcast.config.MemberAttributeConfig;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Capability}.
 */
class CapabilityTests {

	@Test
	void publishKeepsEachNameThatReleasedNodesRead() {
		MemberAttributeConfig attributes = new MemberAttributeConfig();
		Capability.publish(attributes);
		assertThat(attributes.getAttribute("dockermod.capabilities")).startsWith(
				"SHARDS,FAILOVER,MOVES,UPDATES,PROBLEM_REPORTS,USER_BUILDS,TEAM_TOKENS,BACKUP_PLANS,RESTORE_CHOICES,"
						+ "PROJECT_OWNERS,KEPT_IMAGES,FILE_MOUNTS,FOLDER_MOUNTS,VOLUME_HOMES,DEPLOYS,HOOKS,HISTORY,"
						+ "RESTORE_STARTS,RESTORE_SUBFOLDERS,INGRESS,SNAPSHOTS,SECRETS,HOLDS,MIDDLEWARES,RESTORE_COPIES,"
						+ "BACKUP_LABELS,TRUSTED_PROXIES,SITE_OPTIONS,FULL_HOMES,RESTORE_DEPLOYS,BACKUP_TRIES,"
						+ "TASKS,SCHEDULES,LIVE_BACKUPS,IMAGE_SPELLINGS,FAILOVER_LABEL,RESTORE_SKIPS,KEPT_LOGS,"
						+ "LOST_DATA,UPDATE_HOOKS,WILDCARDS,GIT");
	}

	@Test
	void nodeIgnoresTheCapabilitiesOfANewerOne() {
		try (TestNode own = TestNode.start("own", null);
				TestNode _ = TestNode.start("other", own,
						(config) -> config.getMemberAttributeConfig()
							.setAttribute(HazelcastSettings.CAPABILITIES,
									String.join(",", OldestRelease.CAPABILITIES) + ",OF_A_NEWER_NODE"))) {
			assertThat(own.nodes.get("own").capabilities()).containsExactlyInAnyOrder(Capability.values());
			assertThat(own.nodes.get("other").capabilities()).isEmpty();
		}
	}

}
