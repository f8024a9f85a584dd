package com.deblox.dockermod.features.backups.databases;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.features.updates.Releases;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A database opens to everybody only if its file says so. */
class OpenDatabaseLabTests extends LabTests {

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

	@Test
	void portWithoutAnAddressIsAnObjectionAlsoBeforeThePull() throws IOException {
		Releases db = new Releases(lab, "rows");
		db.publish("1", Releases.SERVER, "/var/lib/mysql");
		String file = "services: {db: {image: '" + db.image() + "', ports: ['%s']}}";
		shop().write("compose.yaml", file.formatted("13306:3306"));
		assertThat(shop().tryDeploy("--on", "node1").err()).contains("127.0.0.1:13306:3306", "0.0.0.0:13306:3306");
		assertThat(DeployLab.names()).isEmpty();
		shop().write("compose.yaml", file.formatted("0.0.0.0:13306:3306"));
		shop().deploy("--on", "node1");
		shop().write("compose.yaml", file.formatted("13307:3307"));
		assertThat(shop().tryDeploy().err()).contains("everybody can reach its database", "open-port");
	}

}
