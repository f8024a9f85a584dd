package com.deblox.dockermod.features.deploys.oneoffs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * {@code dockermod run} has all that a deploy gave, and plain compose takes none of it.
 */
class OneOffLabTests extends LabTests {

	@TempDir
	Path folder;

	private LabNode client = node1;

	@AfterEach
	void clean() {
		repair();
		shop().clean();
		await(30).until(() -> this.client.send("DELETE", "/cluster/secrets/WORD?project=shop").status() != 409);
	}

	private DeployLab shop() {
		return new DeployLab(this.folder.resolve("shop"), this.client);
	}

	private void deploy(String home, String more) throws IOException {
		shop().write("site.conf", "file");
		shop().write("compose.yaml", """
				services:
				  web:
				    WEB
				    restart: always
				    environment: {V: replica, WORD: '${WORD}'}
				""" + more);
		assertThat(this.client.send("PUT", "/cluster/secrets/WORD?project=shop", "{\"data\": \"c2VzYW1l\"}").status())
			.isEqualTo(200);
		shop().deploy("--from-checkout", "--on", home);
	}

	/**
	 * Runs a line of the shell in which {@code $RUN} is the command up to its service.
	 */
	private Docker shell(String line) {
		return Docker.other(lab.socket("node1"), "env", "DOCKERMOD_NODE=" + this.client.uri(),
				"DOCKERMOD_TOKEN=" + this.client.token(),
				"RUN=" + Path.of("script/dockermod").toAbsolutePath() + " run -p shop", "sh", "-c", line);
	}

	private Process startEndless() throws IOException {
		Path out = this.folder.resolve("out");
		Path err = this.folder.resolve("err");
		Process run = Dockermod.start(this.client, out, err, "run", "-p", "shop", "-e", "V=one-off", "web", "sh", "-c",
				"mkdir -p /www; echo $V >/www/index.html; httpd -h /www; echo starting $V; sleep 1000");
		await(60).untilAsserted(
				() -> assertThat(Files.readString(out) + Files.readString(err)).contains("starting one-off"));
		return run;
	}

	private static void awaitRemoval() {
		await(60).untilAsserted(() -> assertThat(DeployLab.names()).containsExactly("shop-web-1"));
	}

	@Test
	void runOfAUserHasTheDeployedSettingsAndEndsWithItsClient() throws IOException {
		this.client = new LabNode("node1", node1.uri(), Person.of(node1, this.folder, "ann", "user").token());
		deploy("node3", """
				    volumes: ['./site.conf:/site.conf:ro', /data]
				    configs: [inline]
				    mem_limit: 512m
				    ports: ['80']
				configs: {inline: {content: config}}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""");
		Docker piped = shell(
				"echo input | $RUN web sh -c 'cat >/data/row; echo $WORD $(cat /site.conf /inline) $(wget -qO- web); exit 7'");
		assertThat(piped.output()).contains("sesame fileconfig replica");
		assertThat(piped.exit()).isEqualTo(7);
		assertThat(shell("script -qec \"$RUN web tty\" /dev/null").output()).contains("/dev/pts/");
		assertThat(shell("$RUN web missing").exit()).isNotZero();
		assertThat(shell("$RUN web").output()).contains("a second time on the same data");
		assertThat(shell("$RUN typo").output()).contains("name one of web");
		awaitRemoval();

		Process run = startEndless();
		try {
			assertThat(DeployLab.docker("exec", "shop-web-1", "sh", "-c", "for i in $(seq 20); do wget -qO- web; done")
				.lines()).containsOnly("replica");
			assertThat(DeployLab.docker("inspect", "-f",
					"{{.HostConfig.ContainerIDFile}} {{.HostConfig.Memory}} {{len .HostConfig.PortBindings}}",
					DeployLab.names().getLast()))
				.isEqualTo("dockermod.owner=ann 536870912 0");
		}
		finally {
			run.destroyForcibly();
		}
		awaitRemoval();
		assertThat(DeployLab.docker("exec", "shop-web-1", "cat", "/data/row")).isEqualTo("input");
	}

	private List<String> statesOf(List<String> names) {
		return this.client.send("GET", "/cluster/projects/shop/runs")
			.json()
			.path("runs")
			.valueStream()
			.filter((run) -> names.contains(run.path("name").asString()))
			.map((run) -> run.path("state").asString())
			.toList();
	}

