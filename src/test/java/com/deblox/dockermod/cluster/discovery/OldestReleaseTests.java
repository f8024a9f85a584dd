package com.deblox.dockermod.cluster.discovery;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.logging.Level;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.settings.TemporaryStartException;
import com.deblox.dockermod.cluster.hazelcast.LocalMember;
import com.deblox.dockermod.cluster.hazelcast.TestFaults;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.released.Released;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.server.ServerContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * A node is never in one cluster with a release before the {@link OldestRelease}. The
 * released members are real ones without today's checks of versions.
 */
@ExtendWith(OutputCaptureExtension.class)
class OldestReleaseTests {

	private static final String REFUSAL = "old at \\[127\\.0\\.0\\.1]:\\d+ runs a release of DockerMod before 4cfd6c70, "
			+ "which is too old for %s: upgrade it.* upgrade all nodes at once.* The containers keep running.*";

	private static final String NOT_LET_IN = "This node was not let into the cluster: ";

	private final List<HazelcastInstance> members = new ArrayList<>();

	@AfterEach
	void stop() {
		this.members.forEach((member) -> member.getLifecycleService().terminate());
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@NullSource
	@MethodSource("oldCapabilities")
	void oldNodeThatJoinsIsRefused(@Nullable String capabilities) {
		HazelcastInstance current = current("new", null);
		assertThatExceptionOfType(TemporaryStartException.class)
			.isThrownBy(() -> TestMembers.start("old", current, publishing(capabilities)))
			.withMessageMatching(NOT_LET_IN + REFUSAL.formatted("new"));
		assertThat(current.getCluster().getMembers()).hasSize(1);
	}

	@Test
	void oldestReleaseIsTheLatestOne() throws IOException {
		assertThat(OldestRelease.NAME).isEqualTo(Released.latest());
	}

	/** The last build before the release lacks only two of them. */
	static List<String> oldCapabilities() {
		return List.of("SHARDS,FAILOVER", String.join(",", OldestRelease.CAPABILITIES).replace(",WILDCARDS,GIT", ""));
	}

	@Test
	void newNodeThatJoinsAnOldOneDoesNotStart() {
		HazelcastInstance old = old(null);
		assertThatExceptionOfType(TemporaryStartException.class).isThrownBy(() -> current("new", old))
			.withMessageMatching(NOT_LET_IN + REFUSAL.formatted("new"));
		await().until(() -> old.getCluster().getMembers().size() == 1);
	}

	@Slow
	@Test
	void oldNodeThatMergesIsRefused() {
		HazelcastInstance current = current("staying", null);
		HazelcastInstance old = old(null);
		List<String> warnings = new CopyOnWriteArrayList<>();
		current.getLoggingService()
			.addLogListener(Level.WARNING, (event) -> warnings.add(event.getLogRecord().getMessage()));
		// Hazelcast does not end a member that has served, so it only stays outside
		await().untilAsserted(() -> {
			merge(old, current);
			assertThat(String.join("\n", warnings)).containsPattern(REFUSAL.formatted("staying"));
		});
		assertThat(old.getCluster().getMembers()).hasSize(1);
		assertThat(current.getCluster().getMembers()).hasSize(1);
	}

	@Test
	void newNodeThatMergesIntoAnOldOneLeaves(CapturedOutput output) {
		HazelcastInstance current = current("merging", null);
		HazelcastInstance old = old(null);
		CompletableFuture<Boolean> exit = exitOf(current);
		merge(current, old);
		await().until(() -> exit.isDone() && old.getCluster().getMembers().size() == 1);
		assertThat(output).containsPattern(REFUSAL.formatted("merging"));
	}

	@Test
	void newNodeStaysBesideTheOldestReleaseUntilThatLetsAnOldNodeIn(CapturedOutput output) {
		HazelcastInstance first = released("first", null, String.join(",", OldestRelease.CAPABILITIES));
		HazelcastInstance current = current("second", first);
		assertThat(current.getCluster().getMembers()).hasSize(2);
		CompletableFuture<Boolean> exit = exitOf(current);
		old(first);
		await().until(exit::isDone);
		assertThat(output).containsPattern(REFUSAL.formatted("second"));
	}

	private static CompletableFuture<Boolean> exitOf(HazelcastInstance member) {
		CompletableFuture<Boolean> exit = new CompletableFuture<>();
		new MemberShutdownGuard(member, () -> exit.complete(true))
			.onApplicationEvent(new ContextRefreshedEvent(new GenericApplicationContext()));
		return exit;
	}

	private static void merge(HazelcastInstance member, HazelcastInstance target) {
		new LocalMember(member).moveTo(target.getCluster().getLocalMember().getAddress(),
				member.getCluster().getLocalMember().getUuid());
	}

	private HazelcastInstance current(String name, @Nullable HazelcastInstance seed) {
		this.members.add(TestMembers.start(name, seed, TestFaults::onlyForcedChanges));
		return this.members.getLast();
	}

	private HazelcastInstance old(@Nullable HazelcastInstance seed) {
		return released("old", seed, null);
	}

	private HazelcastInstance released(String name, @Nullable HazelcastInstance seed, @Nullable String capabilities) {
		Config config = TestMembers.config(name, 0, TestMembers.portOf(seed), TestMembers.SECRET,
				TestFaults::onlyForcedChanges, publishing(capabilities));
		config.setProperty("hazelcast.max.join.merge.target.seconds", "1");
		this.members.add(HazelcastInstanceFactory.newHazelcastInstance(config, null, new DefaultNodeContext() {
			@Override
			public NodeExtension createNodeExtension(Node node) {
				return new DefaultNodeExtension(node) {
					@Override
					public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(
							ServerContext context) {
						return TestMembers.connections(TestMembers.SECRET)
							.secure(super.createChannelInitializerFn(context), context, (address, reason) -> {
							});
					}
				};
			}
		}));
		return this.members.getLast();
	}

	private static HazelcastConfigCustomizer publishing(@Nullable String capabilities) {
		return (config) -> config.getMemberAttributeConfig()
			.getAttributes()
			.compute(HazelcastSettings.CAPABILITIES, (name, own) -> capabilities);
	}

}
