package com.deblox.dockermod.life;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.LabTests;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static com.deblox.dockermod.lab.OverlayLab.done;

/**
 * Takes several projects through one failover, because the loss of a host takes a minute.
 */
final class LifeOutage {

	private static final String LOST = "node3";

	private static final Logger logger = LoggerFactory.getLogger(LifeOutage.class);

	private final List<LifeComparison> comparisons = new ArrayList<>();

	private final List<Waiting> waiting = new ArrayList<>();

	private LifeOutage() {
	}

	static List<LifeFailure> run(List<LifeProject> projects) {
		LifeOutage outage = new LifeOutage();
		try {
			projects.forEach(outage::begin);
			if (!outage.waiting.isEmpty()) {
				outage.loseHost();
			}
		}
		finally {
			FailoverLab.clear();
		}
		return outage.comparisons.stream().flatMap((comparison) -> comparison.failures().stream()).toList();
	}

	private void begin(LifeProject project) {
		LifeTwin cluster = LifeTwin.inCluster(project, LOST);
		LifeComparison comparison = new LifeComparison(project);
		this.comparisons.add(comparison);
		logger.warn("{} begins: {}", cluster.name(), project);
		Docker up = cluster.begin();
		if (up.exit() == 0) {
			LifeProbe.write(cluster);
			this.waiting.add(new Waiting(cluster, comparison, onBareDaemon(project)));
			return;
		}
		if (up.output().contains("could not fail over") && project.rows().stream().anyMatch(LifeRow::isLocal)) {
			logger.warn("The policy was refused: {}", up.output().strip());
		}
		else {
			comparison.fail(LifeStep.FAILOVER, "compose fails with the policy", cluster.neutral(up.output()));
		}
		cluster.compose("down", "--volumes");
	}

	/** Removes the project afterwards, because a daemon has only 31 subnets. */
	private static Set<String> onBareDaemon(LifeProject project) {
		LifeTwin bare = LifeTwin.onBareDaemon(project);
		done(bare.begin());
		LifeProbe.write(bare);
		bare.removeOneOffs();
		done(bare.compose("kill"));
		done(bare.compose("down"));
		done(bare.compose("up", "-d"));
		// this waits until all have left their marks
		LifeProbe.observe(bare);
		Set<String> facts = LifeProbe.observe(bare);
		done(bare.compose("down", "--volumes"));
		return facts;
	}

	private void loseHost() {
		try {
			LabTests.lab.run("kill-host", LOST);
			this.waiting.forEach((one) -> one.cluster.lose(LOST));
			try {
				FailoverLab.await(120).until(() -> this.waiting.stream().allMatch(Waiting::hasArrived));
			}
			catch (ConditionTimeoutException ex) {
				// the comparison names the containers that are missing
			}
			for (Waiting one : this.waiting) {
				one.comparison.compare(LifeStep.FAILOVER, 0, "", one::expected, () -> LifeProbe.observe(one.cluster));
			}
		}
		finally {
			LabTests.lab.repair();
			LabTests.awaitWhole();
		}
	}

	/** A project that waits for the outage, and the facts of its counterpart. */
	private record Waiting(LifeTwin cluster, LifeComparison comparison, Set<String> expected) {

		boolean hasArrived() {
			return this.cluster.running()
				.size() >= this.expected.stream().filter((fact) -> fact.endsWith(": runs")).count();
		}

	}

}
