package com.deblox.dockermod.features.leases;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The real leases in random histories, in virtual time. {@code DOCKERMOD_HISTORIES} sets
 * their number, and {@code DOCKERMOD_SEED} the seed of the first one.
 */
class LeaseSimulationTests {

	private static final long FIRST = Long.parseLong(System.getenv().getOrDefault("DOCKERMOD_SEED", "1"));

	private static final int HISTORIES = Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_HISTORIES", "20"));

	private static final Logger logger = (Logger) LoggerFactory.getLogger(LeaseSimulationTests.class);

	private static final Logger leaseLogger = (Logger) LoggerFactory.getLogger(Lease.class);

	@BeforeAll
	static void silence() {
		leaseLogger.setLevel(Level.OFF);
	}

	@AfterAll
	static void restore() {
		leaseLogger.setLevel(null);
	}

	@Slow
	@Test
	void containersWhenFaultsAreRandomNeverRunTwiceAndRunAgainAfterwards() {
		Map<Long, String> overlaps = new TreeMap<>();
		Map<Long, String> gaps = new TreeMap<>();
		Map<Long, String> stuck = new TreeMap<>();
		long starts = 0;
		for (long seed = FIRST; seed < FIRST + HISTORIES; seed++) {
			long own = seed;
			starts += simulate(seed, (world) -> {
				world.runFaults(300);
				// the last faults can last, and a planned lease after them
				world.time.run(60_000);
				if (!world.settle(300)) {
					stuck.put(own, world.witnesses.toString());
				}
				world.overlaps.stream().findFirst().ifPresent((overlap) -> overlaps.put(own, overlap));
				world.gaps.stream().findFirst().ifPresent((gap) -> gaps.put(own, gap));
			}).starts;
		}
		String result = "{} histories, {} starts, two copies in {}, a gap in {}, no copy at the end of {}";
		logger.info(result, HISTORIES, starts, overlaps.size(), gaps.size(), stuck.size());
		assertThat(overlaps).as("two copies, by DOCKERMOD_SEED").isEmpty();
		assertThat(gaps).as("a copy that most witnesses do not know, by DOCKERMOD_SEED").isEmpty();
		assertThat(stuck).as("no copy after the faults, by DOCKERMOD_SEED").isEmpty();
	}

	@Test
	void leaseWhenNodesAreKilledAndBackIn13SecondsLasts() {
		assertHarmless((world) -> world.victim().killNode(13_000));
		assertHarmless((world) -> world.hosts.forEach((host) -> host.killNode(13_000)));
	}

	@Test
	void leaseWhenNodesRestartInOrderLasts() {
		assertHarmless((world) -> world.victim().stopNode(90_000));
		assertHarmless((world) -> world.hosts.forEach(
				(host) -> world.time.after(world.random.nextLong(2_500), () -> host.stopNode(world.oneOf(5, 13, 60)))));
	}

	@Test
	void leaseWhenEachNodeStopsAsSoonAsTheLastIsBackLasts() {
		assertHarmless((world) -> world.hosts.forEach((host) -> {
			host.stopNode(30_000);
			world.time.run(5_000);
			while (host.node == null) {
				world.time.run(100);
			}
		}));
	}

	@Test
	void leaseWhenOneWitnessIsDownLasts() {
		assertHarmless((world) -> world.hosts.stream()
			.filter((host) -> host.running.isEmpty())
			.findFirst()
			.ifPresent((host) -> host.cutPower(60_000)));
	}

	@Test
	void leaseWhenTheHostIsCutOffFor10SecondsLasts() {
		assertHarmless((world) -> world.split(List.of(world.victim()), 10_000));
	}

	private static void assertHarmless(Consumer<Simulation> fault) {
		for (long seed = FIRST; seed < FIRST + Math.max(HISTORIES / 10, 1); seed++) {
			simulate(seed, (world) -> {
				world.time.run(world.random.nextLong(5_000, 7_000));
				int starts = world.starts;
				fault.accept(world);
				world.time.run(130_000);
				assertThat(world.kills).as("killed containers").isZero();
				assertThat(world.starts).as("starts").isEqualTo(starts);
			});
		}
	}

	/** Virtual threads hand over to each other much faster than others. */
	private static Simulation simulate(long seed, Consumer<Simulation> history) {
		Simulation world = new Simulation(seed);
		Throwable failure = CompletableFuture.runAsync(() -> {
			try {
				assertThat(world.settle(120)).as("all containers start").isTrue();
				history.accept(world);
			}
			finally {
				world.time.end();
			}
		}, Thread::startVirtualThread).orTimeout(2, TimeUnit.MINUTES).handle((result, ex) -> ex).join();
		if (failure != null) {
			throw new AssertionError("DOCKERMOD_SEED=" + seed + " fails: " + failure.getMessage(), failure);
		}
		return world;
	}

}
