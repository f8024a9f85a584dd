package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.Person;
import com.deblox.dockermod.upgrade.AbstractUpgradeLabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A project of the last release keeps its containers and its history, and what an older
 * node would misread is refused.
 */
@Tag("release-upgrade")
class DeployUpgradeLabTests extends AbstractUpgradeLabTests {

	private static final String OLDER = "node3 has an older version of DockerMod";

	@Test
	void projectOutlastsTheUpgradeAndThenGetsSnapshotsAndSecrets(@TempDir Path checkout)
			throws IOException, InterruptedException {
		install(build("922099c1"));
		LabNode ann = new LabNode("node1", node1.uri(), Person.of(node1, checkout, "ann", "user").token());
		DeployLab shop = new DeployLab(checkout.resolve("shop"), ann);
		shop.write("compose.yaml", "services:\n  web:\n    WEB\n    volumes: ['./site:/site:ro', './state:/state']\n");
		shop.write("site/page", "one");
		shop.write("state", "");
		shop.deploy();
		DeployLab.docker("exec", "shop-web-1", "sh", "-c", "echo written >/state");
		upgrade(node1);
		upgrade(node2);
		assertThat(shop.deploy()).containsPattern("web +keep");
		shop.write("site/page", "\0two");
		assertThat(shop.tryDeploy().err()).contains("site cannot be sent", OLDER);
		assertThat(ann.send("PUT", "/cluster/secrets/KEY", "{\"value\": \"a\"}").text()).contains(OLDER);
		upgrade(node3);
		assertThat(ann.send("PUT", "/cluster/secrets/KEY", "{\"value\": \"a\"}").status()).isEqualTo(200);
		shop.deploy();
		assertThat(DeployLab.docker("exec", "shop-web-1", "cat", "/site/page", "/state")).isEqualTo("\0twowritten");
		shop.run("rollback", "shop", "--to=1");
		assertThat(DeployLab.docker("exec", "shop-web-1", "cat", "/site/page", "/state")).isEqualTo("onewritten");
		shop.clean();
	}

}
