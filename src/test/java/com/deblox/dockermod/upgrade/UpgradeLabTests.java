package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster of the latest release keeps all its features and data during an upgrade. */
class UpgradeLabTests extends AbstractFeatureUpgradeLabTests {

	@Test
	void upgradeWhenDoneNodeByNodeKeepsEveryFeatureAndAllData() throws IOException, InterruptedException {
		List<UpgradeFeature> features = installAndUpgradeFirstNode(build(Released.latest()));
		checkScheduleIsRefused();
		withoutInterruption(() -> upgrade(node2));
		withoutInterruption(() -> upgrade(node3));
		check(features);
		finish();
	}

	private void checkScheduleIsRefused() throws IOException {
		if (!Lab.hasLandlock()) {
			return;
		}
		DeployLab jobs = new DeployLab(Files.createDirectory(this.folder.resolve("jobs")), node1);
		jobs.write("compose.yaml", "services: {report: {image: busybox, labels: {dockermod.schedule: '@daily'}}}");
		assertThat(jobs.tryDeploy("--on", "node1").err()).containsPattern("node[23] .*would start a scheduled service");
	}

}
