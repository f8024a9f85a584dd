package com.deblox.dockermod.features.deploys.rollout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What works with {@code docker compose up -d} works after a deploy, and its status is
 * true.
 */
@Tag("release-variants")
class RolloutLabTests extends LabTests {

	private DeployLab shop;

	@BeforeEach
	void setUp(@TempDir Path folder) {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
	}

	private Dockermod deploy(String version) throws IOException {
		this.shop.write(".env", "V=" + version + "\n");
		return this.shop.tryDeploy("--pull=never");
	}

	private String succeed(String version) throws IOException {
		Dockermod deploy = deploy(version);
		assertThat(deploy.status()).as(deploy.toString()).isZero();
		return deploy.out();
	}

	@Test
	void nginxThatLooksItsServerUpOnceServesTheNewVersion() throws IOException {
		Lab.execute(List.of("docker", "-H", lab.engineSocket("node1"), "load", "--quiet", "--input", lab.standIns()));
		this.shop.write("nginx.conf",
				"user root; events {} http { access_log off; server { listen 80; location / { proxy_pass http://web; } } }");
		this.shop.write("compose.yaml", """
				services:
				  web:
				    WEB
				    environment: [V]
				  proxy:
				    image: nginx:1.29-alpine
				    volumes: [./nginx.conf:/etc/nginx/nginx.conf:ro]
				    healthcheck: {test: 'true', interval: 1s}
				    depends_on: [web]
				""");
		succeed("1");
		assertThat(succeed("2")).contains("proxy may look its address up only once");
		assertThat(DeployLab.docker("exec", "shop-web-1", "timeout", "5", "wget", "-qO-", "proxy")).isEqualTo("2");
	}

	@Test
	void proxyIsRestartedIfItsServerCannotKeepItsAddress() throws IOException {
		String proxy = """
				  proxy:
				    image: busybox
				    command: [sh, -c, 'ping -c1 web | sed -n "1s/.*(\\(.*\\)).*/\\1/p" >/address; sleep 1000']
				    stop_signal: SIGKILL
				    healthcheck: {test: 'test -s /address', interval: 500ms}
				    depends_on: [web]
				""";
		String web = "services:\n  web:\n    WEB\n    environment: [V]\n";
		this.shop.write("compose.yaml", web + "    depends_on: [old]\n  old:\n    WEB\n" + proxy);
		succeed("1");
		this.shop.write("compose.yaml", web + proxy);
		assertThat(succeed("2")).contains("shop-proxy-1  Restarting");
		assertThat(DeployLab.docker("exec", "shop-proxy-1", "sh", "-c", "timeout 2 wget -qO- $(cat /address)"))
			.isEqualTo("2");
	}

	@Test
	void failureLeavesAStoppedServiceStoppedAndNamesOneThatStaysUnhealthy() throws IOException {
		this.shop.write("compose.yaml",
				"""
						services:
						  worker:
						    WEB
						  job: {image: busybox, volumes: ['flags:/f'], depends_on: [worker], command: [sh, -c, 'touch /f/$V; sleep 3; echo CAUSE; seq 30; [ $V = 1 ]']}
						  optional: {image: busybox, command: 'false $V'}
						  app:
						    image: busybox
						    command: sleep 1000
						    stop_signal: SIGKILL
						    volumes: ['flags:/f']
						    healthcheck: {test: '[ ! -e /f/3 ]', interval: 500ms, retries: 1}
						    depends_on: {job: {condition: service_completed_successfully}, optional: {condition: service_completed_successfully, required: false}}
						volumes: {flags: }
						""");
		succeed("1");
		DeployLab.docker("stop", "shop-worker-1");
		List<String> before = DeployLab.containers();
		assertThat(deploy("2").toString()).contains("status=1", "CAUSE", "and is not required");
		assertThat(DeployLab.containers()).isEqualTo(before);
		assertThat(deploy("3").toString()).contains("status=4", "shop-app-1, which was well before");
	}

	@Test
	void versionThatKeepsCrashingDuringTheDeployIsRolledBack() throws IOException {
		this.shop.write("compose.yaml",
				"""
						x-all: &all {image: busybox, stop_signal: SIGKILL, restart: always, healthcheck: {test: 'test -e /ok', interval: 500ms}}
						services:
						  web: {<<: *all, command: [sh, -c, 'touch /ok; sleep 6; [ $V = 1 ] && sleep 1000']}
						  slow: {<<: *all, command: [sh, -c, '[ $V = 1 ] || sleep 9; touch /ok; sleep 1000']}
						""");
		succeed("1");
		assertThat(deploy("2").toString()).contains("status=1", "shop-web-1 has failed");
	}

	@Test
	void serviceMayNeedANewOneThatDependsOnIt() throws IOException {
		String web = "services:\n  web: {image: busybox, command: sleep 1000, stop_signal: SIGKILL, healthcheck: {test: '%s', interval: 500ms}}\n";
		this.shop.write("compose.yaml", web.replace("%s", "true"));
		succeed("1");
		this.shop.write("compose.yaml",
				web.replace("%s", "timeout 1 wget -qO- ws") + "  ws:\n    WEB\n    depends_on: [web]\n");
		succeed("2");
	}

