package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.MemberAttributeConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Capability} and {@link ReleasedBuild}.
 */
class CapabilityTests {

	private static final Path RELEASED = Path.of("src", "test", "resources", "released");

	@ParameterizedTest
	@CsvSource({ "8654da69, 0", "53790888, 7", "edc1c718, 7", "d1d9fb84, 12" })
	void ofWhenBuildIsReleasedFindsItsRowByWhatItPublished(String commit, int count) throws IOException {
		List<String> published = Files.readAllLines(RELEASED.resolve(commit).resolve("hazelcast.txt"));
		Member member = mock();
		given(member.getAttribute(any()))
			.will((call) -> published.contains("attribute " + call.getArgument(0)) ? "true" : null);
		boolean hasIdentity = Files.readAllLines(RELEASED.resolve(commit).resolve("compact-types.jsonl"))
			.stream()
			.anyMatch((type) -> type.contains("\"dockermod.node\"") && type.contains("\"identity\""));
		NodeRecord node = new NodeRecord(new NodeName("a"), UUID.randomUUID(), "", Map.of(), true, Instant.EPOCH, null,
				null, "", TrackingStatus.NONE, false, "", null,
				hasIdentity ? new HostIdentity("a", "", "", 0, 0, true, Map.of()) : null);
		assertThat(Capability.of(member, node))
			.containsExactlyInAnyOrderElementsOf(List.of(Capability.values()).subList(0, count));
	}

	@Test
	void publishKeepsEachNameAndTheAttributesOfReleasedNodes() {
		MemberAttributeConfig attributes = new MemberAttributeConfig();
		Capability.publish(attributes);
		assertThat(attributes.getAttributes()).containsKeys("dockermod.batches", "dockermod.problems");
		assertThat(attributes.getAttribute("dockermod.capabilities")).startsWith(
				"SHARDS,FAILOVER,MOVES,UPDATES,PROBLEM_REPORTS,USER_BUILDS,TEAM_TOKENS,BACKUP_PLANS,RESTORE_CHOICES,"
						+ "PROJECT_OWNERS,KEPT_IMAGES,FILE_MOUNTS,FOLDER_MOUNTS,VOLUME_HOMES,DEPLOYS,HOOKS,HISTORY,"
						+ "RESTORE_STARTS,RESTORE_SUBFOLDERS");
	}

	@Test
	void requireRefusesWhatAMemberHasNotPublishedUntilItIsLost() {
		try (TestNode own = TestNode.start("own", null)) {
			try (TestNode _ = TestNode.start("other", own, (config) -> config.getMemberAttributeConfig()
				.setAttribute(Capability.ATTRIBUTE, "SHARDS,MOVES,OF_A_NEWER_NODE"))) {
				assertThat(own.nodes.get("own").capabilities()).containsExactlyInAnyOrder(Capability.values());
				Node other = own.nodes.get("other");
				assertThat(other.capabilities()).containsExactlyInAnyOrder(Capability.SHARDS, Capability.MOVES);
				assertThatExceptionOfType(EngineException.class)
					.isThrownBy(() -> other.require(Capability.HOOKS, "has no hooks"))
					.withMessage("other has an older version of DockerMod, which has no hooks: upgrade other first");
			}
			await().until(() -> own.sees("other", NodeState.LOST));
			assertThat(own.nodes.get("other").lacks(Capability.HOOKS)).isFalse();
		}
	}

}
