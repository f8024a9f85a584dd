package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployNotes;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What the history keeps of the output of deploys. */
class DeployOutputTests {

	private final Shop shop = Shop.running();

	private void deploy(String version, String subject) {
		this.shop.host.folder.putAll(this.shop.files(version));
		assertThat(
				this.shop.run(
						Shop.call(new DeployCall.Uploaded(),
								Map.of("files", this.shop.files(version), "folder", DeployHost.FOLDER, "options",
										Map.of("composeFiles", List.of("compose.yaml"), "commit", "abc", "subject",
												subject, "commitAuthor", "Ann", "output", "Built for " + subject)))))
			.isEmpty();
	}

	private DeployNotes last() {
		return this.shop.history.of(Shop.ID).getFirst().notes();
	}

	@Test
	void deployKeepsTheOutputOfItsClientAndItsOwnButNotAmongItsFiles() {
		deploy("2", "Sell hats");
		assertThat(last().subject()).isEqualTo("Sell hats");
		assertThat(last().output()).containsSubsequence("Built for Sell hats\n", "  db: recreate db, stop-first. ",
				"Container shop-web-1");
		assertThat(this.shop.history.of(Shop.ID).getFirst().files().toString()).doesNotContain("Sell hats");
	}

	@Test
	void repeatedDeployLeavesTheFirstOutputAndReplacesTheLastRepetition() {
		deploy("2", "Sell hats");
		deploy("2", "Fix a typo");
		deploy("2", "Fix the manual");
		assertThat(this.shop.history.of(Shop.ID)).hasSize(2);
		assertThat(last().output()).startsWith("Built for Sell hats");
		assertThat(last().repetition()).contains("commit abc (Fix the manual):\nBuilt for Fix the manual")
			.doesNotContain("typo");
	}

	@Test
	void rollbackHasTheCommitOfItsTargetAndAnOutputOfItsOwn() {
		deploy("2", "Sell hats");
		deploy("3", "Sell caps");
		assertThat(this.shop.run(Shop.call(new DeployCall.Earlier("2"), Map.of()))).isEmpty();
		assertThat(last().subject()).isEqualTo("Sell hats");
		assertThat(last().output()).contains("web: recreate").doesNotContain("Built");
	}

	@Test
	void failedBuildTakesANumberAndChangesNothing() {
		this.shop.sequence.noteFailedBuild(
				Shop.call(new DeployCall.Uploaded(), Map.of("error", "It has failed", "output", "no compiler")));
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.shop.sequence.noteFailedBuild(Shop.call(new DeployCall.Uploaded(), Map.of())));
		assertThat(this.shop.checkWhole("after the build")).isEqualTo("1");
		deploy("2", "Fix it");
		List<Deploy> all = this.shop.history.withFailedBuilds(Shop.ID);
		assertThat(all).map(Deploy::number).containsExactly(3L, 2L, 1L);
		assertThat(all.get(1).notes().output()).isEqualTo("no compiler");
	}

}
