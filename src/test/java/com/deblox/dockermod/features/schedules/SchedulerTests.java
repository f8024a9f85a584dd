package com.deblox.dockermod.features.schedules;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.events.Relocation;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.features.deploys.oneoffs.OneOffs;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecord;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecords;
import com.deblox.dockermod.features.failover.FailoverStatus;
import com.deblox.dockermod.features.failover.Failovers;
import com.deblox.dockermod.features.failover.SplitSides;
import com.deblox.dockermod.features.problems.ContainerFailures;
import com.deblox.dockermod.features.problems.Problem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Schedulers share a fake clock and the records of a job that is due each day at 03:00.
 */
class SchedulerTests {

	private static final ProjectId SHOP = new ProjectId("shop", "ann", "home");

	private final List<RunRecord> runs = new ArrayList<>();

	private final ProjectScene scene = new ProjectScene();

	private final ProjectCatalog catalog = mock();

	private final RunRecords records = mock();

	private final OneOffs oneOffs = mock();

	private final Holds holds = mock();

	private final ContainerFailures failures = mock();

	private final Failovers failovers = mock();

	private final Nodes side = mock();

	private final Clock clock = mock();

	private NodeState ofHome = NodeState.UP;

	private Map<String, String> needs = Map.of();

	private Instant homeSince = Instant.EPOCH;

	private RunRecord.@Nullable State outcome = RunRecord.State.SUCCEEDED;

	@BeforeEach
	void deploy() {
		schedule(false);
		setReplica("running");
		given(this.records.of(SHOP, "report")).willAnswer((call) -> List.copyOf(this.runs.reversed()));
		willAnswer((call) -> add(call.getArgument(2), this.outcome)).given(this.oneOffs)
			.start(any(), any(), any(), any());
		willAnswer((call) -> add(call.getArgument(2), call.getArgument(4))).given(this.records)
			.omit(any(), any(), any(), any(), any(), any());
	}

	private static Instant time(String dayAndTime) {
		return Instant.parse("2026-01-0" + dayAndTime + ":00Z");
	}

	private void schedule(boolean failsOver) {
		given(this.catalog.schedules()).willReturn(Map.of(SHOP, Map.of("report",
				new Schedule("0 3 * * *", "UTC", "", failsOver, false, time("1T00:00").toEpochMilli(), this.needs))));
	}

	private void setReplica(String state) {
		given(this.catalog.indexed(SHOP)).willReturn(List
			.of(new ContainerEntry("1", new NodeName("home"), List.of("web"), "", state, Map.of(), 1, List.of())));
	}

	private boolean add(RunRecord.Cause cause, RunRecord.@Nullable State state) {
		return this.runs.add(new RunRecord(SHOP, "report", "run", this.runs.size(), cause, 0, "home", "1",
				(state != null) ? new RunRecord.Result(state, 0, null, "") : null, 0));
	}

	private Jobs jobsOn(String self) {
		Nodes nodes = mock();
		given(nodes.self()).willReturn(new NodeName(self));
		given(nodes.up()).willReturn(List.of(new NodeName("b"), new NodeName("a")));
		for (String name : this.scene.directory.isKnown(SHOP.home()) ? List.of("home", self) : List.of(self)) {
			Node node = mock();
			given(node.name()).willReturn(new NodeName(name));
			given(node.isTracked()).willReturn(true);
			given(node.since()).willReturn(name.equals("home") ? this.homeSince : Instant.EPOCH);
			given(node.state()).willReturn(name.equals("home") ? this.ofHome : NodeState.UP);
			given(nodes.find(new NodeName(name))).willReturn(node);
		}
		return new Jobs(this.scene.directory, this.catalog, this.records, nodes, this.failures, this.clock);
	}

	/** Each one is new, as after a restart. */
	private Scheduler on(String node) {
		return new Scheduler(jobsOn(node),
				new RecordsHome(this.scene.directory, this.scene, this.scene.index, mock(), this.scene.nodes),
				this.oneOffs, this.holds, new SplitSides(this.side, this.failovers), Runnable::run);
	}

	private List<String> tick(Scheduler scheduler, String... times) {
		for (String time : times) {
			given(this.clock.instant()).willReturn(time(time));
			scheduler.startDue();
		}
		return this.runs.stream().map((run) -> run.state().word()).toList();
	}

