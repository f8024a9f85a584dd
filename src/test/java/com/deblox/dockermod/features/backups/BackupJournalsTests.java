package com.deblox.dockermod.features.backups;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.holds.TestHolds;
import com.deblox.dockermod.features.backups.journal.BackupJournals;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.restore.ProjectAdoption;
import com.deblox.dockermod.features.backups.restore.RestoreReceiver;
import com.deblox.dockermod.features.backups.save.BackupMode;
import com.deblox.dockermod.features.backups.save.BackupPlan;
import com.deblox.dockermod.features.backups.save.BackupSequence;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.features.moves.FolderSelector;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MoveSelection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.function.ThrowingSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Interrupts restores and stopping backups at each call to their daemon. */
class BackupJournalsTests {

	private static final Map<String, String> SHOP = Map.of(Labels.PROJECT, "shop");

	private static final ProjectChange DEPLOY = new ProjectChange(ProjectChange.Kind.DEPLOY, "other", "ann",
			List.of(HoldScope.project("", "shop", "a")), false);

	private static final String MANIFEST = """
			{"format": 1, "folders": ["/srv/shop"], "volumes": [{"Name": "data"}, {"Name": "own"}],
			"project": {"name": "shop", "owner": "", "files": {}, "layout": {"folder": "/srv/shop", "composeFiles": [], "envFiles": []}},
			"containers": [{"name": "shop-db-1", "service": "db", "number": "1", "running": false, "image": "db", "imageId": "1",
			"digests": [], "anonymousVolumes": {"/own": "own"}}]}""";

	@ParameterizedTest
	@EnumSource
	void restoreWhenAnyCallFailsIsWholeOrCanBeRepeated(Fault fault) {
		atEachCall((host, call) -> {
			host.failAt(call, fault);
			boolean isDone = host.attempt(host::restore);
			host.recover();
			host.assertSettled();
			if (!isDone && !host.daemon.volumes.containsKey("data")) {
				host.assertAbsent();
				host.restore();
			}
			assertThat(host.daemon.data).containsEntry("data", FakeDataDaemon.WHOLE)
				.containsEntry("own", FakeDataDaemon.WHOLE);
			assertThat(host.daemon.folder).isEqualTo(FakeDataDaemon.WHOLE);
		});
	}

