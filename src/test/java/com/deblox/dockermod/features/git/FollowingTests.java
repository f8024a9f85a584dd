package com.deblox.dockermod.features.git;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.ProjectChanges;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.problems.Announcements;
import com.deblox.dockermod.features.problems.ContainerFailures;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** What the nodes decide for a followed branch, with a helper that only answers. */
class FollowingTests {

	private static final ProjectId SHOP = new ProjectId("shop", "", "a");

	private final ProjectScene scene = new ProjectScene();

	private final MemoryMap<GitEntry> entries = new MemoryMap<>();

	private final Clock clock = mock();

	private final GitStore store = new GitStore(this.entries.map, this.clock);

	private final ProjectCatalog catalog = mock();

	private final ContainerFailures failures = mock();

	private final Holds holds = mock();

	private final LostParts losses = mock();

	private final ProjectStates states = new ProjectStates(this.scene.directory,
			new RecordsHome(this.scene.directory, this.scene, this.scene.index, this.losses, this.scene.nodes),
			this.catalog, this.failures, this.holds);

	private final Precedence precedence = new Precedence(this.store, this.states, this.losses);

	private final GitHelper helper = mock();

	private final GitHelpers helpers = mock();

	private final Announcements announcements = mock();

	private final List<String> deployed = new ArrayList<>();

	private final List<String> said = new ArrayList<>();

	private Instant now = Instant.parse("2026-01-01T00:00:00Z");

	private String head = "c1";

	private String digest = "d1";

	private boolean isReachable = true;

	private BooleanSupplier build = () -> true;

	@BeforeEach
	void connect() {
		given(this.clock.instant()).will((call) -> this.now);
		given(this.clock.millis()).will((call) -> this.now.toEpochMilli());
		given(this.helpers.shared()).willReturn(this.helper);
		willAnswer((call) -> {
			call.<Consumer<GitHelper>>getArgument(1).accept(this.helper);
			return null;
		}).given(this.helpers).withNew(any(), any());
		given(this.helper.head(any())).will((call) -> {
			if (!this.isReachable) {
				throw DataHost.refusal("Permission denied");
			}
			return this.head;
		});
		given(this.helper.fetch(any())).will((call) -> this.head);
		given(this.helper.examine(any())).will((call) -> this.digest);
		given(this.helper.deploy(any(), any())).will((call) -> deploy(call.getArgument(1)));
		given(this.catalog.homesOf("shop", ""))
			.will((call) -> this.scene.directory.homesOf(SHOP.projectName()).stream().map(NodeName::value).toList());
		this.scene.deployTask(SHOP);
		this.scene.container("web", SHOP, "a");
		setReplica("running");
		this.store.connect(GitSource.read(SHOP,
				JsonMapper.shared().readTree("{\"url\": \"git@host:shop\", \"path\": \"app\", \"announce\": true}"),
				Caller.TOKEN));
		round("a");
	}

	private boolean deploy(Consumer<String> output) {
		String commit = this.head;
		if (!this.build.getAsBoolean()) {
			output.accept("no such file");
			return false;
		}
		this.precedence.begins(
				new ProjectChanges.Change(SHOP, ProjectChanges.Kind.DEPLOY, GitSource.callerOf(""), "git", commit),
				output);
		return this.deployed.add(commit);
	}

	private void setReplica(String state) {
		given(this.catalog.indexed(any())).willReturn(state.isEmpty() ? List.of()
				: List.of(new ContainerEntry("1", SHOP.home(), List.of("web"), "", state, Map.of(), 1, List.of())));
	}

	private void push(String commit) {
		this.head = commit;
		this.digest = "of " + commit;
	}

	private void byHand(ProjectChanges.Kind kind) {
		this.precedence.begins(new ProjectChanges.Change(SHOP, kind, Caller.TOKEN, "ann", this.head), this.said::add);
	}

	private Nodes nodesOn(String self) {
		Node node = mock();
		given(node.isTracked()).willReturn(true);
		given(node.since()).willReturn(Instant.EPOCH);
		Nodes nodes = mock();
		given(nodes.self()).willReturn(new NodeName(self));
		given(nodes.find(any())).willReturn(node);
		return nodes;
	}

	/** Each one is new, as after a restart. */
	private CheckTrigger on(String self) {
		return new CheckTrigger(this.store, this.states,
				new Checker(this.store, this.states, this.helpers, this.announcements, new NodeName(self), this.clock),
				this.helpers, nodesOn(self), this.clock, Runnable::run);
	}

	private void round(String... nodes) {
		this.now = this.now.plusSeconds(60);
		Stream.of(nodes).forEach((node) -> on(node).startDue());
	}

	private Branches branches() {
		return new Branches(this.store, this.states, mock(), nodesOn("b"), this.clock);
	}

	private List<String> problems() {
		return branches().problems().stream().map((one) -> one.reason() + " | " + one.output()).toList();
	}

