package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.lab.Lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The steps of an upgrade in which people use the features. */
abstract class AbstractFeatureUpgradeLabTests extends AbstractUpgradeLabTests {

	final UpgradeWorkloads.Failover failover = new UpgradeWorkloads.Failover();

	/**
	 * Uses every feature in a cluster of the old build, upgrades node1, and uses them
	 * again in both directions.
	 */
	List<UpgradeFeature> installAndUpgradeFirstNode(Path old) throws IOException {
		install(old);
		List<UpgradeFeature> features = allFeatures();
		use(features, node1, node3);
		use(features, node3, node1);

		withoutInterruption(() -> upgrade(node1));
		use(features, node1, node2);
		use(features, node2, node1);
		check(features);
		return features;
	}

	/** The features of the first release. They need a running cluster. */
	List<UpgradeFeature> firstFeatures() throws IOException {
		return List.of(new UpgradeWorkloads.Containers(), new UpgradeWorkloads.Project(this.folder),
				new UpgradeCredentials.Tokens(this.folder));
	}

	List<UpgradeFeature> allFeatures() throws IOException {
		List<UpgradeFeature> features = new ArrayList<>(firstFeatures());
		features.addAll(List.of(new UpgradeWorkloads.MovesAndUpdates(), new UpgradeWorkloads.Overlay(), this.failover,
				new UpgradeCredentials.Teams(this.folder), new UpgradeCredentials.Certificates(this.folder),
				new UpgradeRecords.StoredProjects(), new UpgradeRecords.Backups(this.folder),
				new UpgradeRecords.Audit(this.folder), new UpgradeRecords.Logins(), new UpgradeRecords.Grants(),
				new UpgradeRecords.ProjectSecrets(), new UpgradeRecords.FollowedBranches()));
		return features;
	}

	/** A planned restart of a node must not end the lease of any host. */
	void withoutInterruption(Runnable restart) {
		List<String> before = new ArrayList<>();
		each("before a planned restart", List.of(this.failover), (feature) -> before.addAll(feature.lives()));
		restart.run();
		each("after a planned restart", List.of(this.failover),
				(feature) -> assertThat(feature.lives()).isEqualTo(before));
	}

	@Override
	void finish() {
		super.finish();
		assumeTrue(Lab.hasLandlock(), "The upgrade ran without stored compose projects: this kernel lacks Landlock");
	}

}
