package com.deblox.dockermod.features.git;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.features.deploys.extensions.ProjectChanges;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** What people do with a project wins over the pushes to its branch. */
class ChangesByHandTests extends AbstractFollowingTests {

	@ParameterizedTest
	@ValueSource(strings = { "exited", "" })
	void projectThatIsStoppedOrDownWaits(String state) {
		setReplica(state);
		push("c2");
		round("a");
		assertThat(summary()).contains("waits for the start of the project");
		setReplica("running");
		assertThat(this.deployed).containsExactly("c1");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2");
	}

	@Test
	void crashedProjectGetsItsFixAfterAnotherChangeHasEnded() {
		setReplica("exited");
		given(this.failures.hasFailed(any())).willReturn(true);
		given(this.holds.isChanging("", "shop")).willReturn(true, false);
		push("c2");
		round("a");
		assertThat(summary()).contains("waits for another change");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2");
	}

	@ParameterizedTest
	@EnumSource(names = { "DEPLOY", "ROLLBACK", "RESTORE" })
	void changeByHandPausesAndSaysSo(ProjectChanges.Kind kind) {
		byHand(kind);
		push("c2");
		round("a");
		assertThat(this.said).singleElement().asString().contains("'dockermod git resume -p shop'");
		assertThat(summary()).contains("paused by a " + kind.name().toLowerCase(Locale.ROOT) + " by ann");
		assertThat(this.deployed).containsExactly("c1");
		branches().resume(SHOP.projectName());
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2");
	}

