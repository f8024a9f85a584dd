package com.deblox.dockermod.core.networks;

import java.time.Instant;
import java.util.TreeSet;
import java.util.stream.IntStream;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.deblox.dockermod.core.networks.NetworkLab.SLEEPER;
import static com.deblox.dockermod.core.networks.NetworkLab.done;
import static com.deblox.dockermod.core.networks.NetworkLab.idsAt;
import static com.deblox.dockermod.core.networks.NetworkLab.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A network has one id in every answer of every node, and a prune knows the containers of
 * all hosts.
 */
class NetworkIdLabTests extends LabTests {

	@BeforeEach
	@AfterEach
	void removeNetworks() {
		lab.engines().forEach((engine) -> {
			engine.removeAll();
			engine.post("/networks/prune", "");
		});
	}

	@Test
	void networkHasOneIdInEveryAnswerOfEveryNode() {
		long since = Instant.now().getEpochSecond() - 1;
		String id = done("node1", "network", "create", "shared");
		run("node3", "shared");
		for (String node : Lab.NODES) {
			assertThat(idsAt(node, "shared")).as(node).containsExactly(id);
			assertThat(done(node, "ps", "--filter", "network=" + id, "--format", "{{.Names}}")).isEqualTo(SLEEPER);
			assertThat(done(node, "network", "inspect", "-f", "{{len .Containers}} {{.Labels}}", id.substring(0, 12)))
				.isEqualTo("1 map[]");
			String until = String.valueOf(Instant.now().getEpochSecond() + 1);
			assertThat(done(node, "events", "--since", String.valueOf(since), "--until", until, "-f", "network=" + id,
					"--format", "{{.Actor.ID}}")
				.lines()).as(node).hasSizeGreaterThan(2).containsOnly(id);
		}
		assertThat(new TreeSet<>(
				Lab.NODES.stream().map((node) -> done(node, "network", "inspect", "-f", "{{.Id}}", "bridge")).toList()))
			.as("a network that every daemon has")
			.hasSize(1);
	}

	@Test
	@Tag("release-outages")
	void networkKeepsItsIdWhileNodesFailAndReturn() throws Exception {
		outage("cut", "heal", new NetworksOfCutHost());
		String id = done("node1", "network", "inspect", "-f", "{{.Id}}", "lasting");
		Lab.NODES.forEach((node) -> lab.run("kill", node));
		lab.repair();
		awaitWhole();
		for (String node : Lab.NODES) {
			assertThat(idsAt(node, "lasting")).as(node).containsExactly(id);
		}
	}

	@Test
	void pruneKeepsNetworksThatContainersOfOtherHostsUse() {
		String id = done("node1", "network", "create", "used");
		done("node1", "network", "create", "free");
		done("node1", "network", "create", "--label", "keep", "kept");
		run("node3", "used");
		assertThat(done("node1", "system", "prune", "-f", "--filter", "label!=keep")).contains("free")
			.doesNotContain("used")
			.doesNotContain("kept");
		done("node2", "stop", "-t", "0", SLEEPER);
		assertThat(done("node2", "network", "prune", "-f", "--filter", "until=24h")).isEmpty();
		assertThat(done("node2", "network", "prune", "-f")).contains("kept").doesNotContain("used");
		for (String node : Lab.NODES) {
			assertThat(done(node, "network", "ls", "--no-trunc", "-q", "-f", "type=custom")).isEqualTo(id);
		}
		done("node1", "start", SLEEPER);
	}

	@Test
	@Tag("release-variants")
	void networksOfDifferentNodesCanHaveTheSameAddresses() {
		for (String node : Lab.NODES) {
			done(node, "network", "create", "--subnet", "172.30.5.0/24", "of-" + node);
		}
		done("node1", "run", "-d", "--name", SLEEPER, "--network", "of-node3", "--ip", "172.30.5.7", "busybox", "sleep",
				"3600");
		assertThat(done("node2", "inspect", "-f", "{{.Node.Name}}", SLEEPER)).isEqualTo("node3");
	}

	@Test
	@Tag("release-variants")
	void createWhenTheDaemonHasNoAddressesLeftFindsSome() {
		LabDaemon engine = lab.engine("node1");
		IntStream.range(0, 40).forEach((i) -> engine.post("/networks/create", "{\"Name\":\"full" + i + "\"}"));
		done("node1", "network", "create", "more");
		assertThat(done("node2", "network", "inspect", "-f", "{{(index .IPAM.Config 0).Subnet}}", "more"))
			.startsWith("198.18.");
		done("node1", "run", "--rm", "--network", "more", "-e", "constraint:node==node1", "busybox", "true");
	}

}
