package com.deblox.dockermod.features.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Logs across deploys, updates and moves, on real daemons. */
class KeptLogsLabTests extends LabTests {

	/** With the port, the old replica stops before the new one starts. */
	private static final String SITE = """
			services:
			  web:
			    WEB
			    environment: {V: 'VERSION'}
			    ports: ['18134:80']
			  db: {image: busybox, command: [sh, -c, 'echo ready; sleep 1000'], stop_signal: SIGKILL}
			""";

	@TempDir
	Path folder;

	private DeployLab shop;

	@BeforeEach
	void setUp() {
		this.shop = new DeployLab(this.folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
	}

	private LabNode as(String user) throws IOException {
		return new LabNode("node2", node2.uri(), Person.of(node1, this.folder, user, "user").token());
	}

	private void deploy(String version, int status) throws IOException {
		this.shop.write("compose.yaml", SITE.replace("VERSION", version));
		Dockermod deploy = this.shop.tryDeploy();
		assertThat(deploy.status()).as(deploy.toString()).isEqualTo(status);
	}

	@Test
	void logsOfAServiceGoOnAcrossDeploysForItsOwnerAlone() throws Exception {
		String since = "--since=" + Instant.now();
		LabNode alice = as("alice");
		this.shop = new DeployLab(this.shop.folder(), alice);
		deploy("one", 0);
		String first = DeployLab.docker("ps", "-qf", "name=shop-web-1");
		String all = "starting one\nstarting two\nstarting bad\nstarting two\n";
		Path out = this.folder.resolve("out");
		Path err = this.folder.resolve("err");
		Process follow = Dockermod.start(alice, out, err, "logs", "-f", "-p", "shop", "web");
		try {
			await(60).untilAsserted(
					() -> assertThat(Files.readString(out) + Files.readString(err)).isEqualTo("starting one\n"));
			deploy("two", 0);
			deploy("bad", 1);
			await(30).untilAsserted(() -> assertThat(Files.readString(out) + Files.readString(err)).isEqualTo(all));
			DeployLab.docker("stop", "shop-web-1");
			assertThat(follow.waitFor(30, TimeUnit.SECONDS)).isTrue();
			assertThat(follow.exitValue()).as(Files.readString(err)).isZero();
		}
		finally {
			follow.destroyForcibly();
		}
		Map<String, String> inFolder = Map.of("COMPOSE_FILE", this.shop.folder().resolve("compose.yaml").toString());
		assertThat(Dockermod.run(alice, inFolder, "logs", since, "web")).isEqualTo(new Dockermod(0, all, ""));
		assertThat(Dockermod.run(alice, inFolder, "logs").out()).contains("| ready", "| starting two")
			.doesNotContain("starting one");
		assertThat(this.shop.run("logs", first)).isEqualTo("starting one\n");
		assertThat(this.shop.run("logs", "--replaced", "shop")).isEqualTo("shop-web-1 | starting one\n");
		String search = "/cluster/logs?q=project:shop&replaced=true&search=bad";
		assertThat(alice.send("GET", search).text()).contains("starting bad");
		LabNode robert = as("robert");
		assertThat(robert.send("GET", search).status()).isEqualTo(404);
		assertThat(robert.send("GET", "/cluster/logs?replaced=true&container=" + first).status()).isEqualTo(404);
	}

	@Test
	@Tag("release-variants")
	void logsOutliveAnUpdateAndAMove() {
		String since = "--since=" + Instant.now();
		run("talker", "--tty", "echo version $V");
		this.shop.run("update", "talker", "--keep-image", "-e", "V=2");
		this.shop.run("move", "talker", "node3");
		assertThat(this.shop.run("logs", since, "talker").lines()).containsExactly("node2/talker | version 1",
				"node2/talker | version 2", "node3/talker | version 2");
	}

	@Test
	@Tag("release-variants")
	void updateWhenLogIsHugeOrUnreadableSucceeds() {
		String huge = run("huge", "--log-driver=json-file", "[ $V = 2 ] || seq 300000");
		await(120).until(() -> DeployLab.docker("logs", "-n1", huge).equals("300000"));
		this.shop.run("update", "huge", "--keep-image", "-e", "V=2");
		Dockermod logs = Dockermod.run(node1, "logs", huge);
		assertThat(logs.err()).contains("its host has kept only the last " + logs.lines().size() + " lines");
		assertThat(logs.lines().getLast()).isEqualTo("300000");
		assertThat(logs.status()).isEqualTo(4);
		String mute = run("mute", "--log-driver=none", "echo nothing");
		this.shop.run("update", "mute", "--keep-image", "-e", "V=2");
		assertThat(Dockermod.run(node1, "logs", mute).err()).contains("No such container");
	}

	/** Starts a container at the daemon of node2, whose default log driver is syslog. */
	private static String run(String name, String option, String script) {
		MoveLab.onDaemon("node2", "run -d --stop-signal KILL -e V=1 --name " + name + " " + option + " busybox sh -c",
				script + "; sleep 1000");
		return DeployLab.docker("inspect", "-f", "{{.Id}}", name);
	}

}
