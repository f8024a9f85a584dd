package com.deblox.dockermod.features.names;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.LABEL;
import static com.deblox.dockermod.lab.OverlayLab.address;
import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static com.deblox.dockermod.lab.OverlayLab.in;
import static com.deblox.dockermod.lab.OverlayLab.onHost;
import static com.deblox.dockermod.lab.OverlayLab.resolve;
import static com.deblox.dockermod.lab.OverlayLab.serve;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The names of spread networks, while nodes, daemons, links and the name server fail.
 */
class NameServerLabTests extends LabTests {

	/** Has no live-restore. */
	private static final String HOST = "node3";

	/** Asks through glibc and through nginx's own resolver, until it finds a file. */
	private static final String VISITOR = """
			until [ -e /tmp/end ]; do
			  psql -h postgres -U postgres -Atc "SELECT 'db'" && wget -qO- proxy || echo failed; sleep 0.1
			done >/tmp/log 2>&1; touch /tmp/ended""";

	@TempDir
	private Path folder;

	@AfterEach
	void clear() {
		repair();
		OverlayLab.clear();
	}

	@Test
	@Tag("release-outages")
	void onlyHostOfANetworkLosesNoLookupWhileItsNodeDiesAndReturns() throws IOException {
		startSite();
		await(60).alias("a host without the network").until(() -> onHost("node2", "ss -Hulpn sport 5753").isBlank());
		MoveLab.onDaemon(HOST, "exec -d db sh -c", VISITOR);
		awaitVisits();
		breaks("kill", HOST);
		await(60).until(() -> node1.stateOf(HOST).equals("lost"));
		awaitVisits();
		repair();
		awaitVisits();
		done(in(HOST, "db", "touch /tmp/end; until [ -e /tmp/ended ]; do sleep 0.1; done"));
		assertThat(done(in(HOST, "db", "cat /tmp/log")).lines()).containsOnly("db", "web");
	}

	@Test
	@Tag("release-outages")
	void namesOutlastARestartOfTheDaemonAndAFlushedFirewallWithoutTheNode() throws IOException {
		startSite();
		breaks("kill", HOST);
		lab.run("restart-engine", HOST);
		OverlayLab.awaitPage(HOST, "db", "proxy", "web");
		onHost(HOST, "iptables -t nat -F DOCKERMOD-PREROUTING");
		OverlayLab.awaitPage(HOST, "db", "proxy", "web");
	}

	@Test
	@Tag("release-outages")
	void nodeReplacesADeadNameServerAndReportsOneThatCannotStart() throws IOException {
		docker("network create --label " + LABEL + " net");
		serve("web", HOST, "--network net");
		serve("client", HOST, "--network net --network-alias own");
		server().destroyForcibly();
		OverlayLab.awaitPage(HOST, "client", "own", "client");
		breaks("hang", HOST);
		ProcessHandle dead = server();
		dead.destroyForcibly();
		Process other = new ProcessBuilder("nsenter", "--net", "-t", Long.toString(lab.nodePid(HOST)), "perl",
				"-MIO::Socket::INET", "-e",
				"alarm 200; select undef, undef, undef, 0.1 until $port = IO::Socket::INET->new(LocalPort => 5753, Proto => 'udp'); "
						+ "$| = print \"\\n\"; sleep")
			.start();
		try {
			assertThat(other.getInputStream().read()).isEqualTo('\n');
			lab.run("resume", HOST);
			await(90).untilAsserted(() -> assertThat(problems()).contains("name-server-down", "free the port 5753"));
			await(60).untilAsserted(() -> assertThat(node1.send("GET", "/cluster/doctor").text())
				.contains("On node3, its name server does not answer"));
		}
		finally {
			other.destroyForcibly();
		}
		await(90).untilAsserted(() -> assertThat(problems()).doesNotContain("name-server-down"));
		OverlayLab.awaitPage(HOST, "client", "own", "client");
	}

