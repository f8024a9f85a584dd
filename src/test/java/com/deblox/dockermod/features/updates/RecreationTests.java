package com.deblox.dockermod.features.updates;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.OwnContainer;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.holds.HoldRecord;
import com.deblox.dockermod.core.holds.TestHolds;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.recreation.RecreationDaemon;
import com.deblox.dockermod.core.recreation.ReplacesLabel;
import com.deblox.dockermod.core.traffic.NoTraffic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Recreation} and {@link RecreationRecovery}.
 */
class RecreationTests {

	/** An update and its repair make fewer changes than this at the daemon. */
	private static final int MOST_CHANGES = 40;

	private final TestHolds node = new TestHolds("a");

	private RecreationDaemon daemon = new RecreationDaemon();

	@Test
	void recreationLeavesOnlyTheNewContainer() {
		String old = runWeb();
		assertThat(recreate("GOOD").id()).isNotEqualTo(old);
		checkOneRuns("GOOD");
	}

	@Test
	void recreationThatFailsLeavesOnlyTheOldContainer() {
		String old = runWeb();
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> recreate("BAD"))
			.withMessageContaining("the old one is back");
		checkOneRuns("OLD");
		assertThat(this.daemon.containers().iterator().next().path("Id").asString()).isEqualTo(old);
	}

	/** Docker checks the policy only when it is set. */
	@Test
	void recreationWithARestartPolicyThatTheDaemonRefusesIsUndone() {
		runWeb();
		EngineClient client = containers();
		SpecChange change = SpecChange.of("{\"spec\": {\"HostConfig\": {\"RestartPolicy\": {\"Name\": \"allways\"}}}}"
			.getBytes(StandardCharsets.UTF_8));
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> new Recreation(client, NoTraffic.LIFECYCLE)
			.run(client.inspect("web"), change, Followers.of(client.inspect("web"), client), (culprit, reason) -> {
			})).withMessageContaining("invalid restart policy");
		checkOneRuns("OLD");
	}

	/** The host crashes after each change of an update, and after each of the repair. */
	@ParameterizedTest
	@ValueSource(strings = { "GOOD", "BAD" })
	void repairAfterACrashAtAnyStepLeavesOneContainer(String quality) {
		int crashes = 0;
		for (int first = 1; first < MOST_CHANGES; first++) {
			for (int second = 1; second < MOST_CHANGES; second++) {
				this.daemon = new RecreationDaemon();
				runWeb();
				this.daemon.crashAfter(first);
				if (!crashes(() -> recreate(quality))) {
					break;
				}
				this.daemon.restart();
				this.daemon.crashAfter(second);
				boolean hasCrashedAgain = crashes(this::repair);
				this.daemon.restart();
				repair();
				checkOneRuns(quality.equals("BAD") ? "OLD" : "");
				crashes++;
				if (!hasCrashedAgain) {
					break;
				}
			}
		}
		assertThat(crashes).isGreaterThan(MOST_CHANGES / 2);
	}

	@Test
	void recreationInspectsYoungerContainersOnceAndOlderOnesNever() {
		String older = run("older", "{}");
		runWeb();
		String younger = run("younger", "{}");
		recreate("GOOD");
		repair();
		assertThat(this.daemon.asked).containsOnlyOnce("GET containers/" + younger + "/json")
			.doesNotContain("GET containers/" + older + "/json");
	}

	@Test
	void recreationReplacesLinkedContainersAndThoseWithItsProcesses() {
		String web = runWeb();
		String linked = run("linked", "{\"Links\": [\"/web:/linked/web\"]}");
		String side = run("side", "{\"PidMode\": \"container:" + web + "\"}");
		assertThat(recreate("GOOD").warnings()).isEmpty();
		assertThat(this.daemon.containers()).extracting((container) -> container.path("Id").asString(""))
			.hasSize(3)
			.doesNotContain(web, linked, side);
	}

	@Test
	void recreationWhenAFollowerFailsBringsBackAllOldContainers() {
		String web = runWeb();
		String side = runSide(web, "BAD");
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> recreate("GOOD"))
			.withMessageContaining("side needs web, and does not run with its new container, so the old one is back")
			.withMessageContaining("its health check fails");
		assertThat(checkBothRun()).containsExactly(web, side);
	}

	@Test
	void rollbackGoesOnWhenTheDaemonRefusesToInspectAFollower() {
		String web = runWeb();
		String side = runSide(web, "GOOD");
		AtomicBoolean refuses = new AtomicBoolean();
		EngineClient client = new EngineClient((request) -> {
			List<String> path = request.path().segments();
			if (path.equals(List.of("containers", web, "stop"))) {
				refuses.set(true);
			}
			return (path.equals(List.of("containers", side, "json")) && refuses.getAndSet(false))
					? EngineResponse.error(new NodeName("a"), 500, "busy") : this.daemon.execute(request);
		}, RequestContext.ofNode());
		ContainerDetails old = client.inspect(web);
		assertThatExceptionOfType(DaemonError.class)
			.isThrownBy(() -> new Recreation(client, NoTraffic.LIFECYCLE).run(old,
					SpecChange.of(Requests.bytes("{\"env\": {\"A\": \"BAD\"}}")), Followers.of(old, client),
					(culprit, reason) -> {
					}))
			.withMessageContaining("the old one is back");
		assertThat(checkBothRun()).containsExactly(web, side);
	}

	@Test
	void recreationWhenAFollowerWasUnhealthyBeforeKeepsTheNewContainers() {
		String side = runSide(runWeb(), "BAD");
		containers().start(side);
		recreate("GOOD");
		assertThat(checkBothRun()).doesNotContain(side);
	}

	@Test
	void rollbackWhenTheOldContainerDoesNotStartNamesBothErrorsAndIsTriedAgain() {
		String old = runWeb();
		EngineClient client = new EngineClient(
				(request) -> request.path().segments().equals(List.of("containers", old, "start"))
						? EngineResponse.error(new NodeName("a"), 500, "port is taken") : this.daemon.execute(request),
				RequestContext.ofNode());
		ContainerDetails web = client.inspect("web");
		assertThatExceptionOfType(DaemonError.class)
			.isThrownBy(() -> new Recreation(client, NoTraffic.LIFECYCLE).run(web,
					SpecChange.of(Requests.bytes("{\"env\": {\"A\": \"BAD\"}}")), Followers.of(web, client),
					(culprit, reason) -> {
					}))
			.withMessageMatching(
					".*health check fails.*The rollback has failed, too, and the node tries it again: web: port is taken");
		this.node.recover(new RecreationRecovery(client, NoTraffic.LIFECYCLE, this.node.scopes, mock()));
		assertThat(this.node.holds.troubled()).singleElement()
			.matches((hold) -> hold.trouble().contains("port is taken"));
		this.node.recover(new RecreationRecovery(containers(), NoTraffic.LIFECYCLE, this.node.scopes, mock()));
		assertThat(this.node.all()).isEmpty();
		checkOneRuns("OLD");
	}

	@ParameterizedTest
	@ValueSource(strings = { "GOOD", "BAD" })
	void repairAfterACrashAtAnyStepLeavesAFollowerInTheNamespaceOfTheContainer(String quality) {
		for (int step = 1;; step++) {
			this.daemon = new RecreationDaemon();
			runSide(runWeb(), quality);
			this.daemon.crashAfter(step);
			if (!crashes(() -> recreate("GOOD"))) {
				assertThat(step).isGreaterThan(15);
				return;
			}
			this.daemon.crashAfter(Integer.MAX_VALUE);
			repair();
			checkBothRun();
		}
	}

	private String runSide(String web, String quality) {
		return this.daemon.run("side", (ObjectNode) JsonMapper.shared().readTree("""
				{"Image": "shop:1", "Env": ["A=%s"], "Labels": {},
				 "HostConfig": {"NetworkMode": "container:%s", "RestartPolicy": {"Name": "always"}}}
				""".formatted(quality, web)));
	}

	/** Returns the ids of web and side. */
	private List<String> checkBothRun() {
		List<ContainerDetails> both = List.of(containers().inspect("web"), containers().inspect("side"));
		assertThat(this.daemon.containers()).hasSize(2);
		assertThat(both)
			.allMatch((one) -> one.isRunning() && one.restartPolicy().path("Name").asString().equals("always"));
		assertThat(both.getLast().networkMode()).isEqualTo("container:" + both.getFirst().id());
		return both.stream().map(DockerObject::id).toList();
	}

	@Test
	void repairWhenTheOldContainerMayHaveGotItsSignalEndsTheStopFirst() {
		String old = runWeb();
		this.daemon.crashAfter(1);
		assertThat(crashes(() -> recreate("GOOD"))).isTrue();
		this.daemon.crashAfter(Integer.MAX_VALUE);
		repair();
		assertThat(this.daemon.asked).containsSubsequence("POST containers/" + old + "/stop",
				"POST containers/" + old + "/start");
		checkOneRuns("OLD");
	}

	@Test
	void recreationWhenSomebodyRemovesTheNewContainerIsUndone() {
		String old = runWeb();
		EngineClient client = new EngineClient((request) -> {
			if (request.path().segments().getLast().equals("start")) {
				this.daemon.containers().removeIf((container) -> !container.path("Id").asString("").equals(old));
			}
			return this.daemon.execute(request);
		}, RequestContext.ofNode());
		ContainerDetails web = client.inspect("web");
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> new Recreation(client, NoTraffic.LIFECYCLE)
			.run(web, SpecChange.of(null), Followers.of(web, client), (culprit, reason) -> {
			})).withMessageContaining("the old one is back");
		checkOneRuns("OLD");
	}

	@Test
	void repairWhenALabelNamesAnotherContainerStartsNothing() {
		String stopped = run("big", "{}");
		containers().stop(containers().inspect(stopped));
		ObjectNode spec = JsonMapper.shared().createObjectNode();
		new ReplacesLabel(stopped, "big", true, Retirement.noRestart(), Retirement.noRestart(), List.of()).write(spec);
		spec.putObject("HostConfig");
		this.daemon.run("web", spec);
		run(TemporaryName.NEW.of("web"), "{}");

		repair();

		assertThat(this.daemon.asked).doesNotContain("POST containers/" + stopped + "/start");
	}

	@Test
	void ownContainerIsOnlyTheOneWithTheNameOfThisHost() {
		OwnContainer own = new OwnContainer("""
				711 690 254:1 /var/lib/docker/containers/aa/hostname /etc/hostname rw,relatime - ext4 /dev/vda1 rw
				712 690 0:60 / /var/lib/docker/containers/bb/mounts/shm rw - tmpfs shm rw
				""");
		assertThat(List.of("aa", "bb")).filteredOn(own::is).containsExactly("aa");
	}

	@Test
	void filterWhenTheDaemonEndsBetweenTwoStepsLeavesTheResultOpen() {
		runWeb();
		UpdateLock atOnce = mock(UpdateLock.class, (call) -> call.<Supplier<?>>getArgument(2).get());
		EngineRequest request = EngineRequest
			.of("POST", DockerPath.of("containers", "web", "recreate"), RequestContext.ofNode(),
					Deadline.untilCallerLeaves())
			.withBody(Requests.bytes("{\"image\": \"shop:2\"}"));
		try (RecreationFilter filter = new RecreationFilter(new NodeName("a"), this.node.holds, this.node.scopes,
				() -> atOnce, () -> mock(UpdateListener.class), () -> NoTraffic.LIFECYCLE)) {
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> filter.execute(request, (step) -> {
				if (step.path().segments().getLast().equals("start")) {
					this.daemon.crashAfter(0);
				}
				return this.daemon.execute(step);
			})).matches((failure) -> failure.errorCode().mayHaveHappened());
			assertThat(this.node.all()).map(HoldRecord::state).containsExactly(HoldRecord.State.INTERRUPTED);
		}
	}

	private String run(String name, String hostConfig) {
		ObjectNode spec = (ObjectNode) JsonMapper.shared()
			.readTree("{\"Image\": \"shop:1\", \"HostConfig\": " + hostConfig + "}");
		spec.putObject("Labels");
		spec.withObject("/HostConfig/RestartPolicy").put("Name", "no");
		return this.daemon.run(name, spec);
	}

	private static boolean crashes(Runnable action) {
		try {
			action.run();
			return false;
		}
		catch (DaemonError ex) {
			return false;
		}
		catch (EngineException ex) {
			return true;
		}
	}

	private String runWeb() {
		return this.daemon.run("web", (ObjectNode) JsonMapper.shared().readTree("""
				{"Image": "shop:1", "Env": ["A=OLD"], "Labels": {}, "HostConfig": {"RestartPolicy": {"Name": "always"}}}
				"""));
	}

	private Recreation.Result recreate(String quality) {
		EngineClient client = containers();
		return new Recreation(client, NoTraffic.LIFECYCLE).run(client.inspect("web"),
				SpecChange.of(("{\"env\": {\"A\": \"" + quality + "\"}}").getBytes(StandardCharsets.UTF_8)),
				Followers.of(client.inspect("web"), client), (culprit, reason) -> {
				});
	}

	private void repair() {
		new RecreationRecovery(containers(), NoTraffic.LIFECYCLE, this.node.scopes, mock()).read()
			.forEach((one) -> one.end().accept(mock()));
	}

	private EngineClient containers() {
		return new EngineClient(this.daemon, RequestContext.ofNode(), (time) -> {
		});
	}

	private void checkOneRuns(String quality) {
		assertThat(this.daemon.containers()).hasSize(1);
		JsonNode left = this.daemon.containers().iterator().next();
		assertThat(left.path("Name").asString()).isEqualTo("/web");
		assertThat(left.path("State").path("Running").asBoolean()).isTrue();
		assertThat(left.path("HostConfig").path("RestartPolicy").path("Name").asString()).isEqualTo("always");
		assertThat(left.path("Config").path("Env").toString()).contains(quality);
	}

}
