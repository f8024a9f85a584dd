package com.deblox.dockermod.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

/**
 * A network that spans three hosts, while nodes, daemons, links and hosts fail.
 */
@Tag("long")
class OverlayFailureLabTests extends LabTests {

	@BeforeEach
	void spanHosts() {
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
	void packetsAndNamesGoOnWithoutTheNodeAndTheSettingSpreadsProjects(@TempDir Path folder) throws IOException {
		breaks("kill", "node2");
		await(30).until(() -> node1.stateOf("node2").equals("lost"));
		// longer than a silent host keeps its names
		String questions = "for i in $(seq 24); do [ $(nslookup -type=a web | grep -c '^Address: 10') = 3 ] && "
				+ "wget -qO- http://on-node3 && sleep 0.5 || exit 1; done";
		done(in("node2", "on-node2", questions));
		assertThat(resolve("node1", "on-node1", "web")).hasSize(3);
		lab.run("start", "node2", "--dockermod.placement.new-projects=spread");
		awaitWhole();
		Files.writeString(folder.resolve("compose.yaml"),
				"services: {app: {image: busybox, command: sleep 1000, stop_signal: KILL, scale: 3}}");
		done(lab.compose("node2", folder, "-p", "plain", "up", "-d"));
		assertThat(docker("inspect -f {{.Node.Name}} plain-app-1 plain-app-2 plain-app-3").lines())
			.containsExactlyInAnyOrderElementsOf(Lab.NODES);
		await(30).until(() -> resolve("node2", "on-node2", "web").size() == 3);
		lab.run("stop", "node2");
		awaitPage("node2", "on-node2", "on-node1", "on-node1");
	}

	@Test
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
	void networkComesBackAfterARebootAndARestartOfTheDaemon() {
		breaks("kill-host", "node3");
		lab.run("kill-engine", "node2");
		lab.repair();
		awaitWhole();
		awaitPage("node2", "on-node2", "on-node3", "on-node3");
		awaitPage("node3", "on-node3", "on-node1", "on-node1");
		assertThat(resolve("node1", "on-node1", "on-node3")).containsExactly(address("on-node3"));
	}

	@Test
	void doctorFindsAClosedPortAndARouteAndTheNodeRepairsItsRules() {
		assertThat(findings()).doesNotContain("overlay");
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
