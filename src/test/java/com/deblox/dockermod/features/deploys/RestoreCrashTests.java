package com.deblox.dockermod.features.deploys;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.features.backups.ShopData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Whatever happens to a restore at any of its steps, no container runs on the data of
 * another version, and today's data still exists afterwards.
 */
class RestoreCrashTests {

	@Slow(sample = 3)
	@ParameterizedTest
	@CsvSource({ "START, true", "REPLACE, true", "REPLACE_THAT_FAILS, false", "UNDO, false" })
	void crashAtAnyStepLeavesOneVersionWithItsData(ShopRestore.Kind kind, boolean reboots) {
		Set<String> outcomes = new HashSet<>();
		for (int step = 1;; step += QuickRun.STRIDE) {
			ShopRestore restore = ShopRestore.of(kind);
			restore.host.failAt(step, true);
			restore.run();
			if (!restore.host.heal()) {
				assertThat(step).isGreaterThan(50);
				assertThat(outcomes).isEqualTo((kind == ShopRestore.Kind.REPLACE_THAT_FAILS) ? Set.of(restore.today)
						: Set.of(restore.today, restore.wanted));
				return;
			}
			restore.data.removeArchive();
			if (reboots) {
				restore.host.reboot();
			}
			// the recovery crashes, too, some steps later each time
			for (int again = 1 + step % 5; again < 200 && !restore.shop.history.unfinished().isEmpty(); again += 5) {
				restore.shop = restore.shop.restart();
				restore.host.failAt(again, true);
				restore.shop.recover();
				restore.host.heal();
			}
			restore.shop.recover();
			outcomes.add(restore.checkWhole("step " + step));
		}
	}

	@Slow(sample = 3)
	@ParameterizedTest
	@CsvSource({ "START", "START_WITH_SEVERAL", "REPLACE" })
	void refusalOfAnyCallLeavesTheDataThatTheOutcomeReports(ShopRestore.Kind kind) {
		Set<Boolean> keptDatabases = new HashSet<>();
		for (int call = 1;; call += QuickRun.STRIDE) {
			ShopRestore restore = ShopRestore.of(kind);
			restore.host.failAt(call, false);
			ProjectStarts.Outcome outcome = restore.run();
			boolean hasFailed = restore.host.heal();
			restore.data.removeArchive();
			restore.shop.recover();
			String when = "call " + call + ": " + outcome.error();
			assertThat(outcome.hasData() || outcome.error() != null).as(when).isTrue();
			if (restore.today.isEmpty() && outcome.hasData() && outcome.error() != null) {
				keptDatabases.add(checkKeptData(restore, when));
			}
			else {
				assertThat(restore.checkWhole(when)).as(when)
					.isEqualTo(outcome.hasData() ? restore.wanted : restore.today);
			}
			if (!hasFailed) {
				assertThat(outcome.error()).isNull();
				break;
			}
		}
		assertThat(keptDatabases).isEqualTo(switch (kind) {
			case START -> Set.of(true);
			case START_WITH_SEVERAL -> Set.of(true, false);
			default -> Set.of();
		});
	}

	/** Checks a new project that does not run, and returns whether its dump is loaded. */
	private static boolean checkKeptData(ShopRestore restore, String when) {
		restore.checkNothingLost(when);
		Predicate<String> isWhole = (source) -> restore.host.data.read(source)
			.startsWith(ShopData.contentOf(source, restore.wanted));
		assertThat(List.of(ShopData.MEDIA, ShopData.UPLOADS)).as(when).allMatch(isWhole);
		assertThat(restore.host.containers().isEmpty()).as(when).isNotEqualTo(isWhole.test(ShopData.DATABASE));
		return isWhole.test(ShopData.DATABASE);
	}

	/**
	 * The caller removes the archive when the restore returns, and a load may take days.
	 */
	@Test
	void restoreWhileItLoadsADumpWaitsWithoutALimitOfItsOwn() {
		ShopRestore restore = ShopRestore.of(ShopRestore.Kind.START);
		Thread caller = Thread.currentThread();
		Set<Thread.State> states = ConcurrentHashMap.newKeySet();
		restore.host.observer = () -> {
			if (restore.host.data.read(ShopData.DATABASE).length() == 1) {
				states.add(await().until(caller::getState,
						Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING)::contains));
			}
		};
		assertThat(restore.run().error()).isNull();
		assertThat(states).containsExactly(Thread.State.WAITING);
	}

	@Test
	void restoreThatAnotherNodeHasTakenOverReportsNoData() {
		ShopRestore restore = ShopRestore.of(ShopRestore.Kind.START);
		restore.host.refuses = (request) -> {
			if (restore.host.containers().size() > 1) {
				restore.shop.history.unfinished().forEach((running) -> restore.shop.history.put(running.failed()));
			}
			return false;
		};
		ProjectStarts.Outcome outcome = restore.run();
		assertThat(outcome.error()).contains("another node has taken over");
		assertThat(outcome.hasData()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "b" })
	void rollbackWhenDataIsOutOfReachStartsNothingUntilItIsBack(String host) {
		ShopRestore restore = ShopRestore.of(ShopRestore.Kind.REPLACE_THAT_FAILS);
		restore.host.refuses = (request) -> {
			if (restore.host.data.read(ShopData.DATABASE).endsWith("bad")) {
				restore.host.unreachable = host;
			}
			return false;
		};
		assertThat(restore.run().error()).contains("The node keeps trying");
		restore.shop.recover();
		restore.host.reboot();
		assertThat(restore.shop.deploy("2")).contains("is not rolled back yet");
		assertThat(restore.host.containers()).hasSize(3).noneMatch(ContainerDetails::isRunning);
		restore.host.refuses = (request) -> false;
		restore.host.unreachable = "";
		restore.data.removeArchive();
		restore.shop.recover();
		assertThat(restore.checkWhole("")).isEqualTo("1");
	}

}
