package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.lab.OverlayLab.LABEL;
import static com.deblox.dockermod.lab.OverlayLab.address;
import static com.deblox.dockermod.lab.OverlayLab.awaitPage;
import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static com.deblox.dockermod.lab.OverlayLab.in;
import static com.deblox.dockermod.lab.OverlayLab.onHost;
import static com.deblox.dockermod.lab.OverlayLab.resolve;
import static com.deblox.dockermod.lab.OverlayLab.serve;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A network that spans three hosts, while nodes, daemons, links and hosts fail.
 */
class OverlayFailureLabTests extends LabTests {

	@BeforeEach
	void spanHosts() {
		OverlayLab.clear();
		docker("network create --label " + LABEL + " net");
		Lab.NODES.forEach((node) -> serve("on-" + node, node, "--network net --network-alias web --restart always"));
		awaitPage("node1", "on-node1", "on-node2", "on-node2");
	}

	@AfterEach
	void clear() {
		repair();
		OverlayLab.clear();
	}

	@Test
	@Tag("release-outages")
	void packetsAndNamesGoOnWithoutTheNodeAndTheSettingSpreadsProjects(@TempDir Path folder) throws IOException {
		await(30).until(() -> resolve("node2", "on-node2", "web").size() == 3);
		awaitPage("node2", "on-node2", "on-node3", "on-node3");
		breaks("hang", "node2");
		await(30).until(() -> resolve("node2", "on-node2", "web").size() == 3);
		breaks("kill", "node2");
		await(30).until(() -> node1.stateOf("node2").equals("lost"));
		// longer than a silent host keeps its names
		String questions = "for i in $(seq 24); do [ $(nslookup -type=a web | grep -c '^Address: 10') = 3 ] && "
				+ "wget -qO- http://on-node3 && sleep 0.5 || exit 1; done";
		done(in("node2", "on-node2", questions));
		assertThat(resolve("node1", "on-node1", "web")).hasSize(3);
		// only a neighbour knows of this container
		serve("late", "node3", "--network net");
		awaitPage("node2", "on-node2", "late", "late");
		lab.run("start", "node2", "--dockermod.placement.new-projects=spread");
		awaitWhole();
		Files.writeString(folder.resolve("compose.yaml"),
				"services: {app: {image: busybox, command: sleep 1000, stop_signal: KILL, scale: 3}}");
		done(lab.compose("node2", folder, "-p", "unlabelled", "up", "-d"));
		assertThat(docker("inspect -f {{.Node.Name}} unlabelled-app-1 unlabelled-app-2 unlabelled-app-3").lines())
			.containsExactlyInAnyOrderElementsOf(Lab.NODES);
		await(30).until(() -> resolve("node2", "on-node2", "web").size() == 3);
		lab.run("stop", "node2");
		awaitPage("node2", "on-node2", "on-node1", "on-node1");
	}

	@Test
	@Tag("release-outages")
	void namesOfAHostThatIsCutOffGoAndComeBackRight() {
		breaks("cut", "node3");
		await(30).until(() -> resolve("node1", "on-node1", "web").size() == 2
				&& resolve("node3", "on-node3", "web").size() == 1);
		done(Docker.run(lab.engineSocket("node3"), null, "rename", "on-node3", "renamed"));
		lab.run("heal", "node3");
		awaitPage("node1", "on-node1", "renamed", "on-node3");
		await(30).until(() -> resolve("node3", "renamed", "web").size() == 3);
	}

	@Test
	@Tag("release-outages")
	void networkComesBackAfterARebootAndARestartOfTheDaemon() throws IOException {
		breaks("kill-host", "node3");
		// without live-restore, a daemon takes its containers along
		Path settings = lab.folder().resolve("node2/daemon.json");
		Files.writeString(settings,
				Files.readString(settings).replace("\"live-restore\": true", "\"live-restore\": false"));
		String daemon = Long.toString(lab.enginePid("node2"));
		Lab.execute(List.of("kill", "-HUP", daemon));
		await(30).until(() -> !lab.engine("node2").get("/info").json().path("LiveRestoreEnabled").asBoolean());
		Lab.execute(List.of("kill", "-TERM", daemon));
		await(60).until(() -> resolve("node1", "on-node1", "web").size() == 1);
		await(60).until(() -> !Files.exists(Path.of("/proc", daemon, "fd", "1")));
		lab.repair();
		awaitWhole();
		awaitPage("node2", "on-node2", "on-node3", "on-node3");
		awaitPage("node3", "on-node3", "on-node1", "on-node1");
		assertThat(resolve("node1", "on-node1", "on-node3")).containsExactly(address("on-node3"));
	}