	private String problems() {
		return jobsOn("a").problems().stream().map(Problem::reason).collect(Collectors.joining());
	}

	@Test
	void startDueAfterARestartOrAChangeOfTheClockDoublesNoRun() {
		assertThat(tick(on("home"), "1T02:59")).isEmpty();
		assertThat(tick(on("home"), "1T03:20", "1T03:21")).containsExactly("succeeded");
		assertThat(tick(on("home"), "1T03:22", "1T03:00", "1T01:00")).hasSize(1);
		assertThat(problems()).contains("correct the clocks");
	}

	@Test
	void startDueAfterALongOutageReportsTheRunUntilASuccess() {
		this.ofHome = NodeState.LOST;
		assertThat(tick(on("a"), "1T03:00", "1T05:00")).isEmpty();
		assertThat(problems()).contains("home has not started it");
		assertThat(tick(on("home"), "1T05:00")).containsExactly("missed");
		assertThat(problems()).contains("was missed");
		assertThat(tick(on("home"), "4T03:00")).containsExactly("missed", "missed", "succeeded");
		assertThat(problems()).isEmpty();
	}

	@Test
	void startDueWithThePolicyLetsOneHostStandIn() {
		schedule(true);
		assertThat(tick(on("a"), "1T03:00")).isEmpty();
		this.ofHome = NodeState.LOST;
		assertThat(tick(on("b"), "1T03:01")).isEmpty();
		assertThat(tick(on("a"), "1T03:01")).containsExactly("succeeded");
		assertThat(tick(on("home"), "1T03:02")).hasSize(1);
	}

	@Test
	void startDueWithThePolicyGoesOnAfterTheHomeIsGivenUp() {
		schedule(true);
		this.scene.giveUp("home");
		assertThat(tick(on("b"), "1T03:01")).isEmpty();
		assertThat(tick(on("a"), "1T03:01")).containsExactly("succeeded");
	}

	@ParameterizedTest
	@CsvSource({ "1, 2, , false, false", "1, 2, , true, true", "1, 1, , false, true", "2, 2, , false, true",
			"2, 1, 1T02:00, false, true", "1, 1, 1T02:00, false, false", "2, 2, 1T02:00, false, false",
			"1, 2, 1T02:00, false, false", "1, 1, 1T02:00, true, true", "1, 1, 1T01:00, false, true" })
	void startDueInASplitRunsOnOneSideUnlessTheJobAllowsBoth(int up, int lost, @Nullable String failedOver,
			boolean hasLabel, boolean runs) {
		schedule(hasLabel);
		split(up, lost, "1T01:59", failedOver);
		assertThat(tick(on("home"), "1T03:00")).hasSize(runs ? 1 : 0);
	}

	@Test
	void startDueInASplitRunsAProjectThatCannotFailOver() {
		split(1, 2, "1T01:59", null);
		given(this.failovers.find(any(), any())).willReturn(null);
		assertThat(tick(on("home"), "1T03:00")).containsExactly("succeeded");
	}

	@Test
	void startDueAfterASplitWaitsForTheRunsOfTheOtherSide() {
		Scheduler home = on("home");
		split(1, 2, "1T01:59", null);
		assertThat(tick(home, "1T03:00")).isEmpty();
		split(3, 0, "1T01:59", null);
		assertThat(tick(home, "1T03:00")).isEmpty();
		assertThat(tick(home, "1T03:01")).containsExactly("succeeded");
	}

	@Test
	void startDueAfterAFailoverRepeatsNoRunThatTheFormerHomeMayHaveStarted() {
		split(2, 1, "1T03:00", "1T03:01");
		assertThat(tick(on("home"), "1T03:02", "1T03:30", "1T04:01", "2T03:00")).containsExactly("missed", "succeeded");
	}

	/** The replica has a policy, and may have failed over from the first lost node. */
	private void split(int up, int lost, String since, @Nullable String failedOver) {
		List<Node> all = new ArrayList<>();
		for (int i = 0; i < lost + up; i++) {
			Node node = mock();
			given(node.name()).willReturn(new NodeName("n" + i));
			given(node.isLost()).willReturn(i < lost);
			given(node.since()).willReturn(time(since));
			all.add(node);
		}
		List<NodeName> names = all.stream().skip(lost).map(Node::name).toList();
		given(this.side.all()).willReturn(all);
		given(this.side.up()).willReturn(names);
		FailoverStatus status = mock();
		given(status.relocations()).willReturn((failedOver != null)
				? List.of(new Relocation("n0", "home", time(failedOver).toEpochMilli(), "", false)) : List.of());
		given(this.failovers.find(any(), any())).willReturn(status);
	}

