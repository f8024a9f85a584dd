package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An update of a compose project does what {@code docker compose up} does.
 */
class ProjectUpdateLabTests extends LabTests {

	private static final String SERVICE = "stop_signal: SIGKILL, healthcheck: {test: 'true', interval: 300ms}";

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		Releases.clear(lab);
	}

	@Test
	void updateRunsInitServicesHooksAndRestartsInOrderAndLeavesCommandsAlone() throws IOException {
		Releases releases = new Releases(lab, "shop");
		releases.publish("1", "echo migrate 1 >>/data/log");
		up("""
				services:
				  migrate: {image: IMAGE, volumes: [data:/data], healthcheck: {disable: true}}
				  app:
				    {image: IMAGE, command: [sh, -c, 'echo app >>/data/log; sleep 1000'], volumes: [data:/data], SERVICE,
				     post_start: [{command: [sh, -c, 'echo $$WORD >/hook'], environment: {WORD: a$$b}}],
				     depends_on: {migrate: {condition: service_completed_successfully}}}
				  a-proxy:
				    {image: busybox, command: [sh, -c, 'echo proxy >>/data/log; sleep 1000'], volumes: [data:/data], SERVICE,
				     depends_on: {app: {condition: service_healthy, restart: true}}}
				volumes: {data: }
				"""
			.replace("IMAGE", releases.image()));
		compose("run", "-d", "--no-deps", "--name", "import", "app", "sleep", "1000");
		String command = docker("inspect", "-f", "{{.Id}} {{.State.StartedAt}}", "import");
		// busybox is in no registry of the lab
		String[] update = { "update", "shop-app-1", "import" };
		assertThat(Dockermod.run(node2, "update", "--dry-run", "shop").out())
			.contains("shop-migrate-1 on node1 is an init service");
		assertThat(Dockermod.run(node2, update).status()).isZero();
		assertThat(log()).as("nothing is newer").containsExactly("migrate 1", "app", "proxy");

		releases.publish("bad", "echo broken; exit 3");
		Dockermod failed = Dockermod.run(node2, update);
		assertThat(failed.status()).as(failed.toString()).isEqualTo(1);
		assertThat(failed.err()).contains("The init service shop-migrate-1 has failed", "exit code 3", "broken");
		assertThat(log()).hasSize(3);

		releases.publish("2", "echo migrate 2 >>/data/log");
		Dockermod updated = Dockermod.run(node2, update);
		assertThat(updated.status()).as(updated.toString()).isZero();
		assertThat(updated.err()).contains("import is a one-off command");
		assertThat(log().subList(3, 6)).containsExactly("migrate 2", "app", "proxy");
		assertThat(docker("exec", "shop-app-1", "cat", "/hook")).isEqualTo("a$b");
		assertThat(docker("inspect", "-f", "{{.Id}} {{.State.StartedAt}}", "import")).isEqualTo(command);
		assertThat(Dockermod.run(node2, "move", "shop", "node2").err()).contains("import is a one-off command");
	}

	@Test
	@Tag("release-variants")
	void updateThatBreaksAContainerInItsNamespaceBringsBothBack() throws IOException {
		up("""
				services:
				  vpn: {image: busybox, command: [sh, -c, '[ $$OFF ] || httpd -p 81 -h /etc; sleep 1000'], SERVICE}
				  app:
				    {image: busybox, command: sleep 1000, network_mode: 'service:vpn', restart: unless-stopped, stop_signal: SIGKILL,
				     healthcheck: {test: 'wget -qO- 127.0.0.1:81/hosts', interval: 300ms, retries: 5}}
				""");
		Set<String> before = idsOfEngines();
		Dockermod update = Dockermod.run(node2, "update", "-e", "OFF=1", "shop-vpn-1");
		assertThat(update.status()).as(update.toString()).isEqualTo(1);
		assertThat(update.err()).contains("shop-app-1 needs shop-vpn-1", "its health check fails");
		assertThat(idsOfEngines()).isEqualTo(before);
		await(30).until(() -> docker("inspect", "-f", "{{.State.Health.Status}} {{.HostConfig.RestartPolicy.Name}}",
				"shop-app-1")
			.equals("healthy unless-stopped"));
	}

	@Test
	@Tag("release-variants")
	void updateRunsPreStopInWhatRestartsWithAnotherAndEndsIfThatFails() throws IOException {
		up("""
				x-logged: &logged
				  {image: busybox, command: sleep 1000, volumes: [data:/data], SERVICE,
				   pre_stop: [{command: [sh, -c, 'echo $$NAME >>/data/log; [ ! -e /data/busy ]']}]}
				services:
				  vpn: {<<: *logged, environment: {NAME: vpn}}
				  app: {<<: *logged, environment: {NAME: app}, network_mode: 'service:vpn'}
				  client: {<<: *logged, environment: {NAME: client}, depends_on: {app: {condition: service_started, restart: true}}}
				volumes: {data: {}}
				""");
		Dockermod update = Dockermod.run(node2, "update", "-e", "V=2", "shop");
		assertThat(update.status()).as(update.toString()).isZero();
		assertThat(docker("exec", "shop-app-1", "cat", "/data/log").lines()).containsExactly("app", "client");

		docker("exec", "shop-app-1", "touch", "/data/busy");
		Set<String> before = idsOfEngines();
		String[] states = { "inspect", "-f", "{{.State.Status}} {{.State.StartedAt}}", "shop-vpn-1", "shop-app-1" };
		String running = docker(states);
		Dockermod failed = Dockermod.run(node2, "update", "-e", "V=3", "shop-vpn-1");
		assertThat(failed.status()).as(failed.toString()).isEqualTo(1);
		assertThat(failed.err()).contains("shop-vpn-1 cannot be replaced",
				"in shop-app-1, the hook sh ended with exit code 1");
		assertThat(idsOfEngines()).isEqualTo(before);
		assertThat(docker(states)).isEqualTo(running);
	}

	@Test
	@Tag("release-variants")
	void updateRunsPreStopInTheSameUsersOfAVolumeAsCompose() throws IOException {
		String file = """
				x-logged: &logged
				  {image: busybox, command: sleep 1000, volumes_from: [lender], SERVICE,
				   pre_stop: [{command: [sh, -c, 'echo $$NAME >>/data/log']}]}
				services:
				  lender: {image: busybox, command: sleep 1000, volumes: [data:/data], environment: {V: one}, SERVICE}
				  plain: {<<: *logged, environment: {NAME: plain}}
				  eager: {<<: *logged, environment: {NAME: eager}, depends_on: {lender: {condition: service_started, restart: true}}}
				volumes: {data: {}}
				""";
		up(file);
		up(file.replace("V: one", "V: two"));
		assertThat(docker("exec", "shop-lender-1", "cat", "/data/log").lines()).containsExactly("eager");
		Dockermod update = Dockermod.run(node2, "update", "-e", "V=three", "shop-lender-1");
		assertThat(update.status()).as(update.toString()).isZero();
		assertThat(docker("exec", "shop-lender-1", "cat", "/data/log").lines()).containsExactly("eager", "eager");
	}

	@Test
	@Tag("release-variants")
	void updateStartsAContainerThatFollowsAnotherOnceAndAfterAllThatItNeeds() throws IOException {
		up("""
				x-logged: &logged {image: busybox, command: [sh, -c, 'echo $$NAME$$V >>/data/log; sleep 1000'], volumes: [data:/data], SERVICE}
				services:
				  a-proxy: {<<: *logged, environment: {NAME: proxy}}
				  base: {<<: *logged, environment: {NAME: base}}
				  cache: {<<: *logged, environment: {NAME: cache}, depends_on: [base]}
				  app: {<<: *logged, environment: {NAME: app}, depends_on: [cache], network_mode: 'service:a-proxy'}
				volumes: {data: {}}
				""");
		Dockermod update = Dockermod.run(node2, "update", "-e", "V=2", "shop");
		assertThat(update.status()).as(update.toString()).isZero();
		assertThat(update.out()).contains("shop-app-1 is updated");
		assertThat(log().stream().skip(4)).containsExactly("base2", "cache2", "proxy2", "app2");
	}

	@Test
	@Tag("release-variants")
	void updateKeepsASubpathAndNamesANewAddressAndAStoppedContainer() throws IOException {
		up("""
				services:
				  setup: {image: busybox, command: [sh, -c, 'mkdir -p /data/part; touch /data/part/own'], volumes: [data:/data]}
				  store:
				    {image: busybox, command: sleep 1000, SERVICE, depends_on: {setup: {condition: service_completed_successfully}},
				     volumes: [{type: volume, source: data, target: /part, volume: {subpath: part}}]}
				  api: {image: busybox, command: [sh, -c, '[ $$OFF ] && touch /part/end; sleep 1000'], volumes_from: [store], SERVICE}
				  proxy: {image: busybox, command: sleep 1000, depends_on: [api], SERVICE}
				  worker:
				    {image: busybox, command: [sh, -c, 'until [ -e /data/part/end ]; do sleep 0.05; done'], volumes: [data:/data],
				     network_mode: none, stop_signal: SIGKILL}
				volumes: {data: }
				""");
		// this frees a lower address
		docker("stop", "shop-store-1");
		Dockermod update = Dockermod.run(node2, "update", "-e", "OFF=1", "shop-api-1");
		assertThat(update.status()).as(update.toString()).isEqualTo(4);
		assertThat(update.err()).contains("shop-api-1 has another address now", "shop-proxy-1",
				"shop-worker-1 ran before, and does not run now");
		assertThat(docker("exec", "shop-api-1", "ls", "/part").lines()).containsExactly("end", "own");
	}

	@Test
	@Tag("release-variants")
	void commandsAndLinksGoTogetherWithAReschedulePolicy() throws IOException {
		up("""
				services:
				  db: {image: busybox, command: sleep 1000, SERVICE}
				  web: {image: busybox, command: sleep 1000, links: ['db:store'], environment: ['reschedule:on-node-failure-or-split='], SERVICE}
				""");
		assertThat(docker("inspect", "shop-web-1")).contains(Labels.LINEAGE);
		compose("run", "--rm", "-T", "web", "ping", "-c1", "store");
	}

	private List<String> log() {
		return docker("exec", "shop-a-proxy-1", "cat", "/data/log").lines().toList();
	}

	private void up(String file) throws IOException {
		Files.writeString(this.folder.resolve("compose.yaml"), "name: shop\n" + file.replace("SERVICE", SERVICE));
		compose("up", "-d");
		await(30).until(() -> docker("ps", "-q", "-f", "health=starting").isEmpty());
	}

	private void compose(String... words) {
		Docker compose = lab.compose("node1", this.folder, words);
		assertThat(compose.exit()).as(compose.output()).isZero();
	}

	private static String docker(String... words) {
		Docker docker = lab.docker("node1", words);
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output().strip();
	}

}