	@ParameterizedTest
	@EnumSource
	void rollbackWhenAnyCallFailsKeepsWhatSomebodyHasWritten(Fault fault) {
		atEachCall((host, call) -> {
			host.crashRestoreAtItsEnd();
			host.daemon.data.put("data", "new rows");
			host.daemon.data.remove("own");
			// the host has restarted
			host.daemon.containers.values().forEach((one) -> FakeDataDaemon.setRunning(one, false));
			host.failAt(call, fault);
			host.node.recover(host.beans.get(BackupJournals.class));
			host.recover();
			host.assertSettled();
			host.assertAbsent();
			assertThat(host.daemon.data.values()).containsExactly("new rows");
			assertThat(host.daemon.volumes).containsOnlyKeys(host.daemon.data.keySet());
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void rollbackWhenAContainerUsesAVolumeIsAProblemWithTwoWaysOut(boolean keeps) {
		try (Host host = new Host()) {
			host.crashRestoreAtItsEnd();
			host.daemon.run("user", "data", Map.of());
			host.recover();
			String trouble = host.node.holds.troubled().getFirst().trouble();
			assertThat(trouble).startsWith("user uses the volume data");
			assertThatThrownBy(host::restore).hasMessageContaining("The restore of shop");
			host.daemon.containers.keySet()
				.removeIf((name) -> keeps ? trouble.endsWith(name + "'") : name.equals("user"));
			host.recover();
			host.assertSettled();
			assertThat(host.daemon.data.containsKey("data")).isEqualTo(keeps);
		}
	}

	@ParameterizedTest
	@CsvSource({ "/srv/shop/db, 1001, rows", "/srv, 1001, rows", "/srv/shop, 999, ''", "/srv/other, 1001, ''" })
	void rollbackWhenAContainerHasUsedTheFolderLeavesIt(String mount, long finished, String left) {
		try (Host host = new Host()) {
			host.crashRestoreAtItsEnd();
			FakeDataDaemon.setRunning(host.daemon.run("user", mount, Map.of()), false)
				.withObjectProperty("State")
				.put("FinishedAt", Instant.ofEpochSecond(finished).toString());
			host.recover();
			host.assertSettled();
			assertThat(host.daemon.folder).isEqualTo(left);
		}
	}

	@Test
	void restoreWhenTheIndexLacksAVolumeLeavesIt() {
		try (Host host = new Host()) {
			host.daemon.run("user", "own", Map.of());
			host.daemon.data.put("own", "mine");
			assertThatThrownBy(host::restore).hasMessageContaining("already has a volume own");
			assertThat(host.node.all()).isEmpty();
			assertThat(host.daemon.volumes).containsOnlyKeys("own");
			assertThat(host.daemon.data).containsEntry("own", "mine");
		}
	}

	@ParameterizedTest
	@EnumSource
	void backupWhenAnyCallFailsStartsItsContainersAgain(Fault fault) {
		atEachCall((host, call) -> {
			BackupPlan plan = host.runShop();
			host.failAt(call, fault);
			host.attempt(() -> host.backUp(plan));
			if (host.running().size() < 2) {
				host.assertHeld("backup");
			}
			host.recover();
			host.assertSettled();
			assertThat(host.running()).containsExactly("db", "web");
			assertThat(host.backUp(plan)).isEmpty();
			assertThat(host.node.all()).isEmpty();
		});
	}

	@Test
	void backupAndRestoreWhenADeployRunsChangeNothing() {
		try (Host host = new Host(); Hold _ = host.node.holds.take(DEPLOY)) {
			assertThatThrownBy(host::restore).hasMessageContaining("The deploy of shop");
			host.assertAbsent();
			assertThatThrownBy(() -> host.backUp(host.runShop())).hasMessageContaining("The deploy of shop");
			assertThat(host.running()).containsExactly("db", "web");
		}
	}

	@Test
	void recoveryOfAnOlderBackupWaitsForASuccessorAndStartsEachContainerOnce() {
		try (Host host = new Host()) {
			Map<String, String> replica = Map.of(Labels.PROJECT, "shop", Labels.SERVICE, "db", Labels.NUMBER, "1");
			FakeDataDaemon.setRunning(host.daemon.run("db", "data", replica), false)
				.withObject("/State/Health")
				.put("Status", "unhealthy");
			ObjectNode web = FakeDataDaemon.setRunning(host.daemon.run("web", "data", SHOP), false);
			host.daemon.run("next", "data", replica);
			host.daemon.run("dockermod-helper-x0123456789abcdef-backup", "data",
					Map.of("dockermod.helper", "x0123456789abcdef", "dockermod.helper.stopped", "db:healthy,gone,web"));
			host.recover();
			assertThat(host.running()).containsExactly("next", "web");
			assertThat(host.node.holds.troubled().getFirst().trouble()).contains("next runs in the place of db");
			host.assertHeld("backup");
			host.daemon.containers.remove("next");
			FakeDataDaemon.setRunning(web, false);
			host.recover();
			host.assertSettled();
			assertThat(host.running()).containsExactly("db");
		}
	}

	@Test
	void recoveryWhenAStopIsRefusedStartsTheOthersAndKeepsTheJournal() {
		try (Host host = new Host()) {
			ObjectNode db = host.daemon.run("db", "data", SHOP);
			db.withObjectProperty("State").put("StartedAt", Instant.EPOCH.toString());
			FakeDataDaemon.setRunning(host.daemon.run("web", "data", SHOP), false);
			host.daemon.run("dockermod-helper-x0123456789abcdef-backup", "data",
					Map.of(Labels.HELPER, "x0123456789abcdef", Labels.STOPPED, "db,web"));
			host.fault = Fault.REFUSAL;
			host.fails = (request) -> request.path().segments().contains("stop");
			host.node.recover(host.beans.get(BackupJournals.class));
			assertThat(host.node.holds.troubled().getFirst().trouble()).startsWith("db may still be stopping");
			FakeDataDaemon.setRunning(db, false);
			assertThat(host.running()).containsExactly("web");
			host.recover();
			host.assertSettled();
			assertThat(host.running()).containsExactly("db", "web");
		}
	}

	private static void atEachCall(ObjIntConsumer<Host> test) {
		for (int call = 0;; call += com.deblox.dockermod.QuickRun.STRIDE) {
			try (Host host = new Host()) {
				test.accept(host, call);
				if (!host.hasFailed) {
					assertThat(call).isGreaterThan(20);
					return;
				}
			}
			catch (AssertionError ex) {
				throw new AssertionError("After a fault at call " + call + ": " + ex.getMessage(), ex);
			}
		}
	}

	/** A daemon with its node. */
	private static final class Host implements AutoCloseable {

		private final FakeDataDaemon daemon = new FakeDataDaemon();

		private volatile Predicate<EngineRequest> fails = (request) -> false;

		private volatile Fault fault = Fault.CRASH;

		private volatile boolean hasFailed;

		private volatile boolean isDead;

		private TestHolds node = new TestHolds("a");

		private BackupBeans beans = start();

		private BackupBeans start() {
			DataHosts hosts = mock();
			given(hosts.nodes()).willReturn(this.node.scopes.homes().nodes());
			given(hosts.self(any())).willAnswer((call) -> new DataHost(FakeDataDaemon.NODE,
					new EngineClient(this::call, call.getArgument(0), (time) -> {
					}), () -> {
					}));
			ToolContainers tools = new ToolContainers(this::self);
			return new BackupBeans(hosts, tools, this.node.holds, this.node.scopes, mock(ProjectAdoption.class));
		}

		private DataHost self() {
			return this.beans.get(DataHosts.class).self(RequestContext.ofNode());
		}

		private synchronized EngineResponse call(EngineRequest request) {
			if (!this.isDead && !this.fails.test(request)) {
				return this.daemon.execute(request);
			}
			this.hasFailed = true;
			this.isDead = this.fault == Fault.CRASH;
			if (this.fault == Fault.REFUSAL) {
				return EngineResponse.error(FakeDataDaemon.NODE, 500, "refused");
			}
			if (this.fault == Fault.LOST_ANSWER) {
				this.daemon.execute(request).close();
			}
			throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, FakeDataDaemon.NODE, "broke off");
		}

		void failAt(int call, Fault fault) {
			AtomicInteger calls = new AtomicInteger();
			this.fails = (request) -> calls.getAndIncrement() == call;
			this.fault = fault;
			this.hasFailed = false;
		}

		boolean attempt(Runnable work) {
			try {
				work.run();
				return true;
			}
			catch (EngineException | DaemonError | UncheckedIOException ex) {
				assertThat(this.hasFailed).as(ex.toString()).isTrue();
				return false;
			}
		}

		void restore() {
			this.daemon.manifest = MANIFEST;
			byte[] manifest = Requests.bytes(MANIFEST);
			// the fake helper answers before it has read the stream, so one thread closes
			// it while another reads
			InputStream tar = new ByteArrayInputStream(ThrowingSupplier
				.of(TarHeaders.archive(TarHeaders.file("manifest.json", manifest.length, 0, 0, 0, 0),
						new ByteArrayInputStream(manifest))::readAllBytes)
				.get());
			JsonNode result = this.beans.get(RestoreReceiver.class)
				.run(tar, new RestoreOptions(true, List.of(), false, null, List.of()), false, (line) -> {
				}, RequestContext.ofNode());
			assertThat(this.hasFailed || result.path("complete").asBoolean()).as(result.toString()).isTrue();
		}

		void crashRestoreAtItsEnd() {
			this.fails = (request) -> this.daemon.data.containsKey("own");
			assertThat(attempt(this::restore)).isFalse();
			repair();
			assertHeld("restore");
		}

		BackupPlan runShop() {
			List.of("db", "web").forEach((name) -> this.daemon.run(name, "data", SHOP));
			MoveSelection selection = MoveSelection.ofBackup(self(),
					new MoveOrder("project", "shop", null, null, null, List.of(), false));
			return new BackupPlan(selection, List.of(), FolderSelector.ofBackup(selection, null), DiskSurvey.EMPTY,
					List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
		}

		byte[] backUp(BackupPlan plan) {
			try (InputStream archive = this.beans.get(BackupSequence.class)
				.begin(plan, BackupMode.STOP, null, RequestContext.ofNode())) {
				assertHeld("backup");
				return archive.readAllBytes();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		private void repair() {
			this.fails = (request) -> false;
			if (this.isDead) {
				close();
				this.isDead = false;
				this.node = this.node.start("a");
				this.beans = start();
			}
		}

		void recover() {
			repair();
			this.node.recover(this.beans.get(BackupJournals.class));
		}

		List<String> running() {
			return this.daemon.containers.values()
				.stream()
				.map(ContainerDetails::new)
				.filter((one) -> one.isRunning() && !one.hasLabel(Labels.HELPER))
				.map(DockerObject::name)
				.sorted()
				.toList();
		}

		void assertHeld(String kind) {
			assertThatThrownBy(() -> this.node.holds.checkFree(DEPLOY))
				.hasMessageStartingWith("The " + kind + " of shop");
		}

		void assertSettled() {
			assertThat(this.node.all()).isEmpty();
			this.beans.get(ToolContainers.class).engineUp(mock());
			await().pollInterval(Duration.ofMillis(1))
				.until(() -> this.daemon.containers.keySet().stream().noneMatch(Provenance::isReserved));
		}

		void assertAbsent() {
			assertThat(this.daemon.volumes).doesNotContainKeys("data", "own");
			assertThat(this.daemon.containers).isEmpty();
			assertThat(this.daemon.folder).isEmpty();
		}

		@Override
		public void close() {
			this.beans.get(ToolContainers.class).close();
		}

	}

}