	@Test
	void startDueWhileTheRecordsAreOnTheirWayToTheHeirWaits() {
		schedule(true);
		this.scene.deployJob(SHOP, true);
		this.scene.giveUp("home");
		assertThat(tick(on("a"), "1T03:01")).isEmpty();
	}

	@Test
	void startDueWhenOneProjectFailsStartsTheJobsOfTheOthers() {
		Map<String, Schedule> jobs = Map.of("report",
				new Schedule("0 3 * * *", "UTC", "", false, false, time("1T00:00").toEpochMilli(), this.needs));
		ProjectId broken = new ProjectId("blog", "bob", "home");
		given(this.catalog.schedules())
			.willReturn(Map.of(SHOP, jobs, broken, jobs, new ProjectId("wiki", "bob", "home"),
					Map.of("report", new Schedule("0 3 * * *", "Nowhere/Unknown", "", false, false, 0, Map.of()))));
		given(this.catalog.indexed(broken)).willThrow(new IllegalStateException("broken"));
		assertThat(tick(on("home"), "1T03:00")).containsExactly("succeeded");
	}

	@Test
	void missedRunIsBlamedOnTheHomeOfItsTime() {
		this.runs.add(new RunRecord(new ProjectId("shop", "ann", "former"), "report", "run", 0,
				new RunRecord.Cause("ann", 0, 0, 0), 0, "former", "1",
				new RunRecord.Result(RunRecord.State.SUCCEEDED, 0, null, ""), 0));
		tick(on("home"), "1T05:00");
		then(this.records).should().omit(any(), any(), any(), any(), any(), startsWith("former was unavailable"));
		this.homeSince = time("2T04:30");
		tick(on("home"), "2T05:00");
		then(this.records).should().omit(any(), any(), any(), any(), any(), startsWith("home was unavailable"));
	}

	@Test
	void startDueDuringALongChangeStartsAfterIt() {
		Scheduler scheduler = on("home");
		given(this.holds.isChanging("ann", "shop")).willReturn(true);
		assertThat(tick(scheduler, "1T03:00")).isEmpty();
		given(this.holds.isChanging("ann", "shop")).willReturn(false);
		assertThat(tick(scheduler, "1T06:00")).containsExactly("succeeded");
	}

	@Test
	void startDueWhileTheLastRunGoesOnSkips() {
		this.outcome = null;
		assertThat(tick(on("home"), "1T03:00", "2T03:00")).containsExactly("running", "skipped");
		assertThat(problems()).contains("was skipped");
	}

	@Test
	void startDueOfAStoppedProjectRunsNothingEvenLater() {
		setReplica("exited");
		tick(on("home"), "1T03:00");
		setReplica("running");
		assertThat(tick(on("home"), "1T03:10")).containsExactly("paused");
		assertThat(problems()).isEmpty();
	}

	private static ContainerEntry exited(String name, String time) {
		return new ContainerEntry(name, new NodeName("home"), List.of(name), "", "exited", null, 1,
				time(time).getEpochSecond(), Map.of(), 1, List.of(), List.of());
	}

	@Test
	void startDueAfterACrashOfTheOnlyReplicaWaitsForItOrReportsTheRun() {
		Scheduler scheduler = on("home");
		setReplica("exited");
		assertThat(tick(scheduler, "1T03:00")).containsExactly("paused");
		given(this.catalog.indexed(SHOP)).willReturn(List.of(exited("web", "2T03:00")));
		assertThat(tick(scheduler, "2T03:00")).as("before its node has reported it").hasSize(1);
		given(this.failures.hasFailed(any())).willReturn(true);
		assertThat(tick(scheduler, "2T03:05")).hasSize(1);
		setReplica("running");
		assertThat(tick(scheduler, "2T03:06")).containsExactly("paused", "succeeded");
		given(this.catalog.indexed(SHOP)).willReturn(List.of(exited("web", "3T01:00")));
		assertThat(tick(scheduler, "3T03:00", "3T04:01")).containsExactly("paused", "succeeded", "missed");
		assertThat(problems()).contains("was missed");
	}

