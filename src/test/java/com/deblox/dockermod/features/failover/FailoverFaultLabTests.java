package com.deblox.dockermod.features.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import com.deblox.dockermod.features.failover.FailoverFault.Kind;
import com.deblox.dockermod.features.failover.FailoverWriters.Writer;
import com.deblox.dockermod.lab.CommonLog;
import com.deblox.dockermod.lab.CommonLog.Findings;
import com.deblox.dockermod.lab.CommonLog.Overlap;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Hits the hosts with random faults, while containers of both failover policies write to
 * a common log. {@code DOCKERMOD_FAULTS} is the number of faults (2), and
 * {@code DOCKERMOD_SEED} repeats a run. The report is also in
 * {@code target/restart-faults-SEED.log}.
 */
@Tag("release-faults")
class FailoverFaultLabTests extends LabTests {

	private static final Logger logger = LoggerFactory.getLogger(FailoverFaultLabTests.class);

	/** A guard that resumes on a busy machine has killed its containers by then. */
	private static final long MOST_MILLIS_AFTER_PAUSE = 2000;

	private static final int FLAPS = 4;

	private static final Duration BETWEEN_FLAPS = Duration.ofSeconds(3);

	private final long seed = setting("DOCKERMOD_SEED", System.currentTimeMillis());

	private final Map<String, Integer> counts = new TreeMap<>();

	/** The series continues after these, because the containers still run. */
	private final List<String> brokenPromises = new ArrayList<>();

	private final CommonLog log = new CommonLog(FailoverWriters.FOLDER);

	private final FailoverWriters writers = new FailoverWriters(this.log);

	FailoverFaultLabTests() throws IOException {
	}

	@AfterEach
	void clean() {
		repair();
		FailoverLab.clear();
	}

	@Test
	void randomFaultsLoseNoContainerAndNoVolumeAndNeverRunAStrongOneTwice() throws Exception {
		long faults = setting("DOCKERMOD_FAULTS", 2);
		report("DOCKERMOD_SEED=" + this.seed + " DOCKERMOD_FAULTS=" + faults);
		Random random = new Random(this.seed);
		long start = CommonLog.now();
		this.writers.begin();
		int done = 0;
		try {
			for (; done < faults; done++) {
				FailoverFault fault = FailoverFault.draw(random);
				run(fault, "Fault " + (done + 1) + ", " + fault);
			}
		}
		finally {
			report("%d of %d faults in %.0f s, %d broken promises, %s".formatted(done, faults, secondsSince(start),
					this.brokenPromises.size(), this.counts));
		}
		assertThat(this.brokenPromises).as("seed " + this.seed).isEmpty();
	}

	private static long setting(String name, long otherwise) {
		return Long.parseLong(System.getenv().getOrDefault(name, Long.toString(otherwise)));
	}

	private void run(FailoverFault fault, String story) throws Exception {
		try {
			this.writers.prepare(fault.hosts().getFirst());
			List<Writer> before = this.writers.all();
			long start = CommonLog.now();
			double silent = hit(fault, story);
			for (int i = 1; fault.kind() == Kind.FLAPPING_LINK && i < FLAPS; i++) {
				Thread.sleep(BETWEEN_FLAPS);
				silent = Math.max(silent, hit(fault, story));
			}
			FailoverLab.await(240)
				.alias(story + ": the nodes are ready")
				.until(() -> fault.hosts().stream().map(lab::node).allMatch(LabNode::isReady));
			double absent = secondsSince(start);
			this.writers.settle(story);
			report("%s for %.1f s (ready after %.1f s, settled after %.1f s): %s".formatted(story, silent, absent,
					secondsSince(start), judge(fault, story, before, silent, absent)));
		}
		catch (RuntimeException | AssertionError ex) {
			report(story + " has FAILED: " + ex);
			throw ex;
		}
	}

	/** Starts and ends a fault, and returns its seconds. */
	private double hit(FailoverFault fault, String story) throws InterruptedException {
		long start = CommonLog.now();
		command(fault, fault.kind().begin());
		for (Writer old : this.writers.all()) {
			if (fault.mustMove(old.host(), old.role().isStrong())) {
				await(150).alias(story + ": " + old.name() + " runs on another host")
					.until(() -> this.log.writers(old.name(), start)
						.stream()
						.anyMatch((id) -> !id.equals(old.shortId())));
			}
		}
		Thread.sleep(fault.millis());
		if (fault.kind() == Kind.HUNG_HOST) {
			this.writers.all()
				.stream()
				.filter((writer) -> fault.hosts().contains(writer.host()))
				.forEach((writer) -> this.log.resumes(writer.name(), writer.id()));
		}
		command(fault, fault.kind().end());
		return secondsSince(start);
	}

	/** The script would start processes while it waits for a node. */
	private void command(FailoverFault fault, List<String> verbs) {
		atOnce(fault.hosts().size(), (i) -> {
			String host = fault.hosts().get(i);
			verbs.forEach((verb) -> breaks(List.of("start", "start-host").contains(verb)
					? new String[] { verb, host, "--no-wait" } : new String[] { verb, host }));
			return host;
		});
	}

	/** Records the violations of the policies, and describes the effects of a fault. */
	private String judge(FailoverFault fault, String story, List<Writer> before, double silent, double absent) {
		List<String> effects = new ArrayList<>();
		for (Writer old : before) {
			Writer now = this.writers.all()
				.stream()
				.filter((writer) -> writer.name().equals(old.name()))
				.findFirst()
				.orElseThrow();
			boolean isStrong = old.role().isStrong();
			boolean mustStay = fault.mustStay(old.host(), old.role().followsLease(), silent, absent);
			Findings findings = this.log.take(old.name());
			if (!now.id().equals(old.id())) {
				count(isStrong ? "strong moves" : "simple moves");
				effects.add("%s moved to %s, %.1f s away".formatted(old.name(), now.host(), findings.away()));
				if (mustStay) {
					effects.add(broken(story, old.name() + " had to stay on " + old.host()));
				}
			}
			else if (findings.starts() > 0) {
				count("starts in place");
				effects.add("%s started in place, %.1f s away".formatted(old.name(), findings.away()));
			}
			findings.overlaps().forEach((overlap) -> effects.add(judge(story, old, overlap)));
		}
		if (this.writers.areApart()) {
			count("divided networks");
			effects.add("the containers of the bridge network are on two hosts");
		}
		return effects.isEmpty() ? "nothing moved" : String.join("; ", effects);
	}

	private String judge(String story, Writer writer, Overlap overlap) {
		String effect = writer.name() + " ran twice for " + overlap.millis() + " ms";
		if (!writer.role().isStrong()) {
			count("simple overlaps");
			return effect;
		}
		if (overlap.isAfterPause() && overlap.millis() <= MOST_MILLIS_AFTER_PAUSE) {
			count("strong overlaps after a pause");
			this.counts.merge("longest of these in ms", (int) overlap.millis(), Math::max);
			return effect + " after the pause";
		}
		return broken(story, effect + ": " + overlap.description());
	}

	private String broken(String story, String promise) {
		this.brokenPromises.add(story + ": " + promise);
		return "BROKEN: " + promise;
	}

	private void count(String event) {
		this.counts.merge(event, 1, Integer::sum);
	}

	private static double secondsSince(long start) {
		return (CommonLog.now() - start) / 100.0;
	}

	private void report(String line) throws IOException {
		logger.warn("{}", line);
		Files.writeString(Path.of("target", "restart-faults-" + this.seed + ".log"),
				Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line + "\n", StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}

}
