package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The nodes of an early release do not mix with today's. After an upgrade of all nodes at
 * once, its containers still run, its data opens, and its command works.
 */
@Tag("release-upgrade")
class UpgradeAtOnceLabTests extends AbstractFeatureUpgradeLabTests {

	private static final String FIRST = "8654da69";

	@ParameterizedTest
	@ValueSource(strings = { FIRST, "53790888", "edc1c718", "d1d9fb84", "922099c1", "55c2a311", "37198ba8" })
	void upgradeIsRefusedNodeByNodeAndKeepsAllDataWhenDoneAtOnce(String release)
			throws IOException, InterruptedException {
		Path old = build(release);
		Path today = lab.build("node1");
		install(old);
		List<UpgradeFeature> features = release.equals(FIRST) ? firstFeatures() : allFeatures();
		use(features, node1, node3);
		use(features, node3, node1);
		check(features);
		checkRefused(today, "which is too old for node1");

		restartAll(node1, features);
		check(features);
		checkCommand(old);
		use(features, node1, node2);

		checkRefused(old, "node1 at \\S+ runs a release of DockerMod before");
		upgrade(node1);
		check(features);
		finish();
	}

	/** Starts node1 with a build, and waits until it has exited. */
	private static void checkRefused(Path build, String reason) {
		lab.run("stop", "node1");
		lab.start(build, "node1", "--no-wait");
		await(180).until(() -> !MixedBuildsLabTests.runs("node1"));
		assertThat(lab.run("logs", "node1", "-n300")).containsPattern(reason + ".*upgrade all nodes at once");
	}

}
