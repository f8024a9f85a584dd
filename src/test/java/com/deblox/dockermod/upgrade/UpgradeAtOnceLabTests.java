package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The nodes of a build before the release do not mix with today's. After an upgrade of
 * all nodes at once, its containers still run, and its data opens. The
 * {@code Released*Tests} open the data of the builds between these.
 */
@Tag("release-upgrade")
class UpgradeAtOnceLabTests extends AbstractFeatureUpgradeLabTests {

	private static final String FIRST = "8654da69";

	private static final String LAST = "4fc1cf94";

	@ParameterizedTest
	@ValueSource(strings = { FIRST, "d1d9fb84", LAST })
	void upgradeIsRefusedNodeByNodeAndKeepsAllDataWhenDoneAtOnce(String release)
			throws IOException, InterruptedException {
		Path old = build(release);
		Path today = lab.build("node1");
		install(old);
		List<UpgradeFeature> features = release.equals(FIRST) ? firstFeatures() : allFeatures();
		use(features, node1, node3);
		use(features, node3, node1);
		check(features);
		if (release.equals(LAST)) {
			checkRefused(today, "which is too old for node1");
		}

		restartAll(node1, features);
		check(features);
		use(features, node1, node2);

		if (release.equals(LAST)) {
			checkRefused(old, "node1 at \\S+ runs a release of DockerMod before 4cfd6c70");
			upgrade(node1);
		}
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
