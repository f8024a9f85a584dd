package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.updates.Releases;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A deploy replaces replicas without a lost request, and a bad version harms nobody.
 */
class DeployLabTests extends LabTests {

	@TempDir
	Path folder;

	private @Nullable DeployLab used;

	@AfterEach
	void clean() {
		if (this.used != null) {
			this.used.clean();
		}
	}

	private DeployLab shop(LabNode node) {
		this.used = new DeployLab(this.folder.resolve("shop"), node);
		return this.used;
	}

	@Test
	void goodDeployBadDeployAndRollbackLoseNoRequest() throws IOException {
		DeployLab shop = shop(node1);
		shop.write(".env", "V=1\n");
		shop.write("compose.yaml",
				"""
						services:
						  migrate: {image: busybox, command: [sh, -c, 'echo $$V >>/data/log'], environment: [V], volumes: [data:/data]}
						  web:
						    WEB
						    environment: [V]
						    deploy: {replicas: 3}
						    depends_on: {migrate: {condition: service_completed_successfully}}
						  client:
						    image: busybox
						    command: [sh, -c, 'while :; do timeout 2 wget -qO- web 2>&1; sleep 0.1; done']
						    stop_signal: SIGKILL
						    volumes: [data:/data]
						    depends_on: {web: {condition: service_healthy}}
						volumes: {data: }
						networks: {default: {labels: {dockermod.placement: spread}}}
						""");
		assertThat(lab.compose("node1", shop.folder(), "up", "-d").exit()).isZero();
		assertThat(shop.run("projects")).contains("shop");
		List<String> names = DeployLab.names();
		List<String> first = DeployLab.containers();
		shop.deploy();
		assertThat(DeployLab.containers()).as("nothing has changed").isEqualTo(first);

		shop.write(".env", "V=2\n");
		assertThat(shop.deploy()).containsPattern("web +recreate .*start-first");
		assertThat(DeployLab.names()).isEqualTo(names);
		List<String> second = DeployLab.containers();
		assertThat(shop.deploy("--dry-run")).containsPattern("web +keep");
		assertThat(lab.compose("node2", shop.folder(), "config", "--hash=web").output()).contains(DeployLab
			.docker("inspect", "-f", "{{index .Config.Labels \"" + Labels.CONFIG_HASH + "\"}}", "shop-web-1"));
		assertThat(DeployLab.docker("inspect", "shop-web-3")).contains("migrate:service_completed_successfully");

		shop.write(".env", "V=bad\n");
		Dockermod bad = shop.tryDeploy();
		assertThat(bad.status()).as(bad.toString()).isEqualTo(1);
		assertThat(bad.err()).contains("its health check fails", "starting bad", "is rolled back");
		assertThat(DeployLab.containers()).isEqualTo(second);

		assertThat(Dockermod.run(node2, "rollback", "shop").err()).as("the edit")
			.contains(".env", "--accept overwritten-file");
		shop.write(".env", "V=2\n");
		assertThat(Dockermod.run(node2, "rollback", "shop").status()).isZero();
		assertThat(shop.folder().resolve(".env")).hasContent("V=1");
		assertThat(DeployLab.docker("exec", "shop-client-1", "cat", "/data/log").lines()).containsExactly("1", "2",
				"bad", "1");
		List<String> answers = DeployLab.docker("logs", "shop-client-1").lines().toList();
		assertThat(answers).containsOnly("1", "2").hasSizeGreaterThan(100).endsWith("1");
		assertThat(shop.run("rollback", "--list", "shop").lines()).as("with the failed one").hasSize(5);
	}

