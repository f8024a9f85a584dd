package com.deblox.dockermod.app.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.lab.DebianHost;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The installed node as a service of a real systemd.
 */
@Tag("release-service")
class ServiceLabTests {

	private static final String PING = "curl --silent --fail http://127.0.0.1:8080/_ping";

	private static DebianHost host;

	@BeforeAll
	static void install() {
		host = DebianHost.first();
		host.install();
		host.shell("adduser --quiet --disabled-password --gecos '' ann && adduser --quiet ann docker "
				+ "&& adduser --quiet --disabled-password --gecos '' bob");
	}

	@AfterAll
	static void off() {
		host.off();
	}

	@BeforeEach
	void start() {
		host.shell("systemctl start dockermod");
	}

	@Test
	void startWaitsUntilNodeServes() {
		assertThat(host.run("systemctl", "stop", "dockermod").exit()).isZero();
		assertThat(host.shell("systemctl show --property Result,ExecMainStatus,NRestarts dockermod"))
			.contains("Result=success", "NRestarts=0");
		assertThat(host.run("bash", "-c", PING).exit()).isNotZero();
		assertThat(host.shell("systemctl start dockermod && " + PING)).isEqualTo("OK");
		assertThat(host
			.shell("systemctl start dockermod && runuser -u ann -- docker -H unix:///run/dockermod/docker.sock ps"))
			.startsWith("CONTAINER ID");
	}

	@Test
	void statusDescribesNode() {
		String status = "Status: \"Serving as debian1; 1 node; Docker 20.10.24+dfsg1 answers\"";
		Awaitility.await()
			.atMost(Duration.ofSeconds(60))
			.pollInterval(Duration.ofSeconds(1))
			.untilAsserted(() -> assertThat(host.shell("systemctl status dockermod")).contains(status));
	}

	@Test
	void sandboxIsTight() {
		String exposure = host.shell("systemd-analyze security dockermod | grep 'Overall exposure'");
		assertThat(Double.parseDouble(exposure.replaceAll(".*: ([0-9.]+) .*", "$1"))).isLessThanOrEqualTo(1.8);
	}

	@Test
	void composeRunsInsideTheSandboxOfTheService() throws IOException {
		assumeTrue(Lab.hasLandlock());
		String project = "curl --silent http://127.0.0.1:8080/cluster/projects/shop/";
		String up = project + """
				up --json '{"files": {"compose.yaml": "services: {web: {image: busybox, network_mode: none}}"}}'""";
		assertThat(host.shell(up)).contains("apt install docker-compose");
		Path plugins = Files.createDirectories(host.root().resolve("usr/local/lib/docker/cli-plugins"));
		Files.copy(Path.of(Docker.CONFIG, "cli-plugins", "docker-compose"), plugins.resolve("docker-compose"));
		assertThat(host.shell("chmod -R a+rX /usr/local/lib/docker && " + up)).contains("{\"done\":true}");
		assertThat(host.shell("systemctl restart dockermod && " + project + "files")).contains("image: busybox");
		assertThat(host.shell("dockermod audit --what shop")).as("from before the restart").contains("project up");
	}

	@Test
	void overlayWorksInsideTheSandboxAndIsAnOrdinaryNetworkWithoutItsRights() {
		String docker = "docker -H unix:///run/dockermod/docker.sock ";
		String create = docker + "network create --label " + OverlayLab.LABEL + " ";
		if (host.run("unshare", "--net", "ip", "link", "add", "type", "wireguard").exit() != 0) {
			assertThat(host.run("bash", "-c", create + "refused").output()).contains("its kernel lacks WireGuard",
					"set dockermod.overlay.encrypted=false");
			assertThat(host.run("dockermod", "doctor").output()).contains("its kernel lacks WireGuard");
		}
		try {
			changeUnit("Environment=DOCKERMOD_OVERLAY_ENCRYPTED=false");
			host.shell(create + "net");
			assertThat(host.shell(docker + "run --rm --network net --network-alias me busybox nslookup -type=a me"))
				.containsPattern("Address: 10\\.2\\d\\d\\.");
			assertThat(host.shell("ip -brief link; iptables-save")).contains("dmv", "DOCKERMOD-INPUT");
			assertThat(host.shell("systemctl stop dockermod; "
					+ "unshare --mount sh -c 'mount -t tmpfs none /var/cache; mount -t tmpfs none /run; "
					+ "/var/lib/dpkg/info/dockermod.postrm remove'; docker network rm net; ip -brief link; iptables-save"))
				.doesNotContain("dmv", "DOCKERMOD");
			changeUnit("AmbientCapabilities=");
			assertThat(host.shell(create + "one && " + create + "two && docker network inspect one two"))
				.doesNotContain("dockermod.overlay");
			LabTests.await(30).until(() -> host.shell("journalctl --unit dockermod").contains("cannot be spread"));
			assertThat(host.shell("journalctl --unit dockermod"))
				.containsOnlyOnce("lacks the capability CAP_NET_ADMIN");
		}
		finally {
			host.shell("systemctl revert dockermod && systemctl stop dockermod");
		}
	}

	private static void changeUnit(String line) {
		host.write("etc/systemd/system/dockermod.service.d/test.conf", "[Service]\n" + line + "\n");
		host.shell("systemctl daemon-reload && systemctl restart dockermod");
	}

	@Test
	void journalLinesHaveLevelsAndNoTime() {
		List<JsonNode> lines = host.shell("journalctl --unit dockermod --output json _COMM=java")
			.lines()
			.map((line) -> JsonMapper.shared().readTree(line))
			.toList();
		assertThat(lines).filteredOn((line) -> line.at("/MESSAGE").asString().startsWith("INFO [debian1] "))
			.hasSizeGreaterThan(5)
			.allMatch((line) -> line.at("/PRIORITY").asString().equals("6"));
		assertThat(lines).filteredOn((line) -> line.at("/MESSAGE").asString().startsWith("WARN [debian1] "))
			.isNotEmpty()
			.allMatch((line) -> line.at("/PRIORITY").asString().equals("4"));
		assertThat(lines).allMatch((line) -> line.at("/SYSLOG_IDENTIFIER").asString().equals("dockermod"));
		assertThat(host.shell("journalctl --unit dockermod --priority warning --output cat _COMM=java").lines())
			.isNotEmpty()
			.allMatch((line) -> line.startsWith("WARN "));
	}

	@Test
	void socketWhenUserIsNotInGroupDockerIsClosed() {
		String docker = "docker -H unix:///run/dockermod/docker.sock";
		assertThat(host.shell("runuser -u ann -- " + docker + " run --rm --network none busybox echo hello"))
			.isEqualTo("hello");
		assertThat(host.run("runuser", "-u", "bob", "--", "bash", "-c", docker + " ps").output())
			.contains("permission denied");
	}

}
