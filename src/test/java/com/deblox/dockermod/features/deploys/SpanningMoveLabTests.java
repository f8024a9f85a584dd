package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The parts of a project that spans hosts move, while the rest answers.
 */
class SpanningMoveLabTests extends LabTests {

	private static final String FILE = """
			services:
			  db:
			    WEB
			    environment: {V: db}
			    volumes: [data:/data]
			  side: {image: busybox, command: sleep 1000, stop_signal: SIGKILL, network_mode: 'service:db', healthcheck: {test: 'true', interval: 1s}}
			  web:
			    WEB
			    environment: {V: web, 'reschedule:on-node-failure-or-split': ''}
			  client:
			    image: busybox
			    command: [sh, -c, 'while :; do timeout 5 wget -qO- web 2>&1; sleep 0.1; done']
			    stop_signal: SIGKILL
			    environment: ['constraint:node==node3']
			    depends_on: {web: {condition: service_healthy}}
			volumes: {data: }
			networks: {default: {labels: {dockermod.placement: spread}}}
			""";

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		node1.send("POST", "/cluster/nodes/node2/undrain");
		new DeployLab(this.folder.resolve("shop"), node1).clean();
		MoveLab.clear();
	}

	@Test
	@Tag("release-variants")
	void databaseMovesAndAHostIsDrainedWhileTheProjectAnswers() throws IOException {
		DeployLab shop = new DeployLab(this.folder.resolve("shop"), node1);
		shop.write("compose.yaml", FILE);
		shop.deploy();
		DeployLab.docker("exec", "shop-db-1", "sh", "-c", "echo rows >/data/table");
		String client = DeployLab.docker("inspect", "-f", "{{.State.StartedAt}}", "shop-client-1");

		shop.run("move", "shop-db-1", "node2");
		assertThat(MoveLab.containers("node2")).contains("shop-db-1", "shop-side-1");
		assertThat(MoveLab.volumes("node2")).containsExactly("shop_data");
		assertThat(MoveLab.volumes("node1")).isEmpty();
		assertThat(DeployLab.docker("exec", "shop-client-1", "wget", "-qO-", "db")).isEqualTo("db");
		shop.write("compose.yaml", FILE.replace("V: db", "V: db2"));
		shop.deploy();
		assertThat(MoveLab.onDaemon("node2", "exec shop-db-1 cat /data/table")).isEqualTo("rows");

		if (!MoveLab.hostOf("shop-web-1").equals("node2")) {
			shop.run("move", "shop-web-1", "node2");
		}
		assertThat(shop.run("nodes", "drain", "node2", "--move", "--dry-run")).contains("shop-db-1", "shop-web-1");
		shop.run("nodes", "drain", "node2", "--move", "--detach");
		await(120).until(() -> MoveLab.containers("node2").isEmpty() && MoveLab.volumes("node2").isEmpty());
		assertThat(DeployLab.docker("logs", "shop-client-1").lines()).as("the only replica starts first")
			.containsOnly("web");
		assertThat(DeployLab.docker("inspect", "-f", "{{.State.StartedAt}}", "shop-client-1")).isEqualTo(client);

		// the volume stays the project's when all containers are gone
		String host = MoveLab.hostOf("shop-db-1");
		assertThat(lab.compose("node3", shop.folder(), "down").exit()).isZero();
		shop.deploy();
		assertThat(MoveLab.onDaemon(host, "exec shop-db-1 cat /data/table")).isEqualTo("rows");
		assertThat(shop.run("rollback", "--list", "shop").lines()).hasSizeGreaterThan(2);
	}

	@Test
	@Tag("release-outages")
	void projectWhoseHomeIsEmptiedAndRemovedKeepsOneHomeAndItsDeploys() throws IOException {
		DeployLab first = new DeployLab(this.folder.resolve("shop"), node3);
		String file = FILE.replace("node==node3", "node==node1");
		first.write("compose.yaml", file);
		first.deploy();
		DeployLab.docker("exec", "shop-db-1", "sh", "-c", "echo rows >/data/table");
		first.run("move", "shop-db-1", "node2");
		first.run("nodes", "drain", "node3", "--move");
		try {
			breaks("stop", "node3");
			await(60).until(() -> node1.stateOf("node3").equals("lost"));
			DeployLab shop = new DeployLab(first.folder(), node2);
			shop.run("nodes", "unregister", "node3");
			await(60).untilAsserted(
					() -> assertThat(Dockermod.run(node2, "rollback", "--list", "shop").out()).contains("busybox"));
			shop.write("compose.yaml", file.replace("V: db", "V: db2").replace("V: web", "V: web2"));
			assertThat(shop.deploy()).contains("deployed on node1");
			assertThat(DeployLab.names()).containsExactly("shop-client-1", "shop-db-1", "shop-side-1", "shop-web-1");
			assertThat(MoveLab.onDaemon("node2", "exec shop-db-1 cat /data/table")).isEqualTo("rows");
		}
		finally {
			repair();
			node1.send("POST", "/cluster/nodes/node3/undrain");
		}

		// the first home is back, and a restart makes the heir read the old labels again
		breaks("stop", "node1");
		repair();
		first.write("compose.yaml", file.replace("V: db", "V: db3").replace("V: web", "V: web2"));
		assertThat(first.deploy()).contains("deployed on node1");
		assertThat(DeployLab.names()).containsExactly("shop-client-1", "shop-db-1", "shop-side-1", "shop-web-1");
		assertThat(DeployLab.docker("exec", "shop-db-1", "cat", "/data/table")).isEqualTo("rows");
	}

}
