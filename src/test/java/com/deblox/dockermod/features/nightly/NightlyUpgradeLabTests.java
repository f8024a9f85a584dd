package com.deblox.dockermod.features.nightly;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.upgrade.AbstractUpgradeLabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A release's nightly setup goes on after the upgrade, and its repository restores the
 * cluster from a night of either version.
 */
@Tag("release-upgrade")
class NightlyUpgradeLabTests extends AbstractUpgradeLabTests {

	@TempDir
	private Path home;

	@AfterEach
	void removeImage() {
		lab.engines().forEach((engine) -> engine.delete("/images/shop-web?force=1"));
	}

	@Test
	void clusterComesBackFromTheNightsBeforeAndAfterTheUpgrade() throws IOException, InterruptedException {
		assumeTrue(Lab.hasLandlock());
		Path old = build(Released.latest());
		install(old);
		lab.run("ingress");
		String oldCommand = "dockermod() { " + System.getProperty("java.home")
				+ "/bin/java -XX:TieredStopAtLevel=1 -jar " + old + "/dockermod.jar \"$@\"; }\n";
		assertThat(shell(oldCommand + "FIRST=node1 SECOND=node3 PINNED=node3\n" + FireDrill.BUILD + """
				docker exec wiki-db-1 sh -c 'echo monday >/data/day'
				RESTIC_PASSWORD=test dockermod backups setup repository --try --keep-weeks 12 --directory .
				dockermod backups run --directory .
				""")).contains("3 of 3 backups are complete");
		Instant monday = Instant.now();

		lab.nodes().forEach(this::upgrade);
		assertThat(shell(FireDrill.CHECK + """
				docker exec wiki-db-1 sh -c 'echo tuesday >/data/day'
				dockermod backups run --directory .
				""")).contains("3 of 3 backups are complete").containsPattern("ann/blog +worked");
		assertThat(shell("dockermod backups -p wiki --directory . --format 'try={{.Trial}}'"))
			.contains("try=worked\ntry=worked");

		assertThat(restoreAfterFire("--at " + monday)).contains("day=monday");
		assertThat(restoreAfterFire("")).contains("day=tuesday");
	}

	private String restoreAfterFire(String options) {
		List<String> nodes = Lab.NODES;
		atOnce(nodes.size(), (i) -> lab.run("kill", nodes.get(i)));
		removeContainers();
		FireDrill.erase(lab);
		atOnce(nodes.size(), (i) -> lab.run("start", nodes.get(i)));
		await(120).ignoreExceptions().until(() -> nodes.stream().map(node1::stateOf).allMatch("up"::equals));
		return shell("dockermod cluster restore repository --directory . " + options + "\n" + FireDrill.CHECK
				+ "echo day=$(docker exec wiki-db-1 cat /data/day)");
	}

	private String shell(String script) {
		return FireDrill.run(this.home, script);
	}

}
