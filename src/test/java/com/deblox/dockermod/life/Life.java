package com.deblox.dockermod.life;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.life.LifeTwin.Running;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

import static com.deblox.dockermod.lab.OverlayLab.done;

/**
 * Takes the two copies of a project through all its steps but the failover. The project
 * begins on {@code node1}, is restored on {@code node3}, and moves to {@link #APART}.
 */
final class Life {

	/** The host that does not see the folders of the others, so a move must copy them. */
	static final String APART = "node2";

	private static final long LONGEST_MINUTES = 5;

	private static final Logger logger = LoggerFactory.getLogger(Life.class);

	private final LifeTwin cluster;

	private final LifeTwin bare;

	private final LifeComparison comparison;

	private final Path work;

	private final Path archive;

	private boolean isStored;

	/**
	 * Prepares a life.
	 * @param work a folder for the archive, and for the output of commands
	 */
	Life(LifeProject project, Path work) {
		this.cluster = LifeTwin.inCluster(project, "node1");
		this.bare = LifeTwin.onBareDaemon(project);
		this.comparison = new LifeComparison(project);
		this.work = work;
		this.archive = work.resolve(this.cluster.name() + ".tar");
	}

	List<LifeFailure> run() throws IOException, InterruptedException {
		logger.warn("{} begins: {}", this.cluster.name(), this.cluster.project());
		try {
			boolean goesOn = begin();
			for (LifeStep step : this.cluster.project().steps()) {
				goesOn = goesOn && take(step);
			}
			return this.comparison.failures();
		}
		finally {
			clear();
		}
	}

	private boolean begin() {
		List<Docker> ups = LabTests.atOnce(2, (i) -> List.of(this.bare, this.cluster).get(i).begin());
		done(ups.getFirst());
		String said = this.cluster.neutral(ups.getLast().output());
		if (ups.getLast().exit() != 0) {
			this.comparison.fail(LifeStep.UP, "compose fails", said);
			return false;
		}
		LifeProbe.write(this.bare);
		LifeProbe.write(this.cluster);
		this.comparison.compare(LifeStep.UP, 0, said, () -> LifeProbe.observe(this.bare),
				() -> LifeProbe.observe(this.cluster));
		return true;
	}

	/** Returns whether the two copies are still fit for the next step. */
	private boolean take(LifeStep step) throws IOException, InterruptedException {
		Set<String> bareStarts = starts(this.bare);
		Set<String> clusterStarts = starts(this.cluster);
		Dockermod ended = inCluster(step);
		String said = this.cluster.neutral(ended.out() + ended.err());
		logger.warn("{}: status {} {}", step, ended.status(), this.cluster.neutral(ended.err()).strip());
		if (ended.status() == 1 && starts(this.cluster).equals(clusterStarts)) {
			// a rollback is no refusal: it has a cause that the command did not foresee
			if (said.contains("rolled back")) {
				this.comparison.fail(step, "it is rolled back", said);
			}
			logger.warn("The step {} has changed nothing, so the bare daemon skips it", step);
			// a one-off command may be the reason, and must not hide the other rows
			this.bare.removeOneOffs();
			return !this.cluster.removeOneOffs() || take(step);
		}
		if (ended.status() != 0 && ended.status() != LifeComparison.INCOMPLETE) {
			this.comparison.fail(step, "status " + ended.status() + ", and the project has changed", said);
			return false;
		}
		onBareDaemon(step);
		this.comparison.compare(step, ended.status(), said, () -> observe(this.bare, step, bareStarts),
				() -> observe(this.cluster, step, clusterStarts));
		return !this.cluster.running().isEmpty();
	}

	private Dockermod inCluster(LifeStep step) throws IOException, InterruptedException {
		return switch (step) {
			case UPDATE -> {
				LifeImages.publish(this.cluster.name(), 2);
				yield dockermod("update", "--project", this.cluster.name());
			}
			case BACKUP -> backUp();
			case RESTORE -> restore();
			case MOVE -> dockermod("move", "--project", this.cluster.name(), APART);
			default -> throw new IllegalArgumentException(step.toString());
		};
	}

	private void onBareDaemon(LifeStep step) {
		if (step == LifeStep.UPDATE) {
			LifeImages.publish(this.bare.name(), 2);
			MoveLab.onDaemon("node1", "pull " + LifeImages.name(this.bare.name()));
			done(this.bare.compose("up", "-d"));
		}
		else if (step == LifeStep.RESTORE) {
			this.bare.removeOneOffs();
			done(this.bare.compose("up", "-d", "--force-recreate"));
			done(this.bare.runCommands());
		}
		else {
			done(this.bare.compose("stop"));
			done(this.bare.compose("start"));
		}
	}

	private Dockermod backUp() throws IOException, InterruptedException {
		return dockermod("backups", "create", "--project", this.cluster.name(), "--stop", "-o",
				this.archive.toString());
	}

	private Dockermod restore() throws IOException, InterruptedException {
		if (!Files.exists(this.archive)) {
			Dockermod backup = backUp();
			if (!Files.exists(this.archive)) {
				return backup;
			}
		}
		this.cluster.removeOneOffs();
		done(this.cluster.compose("down", "--volumes"));
		// compose leaves the anonymous volumes of updated containers
		MoveLab.onDaemon("node1", "volume prune --force");
		FileSystemUtils.deleteRecursively(this.cluster.folder());
		this.isStored = true;
		Dockermod restored = dockermod("backups", "restore", this.archive.toString(), "node3", "--start");
		if (!this.cluster.running().isEmpty()) {
			Docker commands = this.cluster.runCommands();
			return new Dockermod(Math.max(restored.status(), commands.exit()), restored.out(),
					restored.err() + commands.output());
		}
		return restored;
	}

	/** An update must restart the same containers as compose does. */
	private static Set<String> observe(LifeTwin twin, LifeStep step, Set<String> startsBefore) {
		Set<String> facts = new TreeSet<>(LifeProbe.observe(twin));
		if (step == LifeStep.UPDATE) {
			twin.running()
				.stream()
				.filter((container) -> !startsBefore.contains(container.start()))
				.forEach((container) -> facts.add(twin.neutral(container.name()) + ": has started anew"));
		}
		return facts;
	}

	private static Set<String> starts(LifeTwin twin) {
		return twin.running().stream().map(Running::start).collect(Collectors.toSet());
	}

	/** Waits longer than {@link Dockermod#run}, because a project has many containers. */
	private Dockermod dockermod(String... words) throws IOException, InterruptedException {
		Path out = this.work.resolve("out");
		Path err = this.work.resolve("err");
		Process process = Dockermod.start(LabTests.node1, out, err, words);
		boolean ended = process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES);
		process.destroyForcibly();
		return new Dockermod(ended ? process.exitValue() : -1, Files.readString(out), Files.readString(err));
	}

	private void clear() throws IOException, InterruptedException {
		LabTests.removeContainers();
		if (this.isStored) {
			dockermod("projects", "remove", this.cluster.name());
		}
		LabTests.lab.engines().forEach(LabDaemon::clear);
		Files.deleteIfExists(this.archive);
	}

}