	@Test
	@Tag("release-outages")
	void nameOfASilentHostNeverLeadsToTheNextNetwork() {
		docker("network create --label " + LABEL + " prod");
		docker("network create --label " + LABEL + " shared");
		serve("prod-api", "node3", "--network prod --network-alias api");
		serve("qa-api", "node2", "--network shared --network-alias api");
		serve("web", "node1", "--network prod --network shared");
		OverlayLab.awaitPage("node1", "web", "api", "prod-api");
		breaks("cut", "node3");
		await(60).until(() -> resolve("node1", "web", "prod-api").isEmpty());
		assertThat(resolve("node1", "web", "api")).isEmpty();
		assertThat(resolve("node1", "web", "api.shared")).containsExactly(address("qa-api"));
		lab.run("heal", "node3");
		OverlayLab.awaitPage("node1", "web", "api", "prod-api");
	}

	@Test
	@Tag("release-variants")
	void replicaThatWaitsForAllItsPeersBecomesHealthyAfterARestart() throws IOException {
		Path project = MoveLab.project(this.folder, "ring",
				"""
						services:
						  peer:
						    image: busybox
						    stop_signal: KILL
						    command: [sh, -c, 'rm -f /ok; until [ $$(nslookup -type=a peer | grep -c "^Address: 10") = 3 ]; do sleep 0.2; done; touch /ok; sleep 1000']
						    healthcheck: {test: test -e /ok, interval: 500ms, retries: 200}
						    scale: 3
						networks: {default: {labels: {dockermod.placement: spread}}}
						""");
		done(lab.compose("node1", project, "up", "-d", "--wait"));
		docker("restart ring-peer-2");
		await(60).until(() -> docker("inspect -f {{.State.Health.Status}} ring-peer-2").equals("healthy"));
	}

	@Test
	@Tag("release-variants")
	void containerInFourNetworksKeepsItsOwnServersAndAllNamesAfterItLeavesTheFirst() {
		List<String> networks = List.of("net-a", "net-b", "net-c", "net-d");
		for (String network : networks) {
			docker("network create --label " + LABEL + " " + network);
			serve("in-" + network, "node2", "--network " + network);
		}
		serve("app", HOST, "--dns 127.0.0.2 --dns 127.0.0.3 --network " + String.join(" --network ", networks));
		assertThat(MoveLab.inspect(HOST, "app").at("/HostConfig/Dns")).hasSize(3);
		docker("network disconnect net-a app");
		breaks("kill", HOST);
		networks.subList(1, 4)
			.forEach((network) -> OverlayLab.awaitPage(HOST, "app", "in-" + network, "in-" + network));
		await(30).until(() -> resolve(HOST, "app", "in-net-a").isEmpty());
	}

	private void startSite() throws IOException {
		MoveLab.onDaemon(HOST, "load --quiet --input", lab.standIns("nginx", "postgres"));
		Path settings = Files.writeString(this.folder.resolve("nginx.conf"), """
				user root; events {} http { access_log off; resolver 127.0.0.11 valid=1s ipv6=off;
				server { location / { set $service app; proxy_pass http://$service; } } }""");
		done(lab.docker(HOST, "network", "create", "--label", LABEL, "net"));
		serve("web", HOST, "--restart always --network name=net,alias=app");
		String run = "run -d --restart always --stop-signal KILL -e constraint:node==" + HOST + " --network net ";
		docker(run + "--name proxy -v " + settings + ":/etc/nginx/nginx.conf nginx:1.29-alpine");
		docker(run + "--name db --network-alias postgres -e POSTGRES_HOST_AUTH_METHOD=trust postgres:17-alpine");
		OverlayLab.awaitPage(HOST, "db", "proxy", "web");
		await(120).until(() -> in(HOST, "db", "pg_isready -h postgres").exit() == 0);
	}

	/** Waits for ten more rounds of the visitor. */
	private static void awaitVisits() {
		long before = in(HOST, "db", "cat /tmp/log").output().lines().count();
		await(120).until(() -> in(HOST, "db", "cat /tmp/log").output().lines().count() > before + 20);
	}

	private static ProcessHandle server() throws IOException {
		String pid = Files.readAllLines(lab.folder().resolve(HOST + "/names/process")).getFirst();
		return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
	}

	private static String problems() {
		return node1.send("GET", "/cluster/problems").text();
	}

}