	@Test
	void strangersCannotSendPacketsIntoTheNetwork() {
		String number = docker("network inspect -f {{.Id}} net").substring(0, 6);
		// VXLAN, and a frame of an unknown type for everybody
		String packet = "08000000" + number + "00" + "ffffffffffff" + "02aabbccddee" + "88b5" + "00".repeat(46);
		String send = "perl -MSocket -e 'socket S, PF_INET, SOCK_DGRAM, 0; setsockopt S, SOL_SOCKET, SO_BROADCAST, 1; "
				+ "for $to (@ARGV) { send S, pack(\"H*\", \"" + packet + "\"), 0, pack_sockaddr_in($_, inet_aton $to) "
				+ "for 5703, 5704 }' " + node2.address() + " " + node2.address().replaceFirst("\\d+$", "255");
		String drops = "iptables-save -c -t mangle | grep DROP | grep -o '^.[0-9]*' | tr -d [ | awk '{ n += $1 } END { print n }'";
		// each repair of the rules sets their counters to 0
		await(30).until(() -> Lab.execute(List.of("bash", "-c", send)).isEmpty()
				&& Integer.parseInt(onHost("node2", drops)) >= 4);
		assertThat(onHost("node2", "bridge fdb show")).doesNotContain("02:aa:bb:cc:dd:ee");
		await(30).until(() -> {
			onHost("node2", "iptables -t mangle -F");
			Lab.execute(List.of("bash", "-c", send));
			return onHost("node2", "bridge fdb show").contains("02:aa:bb:cc:dd:ee");
		});
	}

	@Test
	@Tag("release-variants")
	void hostThatGotTheSliceOfAnotherStaysOutside() {
		docker("network create --label " + LABEL + " copied");
		// directly at the daemon
		ObjectNode copy = ((ObjectNode) lab.engine("node1").get("/networks/copied").json()).retain("Name", "Labels",
				"IPAM");
		assertThat(lab.engine("node3").post("/networks/create", copy.toString()).status()).isEqualTo(201);
		// the node reads its networks, as for each new overlay
		done(lab.docker("node3", "network", "create", "--label", LABEL, "next"));
		await(30).untilAsserted(() -> assertThat(findings())
			.contains("On node3, the network copied has the addresses of another host"));
		assertThat(OverlayLab.tried("create --network copied -e constraint:node==node3 busybox").output())
			.contains("it has another network of this name");
	}

	@Test
	@Tag("release-variants")
	void doctorFindsAClosedPortAndARouteAndTheNodeRepairsItsRules() {
		await(30).untilAsserted(() -> assertThat(findings()).doesNotContain("overlay"));
		String subnet = docker("network inspect -f {{range.IPAM.Config}}{{.Subnet}}{{end}} net");
		String block = " INPUT -p udp --dport 5702:5703 -j DROP";
		String route = " " + subnet.replace("/20", "/30") + " dev eth0";
		try {
			onHost("node2", "iptables -A" + block);
			onHost("node3", "ip route add" + route);
			await(60).untilAsserted(
					() -> assertThat(findings()).contains("On node1, packets do not pass between it and node2",
							"through the firewalls of both hosts", "On node3, a route or network of this host"));
		}
		finally {
			onHost("node2", "iptables -D" + block);
			onHost("node3", "ip route del" + route);
		}
		onHost("node2", "iptables -t mangle -F; ip link delete $(grep -Eo 'dmv[0-9a-f]+' /proc/net/dev)");
		awaitPage("node1", "on-node1", "on-node2", "on-node2");
		assertThat(onHost("node2", "iptables -t mangle -S PREROUTING")).containsOnlyOnce("DOCKERMOD");
	}

	private static String findings() {
		return node1.send("GET", "/cluster/doctor").json().path("findings").toString();
	}

}
