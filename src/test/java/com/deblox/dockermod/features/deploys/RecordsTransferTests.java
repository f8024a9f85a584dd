package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;

/** The project has three deploys at its home a. */
class RecordsTransferTests {

	private static final ProjectId FROM = new ProjectId("shop", "ann", "a");

	private static final ProjectId TO = new ProjectId("shop", "ann", "b");

	private final RecordsScene scene = new RecordsScene();

	@BeforeEach
	void deploy() {
		LongStream.rangeClosed(1, 3).forEach((number) -> deploy(FROM, number, "v" + number));
	}

	private void deploy(ProjectId project, long number, String text) {
		this.scene.deploy(project, number, text, false, false);
	}

	private void transfer(ProjectId from, ProjectId to) {
		this.scene.transfer.move(from, to);
	}

	/** Returns the stored file, and then that of each deploy. */
	private List<String> at(ProjectId home) {
		return Stream
			.concat(Stream.ofNullable(this.scene.store.find(home)).map(StoredProject::files),
					this.scene.history.of(home).stream().map(Deploy::files))
			.map((files) -> files.get("compose.yaml"))
			.toList();
	}

	private void assertMoved() {
		assertThat(at(TO)).containsExactly("v3", "v3", "v2", "v1");
		assertThat(at(FROM)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7 })
	void transferAfterACrashAtAnyWriteMovesEverything(int writes) {
		this.scene.crashAfter(writes);
		assertThatThrownBy(() -> transfer(FROM, TO)).hasMessage("crash");
		transfer(FROM, TO);
		assertMoved();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7 })
	void transferWhileASecondOneOvertakesItKeepsEachDeploy(int writes) {
		this.scene.after(writes, () -> transfer(FROM, TO));
		transfer(FROM, TO);
		assertMoved();
	}

	@Test
	void transferThatBeginsInTheMiddleOfAnOlderNodesKeepsEachDeploy() {
		this.scene.copyFiles(FROM, TO);
		this.scene.moveDeploy(FROM, 1, TO);
		transfer(FROM, TO);
		assertMoved();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void transferFinishesWhatAnOlderNodeHasLeft(int moved) {
		this.scene.copyFiles(FROM, TO);
		this.scene.deleteFiles(FROM);
		LongStream.rangeClosed(1, moved).forEach((number) -> this.scene.moveDeploy(FROM, number, TO));
		transfer(FROM, TO);
		assertMoved();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7 })
	void heirAfterACrashAtAnyWriteFetchesTheRestByItself(int writes) {
		this.scene.forget("a");
		this.scene.objects.giveUp("a");
		this.scene.objects.container("web", TO, "b");
		this.scene.crashAfter(writes);
		this.scene.idle();
		assertThat(at(FROM)).isNotEmpty();
		assertThat(this.scene.recordsHome.list()).singleElement()
			.matches((entry) -> entry.id().equals(TO) && entry.files() != null && !entry.jobs().isEmpty());
		this.scene.idle();
		assertMoved();
		assertThat(this.scene.recordsHome.all()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void newHomeFetchesWhatTheMoveOfAnOlderNodeHasLeftOnceTheProjectIsFree(int moved) {
		this.scene.objects.container("web", TO, "b");
		this.scene.copyFiles(FROM, TO);
		this.scene.deleteFiles(FROM);
		LongStream.rangeClosed(1, moved).forEach((number) -> this.scene.moveDeploy(FROM, number, TO));
		given(this.scene.holds.isChanging("ann", "shop")).willReturn(true, false);
		this.scene.idle();
		assertThat(this.scene.recordsHome.all())
			.containsExactly(new RecordsHome.Transfer(FROM, TO, RecordsHome.Reason.UNFINISHED));
		this.scene.idle();
		assertMoved();
	}

	@Test
	void heirWithADeployOfItsOwnInheritsNothingEvenWithTheSameFiles() {
		deploy(TO, 1, "v3");
		deploy(FROM, 4, "v3");
		this.scene.forget("a");
		this.scene.objects.giveUp("a");
		this.scene.objects.container("web", TO, "b");
		assertThat(this.scene.recordsHome.all()).isEmpty();
	}

	@Test
	void recordsFollowContainersThatAreBackAfterAFailover() {
		this.scene.objects.container("web", TO, "b");
		assertThat(this.scene.recordsHome.all()).isEmpty();
		this.scene.objects.index.setFailedOver((project, from) -> from.equals(TO.home()));
		this.scene.idle();
		assertMoved();
	}

	@Test
	void containersOfAnotherOwnerAttractNoRecords() {
		deploy(RecordsScene.at("a"), 1, "services:");
		this.scene.forget("a");
		this.scene.objects.giveUp("a");
		this.scene.objects.container("web", new ProjectId("shop", "bob", "b"), "b");
		assertThat(this.scene.recordsHome.all()).isEmpty();
	}

	@Test
	void transferWhenTheOwnerHasNoRoomForACopyMovesEverything() {
		deploy(new ProjectId("blog", "ann", "a"), 1, "x".repeat(350_000));
		deploy(FROM, 4, "x".repeat(100_000));
		transfer(FROM, TO);
		assertThat(at(TO)).hasSize(5);
		assertThat(at(FROM)).isEmpty();
	}

	@Test
	void transferToAFormerHomeReplacesItsOlderDeploys() {
		deploy(TO, 1, "later");
		transfer(TO, FROM);
		assertThat(at(FROM)).containsExactly("later", "later");
	}

	@Test
	void transferBackAndForthKeepsEachDeploy() {
		transfer(FROM, TO);
		transfer(TO, FROM);
		transfer(FROM, TO);
		transfer(TO, TO);
		assertMoved();
	}

	@Test
	void transferWhenTheTargetHasALaterDeployChangesNothing() {
		deploy(TO, 1, "later");
		transfer(FROM, TO);
		assertThat(at(TO)).containsExactly("later", "later");
		assertThat(at(FROM)).hasSize(4);
	}

	@Test
	void transferWhenADeployHasFollowedHalfOfItKeepsThatDeploy() {
		this.scene.deleteFiles(FROM);
		this.scene.moveDeploy(FROM, 1, TO);
		deploy(TO, 2, "later");
		transfer(FROM, TO);
		assertThat(at(TO)).containsExactly("later", "later", "v1");
	}

}