	private String summary() {
		return this.store.get(SHOP.projectName()).describe();
	}

	@Test
	void homeDeploysEachCommitOnceAlsoAfterARewrite() {
		round("a", "b");
		push("c2");
		round("b", "c");
		assertThat(this.deployed).containsExactly("c1");
		round("a", "b");
		round("a");
		push("c1");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2", "c1");
		assertThat(problems()).isEmpty();
		then(this.announcements).should().send("Deployed: shop on a, commit c2 of main");
	}

	@Test
	void commitsDuringADeployCollapseIntoTheNewest() {
		push("c2");
		this.build = () -> {
			push("c3");
			push("c4");
			return true;
		};
		round("a");
		round("a");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2", "c4");
	}

	@Test
	void commitOutsideThePathIsSkipped() {
		this.head = "c2";
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		assertThat(summary()).isEqualTo("commit c1 was deployed");
	}

	@Test
	void failedCommitIsAProblemWithItsOutputAndRunsAgainOnlyOnRequest() throws InterruptedException {
		push("c2");
		this.build = () -> false;
		round("a");
		this.build = () -> true;
		round("a");
		assertThat(problems()).singleElement().asString().contains("commit c2 has failed", "--again", "no such file");
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(on("a").checkNow(SHOP.projectName(), false, Caller.TOKEN)::await);
		assertThat(this.deployed).containsExactly("c1");
		on("a").checkNow(SHOP.projectName(), true, Caller.TOKEN).await();
		assertThat(this.deployed).containsExactly("c1", "c2");
		assertThat(problems()).isEmpty();
	}

	@Test
	void commitIsNotDeployedUnlessItsAttemptIsOnTheDisk() {
		push("c2");
		this.entries.disk = () -> false;
		round("a");
		assertThat(this.deployed).containsExactly("c1");
	}

	@Test
	void unreachableRepositoryIsAProblemAfterTenMinutes() {
		this.isReachable = false;
		IntStream.range(0, 10).forEach((minute) -> round("a"));
		assertThat(problems()).isEmpty();
		assertThat(summary()).contains("Permission denied");
		round("a");
		round("a");
		assertThat(problems()).singleElement().asString().contains("cannot be read", "Permission denied");
		this.isReachable = true;
		round("a");
		assertThat(problems()).isEmpty();
	}

	@Test
	void lostHomeHasNoSubstituteAndIsAProblem() {
		push("c2");
		IntStream.range(0, 11).forEach((minute) -> round("b", "c"));
		assertThat(this.deployed).containsExactly("c1");
		assertThat(problems()).singleElement().asString().contains("no host checks its branch");
	}

	@Test
	void newHomeGoesOnOnceItHasTheRecords() {
		ProjectId moved = new ProjectId("shop", "", "b");
		this.scene.removeContainer("web");
		this.scene.container("moved", moved, "b");
		push("c2");
		round("a", "b");
		assertThat(this.deployed).containsExactly("c1");
		this.scene.deployTask(moved);
		this.scene.failAtFirst(SHOP);
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		round("b");
		assertThat(this.deployed).containsExactly("c1", "c2");
	}

	@Test
	void deployWhoseNodeHasDiedIsAProblemAndIsNotRepeated() {
		push("c2");
		this.build = () -> {
			throw new AssertionError("killed");
		};
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> round("a"));
		this.build = () -> true;
		round("b");
		assertThat(summary()).isEqualTo("commit c2 is being deployed");
		round("a");
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		assertThat(problems()).singleElement().asString().contains("--again", "was interrupted");
	}

	@Test
	void interruptedDeployOfADisconnectedProjectIsForgotten() {
		push("c2");
		this.build = () -> {
			this.store.forget(SHOP.projectName());
			throw new AssertionError("killed");
		};
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> round("a"));
		round("a");
		assertThat(this.store.findCheck(SHOP.projectName())).isEmpty();
	}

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
	void restoredClusterIsPaused() {
		MemoryMap<GitEntry> restored = new MemoryMap<>();
		this.entries.map.copy()
			.all()
			.values()
			.stream()
			.filter((entry) -> entry.key().startsWith(GitStore.SOURCE))
			.forEach(restored.map::put);
		assertThat(new GitStore(restored.map, this.clock).get(SHOP.projectName()).describe())
			.startsWith("paused by the restore of the cluster");
	}

	@Test
	void userSeesAndNamesOnlyOwnBranches() {
		Caller alice = Caller.ofOwner("alice");
		assertThat(branches().list(alice)).isEmpty();
		assertThat(branches().list(Caller.TOKEN)).hasSize(1);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> branches().choose("shop", "-", alice));
		assertThat(GitSource.callerOf("@team").owners()).containsOnly("@team");
		assertThat(GitSource.callerOf("@team").isAdmin()).isFalse();
	}

}
