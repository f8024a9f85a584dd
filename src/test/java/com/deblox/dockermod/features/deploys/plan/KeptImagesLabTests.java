package com.deblox.dockermod.features.deploys.plan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.features.updates.Releases;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A service that keeps data gets another image only on request. */
class KeptImagesLabTests extends LabTests {

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		shop().clean();
		Releases.clear(lab);
	}

	private DeployLab shop() {
		return new DeployLab(this.folder.resolve("shop"), node1);
	}

	private String deploy(String services, String... options) throws IOException {
		shop().write("compose.yaml", "services: {" + services + "}\nvolumes: {rows: {}}");
		return shop().deploy(options);
	}

	private static String version(String service) {
		return DeployLab.docker("inspect", "-f", "{{.Config.Labels.version}}", "shop-" + service + "-1");
	}

	@Test
	void databaseKeepsItsImageWhoeverPullsItsTag() throws IOException {
		checkKeptOn("node1");
	}

	@Test
	@Tag("release-variants")
	void databaseKeepsItsImageInTheContainerdStore() throws IOException {
		checkKeptOn("node3");
	}

	private void checkKeptOn(String home) throws IOException {
		Releases db = new Releases(lab, "rows");
		String file = "db: {image: '" + db.image() + "', volumes: ['rows:/data'], labels: {a: '%s'}}";
		db.publish("1", Releases.SERVER);
		deploy(file.formatted("1"), "--on", home);
		db.publish("2", Releases.SERVER);
		assertThat(deploy(file.formatted("2"))).contains("recreate", "is not pulled for db");
		assertThat(version("db")).isEqualTo("1");
		assertThat(DeployLab.docker("inspect", "-f", "{{.Config.Image}}", "shop-db-1")).isEqualTo(db.image());

		deploy(file.formatted("3") + ", tool: {image: '" + db.image() + "'}");
		assertThat(List.of(version("db"), version("tool"))).containsExactly("1", "2");
		assertThat(shop().run("projects", "apply", "shop", "--dry-run")).contains("means another version by now")
			.doesNotContain("recreate");
		shop().run("update", "shop-db-1", "-e", "A=1");
		assertThat(version("db")).isEqualTo("1");
		deploy(file.formatted("3"), "--force-recreate");
		assertThat(version("db")).isEqualTo("1");
		shop().run("projects", "remove", "shop");
		shop().deploy();
		assertThat(version("db")).isEqualTo("1");

		assertThat(shop().deploy("--pull=always")).contains("image changes to another version of " + db.image());
		assertThat(version("db")).isEqualTo("2");
	}

	@Test
	@Tag("release-variants")
	void updateOfAVariableKeepsTheImageAndAnotherLineOrAPolicyReplacesIt() throws IOException {
		Releases db = new Releases(lab, "rows");
		Releases next = new Releases(lab, "next");
		String file = "db: {image: '%s', volumes: ['rows:/data'], %s}";
		db.publish("1", Releases.SERVER);
		deploy(file.formatted(db.image(), ""), "--on", "node1");
		db.publish("2", Releases.SERVER);
		MoveLab.onDaemon("node1", "pull -q " + db.image());
		shop().run("update", "shop-db-1", "-e", "A=1");
		assertThat(version("db")).isEqualTo("1");
		shop().deploy();
		assertThat(version("db")).isEqualTo("1");
		deploy(file.formatted(db.image(), "pull_policy: always"));
		assertThat(version("db")).isEqualTo("2");
		next.publish("3", Releases.SERVER);
		assertThat(deploy(file.formatted(next.image(), "")))
			.contains("image changes from " + db.image() + " to " + next.image());
		assertThat(version("db")).isEqualTo("3");
	}

	@Test
	@Tag("release-variants")
	void policyPullsInThePlaceOfAnEarlierBuild() throws IOException {
		Releases app = new Releases(lab, "shop");
		shop().write("Dockerfile",
				"FROM busybox\nLABEL version=built release=1\nSTOPSIGNAL SIGKILL\nCMD [\"sleep\", \"1000\"]");
		deploy("app: {image: '" + app.image() + "', build: .}", "--on", "node1");
		app.publish("2", Releases.SERVER);
		deploy("app: {image: '" + app.image() + "', pull_policy: always}");
		assertThat(version("app")).isEqualTo("2");
	}

}
