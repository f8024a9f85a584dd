package com.deblox.dockermod.features.deploys;

import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.holds.TestHolds;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.core.traffic.NoTraffic;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.mockito.Mockito.mock;

/**
 * Whatever happens to a deploy at any of its steps, one whole version runs afterwards,
 * with its own files.
 */
class DeployCrashTests {

	private static final ProjectId SHOP = new ProjectId("shop", "", "a");

	/** The database stops first, and the replicas of the site start first. */
	private static final String FILE = """
			{"services": {
			  "db": {"image": "db", "environment": {"V": "%s"},
			    "volumes": [{"type": "bind", "source": "/srv/shop/site.conf", "target": "/site.conf", "read_only": true}]},
			  "web": {"image": "web", "environment": {"V": "%s"}, "scale": 2, "healthcheck": {"test": ["CMD", "true"]},
			    "depends_on": {"db": {"condition": "service_started"}}}}}
			""";

	@ParameterizedTest
	@CsvSource({ "2, false", "2, true", "BAD, false", "BAD, true" })
	void crashAtAnyStepLeavesOneVersion(String version, boolean reboots) {
		Set<String> outcomes = new HashSet<>();
		for (int step = 1;; step++) {
			Shop shop = Shop.running();
			shop.host.failAt(step, true);
			shop.deploy(version);
			if (!shop.host.heal()) {
				break;
			}
			if (reboots) {
				shop.host.reboot();
			}
			assertThat(shop.node.all().isEmpty()).as("the hold at step %d", step)
				.isEqualTo(shop.history.unfinished().isEmpty());
			// the recovery crashes, too, a step later each time
			for (int again = 1; again < 100 && !shop.history.unfinished().isEmpty(); again++) {
				shop = shop.restart();
				shop.host.failAt(again, true);
				shop.recover();
				shop.host.heal();
			}
			shop.recover();
			outcomes.add(shop.checkWhole("step " + step));
		}
		assertThat(outcomes).isEqualTo(version.equals("BAD") ? Set.of("1") : Set.of("1", "2"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "2", "BAD" })
	void refusalOfAnyCallLeavesOneVersionAndNoFalseReport(String version) {
		for (int call = 1;; call++) {
			Shop shop = Shop.running();
			shop.host.failAt(call, false);
			String error = shop.deploy(version);
			if (!shop.host.heal()) {
				assertThat(call).isGreaterThan(50);
				return;
			}
			if (!error.startsWith("partial")) {
				assertThat(shop.checkWhole("call " + call + ": " + error)).isEqualTo(error.isEmpty() ? "2" : "1");
			}
			shop.recover();
			assertThat(shop.checkWhole("call " + call + ": " + error)).isNotEqualTo("BAD");
		}
	}

	@Test
	void crashOfAFirstDeployLeavesAllContainersOrNone() {
		int finished = 0;
		for (int step = 1;; step++) {
			Shop shop = Shop.checkedOut();
			shop.host.failAt(step, true);
			shop.deploy("1");
			if (!shop.host.heal()) {
				assertThat(finished).isGreaterThan(4);
				return;
			}
			shop = shop.restart();
			shop.recover();
			if (shop.host.containers().isEmpty()) {
				assertThat(shop.deploy("1")).isEmpty();
			}
			else {
				finished++;
			}
			shop.checkWhole("step " + step);
		}
	}

	@Test
	void deployWhenTheDiskIsFullChangesNothing() {
		Shop shop = Shop.running();
		shop.host.deploys.disk = () -> false;
		assertThat(shop.deploy("2")).contains("needs a journal", "has a full disk");
		assertThat(shop.checkWhole("")).isEqualTo("1");
	}

	@Test
	void rollbackThatIsRefusedIsAProblemAndOutlastsARefusedDeploy() {
		Shop shop = stuck();
		assertThat(shop.node.holds.troubled()).singleElement()
			.matches((hold) -> hold.trouble().contains("shop-db-1: not now"));
		assertThat(shop.deploy("\"")).isNotEmpty();
		assertThat(shop.history.unfinished()).hasSize(1);
		shop.host.refuses = (request) -> false;
		shop.recover();
		assertThat(shop.checkWhole("")).isEqualTo("1");
	}

	@Test
	void deployIsTheWayOutOfARollbackThatCannotEnd() {
		Shop shop = stuck();
		assertThat(shop.deploy("3")).isEmpty();
		shop.host.refuses = (request) -> false;
		shop.recover();
		assertThat(shop.checkWhole("")).isEqualTo("3");
	}

	@Test
	void rollbackLeavesAFileThatSomebodyHasEditedSinceTheCrash() {
		Shop shop = Shop.running();
		shop.host.failAt(9, true);
		shop.deploy("2");
		shop.host.heal();
		assertThat(shop.host.folder.put("site.conf", "edited")).isEqualTo("2");
		shop.restart().recover();
		assertThat(shop.host.folder).containsEntry("site.conf", "edited")
			.containsEntry("compose.yaml", FILE.formatted("1", "1"));
	}

	@Test
	void deployThatAnotherNodeHasTakenOverWritesNothingMore() {
		Shop shop = Shop.running();
		List<String> before = shop.host.containers().stream().map(DockerObject::name).toList();
		shop.host.refuses = (request) -> {
			shop.history.unfinished()
				.forEach((running) -> shop.history
					.put(running.succeeded(Map.of(), Map.of(), List.of(), Map.of()).with(null)));
			return false;
		};
		assertThat(shop.deploy("2")).startsWith("partial").contains("another node has taken over");
		assertThat(shop.host.containers()).map(DockerObject::name).isEqualTo(before);
		assertThat(shop.history.of(SHOP)).map(Deploy::number).containsExactly(2L, 1L);
	}

	@Test
	void rollbackWhoseOldContainerIsPrunedSaysThatTheNewOneStays() {
		Shop shop = Shop.running();
		shop.host.refuses = (request) -> {
			if (request.path().toString().contains("shop-web-1")) {
				shop.host.daemon.containers()
					.removeIf((one) -> TemporaryName.isRetired(new ContainerDetails(one).name()));
			}
			return false;
		};
		assertThat(shop.deploy("BAD")).startsWith("partial").contains("shop-db-1, which keeps the new version");
	}

	@Test
	void rollbackStartsNoContainerOnTheVolumeOfARenamedService() {
		Shop shop = Shop.running();
		shop.host.refuses = (request) -> {
			shop.host.daemon.containers()
				.forEach((one) -> one.putArray("Mounts")
					.addObject()
					.put("Type", "volume")
					.put("Name", "data")
					.put("RW", true));
			return request.path().segments().getLast().equals("stop")
					&& shop.host.containers().stream().anyMatch((one) -> one.name().equals("shop-pg-1"));
		};
		assertThat(shop
			.deploy(Map.of("site.conf", "1", "compose.yaml", FILE.formatted("2", "BAD").replace("\"db\"", "\"pg\""))))
			.startsWith("partial");
		String pg = shop.host.containers()
			.stream()
			.filter((one) -> one.name().equals("shop-pg-1"))
			.findAny()
			.orElseThrow()
			.id();
		shop.host.refuses = (request) -> request.path().segments().equals(List.of("containers", pg, "stop"));
		shop.recover();
		assertThat(shop.host.containers().getFirst().isRunning()).isFalse();
		shop.host.refuses = (request) -> false;
		shop.recover();
		assertThat(shop.checkWhole("")).isEqualTo("1");
	}

	@Test
	void restartThatIsRefusedAfterARebootIsRepeated() {
		Shop shop = Shop.running();
		shop.host.refuses = (request) -> {
			if (shop.host.folder.getOrDefault("site.conf", "").equals("2")) {
				shop.host.failAt(0, true);
			}
			return false;
		};
		shop.deploy("2");
		shop.host.heal();
		shop.host.reboot();
		assertThat(shop.orders.findPrevious(SHOP)).as("the target of a rollback").isEqualTo("1");
		shop.host.refuses = (request) -> request.path().segments().getLast().equals("restart");
		shop.recover();
		shop.host.refuses = (request) -> false;
		shop.recover();
		assertThat(shop.checkWhole("")).isEqualTo("1");
	}

	/** Returns a project whose old database the daemon does not start. */
	private static Shop stuck() {
		Shop shop = Shop.running();
		List<String> start = List.of("containers", shop.host.containers().getFirst().id(), "start");
		shop.host.refuses = (request) -> request.path().segments().equals(start);
		assertThat(shop.deploy("BAD")).startsWith("partial").contains("The node keeps trying");
		shop.recover();
		return shop;
	}

	private static Map<String, String> files(String version) {
		return Map.of("compose.yaml", FILE.formatted(version.toLowerCase(Locale.ROOT), version), "site.conf", version);
	}

	/** One process of the project's home. */
	private static final class Shop {

		private final DeployHost host;

		private final TestHolds node;

		private final DeployHistory history;

		private final ProjectStore store;

		private final DeployOrders orders;

		private final DeploySequence sequence;

		private final DeployRecovery recovery;

		Shop(DeployHost host, TestHolds node) {
			this.host = host;
			this.node = node;
			this.history = new DeployHistory(host.deploys.map, Clock.systemUTC());
			this.store = new ProjectStore(host.projects.map, Clock.systemUTC());
			Cluster cluster = host.cluster();
			ComposeCalls compose = host.compose();
			PlaceClaims claims = mock(PlaceClaims.class,
					(call) -> call.getMethod().getName().equals("claim") ? DeployHost.NAME : null);
			ProjectPlaces places = new ProjectPlaces(cluster, mock(), mock(), claims);
			ProjectContainers containers = new ProjectContainers(cluster, places);
			ProjectFiles files = new ProjectFiles(this.store, host.folders(), "/srv", DeployHost.NAME);
			FileHosts hosts = new FileHosts(cluster, mock(), false);
			DeployImages images = new DeployImages(cluster, mock(), (name, caller) -> name);
			DeployPlanner planner = new DeployPlanner(new NetworkChanges(compose, containers, hosts), containers,
					images, this.history, hosts, new DeployAdmission(mock(), mock(), mock()));
			DraftChecker checks = new DraftChecker(DeployHost.program(), containers, places, files, hosts, mock(),
					planner, (project, home, context) -> List.of(), mock(),
					new SecretStore(new MemoryMap<Secret>().map, DeployHost.NAME, Clock.systemUTC()));
			DeployedFiles deployed = new DeployedFiles(files, this.store, mock(), containers, this.history, mock(),
					mock());
			DeploySettlement settlement = new DeploySettlement(containers, this.history, deployed, NoTraffic.LIFECYCLE);
			DeployHolds holds = new DeployHolds(node.holds, cluster, places, this.history, claims);
			ComposeRuns runs = new ComposeRuns();
			this.orders = new DeployOrders(containers, files, this.history, images, mock());
			DeployChecks admission = new DeployChecks(new CallReader(this.orders, this.history, containers), checks,
					files, containers, images, this.history, List.of());
			JournalEntries entries = new JournalEntries(this.history, places, containers, images, planner);
			Rollouts rollouts = new Rollouts(compose, containers, images, NoTraffic.LIFECYCLE);
			DeployEndings endings = new DeployEndings(settlement, this.history, deployed, images, containers);
			WholeDeploys whole = new WholeDeploys(rollouts, entries, this.history, endings);
			this.sequence = new DeploySequence(holds, runs, admission, entries, deployed, mock(), planner, rollouts,
					whole, endings);
			this.recovery = new DeployRecovery(this.history, holds, runs, settlement, whole, admission, this.store,
					containers);
		}

		static Shop checkedOut() {
			Shop shop = new Shop(new DeployHost(), new TestHolds("a"));
			shop.host.folder.putAll(files("1"));
			return shop;
		}

		static Shop running() {
			Shop shop = checkedOut();
			assertThat(shop.deploy("1")).isEmpty();
			return shop;
		}

		Shop restart() {
			return new Shop(this.host, this.node.start("a"));
		}

		void recover() {
			this.node.recover(this.recovery);
		}

		/** Returns the error, or an empty string. */
		String deploy(String version) {
			return deploy(files(version));
		}

		String deploy(Map<String, String> files) {
			byte[] body = JsonMapper.shared()
				.writeValueAsBytes(Map.of("files", files, "folder", DeployHost.FOLDER, "options",
						Map.of("composeFiles", List.of("compose.yaml"))));
			Throwable failure = catchThrowable(() -> this.sequence
				.start(new DeployCall(SHOP, new DeployCall.Uploaded(), body, null, Requests.ORIGIN))
				.await(Duration.ofMinutes(1)));
			return (failure instanceof DeployFailure end && end.isPartial()) ? "partial: " + failure
					: Objects.toString(failure, "");
		}

		/** Returns the version that runs. */
		String checkWhole(String when) {
			String version = this.host.folder.getOrDefault("site.conf", "");
			assertThat(this.host.hadTwoDatabases).as(when).isFalse();
			assertThat(this.host.containers()).as(when)
				.map((one) -> String.join(" ", one.name(), one.label(Labels.CONFIG_HASH),
						one.name().contains("db") ? this.host.filesAtStart.get(one.id()) : version,
						one.restartPolicy().path("Name").asString(), String.valueOf(one.isRunning())))
				.containsExactlyInAnyOrderElementsOf(Stream.of("shop-db-1", "shop-web-1", "shop-web-2")
					.map((name) -> String.join(" ", name, version, version, "always true"))
					.toList());
			assertThat(this.host.folder).as(when).containsAllEntriesOf(files(version));
			assertThat(this.host.folder.values()).as("the kept copies at " + when).containsAll(files("1").values());
			assertThat(Objects.requireNonNull(this.store.find(SHOP)).files()).as(when)
				.containsAllEntriesOf(files(version));
			assertThat(this.history.of(SHOP).getFirst().files()).as(when).containsAllEntriesOf(files(version));
			assertThat(this.history.unfinished()).as(when).isEmpty();
			assertThat(this.node.all()).as(when).isEmpty();
			return version;
		}

	}

}