	private void deployTask(String version) throws IOException {
		shop().write("task/Dockerfile", "FROM busybox\nENV BUILT=" + version + "\n");
		shop().write("task.env", "OWN=env");
		shop().write("task.conf", version);
		deploy("node2",
				"""
						  report:
						    build: task
						    profiles: [tasks]
						    depends_on: [web]
						    env_file: task.env
						    environment: {WORD: '${WORD}'}
						    volumes: ['./task.conf:/task.conf:ro', 'reports:/reports']
						    configs: [inline]
						    secrets: [WORD]
						    command: [sh, -c, 'echo $$BUILT $$OWN $$WORD $$(cat /task.conf /inline /run/secrets/WORD) $$(wget -qO- web)']
						  debug: {image: busybox, profiles: [debug], env_file: missing.env}
						configs: {inline: {content: config}}
						secrets: {WORD: {external: true}}
						volumes: {reports: }
						""");
	}

	@Test
	@Tag("release-variants")
	void runWithoutAContainerHasTheDeployedVersion() throws IOException {
		deployTask("one");
		assertThat(DeployLab.names()).containsExactly("shop-web-1");
		deployTask("two");
		Docker attached = shell("$RUN --rm report </dev/null");
		assertThat(attached.output()).contains("two env sesame twoconfigsesame replica");
		assertThat(attached.exit()).isZero();
		assertThat(Dockermod.run(node1, "run", "-p", "shop", "-d", "debug").err()).contains("missing.env");
		shop().run("rollback", "shop");
		String name = shop().run("run", "-p", "shop", "-d", "report").strip();
		await(60).untilAsserted(() -> assertThat(statesOf(List.of(name))).containsExactly("succeeded"));
		awaitRemoval();
		assertThat(shop().run("logs", name)).contains("one env sesame oneconfigsesame replica");
	}

	@Test
	void runBesideADatabaseCannotWriteItsFilesAndKeepsItsOutput() throws IOException {
		deploy("node1", """
				    volumes: ['data:/data', /uploads]
				    labels: {dockermod.backup: 'postgres:/data'}
				  tool: {image: busybox, scale: 0, volumes: ['data:/other']}
				volumes: {data: }
				""");
		assertThat(shell("$RUN web sh -c 'touch /uploads/a && touch /data/a' </dev/null").output())
			.contains("/data/a: Read-only", "--repair");
		assertThat(shell("$RUN --repair web touch /data/early </dev/null").output()).contains("docker stop shop-web-1");
		DeployLab.docker("stop", "shop-web-1");
		assertThat(shell("$RUN --repair web touch /data/repaired </dev/null").exit()).isZero();
		DeployLab.docker("start", "shop-web-1");
		Path out = this.folder.resolve("out");
		Process run = Dockermod.start(node2, out, this.folder.resolve("err"), "run", "-p", "shop", "tool", "sh", "-c",
				"trap 'exit 0' TERM; touch /other/b; echo private $(cat /proc/1/comm); sleep 1000 & wait");
		await(60).untilAsserted(() -> assertThat(Files.readString(out) + Files.readString(this.folder.resolve("err")))
			.contains("private docker-init"));
		assertThat(DeployLab.docker("exec", "shop-web-1", "ls", "/data")).isEqualTo("repaired");
		Dockermod logs = Dockermod.run(node1, "logs", "shop");
		shop().run("projects", "remove", "shop");
		assertThat(run.onExit()).succeedsWithin(Duration.ofMinutes(1)).extracting(Process::exitValue).isEqualTo(143);
		assertThat(logs.out()).contains("starting replica").doesNotContain("private");
		assertThat(logs.status()).as(logs.err()).isZero();
	}

	@Test
	@Tag("release-variants")
	void deployStartsNoDatabaseWhileAOneOffCanWriteItsFiles() throws IOException {
		deploy("node1", """
				    volumes: ['data:/data']
				    labels: {dockermod.backup: 'postgres:/data'}
				  tool: {image: busybox, scale: 0, stop_signal: SIGKILL, volumes: ['data:/other']}
				volumes: {data: }
				""");
		DeployLab.docker("stop", "shop-web-1");
		String guarded = shop().run("run", "-p", "shop", "-d", "tool", "sleep", "1000").strip();
		shop().deploy("--from-checkout");
		DeployLab.docker("stop", guarded);
		shop().run("projects", "remove", "shop");
		for (String service : List.of("web", "tool")) {
			String name = shop().run("run", "-p", "shop", "-d", service, "sleep", "1000").strip();
			Dockermod refused = shop().tryDeploy("--from-checkout");
			assertThat(refused.err()).contains(name + " can write to the files of web");
			assertThat(refused.status()).isEqualTo(1);
			DeployLab.docker("stop", name);
		}
		shop().deploy("--from-checkout");
	}

