package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static com.deblox.dockermod.lab.OverlayLab.done;
import static com.deblox.dockermod.lab.OverlayLab.in;
import static com.deblox.dockermod.lab.OverlayLab.onHost;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A spread project, while the path between its hosts is blocked, too narrow, or slow.
 */
@Tag("release-outages")
class PathLabTests extends LabTests {

	private static final String BLOCK = " INPUT -p udp --dport 5702:5703 -j DROP";

	/** The promised minute, and some more for a busy machine. */
	private static final int SECONDS = 90;

	private final DeployLab shop;

	PathLabTests(@TempDir Path folder) {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		onHost("node3", "iptables -D" + BLOCK + " 2>/dev/null; ip link set eth0 mtu 1500");
		repair();
		this.shop.clean();
		OverlayLab.clear();
		await(SECONDS).untilAsserted(() -> assertThat(problems()).doesNotContain("path-broken", "firewall-rules-lost"));
	}

	@Test
	void hostBehindAFirewallIsAProblemAndGetsNoReplicaUntilThePortIsOpen() throws IOException {
		onHost("node3", "iptables -I" + BLOCK);
		write("1", 0, "", "");
		this.shop.deploy();
		write("1", 3, "", "");
		assertThat(this.shop.tryDeploy().toString()).contains("status=1",
				"node3 cannot have a container of the network shop_default", "let the UDP port");
		await(SECONDS).untilAsserted(() -> assertThat(problems()).containsOnlyOnce("path-broken")
			.contains("node3 has no working path", "between node3 and node1"));
		this.shop.deploy();
		assertThat(MoveLab.containers("node3")).isEmpty();

		write("1", 3,
				"worker: {image: busybox, command: sleep 1000, stop_signal: KILL, environment: ['constraint:node==node3']}",
				"");
		List<String> before = DeployLab.containers();
		assertThat(this.shop.tryDeploy().toString())
			.contains("The service worker can run only on node3, but packets do not pass");
		assertThat(DeployLab.containers()).isEqualTo(before);

		onHost("node3", "iptables -D" + BLOCK);
		await(SECONDS).untilAsserted(() -> assertThat(problems()).doesNotContain("path-broken"));
		this.shop.deploy();
		OverlayLab.awaitPage("node3", "shop-worker-1", "db", "db");
	}

	@Test
	void forwardChainThatDropsIsAProblemWhoseRemedyWorks() throws IOException {
		write("1", 3,
				"client: {image: busybox, command: sleep 1000, stop_signal: KILL, environment: ['constraint:node==node3']}",
				"");
		this.shop.deploy();
		assertThat(Dockermod.run(node1, "doctor").out()).doesNotContain("forward chain");
		try {
			onHost("node3", "nft add table inet own && nft add chain inet own forward "
					+ "'{ type filter hook forward priority 0; policy drop; }'");
			assertThat(in("node3", "shop-client-1", "timeout 3 wget -qO- db").exit()).isNotZero();
			assertThat(Dockermod.run(node1, "doctor").out()).contains("On node3, a forward chain");
			await(SECONDS).untilAsserted(() -> assertThat(problems()).containsOnlyOnce("path-broken")
				.contains("node3 has no working path", "a forward chain"));
			onHost("node3", "nft add rule inet own forward 'iifname \"br-*\" accept'");
			OverlayLab.awaitPage("node3", "shop-client-1", "db", "db");
			await(SECONDS).untilAsserted(() -> assertThat(problems()).doesNotContain("path-broken"));
		}
		finally {
			onHost("node3", "nft delete table inet own");
		}
	}