	@Test
	void serviceMayNeedALaterOneAndBeUnhealthyUntilThen() throws IOException {
		this.shop.write("compose.yaml", """
				services:
				  db:
				    WEB
				    environment: [V]
				  api:
				    WEB
				    environment: [V]
				    depends_on: [db]
				  front:
				    image: busybox
				    command: sleep 1000
				    stop_signal: SIGKILL
				    healthcheck: {test: 'timeout 1 wget -qO- api | grep $V', interval: 500ms, retries: 1}
				""");
		succeed("1");
		succeed("2");
	}

	@Test
	void statusSaysWhetherAllRunsThatRanBefore() throws IOException {
		this.shop.write("compose.yaml", """
				services:
				  db:
				    WEB
				    environment: [V]
				  app:
				    image: busybox
				    command: [sh, -c, 'while timeout 1 wget -qO- db | grep -q 1; do sleep 0.2; done']
				    stop_signal: SIGKILL
				    healthcheck: {test: 'true', interval: 500ms}
				    depends_on: {db: {condition: service_healthy}}
				""");
		succeed("1");
		List<String> before = DeployLab.containers();
		Dockermod bad = deploy("bad");
		assertThat(bad.status()).as(bad.toString()).isEqualTo(1);
		assertThat(DeployLab.containers()).isEqualTo(before);
		Dockermod good = deploy("2");
		assertThat(good.status()).as(good.toString()).isEqualTo(4);
		assertThat(good.err()).contains("shop-app-1 ran before").endsWith("the new version of shop runs.\n");
	}

	@Test
	void deployKeepsItsImageWhenTheTagMovesDuringAnInitService() throws Exception {
		this.shop.write("compose.yaml", """
				services:
				  migrate: {image: busybox, command: [sh, -c, 'until [ $V = 1 -o -e /go ]; do sleep 0.1; done']}
				  web:
				    image: shop-app
				    command: sleep 100$V
				    stop_signal: SIGKILL
				    healthcheck: {test: 'true', interval: 500ms}
				    depends_on: {migrate: {condition: service_completed_successfully}}
				""");
		DeployLab.docker("tag", "busybox", "shop-app");
		try {
			succeed("1");
			FutureTask<String> second = new FutureTask<>(() -> succeed("2"));
			Thread.startVirtualThread(second);
			await(60).until(() -> DeployLab.containers()
				.stream()
				.anyMatch((line) -> line.matches("shop-migrate-1 .* running")));
			DeployLab.docker("commit", "-c", "LABEL other=yes", "shop-migrate-1", "shop-app");
			lab.docker("node1", "exec", "shop-migrate-1", "touch", "/go");
			second.get(1, TimeUnit.MINUTES);
			assertThat(DeployLab.docker("inspect", "shop-web-1")).contains("1002").doesNotContain("\"other\"");
		}
		finally {
			this.shop.clean();
			lab.docker("node1", "rmi", "shop-app");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "networks: {default: {labels: {dockermod.placement: spread}}}" })
	void nginxWithoutDependsOnFollowsADeployAndItsFailure(String networks) throws IOException {
		Lab.execute(List.of("docker", "-H", lab.engineSocket("node1"), "load", "--quiet", "--input", lab.standIns()));
		this.shop.write("nginx.conf",
				"user root; events {} http { access_log off; server { listen 80; location / { proxy_pass http://web; } } }");
		this.shop.write("compose.yaml", """
				services:
				  web:
				    WEB
				    environment: {V: v$V}
				  last:
				    WEB
				    environment: [V]
				    depends_on: [web]
				  proxy:
				    image: nginx:1.29-alpine
				    restart: always
				    volumes: [./nginx.conf:/etc/nginx/nginx.conf:ro]
				    healthcheck: {test: 'true', interval: 1s}
				""" + networks);
		succeed("1");
		// the plan knows nginx by its process, and its first lookup can take seconds
		await(60).until(
				() -> lab.docker("node1", "exec", "shop-web-1", "timeout", "2", "wget", "-qO-", "proxy").exit() == 0);
		String out = succeed("2");
		assertThat(out).containsPattern("web +recreate .*start-first +variable V")
			.containsOnlyOnce("reloads nginx in proxy")
			.doesNotContain("v2");
		assertThat(out.lines()).hasSizeLessThan(20);
		assertThat(DeployLab.docker("exec", "shop-web-1", "timeout", "2", "wget", "-qO-", "proxy")).isEqualTo("v2");
		Dockermod bad = deploy("bad");
		assertThat(bad.status()).as(bad.toString()).isEqualTo(1);
		assertThat(DeployLab.docker("exec", "shop-web-1", "timeout", "2", "wget", "-qO-", "proxy")).isEqualTo("v2");
	}

}
