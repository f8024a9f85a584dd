package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.util.List;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of the latest release keeps all its features and data during an upgrade. */
@Tag("release-upgrade")
class UpgradeLabTests extends AbstractFeatureUpgradeLabTests {

	@Test
	void upgradeWhenDoneNodeByNodeKeepsEveryFeatureAndAllData() throws IOException, InterruptedException {
		List<UpgradeFeature> features = installAndUpgradeFirstNode(build(Released.latest()));
		withoutInterruption(() -> upgrade(node2));
		withoutInterruption(() -> upgrade(node3));
		check(features);
		finish();
	}

}