	@Test
	void drainAndFailoverAvoidAHostWithoutAPath() throws IOException {
		write("1", 3, "", "");
		this.shop.deploy();
		onHost("node3", "iptables -I" + BLOCK);
		await(SECONDS).untilAsserted(() -> assertThat(problems()).contains("path-broken", "shop_default"));
		write("2", 4, "", "");
		this.shop.deploy();
		try {
			this.shop.run("nodes", "drain", "node2", "--move");
			assertThat(MoveLab.containers("node3")).isEmpty();
			assertThat(Dockermod.run(node1, "move", "shop-web-1").err())
				.contains("could only move to node3, but packets do not pass");
			assertThat(Dockermod.run(node1, "move", "shop-web-1", "node3", "--dry-run").toString())
				.contains("On node3, packets do not pass");
		}
		finally {
			this.shop.run("nodes", "undrain", "node2");
		}
		OverlayLab.docker("run -d --name spare --network shop_default -e constraint:node==~node2 "
				+ "-l dockermod.failover=on-node-failure-or-split busybox sleep 1000");
		await(SECONDS).untilAsserted(() -> assertThat(Dockermod.run(node1, "failover").out()).contains("spare"));
		breaks("kill-host", "node2");
		await(180).untilAsserted(() -> assertThat(MoveLab.containers("node1")).contains("spare"));
	}

	@Test
	void smallerMtuIsAProblemWhoseRemedyLetsLargeAnswersPass() throws IOException {
		String client = "client: {image: busybox, command: sleep 1000, stop_signal: KILL, environment: ['constraint:node==node3']}";
		write("1", 3, client, "");
		this.shop.deploy();
		// the open connections of its node would hang, too
		breaks("stop", "node3");
		onHost("node3", "ip link set eth0 mtu 1400");
		lab.run("start", "node3");
		awaitWhole();
		await(SECONDS).untilAsserted(() -> assertThat(problems()).containsOnlyOnce("path-broken")
			.contains("large answers hang in shop_default"));
		assertThat(Dockermod.run(node1, "doctor").out()).contains("bytes pass between it and node3");
		Matcher remedy = Pattern.compile("the value (\\d+) for (\\S+) in").matcher(problems());
		assertThat(remedy.find()).isTrue();
		write("1", 3, client, ", name: shop_small, driver_opts: {" + remedy.group(2) + ": " + remedy.group(1) + "}");
		this.shop.deploy();
		assertThat(done(in("node3", "shop-client-1", "timeout 30 wget -qO- db/large | wc -c"))).isEqualTo("3000000");
		await(SECONDS).untilAsserted(() -> assertThat(problems()).doesNotContain("path-broken"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "iptables -F", "nft flush ruleset" })
	void lostRulesOfDockerAreAProblemUntilItRestarts(String flush) throws IOException {
		write("1", 3, "", "");
		this.shop.deploy();
		assertThat(Dockermod.run(node1, "doctor").out()).doesNotContain("firewall");
		long daemon = lab.enginePid("node3");
		try {
			onHost("node3", flush);
			assertThat(Dockermod.run(node1, "doctor").out()).contains("On node3, a firewall or a script has removed");
			await(SECONDS).untilAsserted(() -> assertThat(problems()).contains("node3 has lost Docker's firewall rules",
					"systemctl restart docker"));
			write("2", 3, "", "");
			this.shop.deploy();
			assertThat(MoveLab.containers("node3")).isEmpty();
			assertThat(lab.enginePid("node3")).isEqualTo(daemon);
		}
		finally {
			breaks("restart-engine", "node3");
		}
	}

	@Test
	void slowHostWithAHangingNameServerKeepsItsPath() throws IOException {
		write("1", 3, "", "");
		this.shop.deploy();
		String server = Files.readAllLines(lab.folder().resolve("node3/names/process")).getFirst();
		breaks("slow", "node3", "200ms", "5%");
		Lab.execute(List.of("kill", "-STOP", server));
		await(180).during(Duration.ofSeconds(SECONDS))
			.failFast(() -> assertThat(problems()).doesNotContain("path-broken"))
			.until(() -> true);
	}

	private void write(String version, int replicas, String service, String network) throws IOException {
		this.shop.write("compose.yaml", """
				services:
				  db:
				    image: busybox
				    hostname: db
				    command: [sh, -c, "%s"]
				    stop_signal: KILL
				    healthcheck: {test: 'true', interval: 1s}
				    volumes: ["data:/data"]
				  web:
				    WEB
				    environment: [V=%s]
				    depends_on: [db]
				    deploy: {replicas: %d}
				  %s
				volumes: {data: {}}
				networks: {default: {labels: {dockermod.placement: spread}%s}}
				""".formatted(OverlayLab.SERVE, version, replicas, service, network));
	}

	private static String problems() {
		return node2.send("GET", "/cluster/problems").text();
	}

}
