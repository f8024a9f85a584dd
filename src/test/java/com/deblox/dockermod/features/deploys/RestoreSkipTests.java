package com.deblox.dockermod.features.deploys;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.backups.ShopData;

import static org.assertj.core.api.Assertions.assertThat;

/** A restore brings all data back although it leaves a service stopped. */
class RestoreSkipTests {

	@Test
	void restoreWhenServiceFailsNotesItAndRollsBack() {
		ShopRestore restore = ShopRestore.of(ShopRestore.Kind.REPLACE_THAT_FAILS);
		assertThat(restore.run().hasData()).isFalse();
		assertThat(restore.data.failed).containsExactly("web");
	}

	@ParameterizedTest
	@CsvSource({ "REPLACE_THAT_FAILS, web", "START, web", "UNDO, db" })
	void restoreNeverStartsASkippedServiceWithoutADump(ShopRestore.Kind kind, String service) {
		ShopRestore restore = ShopRestore.of(kind);
		restore.data.skipped.add(service);
		assertThat(restore.run().error()).isNull();
		checkRestored(restore, service, "");
		assertThat(restore.host.containers()).filteredOn((one) -> !one.isRunning())
			.noneMatch((one) -> restore.host.filesAtStart.containsKey(one.id()));
	}

	@ParameterizedTest
	@CsvSource({ "REPLACE", "START_WITH_SEVERAL" })
	void restoreWhenDatabaseIsUnhealthyLoadsItsDumpOnlyIfItIsSkipped(ShopRestore.Kind kind) {
		ShopRestore failing = withUnhealthyDatabase(kind);
		assertThat(failing.run().error()).contains("shop-db-1 has failed").doesNotContain("is not complete");
		assertThat(failing.data.failed).containsExactly("db");
		ShopRestore restore = withUnhealthyDatabase(kind);
		restore.data.skipped.add("db");
		assertThat(restore.run().error()).isNull();
		checkRestored(restore, "db", "");
	}

	@Test
	void rollbackStartsTheOldContainerOfASkippedService() {
		ShopRestore restore = ShopRestore.of(ShopRestore.Kind.REPLACE_THAT_FAILS);
		restore.data.skipped.add("db");
		assertThat(restore.run().hasData()).isFalse();
		restore.data.removeArchive();
		assertThat(restore.checkWhole("")).isEqualTo(restore.today);
	}

	/** The earlier steps are those of any restore. */
	@Slow
	@Test
	void crashAfterASkippedContainerIsCreatedLeavesOneVersionWithItsData() {
		Set<Boolean> outcomes = new HashSet<>();
		for (int step = 1;; step++) {
			ShopRestore restore = ShopRestore.of(ShopRestore.Kind.REPLACE_THAT_FAILS);
			restore.data.skipped.add("web");
			crashAfterFirstSite(restore.host, step);
			restore.run();
			if (!restore.host.heal()) {
				break;
			}
			restore.data.removeArchive();
			restore.host.reboot();
			restore.shop = restore.shop.restart();
			restore.shop.recover();
			boolean isRestored = restore.shop.history.of(Shop.ID).size() > 1;
			outcomes.add(isRestored);
			if (isRestored) {
				checkRestored(restore, "web", "step " + step);
			}
			else {
				assertThat(restore.checkWhole("step " + step)).isEqualTo(restore.today);
			}
		}
		assertThat(outcomes).containsExactlyInAnyOrder(true, false);
	}

	private static void crashAfterFirstSite(DeployHost host, int step) {
		host.refuses = (request) -> {
			if (request.path().toString().contains("_shop-web-1")) {
				host.failAt(step, true);
				host.refuses = (later) -> false;
			}
			return false;
		};
	}

	private static ShopRestore withUnhealthyDatabase(ShopRestore.Kind kind) {
		ShopRestore restore = ShopRestore.of(kind);
		restore.host.refuses = (request) -> {
			restore.host.daemon.containers()
				.stream()
				.filter((one) -> new ContainerDetails(one).label(Labels.SERVICE).equals("db"))
				.forEach((one) -> one.withObject("/State/Health").put("Status", "unhealthy"));
			return false;
		};
		return restore;
	}

	private static void checkRestored(ShopRestore restore, String stopped, String when) {
		restore.checkNothingLost(when);
		String version = restore.wanted.toLowerCase(Locale.ROOT);
		assertThat(ShopData.SOURCES).as(when)
			.allMatch((source) -> restore.host.data.read(source).startsWith(ShopData.contentOf(source, version)));
		List<String> expected = Stream.of("shop-db-1", "shop-web-1", "shop-web-2")
			.map((name) -> name + " " + version + " " + !name.contains(stopped))
			.toList();
		assertThat(restore.host.containers()).as(when)
			.map((one) -> one.name() + " " + one.label(Labels.CONFIG_HASH).toLowerCase(Locale.ROOT) + " "
					+ one.isRunning())
			.containsExactlyInAnyOrderElementsOf(expected);
	}

}