	@Test
	@Tag("release-variants")
	void deployOfAUserSendsFilesKeepsVolumesAndBringsBackEarlierServices() throws IOException {
		DeployLab shop = shop(
				new LabNode("node2", node2.uri(), Person.of(node1, this.folder, "alice", "user").token()));
		shop.write("conf/site/a.conf", "one\n");
		shop.write("key", "secret\n");
		shop.write("uploads/photo", "data\n");
		Files.setPosixFilePermissions(shop.folder().resolve("key"), PosixFilePermissions.fromString("rw-------"));
		String file = """
				services:
				  db:
				    WEB
				    environment: {V: DB}
				    restart: always
				    volumes: [/own, ./conf:/conf:ro, ./key:/key:ro]
				    configs: [note]
				    post_start: [{command: [sh, -c, 'echo hook >>/own/log']}]
				  app:
				    WEB
				    environment: {V: APP}
				    depends_on: [db]
				configs: {note: {content: hello}}
				""";
		shop.write("compose.yaml", file.replace("DB", "'1'").replace("APP", "'1'"));
		shop.deploy();
		assertThat(DeployLab.docker("exec", "shop-db-1", "sh", "-c", "stat -c %a /key; cat /conf/site/a.conf /note")
			.lines()).containsExactly("600", "one", "hello");
		List<String> first = DeployLab.containers();

		shop.write("conf/site/a.conf", "two\n");
		shop.write("compose.yaml", file.replace("DB", "'1'").replace("APP", "bad"));
		Dockermod bad = shop.tryDeploy();
		assertThat(bad.out()).contains("It has downtime, because it writes to /own");
		assertThat(bad.err()).contains("shop-app-1 has failed", "is rolled back");
		assertThat(DeployLab.containers()).isEqualTo(first);
		assertThat(DeployLab.docker("inspect", "-f", "{{.HostConfig.RestartPolicy.Name}}", "shop-db-1"))
			.isEqualTo("always");

		shop.write("compose.yaml", file.replace("DB", "'1'").replace("APP", "'1'"));
		shop.deploy();
		assertThat(DeployLab.docker("exec", "shop-db-1", "cat", "/conf/site/a.conf", "/own/log", "/note").lines())
			.containsExactly("two", "hook", "hook", "hook", "hook", "hello");
		assertThat(DeployLab.containers()).hasSize(2).contains(first.getFirst());

		LabNode robert = new LabNode("node2", node2.uri(), Person.of(node1, this.folder, "robert", "user").token());
		assertThat(shop.run("rollback", "--list", "shop")).contains("alice");
		assertThat(Dockermod.run(robert, "rollback", "--list", "shop").out()).doesNotContain("alice");
		assertThat(Dockermod.run(robert, "rollback", "shop").status()).isEqualTo(1);
	}

	@Test
	@Tag("release-variants")
	void deployFollowsNamespacesRestartsScalesAndNetworks() throws IOException {
		DeployLab shop = shop(node1);
		String file = """
				services:
				  vpn:
				    WEB
				    environment: {V: '1'}
				    container_name: tunnel
				    ports: ['18099:80']
				  side: {image: busybox, command: sleep 1000, stop_signal: SIGKILL, network_mode: 'service:vpn', healthcheck: {test: 'true', interval: 1s}}
				  web:
				    WEB
				    environment: {V: w}
				    deploy: {replicas: 2, update_config: {parallelism: 1, delay: 1s, monitor: 1s}}
				    depends_on: {vpn: {condition: service_healthy, restart: true}}
				    volumes: [./web.conf:/web.conf:ro]
				networks: {default: {labels: {edition: first}}}
				""";
		shop.write("web.conf", "one");
		shop.write("compose.yaml", file);
		shop.deploy();
		shop.write("compose.yaml", file.replace("V: '1'", "V: '2'"));
		assertThat(shop.deploy()).containsPattern("web +restart").contains("shop-web-2  Restarting");
		assertThat(DeployLab.docker("exec", "shop-side-1", "wget", "-qO-", "127.0.0.1")).isEqualTo("2");
		assertThat(shop.deploy("--dry-run")).containsPattern("side +keep");

		shop.write("web.conf", "two");
		shop.write("compose.yaml",
				file.replace("V: '1'", "V: '2'")
					.replace("replicas: 2", "replicas: 3")
					.replace("  side:", "  x-side:")
					.replaceFirst("(?m)^  x-side.*\n", ""));
		assertThat(shop.deploy()).containsPattern("web +recreate").containsPattern("side +remove");
		assertThat(DeployLab.names()).containsExactly("shop-web-1", "shop-web-2", "shop-web-3", "tunnel");

		shop.write("web.conf", "bad");
		shop.write("compose.yaml",
				file.replace("V: '1'", "V: '2'")
					.replace("V: w", "V: bad")
					.replace("parallelism: 1", "order: stop-first"));
		assertThat(shop.tryDeploy().err()).contains("is rolled back");
		assertThat(DeployLab.docker("exec", "shop-web-1", "cat", "/web.conf")).isEqualTo("two");
		assertThat(shop.kept("web.conf")).containsExactly("bad");

		shop.write("compose.yaml", file.replace("ports: ['18099:80']", "")
			.replace("  web:",
					"  front: {image: busybox, command: sleep 1000, stop_signal: SIGKILL, ports: ['18099:80']}\n  web:"));
		assertThat(shop.deploy()).contains("because front gets its port 18099");

		shop.write("compose.yaml", file.replace("edition: first", "edition: second"));
		DeployLab.docker("run", "-d", "--name=guest", "--network=shop_default", "--stop-signal=KILL", "busybox",
				"sleep", "1000");
		List<String> before = DeployLab.containers();
		assertThat(shop.tryDeploy().err()).contains("cannot create it again while guest uses it");
		assertThat(DeployLab.containers()).isEqualTo(before);
		DeployLab.docker("rm", "-f", "guest");
		assertThat(shop.deploy()).contains("because a network of the project changes");
		assertThat(DeployLab.docker("network", "inspect", "shop_default")).contains("second");
	}

