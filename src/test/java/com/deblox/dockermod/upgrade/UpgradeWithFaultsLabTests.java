package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A cluster of the latest release keeps all its features and data during an upgrade in
 * which hosts are lost, a node rolls back, and all nodes stop.
 */
@Tag("release-upgrade")
class UpgradeWithFaultsLabTests extends AbstractFeatureUpgradeLabTests {

	@Test
	void upgradeWhenHostsAreLostAndANodeRollsBackKeepsEveryFeatureAndAllData()
			throws IOException, InterruptedException {
		Path old = build(Released.latest());
		List<UpgradeFeature> features = installAndUpgradeFirstNode(old);

		// from an old node to a new one
		failOver(node2);
		upgrade(node2);
		check(features);

		withoutInterruption(() -> upgrade(node3));
		use(features, node2, node3);
		check(features);

		withoutInterruption(() -> rollBack(node1, old));
		use(features, node3, node1);
		check(features);

		// from a new node to an old one
		failOver(node3);
		restartAll(node1, features);
		check(features);
		checkCommand(old);
		finish();
	}

	private static void checkCommand(Path old) {
		assertThat(command(old, "nodes")).contains(Lab.NODES);
		assertThat(command(old, "ps")).contains("plain1", "plain2");
		assertThat(command(old, "logs", "plain1")).contains("I am plain1");
	}

	/** The host looks dead to the others, but its plain containers keep running. */
	private void failOver(LabNode lost) {
		lab.run("cut", lost.name());
		try {
			lab.run("kill", lost.name());
			each("lose " + lost.name(), List.of(this.failover), (feature) -> feature.awaitLeft(lost));
		}
		finally {
			lab.run("heal", lost.name());
		}
	}

}
