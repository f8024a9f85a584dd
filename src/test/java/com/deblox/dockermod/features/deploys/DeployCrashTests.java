package com.deblox.dockermod.features.deploys;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.features.deploys.history.Deploy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whatever happens to a deploy at any of its steps, one whole version runs afterwards,
 * with its own files.
 */
class DeployCrashTests {

	@Slow(sample = 4)
	@ParameterizedTest
	@CsvSource({ "site.conf, 2, false", "site.conf, 2, true", "site.conf, BAD, false", "site.conf, BAD, true",
			"site/logo, 2, true", "site/logo, BAD, false" })
	void crashAtAnyStepLeavesOneVersion(String mounted, String version, boolean reboots) {
		Set<String> outcomes = new HashSet<>();
		for (int step = 1;; step += QuickRun.STRIDE) {
			Shop shop = Shop.running(mounted);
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

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource({ "site.conf, 2", "site.conf, BAD", "site/logo, BAD" })
	void refusalOfAnyCallLeavesOneVersionAndNoFalseReport(String mounted, String version) {
		for (int call = 1;; call += QuickRun.STRIDE) {
			Shop shop = Shop.running(mounted);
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

	@Slow
	@Test
	void crashWhileTheOwnFolderGetsItsSnapshotBackLosesNoFile() {
		for (int step = 1;; step += QuickRun.STRIDE) {
			Shop shop = Shop.checkedOut("site/logo");
			assertThat(shop.deploy("1")).isEmpty();
			shop.host.folder.clear();
			shop.host.folder.putAll(shop.files("BAD"));
			shop.host.failAt(step, true);
			shop.deploy("BAD");
			boolean hasCrashed = shop.host.heal();
			shop.restart().recover();
			Map<String, String> site = MemoryTree.below(shop.host.folder, "site");
			Map<String, String> former = MemoryTree.below(shop.files("1"), "site");
			// the user's edits stay if the deploy has not reached their service
			assertThat(site).as("step %d", step).isIn(former, MemoryTree.below(shop.files("BAD"), "site"));
			assertThat(shop.host.folder.values()).containsAll(shop.files("BAD").values());
			assertThat(shop.host.filesAtStart).as("step %d", step)
				.containsEntry(shop.host.containers().getFirst().id(), "1");
			assertThat(shop.history.unfinished()).isEmpty();
			if (!hasCrashed) {
				assertThat(site).isEqualTo(former);
				return;
			}
		}
	}

	@Slow
	@Test
	void crashOfAFirstDeployLeavesAllContainersOrNone() {
		int finished = 0;
		for (int step = 1;; step++) {
			Shop shop = Shop.checkedOut("site.conf");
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
			.containsEntry("compose.yaml", Shop.FILE.formatted("1", "1"));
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
		assertThat(shop.history.of(Shop.ID)).map(Deploy::number).containsExactly(2L, 1L);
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
		assertThat(shop.deploy(
				Map.of("site.conf", "1", "compose.yaml", Shop.FILE.formatted("2", "BAD").replace("\"db\"", "\"pg\""))))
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
		assertThat(shop.requests.findPrevious(Shop.ID)).as("the target of a rollback").isEqualTo("1");
		shop.host.refuses = (request) -> request.path().segments().getLast().equals("restart");
		shop.recover();
		shop.host.refuses = (request) -> false;
		shop.recover();
		assertThat(shop.checkWhole("")).isEqualTo("1");
	}

	@ParameterizedTest
	@CsvSource({ "db, true", "web, true", "db, false" })
	void rollbackWhenOldContainerIsUnhealthyIsCompleteOnlyIfItWasSoBefore(String service, boolean wasUnhealthy) {
		Shop shop = Shop.running();
		shop.host.daemon.containers()
			.stream()
			.filter((one) -> new ContainerDetails(one).name().contains(service))
			.forEach((one) -> {
				one.withArray("/Config/Env").add("CHECK=BAD");
				one.withObject("/State/Health").put("Status", wasUnhealthy ? "unhealthy" : "healthy");
			});
		String last = """
				"services": {"last": {"image": "last", "environment": {"V": "BAD"},
				"depends_on": {"web": {"condition": "service_healthy"}}},""";
		String file = Shop.FILE.formatted("2", "2").replace("\"services\": {", last);
		assertThat(shop.deploy(Map.of("site.conf", "2", "compose.yaml", file))).contains("shop-last-1 has failed",
				wasUnhealthy ? "is rolled back" : "is not complete");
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

}