	@Test
	@Tag("release-outages")
	void detachedRunOutlivesItsNode() throws IOException {
		deploy("node2", "    ports: ['18080:80']\n");
		List<String> names = Stream
			.generate(
					() -> shop()
						.run("run", "-p", "shop", "-d", "web", "sh", "-c",
								"trap 'exit 0' TERM; until [ -e /end ]; do sleep 0.2; done; echo finished")
						.strip())
			.limit(2)
			.toList();
		breaks("kill", "node2");
		OverlayLab.done(Docker.run(lab.engineSocket("node2"), null, "kill", "-s", "TERM", names.getFirst()));
		repair();
		DeployLab.docker("exec", "-d", names.getLast(), "touch", "/end");
		await(60).untilAsserted(
				() -> assertThat(statesOf(names)).satisfiesExactly((last) -> assertThat(last).isEqualTo("succeeded"),
						(stopped) -> assertThat(stopped).isIn("failed", "unknown")));
		awaitRemoval();
		assertThat(shop().run("logs", names.getLast())).contains("finished");
	}

	@Test
	@Tag("release-outages")
	void runWhoseNodeDiesFailsAndIsRemoved() throws IOException {
		deploy("node2", "    ports: ['18080:80']\n");
		Process run = startEndless();
		breaks("kill", "node2");
		assertThat(run.onExit()).succeedsWithin(Duration.ofMinutes(2)).matches((ended) -> ended.exitValue() != 0);
		repair();
		awaitRemoval();
	}

	@Test
	@Tag("release-variants")
	void composeUpThatWouldLoseASecretLeavesTheProjectRunning() throws IOException {
		deploy("node1", """
				  proxy:
				    WEB
				    environment: {V: proxy}
				    depends_on: {web: {condition: service_started, restart: true}}
				networks: {default: }
				""");
		List<String> before = DeployLab.containers();
		Docker refused = lab.compose("node2", shop().folder(), "up", "-d");
		assertThat(refused.output()).contains("the secret WORD", "'dockermod deploy'");
		assertThat(refused.exit()).isNotZero();
		assertThat(DeployLab.containers()).isEqualTo(before);
		shop().write("compose.override.yaml", "networks: {default: {labels: {changed: now}}}");
		assertThat(lab.compose("node1", shop().folder(), "up", "-d").output()).contains("the secret WORD");
		assertThat(DeployLab.docker("exec", "shop-proxy-1", "wget", "-qO-", "web")).isEqualTo("replica");

		Files.delete(shop().folder().resolve("compose.override.yaml"));
		shop().write(".env", "WORD=sesame");
		OverlayLab.done(lab.compose("node1", shop().folder(), "up", "-d"));
		shop().write(".env", "");
		assertThat(lab.compose("node1", shop().folder(), "up", "-d").output()).contains("the secret WORD");
	}

	@Test
	@Tag("release-variants")
	void composeUpWithoutTheOptionsOfTheDeployIsRefused() throws IOException {
		DeployLab shop = shop();
		shop.write("compose.yaml", "services:\n  web:\n    WEB\n    environment: {V: '${BUCKET}'}");
		shop.write("live.yaml", "services: {web: {restart: always}}");
		shop.write("live.env", "BUCKET=live");
		String env = "--env-file=" + shop.folder().resolve("live.env");
		String base = "--file=" + shop.folder().resolve("compose.yaml");
		String live = "--file=" + shop.folder().resolve("live.yaml");
		shop.deploy(env, base, live);
		List<String> before = DeployLab.containers();
		assertThat(lab.compose("node2", shop.folder(), "up", "-d").output()).contains("the value of V",
				"--env-file live.env");
		shop.write(".env", "BUCKET=development");
		assertThat(lab.compose("node2", shop.folder(), base, live, "up", "-d").output())
			.contains("from --env-file live.env");
		assertThat(lab.compose("node2", shop.folder(), env, "up", "-d").output()).contains("--file live.yaml");
		assertThat(DeployLab.containers()).isEqualTo(before);
		shop.write("live.env", "BUCKET=next");
		OverlayLab.done(lab.compose("node2", shop.folder(), env, base, live, "up", "-d"));
		assertThat(lab.compose("node2", shop.folder(), "up", "-d").output()).contains("--env-file live.env");
	}

}