	@Test
	@Tag("release-variants")
	void rollbackGetsTheSameImageAfterItsTagHasMoved() throws IOException {
		DeployLab shop = shop(node3);
		shop.write("Dockerfile", "FROM busybox\nCOPY version /\n");
		shop.write("compose.yaml",
				"""
						services:
						  built: {build: ., command: sleep 1000, stop_signal: SIGKILL, healthcheck: {test: 'true', interval: 1s}}
						  pulled: {image: IMAGE, stop_signal: SIGKILL}
						"""
					.replace("IMAGE", new Releases(lab, "shop").image()));
		try {
			for (String version : List.of("1", "2")) {
				shop.write("version", version);
				new Releases(lab, "shop").publish(version, Releases.SERVER);
				shop.deploy();
				assertThat(versions()).containsOnly(version);
			}
			shop.run("rollback", "shop");
			assertThat(versions()).containsOnly("1");
		}
		finally {
			shop.clean();
			lab.docker("node1", "rmi", "shop-built");
			Releases.clear(lab);
		}
	}

	private static List<String> versions() {
		return List.of(DeployLab.docker("exec", "shop-built-1", "cat", "/version"),
				DeployLab.docker("inspect", "-f", "{{.Config.Labels.version}}", "shop-pulled-1"));
	}

	@ParameterizedTest
	@CsvSource({ "kill, node1", "kill-host, node1", "kill-host, node3" })
	@Tag("release-outages")
	void deployThatACrashInterruptsIsRolledBack(String crash, String victim) throws IOException {
		DeployLab shop = shop(node2);
		String file = """
				services:
				  db:
				    WEB
				    environment: {V: '1'}
				    restart: always
				    volumes: [data:/data]
				  web:
				    WEB
				    environment: {V: '1'}
				    restart: always
				    deploy: {replicas: 3, update_config: {monitor: 40s}}
				    depends_on: [db]
				volumes: {data: }
				networks: {default: {labels: {dockermod.placement: spread}}}
				""";
		shop.write("compose.yaml", file);
		shop.deploy("--on", "node1");
		List<String> before = DeployLab.containers();
		shop.write("compose.yaml", file.replace("'1'", "'2'"));
		Process client = Dockermod.start(node2, this.folder.resolve("out"), this.folder.resolve("err"), shop.words());
		await(60).until(() -> Files.readString(this.folder.resolve("out")).contains("shop-web-3  Healthy"));
		assertThat(shop.tryDeploy("--max-wait=0").err()).contains("The deploy of shop", "has not ended");
		assertThat(Dockermod.run(node2, "update", "shop-db-1", "--env", "V=3").err()).contains("The deploy of shop",
				"has not ended");
		client.destroyForcibly();
		breaks(crash, victim);
		lab.repair();
		awaitWhole();
		await(120).untilAsserted(() -> assertThat(DeployLab.containers()).isEqualTo(before));
		await(60).until(() -> !node2.send("GET", "/cluster/projects/shop/progress").text().isEmpty());
	}

}