	@Test
	void resumeAfterARollbackDoesNotClaimThatItsCommitRuns() {
		byHand(ProjectChanges.Kind.ROLLBACK);
		branches().resume(SHOP.projectName());
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		assertThat(summary()).contains("before a change by hand", "check --again -p shop");
		assertThat(problems()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void changeByHandWinsOverAPushThatStillBuilds(ProjectChanges.Kind kind) {
		push("c2");
		this.build = () -> {
			byHand(kind);
			return true;
		};
		round("a");
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		assertThat(problems()).isEmpty();
		assertThat(this.store.findCheck(SHOP.projectName()).isEmpty()).isEqualTo(kind == ProjectChanges.Kind.REMOVAL);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			shop, False, false, 201, true
			shop, False, false, 409, false
			shop, False, true,  201, false
			shop, True,  false, 201, false
			blog, False, false, 201, false
			""")
	void composePausesOnlyIfAClientCreatesAReplica(String project, String oneOff, boolean isDeploy, int status,
			boolean pauses) {
		EngineRequest create = Requests.post("containers", "create")
			.withBody(JsonMapper.shared()
				.writeValueAsBytes(Map.of("Labels", Map.of(Labels.PROJECT, project, Labels.ONE_OFF, oneOff))));
		EngineResponse response = new ComposeUpPause(this.precedence, mock()).execute(
				isDeploy ? create.withHeader(DeployInputs.HEADER, "1") : create,
				(request) -> EngineResponse.of(SHOP.home(), status, Map.of(), Requests.bytes("{}")));
		assertThat(Requests.text(response).contains("'dockermod git resume -p shop'")).isEqualTo(pauses);
		assertThat(this.store.get(SHOP.projectName()).isPaused()).isEqualTo(pauses);
	}

	@Test
	void stopWinsOverAPushThatStillBuilds() {
		push("c2");
		this.build = () -> {
			setReplica("exited");
			return true;
		};
		round("a");
		assertThat(this.deployed).containsExactly("c1");
	}

	@Test
	void recoveryOfALostHostBringsTheNewestCommitBack() {
		LostPart part = mock();
		given(part.project()).willReturn(SHOP.projectName());
		given(part.state()).willReturn(LostPart.State.AWAITED);
		given(this.losses.absent()).will((call) -> Stream.of(part));
		byHand(ProjectChanges.Kind.RESTORE);
		round("a");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c1");
	}

	@Test
	void connectOnAFullDiskReplacesTheSourceAndPausesNothing() {
		GitSource source = GitSource.read(SHOP, JsonMapper.shared().readTree("{\"url\": \"git@host:other\"}"),
				Caller.TOKEN);
		this.entries.disk = () -> false;
		assertThatThrownBy(() -> this.store.connect(source)).hasMessageContaining("has a full disk");
		assertThat(this.store.get(SHOP.projectName()).source()).isEqualTo(source);
		assertThat(this.store.get(SHOP.projectName()).isPaused()).isFalse();
	}

	@Test
	void disconnectOnAFullDiskForgetsTheCheckToo() {
		this.entries.disk = () -> false;
		assertThatThrownBy(() -> this.store.forget(SHOP.projectName())).hasMessageContaining("has a full disk");
		assertThat(this.store.all()).isEmpty();
		assertThat(this.store.findCheck(SHOP.projectName())).isEmpty();
	}

	@Test
	void changeByHandOnAFullDiskPausesWhatItSupersedes() {
		this.entries.disk = () -> false;
		assertThatThrownBy(() -> byHand(ProjectChanges.Kind.DEPLOY)).hasMessageContaining("has a full disk");
		assertThat(this.store.get(SHOP.projectName()).isPaused()).isTrue();
	}

	@Test
	void restoredClusterIsPausedAndThatIsAProblem() {
		MemoryMap<GitEntry> restored = new MemoryMap<>();
		this.entries.map.copy()
			.all()
			.values()
			.stream()
			.filter((entry) -> entry.key().startsWith(GitStore.SOURCE))
			.forEach(restored::receive);
		Followed followed = new GitStore(restored.map, this.clock).get(SHOP.projectName());
		assertThat(followed.describe()).startsWith("paused by the restore of the cluster");
		assertThat(followed.findProblem(SHOP.home(), this.now, this.now, (node) -> true).orElseThrow().reason())
			.contains("'dockermod git resume -p shop'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "created", "" })
	void fixDeploysAfterFirstDeploysThatHaveStartedNothing(String state) {
		setReplica("");
		this.store
			.connect(GitSource.read(SHOP, JsonMapper.shared().readTree("{\"url\": \"git@host:shop\"}"), Caller.TOKEN));
		this.build = () -> false;
		round("a");
		setReplica(state);
		push("c2");
		round("a");
		assertThat(summary()).contains("c2 has failed");
		this.build = () -> true;
		push("c3");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c3");
	}

	@ParameterizedTest
	@ValueSource(strings = { "created", "exited", "" })
	void projectThatWasStoppedAfterAFailedPushWaits(String state) {
		this.build = () -> false;
		push("c2");
		round("a");
		setReplica(state);
		push("c3");
		round("a");
		assertThat(summary()).contains("waits for the start of the project");
	}

	@Test
	void pauseIsAProblemOnlyAfterADayAndWithANewCommit() {
		byHand(ProjectChanges.Kind.ROLLBACK);
		this.now = this.now.plus(Duration.ofDays(3));
		round("a");
		assertThat(problems()).isEmpty();
		push("c2");
		this.now = this.now.plus(Duration.ofMinutes(10));
		round("a");
		assertThat(problems()).singleElement()
			.asString()
			.contains("new commits", "a rollback by ann", "'dockermod git resume -p shop'");
		branches().pause(SHOP.projectName(), Caller.TOKEN);
		this.now = this.now.plus(Duration.ofHours(23));
		round("a");
		assertThat(problems()).isEmpty();
		this.now = this.now.plus(Duration.ofHours(1));
		this.isReachable = false;
		round("a");
		assertThat(problems()).hasSize(1);
		assertThat(this.deployed).containsExactly("c1");
		this.isReachable = true;
		branches().resume(SHOP.projectName());
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2");
		assertThat(problems()).isEmpty();
	}

}