	@Test
	void startDueWhenSomebodyHasStoppedTheLastReplicaPausesWhateverItsExitCode() {
		ContainerEntry crashed = exited("worker", "1T01:00");
		given(this.failures.hasFailed(crashed)).willReturn(true);
		given(this.catalog.indexed(SHOP)).willReturn(List.of(crashed, exited("web", "1T02:00")));
		assertThat(tick(on("home"), "1T03:00")).containsExactly("paused");
	}

	private void setDatabase(String state, @Nullable String health, @Nullable Integer exitCode) {
		given(this.catalog.indexed(SHOP)).willReturn(List.of(new ContainerEntry("1", new NodeName("home"),
				List.of("db"), "", state, health, exitCode, 0, Map.of(Labels.SERVICE, "db"), 1, List.of(), List.of())));
	}

	private void assertMissed(String reason) {
		then(this.records).should().omit(any(), any(), any(), any(), eq(RunRecord.State.MISSED), eq(reason));
	}

	@Test
	void startDueWaitsForItsDependencyWithinTheGrace() {
		this.needs = Map.of("db", Dependency.HEALTHY);
		schedule(false);
		Scheduler scheduler = on("home");
		setDatabase("exited", null, 0);
		assertThat(tick(scheduler, "1T03:00")).isEmpty();
		setDatabase("running", "starting", null);
		assertThat(tick(scheduler, "1T03:01")).isEmpty();
		assertThat(jobsOn("a").of(SHOP).getFirst().waitsFor()).isEqualTo("db to be healthy");
		setDatabase("running", "healthy", null);
		assertThat(tick(scheduler, "1T03:59", "1T04:00")).containsExactly("succeeded");
		setDatabase("running", "unhealthy", null);
		assertThat(tick(scheduler, "2T03:00", "2T04:01")).containsExactly("succeeded", "missed");
		assertMissed("it waited in vain for db to be healthy");
		setDatabase("exited", null, 0);
		assertThat(tick(scheduler, "3T03:00", "3T04:01")).containsExactly("succeeded", "missed", "paused");
	}

	@ParameterizedTest
	@CsvSource({ "1T01:00, 255", "1T03:05, 0" })
	void startDueAfterARebootWaitsForTheProjectAndReportsItsLoss(String back, int exitCode) {
		this.homeSince = time(back);
		setDatabase("exited", null, exitCode);
		Scheduler scheduler = on("home");
		assertThat(tick(scheduler, "1T03:10")).isEmpty();
		assertThat(tick(scheduler, "1T04:01")).containsExactly("missed");
		assertMissed("it waited in vain for the project's containers to start");
	}

	@Test
	void startDueRepeatsAStartWithoutAContainerWithGrowingPauses() {
		willAnswer((call) -> {
			RunRecord.Cause cause = call.getArgument(2);
			return this.runs.add(new RunRecord(SHOP, "report", "run", this.runs.size(),
					new RunRecord.Cause("schedule", cause.schedule(), cause.due() - 1, 0), 0, "home", "",
					new RunRecord.Result(RunRecord.State.FAILED, Instant.now(this.clock).toEpochMilli(), null,
							"Docker is down"),
					0));
		}).given(this.oneOffs).start(any(), any(), any(), any());
		assertThat(tick(on("home"), "1T03:00", "1T03:00")).hasSize(1);
		assertThat(tick(on("home"), "1T03:10", "1T03:14")).hasSize(2);
		assertThat(tick(on("home"), "1T03:15", "1T04:01", "1T04:10")).containsExactly("failed", "failed", "failed",
				"missed");
		assertMissed("Docker is down");
	}

	@Test
	void startDueDuringASlowStartStartsTheOtherJobsOfItsOwner() {
		Function<String, Schedule> at = (cron) -> new Schedule(cron, "UTC", "", false, false,
				time("1T00:00").toEpochMilli(), Map.of());
		given(this.catalog.schedules())
			.willReturn(Map.of(SHOP, Map.of("slow", at.apply("59 2 * * *"), "report", at.apply("0 3 * * *"))));
		Scheduler scheduler = on("home");
		willAnswer((call) -> tick(scheduler, "1T03:00")).given(this.oneOffs).start(any(), eq("slow"), any(), any());
		assertThat(tick(scheduler, "1T02:59")).containsExactly("succeeded");
		then(this.oneOffs).should().start(any(), eq("slow"), any(), any());
	}

}
