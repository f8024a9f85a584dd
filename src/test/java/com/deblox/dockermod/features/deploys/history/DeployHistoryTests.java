package com.deblox.dockermod.features.deploys.history;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.FollowedBranches;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.server.security.ClusterSecret;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DeployHistory}.
 */
class DeployHistoryTests {

	private static final ProjectId SHOP = new ProjectId("shop", "ann", "node1");

	private static final TestNode node = TestNode.start("node1", null);

	private final DeployHistory history = new DeployHistory(new DurableMap<>(node.hazelcast, node.handlers,
			UUID.randomUUID().toString(), new SealedFile(new DurableFile(null), new ClusterSecret(null)), Deploy.class,
			new NodeName("a"), Clock.systemUTC()), Clock.systemUTC());

	@AfterAll
	static void stop() {
		node.close();
	}

	@Test
	void trimKeepsTheLastFive() {
		LongStream.rangeClosed(1, 7).forEach((number) -> this.history.put(deploy(SHOP, number, "x")));
		assertThat(this.history.trim(SHOP)).map(Deploy::number).containsExactly(2L, 1L);
		assertThat(this.history.of(SHOP)).map(Deploy::number).containsExactly(7L, 6L, 5L, 4L, 3L);
	}

	@Test
	void trimWhenAUserHasTooMuchKeepsTheLastDeployOfEachProject() {
		ProjectId blog = new ProjectId("blog", "ann", "node1");
		String large = "x".repeat(300_000);
		this.history.put(deploy(blog, 1, large));
		LongStream.rangeClosed(2, 5).forEach((number) -> this.history.put(deploy(SHOP, number, large)));
		this.history.trim(SHOP);
		assertThat(this.history.of(blog)).hasSize(1);
		assertThat(this.history.of(SHOP)).map(Deploy::number).containsExactly(5L, 4L);
	}

	private static Deploy deploy(ProjectId project, long number, String text) {
		return new Deploy(project, number, Deploy.State.DONE, 0, number, "ann", null, ProjectLayout.of("/srv"),
				Map.of("compose.yaml", text), Map.of(), Map.of(), Map.of(), List.of(), null, null, List.of(), List.of(),
				Map.of());
	}

	@Test
	void failedDeploysAreBoundedAndAProblemUntilALaterOneSucceeds() {
		for (int i = 0; i < 7; i++) {
			Deploy failed = deploy(SHOP, this.history.nextNumber(SHOP, false), "secret").failed();
			this.history.put(failed);
			this.history.noteFailure(failed, "no database");
		}
		assertThat(this.history.ended(SHOP)).allMatch((one) -> one.files().isEmpty())
			.map(Deploy::number)
			.containsExactly(7L, 6L, 5L, 4L, 3L);
		assertThat(new FailedDeploys(this.history, (project) -> Optional.empty()).problems()).map(Problem::reason)
			.singleElement()
			.asString()
			.contains("'dockermod history -p ", " 7'");
		this.history.put(deploy(SHOP, 8, "x"));
		assertThat(new FailedDeploys(this.history, (project) -> Optional.empty()).problems()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "ann, true, abc, 0", "ann, false, abc, 1", "git, true, abc, 1", "ann, true, '', 1" })
	void failedPushIsNoSecondProblemWhileItsBranchReportsIt(String pusher, boolean isFailing, String commit,
			int problems) {
		Deploy failed = deploy(SHOP, 1, "").withReport(DeployReport.of(commit, null, List.of())).failed();
		this.history.put(failed);
		this.history.noteFailure(failed, "no database");
		assertThat(new FailedDeploys(this.history,
				(project) -> Optional
					.of(new FollowedBranches.Branch("main", pusher, "", isFailing, List.of(), List.of(), "", "")))
			.problems()).hasSize(problems);
	}

	@Test
	void failedBuildsAreBoundedAndNeitherRaiseNorEndAProblem() {
		DeployOutputs outputs = new DeployOutputs(this.history);
		outputs.keepFailedBuild(deploy(SHOP, 1, ""), "no compiler");
		assertThat(new FailedDeploys(this.history, (project) -> Optional.empty()).problems()).isEmpty();
		Deploy failed = deploy(SHOP, 2, "").failed();
		this.history.put(failed);
		for (int i = 0; i < 7; i++) {
			outputs.keepFailedBuild(deploy(SHOP, this.history.nextNumber(SHOP, false), ""), "no compiler");
		}
		assertThat(this.history.withFailedBuilds(SHOP)).map(Deploy::number).containsExactly(9L, 8L, 7L, 6L, 5L, 2L);
		assertThat(this.history.findOpenFailure(SHOP)).map(Deploy::number).contains(2L);
		this.history.forget(SHOP);
		assertThat(this.history.withFailed()).isEmpty();
	}

	@Test
	void outputsOfAnOwnerAreBoundedAndCostNoVersion() {
		DeployNotes notes = new DeployNotes("Fix it", "Ann", ("x".repeat(99) + "\n").repeat(300), "");
		for (long number = 1; number <= 20; number++) {
			Deploy deploy = deploy(new ProjectId("shop" + number % 4, "ann", "node1"), number, "x".repeat(45_000));
			this.history.put(deploy);
			new DeployOutputs(this.history).keep(deploy, notes);
			assertThat(this.history.trim(deploy.project())).isEmpty();
		}
		assertThat(this.history.all()).hasSize(20)
			.allSatisfy((deploy) -> assertThat(deploy.notes())
				.isEqualTo((deploy.number() > 4) ? notes : new DeployNotes("Fix it", "Ann", DeployNotes.DROPPED, "")));
	}

	@Test
	void notesOfAClientBecomeBoundedTextWithoutSecrets() {
		DeployNotes notes = new DeployNotes("Set hunter2\u001b]0;x\n" + "y".repeat(500), "Ann\u202e",
				"hun\u001b[1mter2\n" + "line\n".repeat(50_000), "")
			.cleaned((text) -> text.replace("hunter2", "***"));
		assertThat(notes.subject()).startsWith("Set ***?]0;x?y").hasSize(200);
		assertThat(notes.commitAuthor()).isEqualTo("Ann?");
		assertThat(notes.output()).startsWith("***\nline").hasSizeBetween(31_000, 32_000);
	}

}
