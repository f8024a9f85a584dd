package com.deblox.dockermod.features.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.deploys.extensions.LastBackups;
import com.deblox.dockermod.features.problems.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;

class LossWatchTests {

	private static final ProjectName SHOP = LossScene.SHOP;

	private static final NodeName A = LossScene.A;

	private final LossScene scene = new LossScene();

	@Test
	void runOnceTheHostIsRecoveredHasNothingToWatchUntilItReturns() {
		this.scene.unregister();
		this.scene.parts.restored(SHOP, A, true, (data) -> true);
		assertThat(this.scene.watch.run()).isTrue();
		this.scene.bringBack();
		assertThat(this.scene.watch.run()).isFalse();
	}

	@Test
	@Slow
	void watchThatRestsNoticesANewReplica() {
		this.scene.unregister();
		try (LossWatch watch = this.scene.watch) {
			watch.start();
			then(this.scene.holds).should(timeout(30_000).atLeastOnce()).isChanging("", "shop");
			this.scene.replica("web-2", "b", "a");
			await().atMost(Duration.ofSeconds(30))
				.until(() -> this.scene.part().containers().stream().anyMatch(LostPart.Container::replaced));
		}
	}

	@Test
	void lostHostNamesItsProjectsAndTheAgeOfTheirBackups() {
		this.scene.see("c", NodeState.LOST);
		this.scene.watch.run();
		assertThat(this.scene.problems.explainLoss(LossScene.C)).contains("shop (no backup)",
				"dockermod nodes recover c");
		LastBackups.Last last = mock();
		given(last.completed()).willReturn("2026-01-01T03:00:00Z");
		given(this.scene.backups.of(any())).willReturn(last);
		assertThat(this.scene.problems.explainLoss(LossScene.C)).contains("shop (last backup 9 h ago)");
		this.scene.bringBack();
		assertThat(this.scene.watch.run()).isTrue();
		assertThat(this.scene.parts.all()).isEmpty();
	}

