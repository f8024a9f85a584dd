package com.deblox.dockermod.life;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.fail;

/**
 * Builds projects out of the rows in {@code rows.yaml}, takes them through each
 * {@link LifeStep}, and compares what their programs observe with plain compose on a bare
 * daemon. The result must be the same, or a refusal before anything has changed, or the
 * status 4 with the name of the container that differs. Each round uses each row once.
 * <ul>
 * <li>{@code DOCKERMOD_SEED} repeats a run.
 * <li>{@code DOCKERMOD_MINUTES} is the time after which no further project begins (10).
 * The projects so far then have their failover.
 * <li>{@code DOCKERMOD_SHRINK_MINUTES} is the time for the search of smaller projects
 * that fail (5).
 * <li>{@code DOCKERMOD_ROWS} runs only these rows, once, as in {@code init,pid}. A space
 * begins another project, and {@code none} is the project without rows.
 * <li>{@code DOCKERMOD_STEPS} takes only these steps, as in {@code update,move}.
 * </ul>
 */
@Tag("release-life")
class LifeLabTests extends LabTests {

	/** The output of {@code script/test} cuts a long message off. */
	private static final Path REPORT = Path.of("target", "life-failures.txt");

	private static final Logger logger = LoggerFactory.getLogger(LifeLabTests.class);

	private final List<LifeStep> steps = Stream
		.of(LifeSeries.setting("DOCKERMOD_STEPS", "update,backup,restore,move,failover").split(",", -1))
		.map(LifeStep::of)
		.sorted()
		.toList();

	private final List<LifeFailure> failures = new ArrayList<>();

	private boolean hasChangedHost;

	@TempDir
	Path folder;

	@BeforeEach
	void prepare() throws IOException {
		Files.deleteIfExists(REPORT);
		MoveLab.clear();
		this.hasChangedHost = !Files.readString(lab.folder().resolve(Life.APART + "/kind")).contains("own-folder");
		if (this.hasChangedHost) {
			lab.run("start-host", Life.APART, "--own-folder");
			awaitWhole();
		}
		LifeImages.build(this.folder);
	}

	@AfterEach
	void clean() {
		MoveLab.clear();
		LifeImages.remove();
		if (this.hasChangedHost) {
			lab.run("start-host", Life.APART);
			awaitWhole();
		}
	}

	@Test
	void projectsLiveInTheClusterAsOnABareDaemon() throws IOException {
		long seed = LifeSeries.seed();
		logger.warn("DOCKERMOD_SEED={}", seed);
		String chosen = LifeSeries.setting("DOCKERMOD_ROWS", "");
		if (chosen.isEmpty()) {
			Random random = new Random(seed);
			BooleanSupplier hasTime = LifeSeries.timer("DOCKERMOD_MINUTES", "10");
			while (hasTime.getAsBoolean()) {
				round(LifeProject.deal(random), hasTime);
			}
		}
		else {
			round(Stream.of(chosen.split(" ", -1)).map(LifeLabTests::rows).toList(), () -> true);
		}
		List<LifeFailure> distinct = new LifeShrinker(this::live, LifeSeries.timer("DOCKERMOD_SHRINK_MINUTES", "5"))
			.shrink(this.failures);
		if (!distinct.isEmpty()) {
			String report = "DOCKERMOD_SEED=" + seed + " has " + distinct.size() + " failures, which are also in "
					+ REPORT + ". Only the bare daemon has the facts with -, and only the cluster those with +.\n\n"
					+ distinct.stream().map(LifeFailure::toString).collect(Collectors.joining("\n"));
			Files.writeString(REPORT, report);
			fail(report);
		}
	}

	private void round(List<List<LifeRow>> hands, BooleanSupplier hasTime) {
		List<LifeStep> others = this.steps.stream()
			.filter((step) -> step != LifeStep.UP && step != LifeStep.FAILOVER)
			.toList();
		List<LifeProject> forOutage = new ArrayList<>();
		int done = 0;
		for (; done < hands.size() && hasTime.getAsBoolean(); done++) {
			if (!this.steps.equals(List.of(LifeStep.FAILOVER))) {
				keep(live(new LifeProject(hands.get(done), others)));
			}
			forOutage.addAll(LifeProject.forFailover(hands.get(done)));
		}
		if (this.steps.contains(LifeStep.FAILOVER)) {
			keep(LifeOutage.run(forOutage.stream().distinct().toList()));
		}
		logger.warn("The round has run {} of its {} projects", done, hands.size());
	}

	private void keep(List<LifeFailure> found) {
		found.forEach((failure) -> logger.warn("{}", failure.summary()));
		this.failures.addAll(found);
	}

	private List<LifeFailure> live(LifeProject project) {
		try {
			return project.failsOver() ? LifeOutage.run(List.of(project)) : new Life(project, this.folder).run();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	private static List<LifeRow> rows(String names) {
		return Stream.of(names.split(",", -1)).filter((name) -> !name.equals("none")).map(LifeRow::named).toList();
	}

}