	@Test
	void hostWithoutContainersOrVolumesIsRecordedAndMissedByNothing() {
		this.scene.unregister("b");
		this.scene.watch.run();
		assertThat(this.scene.parts.absent()).map(LostPart::daemon).containsExactly("engine-b");
		assertThat(this.scene.problems.problems()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "c,true", "b,false" })
	void hostThatIsLostAfterItsUnregisterIsAProblemIfItHasPartsOfAProject(String host, boolean isProblem) {
		this.scene.see(NodeFixtures.node(new NodeName(host), NodeState.LOST, Instant.EPOCH, false, false, "", Map.of(),
				FakeCluster.node(host, NodeState.LOST).engine()));
		this.scene.watch.run();
		assertThat(this.scene.problems.problems()).hasSize(isProblem ? 1 : 0)
			.allMatch((one) -> one.kind() == Problem.Kind.NODE_LOST && one.reason().contains("the data of shop"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void hostThatGoesWithoutThisNodesUnregisterIsRecordedWithOnlyItsOwnData(boolean isNewInstallation) {
		this.scene.see("c", NodeState.LOST);
		this.scene.watch.run();
		given(this.scene.nodes.hasJoined(LossScene.C)).willReturn(isNewInstallation);
		if (isNewInstallation) {
			this.scene.resources.removeVolume("shop_data", LossScene.C);
			this.scene.watch.run();
		}
		this.scene.forget("c");
		this.scene.watch.run();
		assertThat(this.scene.part().missing()).containsExactly(new LostPart.Data("shop_data", List.of("db"), true));
		assertThat(this.scene.problems.problems()).extracting(Problem::kind).containsExactly(Problem.Kind.DATA_LOST);
	}

	@Test
	void emptyVolumeNeitherEndsTheLossNorRetiresTheDatabase() {
		this.scene.unregister();
		this.scene.volume("a");
		this.scene.watch.run();
		assertThat(this.scene.parts.missedBy(SHOP, A)).hasSize(1);
		this.scene.bringBack();
		assertThat(this.scene.superseded()).isEmpty();
		assertThat(this.scene.parts.competes(this.scene.part())).isFalse();
		assertThat(this.scene.problems.problems()).isEmpty();
	}

	@Test
	void newReplicaReplacesOnlyItsServiceAndAlsoAfterItsRemoval() {
		this.scene.unregister();
		this.scene.replica("web-1", "b", "a");
		assertThat(this.scene.superseded()).as("a survivor that has moved").isEmpty();
		this.scene.replica("web-3", "a", "a");
		this.scene.watch.run();
		this.scene.containers.remove(LossScene.id("web-3", "a"));
		this.scene.bringBack();
		assertThat(this.scene.superseded()).containsExactly("web-2");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void removalRetiresTheContainersOfAHostThatReturnsAndOnlyAPurgeItsData(boolean isPurge) {
		this.scene.unregister();
		this.scene.parts.removed(SHOP, A);
		if (isPurge) {
			this.scene.parts.giveUp(SHOP);
		}
		assertThat(this.scene.parts.missedBy(SHOP, A)).hasSize(isPurge ? 0 : 1);
		this.scene.bringBack();
		assertThat(this.scene.superseded()).containsExactly("db-1", "web-2");
		LostPart part = this.scene.part();
		assertThat(this.scene.parts.isReplaced(part, part.data().getFirst())).isEqualTo(isPurge);
		assertThat(this.scene.parts.isReplaced(part, new LostPart.Data("/srv/shop", List.of("db"), !isPurge)))
			.isEqualTo(isPurge);
	}

	@Test
	void serviceThatLosesItsLastReplicaIsAProblemUntilItsProjectIsDeployed() {
		this.scene.containers.remove(LossScene.id("db-1", "c"));
		this.scene.resources.removeVolume("shop_data", LossScene.C);
		this.scene.unregister();
		assertThat(this.scene.problems.problems()).as("with a replica left").isEmpty();
		this.scene.containers.remove(LossScene.id("web-1", "a"));
		assertThat(this.scene.problems.problems()).singleElement()
			.matches((problem) -> problem.kind() == Problem.Kind.SERVICE_LOST)
			.extracting(Problem::reason)
			.asString()
			.contains("the last replicas of web with c");
		this.scene.parts.deployed(SHOP, A, (service) -> true);
		assertThat(this.scene.problems.problems()).isEmpty();
	}

	@Test
	void restoreThatIsRolledBackReplacesNothing() {
		this.scene.unregister();
		given(this.scene.holds.isChanging("", "shop")).willReturn(true);
		this.scene.replica("db-1", "a", "a");
		this.scene.watch.run();
		assertThat(this.scene.superseded()).containsExactly("db-1");
		this.scene.containers.remove(LossScene.id("db-1", "a"));
		assertThat(this.scene.superseded()).isEmpty();
	}

	@Test
	void hostThatReturnsAfterARestoreIsNoHomeAndHoldsChangesUpUntilItHasRetiredItsPart() {
		this.scene.unregister();
		this.scene.volume("a");
		this.scene.parts.restored(SHOP, A, true, (data) -> true);
		assertThat(this.scene.problems.problems()).isEmpty();
		this.scene.bringBack();
		assertThat(this.scene.superseded()).containsExactly("db-1", "web-2");
		assertThat(this.scene.directory.homesOf(SHOP)).containsExactly(A);
		assertThatThrownBy(() -> this.scene.parts.checkRetired(SHOP)).hasMessageContaining("c has returned");
		this.scene.unregister();
		assertThat(this.scene.parts.missedBy(SHOP, A)).as("after a second loss").isEmpty();
	}

	@Test
	void replacedCopyThatReturnsDoesNotReplaceItsOwnLostSuccessor() {
		this.scene.unregister();
		this.scene.containers.remove(LossScene.id("web-1", "a"));
		this.scene.replica("db-1", "b", "b", "shop_data");
		this.scene.volume("b");
		this.scene.parts.restored(SHOP, new NodeName("b"), true, (data) -> true);
		this.scene.unregister("b");
		this.scene.bringBack();
		this.scene.watch.run();
		assertThat(this.scene.superseded()).contains("db-1");
		assertThat(this.scene.index.isSuperseded(null, LossScene.id("db-1", "b"))).isFalse();
		assertThat(this.scene.parts.missedBy(SHOP, A)).singleElement()
			.matches((part) -> !this.scene.parts.isReplaced(part, part.data().getFirst()));
	}

	@Test
	void restoreWithoutTheDataLeavesItMissingAndItsDatabaseInUse() {
		this.scene.unregister();
		this.scene.parts.restored(SHOP, A, true, (data) -> false);
		assertThat(this.scene.parts.missedBy(SHOP, A)).hasSize(1);
		assertThat(this.scene.superseded()).containsExactly("web-2");
	}

	@Test
	void hostThatReturnsWithWhatNoBackupHadIsASecondHomeAndAProblemUntilThatHasMoved() {
		this.scene.unregister();
		this.scene.parts.restored(SHOP, A, true, (data) -> false);
		this.scene.replica("web-1", "a", "a");
		this.scene.bringBack();
		this.scene.containers.remove(LossScene.id("web-2", "c"));
		this.scene.parts.observe(this.scene.part(), this.scene.part().in(LostPart.State.RETURNED));
		assertThat(this.scene.problems.problems()).singleElement()
			.extracting(Problem::reason)
			.asString()
			.contains("c has returned with the volume shop_data, while the rest runs on a");
		this.scene.containers.remove(LossScene.id("db-1", "c"));
		this.scene.resources.removeVolume("shop_data", LossScene.C);
		assertThat(this.scene.problems.problems()).isEmpty();
	}

	@Test
	void restoredVolumeBesideOneThatIsStillInUseIsAProblemUntilEitherIsGone() {
		this.scene.unregister();
		this.scene.volume("a");
		this.scene.bringBack();
		this.scene.parts.observe(this.scene.part(),
				this.scene.part().withSetAside(List.of("shop_data")).in(LostPart.State.RETURNED));
		assertThat(this.scene.problems.problems()).singleElement()
			.extracting(Problem::reason)
			.asString()
			.contains("still uses the volume c/shop_data");
		this.scene.resources.removeVolume("shop_data", A);
		assertThat(this.scene.problems.problems()).isEmpty();
	}

	@Test
	void separateProjectOfTheSameNameNeitherMissesNorReplacesAnything() {
		this.scene.replica("db-1", "b", "b");
		assertThat(duplicates()).isEmpty();
		this.scene.unregister();
		this.scene.parts.deployed(SHOP, new NodeName("b"), (service) -> true);
		assertThat(this.scene.parts.missedBy(SHOP, new NodeName("b"))).isEmpty();
		assertThat(this.scene.superseded()).isEmpty();
	}

	@Test
	void replicaThatRunsTwiceIsAProblemWhileBothHostsAreUp() {
		this.scene.replica("db-1", "b", "c");
		assertThat(duplicates()).singleElement()
			.extracting(Problem::reason)
			.asString()
			.startsWith("shop-db-1 runs on b and c");
		this.scene.see("c", NodeState.LOST);
		assertThat(duplicates()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "shop,db,renamed,true", "shop,job,shop_data,true", "other,job,shop_data,true",
			"shop,web,shop_cache,false" })
	void createIsRefusedIfItNeedsLostDataUntilThatIsGivenUp(String project, String service, String volume,
			boolean isRefused) {
		this.scene.unregister();
		LostDataGuard guard = new LostDataGuard(this.scene.parts, this.scene.holds, mock(), A);
		FakeEngine daemon = new FakeEngine("a");
		daemon.answers(201, "{}");
		EngineRequest create = EngineRequest
			.of("POST", DockerPath.of("containers", "create"), RequestContext.ofNode(),
					Deadline.in(Duration.ofSeconds(30)))
			.withBody(JsonMapper.shared()
				.writeValueAsBytes(Map.of("Labels", Map.of(Labels.PROJECT, project, Labels.SERVICE, service),
						"HostConfig", Map.of("Binds", List.of(volume + ":/d")))));
		if (isRefused) {
			assertThatThrownBy(() -> guard.execute(create, daemon))
				.hasMessageContaining("has lost the volume shop_data with c");
			guard.forget(SHOP);
		}
		assertThat(guard.execute(create, daemon).status()).isEqualTo(201);
	}

	private List<Problem> duplicates() {
		return new DuplicateReplicas(this.scene.index, this.scene.resources, this.scene.nodes, this.scene.holds)
			.problems();
	}

}
