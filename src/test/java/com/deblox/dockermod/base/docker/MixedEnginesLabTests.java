package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * One of three hosts still has an older Docker, as while the hosts are upgraded.
 */
@Tag("release-variants")
class MixedEnginesLabTests extends LabTests {

	@TempDir
	private Path folder;

	@BeforeAll
	static void oneHostHasOlderDocker() {
		lab.run("start-host", "node3", "--old");
	}

	@AfterAll
	static void allHostsHaveTodaysDocker() {
		lab.run("start-host", "node3");
		awaitWhole();
	}

	@Test
	void overlaysSpanAllEnginesAlsoWhenAHostJoinsLater() {
		OverlayLab.clear();
		try {
			OverlayLab.docker("network create --label " + OverlayLab.LABEL + " --ipv6 front");
			OverlayLab.docker("network create --label " + OverlayLab.LABEL + " --internal back");
			OverlayLab.serve("proxy", "node1", "--network front");
			OverlayLab.serve("db", "node2", "--network back --network-alias store");
			OverlayLab.serve("old", "node3", "--network name=front,alias=app --network name=back,alias=app");
			OverlayLab.awaitPage("node1", "proxy", "app", "old");
			OverlayLab.awaitPage("node2", "db", "app", "old");
			OverlayLab.awaitPage("node3", "old", "store", "db");
			OverlayLab.awaitPage("node3", "old", "proxy", "proxy");
			// its host name needs a mask, for which the node connects it again
			OverlayLab.serve("masked", "node3", "--network front --network-alias second -h shared");
			OverlayLab.awaitPage("node1", "proxy", "second", "shared");
		}
		finally {
			OverlayLab.clear();
		}
	}

	@Test
	void projectThatCanReachTheOlderEngineGetsCopiesOrARefusalThatNamesIt() {
		assumeTrue(Lab.hasLandlock());
		String path = "/cluster/projects/copied/";
		UnaryOperator<String> up = (tmpfs) -> {
			ObjectNode draft = Http.JSON.createObjectNode();
			draft.putObject("files")
				.put("word.txt", "one")
				.put("compose.yaml",
						"""
								services:
								  web: {image: busybox, command: sleep 1000, stop_signal: KILL, healthcheck: {test: "true", interval: 200ms},
								        environment: ["%s"], secrets: [word], tmpfs: [%s]}
								secrets: {word: {file: word.txt}}
								"""
							.formatted(FailoverLab.SIMPLE, tmpfs));
			return node1.send("POST", path + "up?node=node2", draft.toString()).text();
		};
		try {
			await(30).untilAsserted(() -> assertThat(node2.stateOf("node3")).isEqualTo("up"));
			assertThat(up.apply("/run")).contains("node3 has a Docker before version 26",
					"would hide /run/secrets/word");
			assertThat(up.apply("/tmp")).contains("{\"done\":true}");
			assertThat(lab.docker("node1", "exec", "copied-web-1", "cat", "/run/secrets/word").output())
				.contains("one");
		}
		finally {
			node1.send("DELETE", path + "files?node=node2");
			FailoverLab.clear();
		}
	}

	@Test
	void textThatTheOlderEngineStoresAsAnAddressIsRefusedAndMakesNoRule() {
		try {
			OverlayLab.docker("network create --label " + OverlayLab.LABEL + " --subnet 10.51.0.0/24 net");
			OverlayLab.docker("create --network net -e constraint:node==node1 busybox");
			OverlayLab.docker("create --network net -e constraint:node==node3 busybox");
			for (String text : List.of("10.51.0.99 -m comment --comment marker", "300.1.1.1")) {
				String id = OverlayLab.docker("create -e constraint:node==node3 busybox");
				String endpoint = "{\"IPAMConfig\":{\"IPv4Address\":\"" + text + "\"}}";
				String connect = "{\"Container\":\"" + id + "\",\"EndpointConfig\":" + endpoint + "}";
				assertThat(node1.send("POST", "/networks/net/connect", connect).status()).isEqualTo(400);
				assertThat(node1.send("POST", "/containers/create", """
						{"Image":"busybox","Env":["constraint:node==node3"],"HostConfig":{"NetworkMode":"net"},
						"NetworkingConfig":{"EndpointsConfig":{"net":%s}}}""".formatted(endpoint)).status())
					.isEqualTo(400);
				assertThat(lab.engine("node3").post("/networks/net/connect", connect).status()).isEqualTo(200);
			}
			// the removal of an overlay makes the node read all containers again
			OverlayLab.docker("network create --label " + OverlayLab.LABEL + " other");
			OverlayLab.docker("rm " + OverlayLab.docker("create --network other -e constraint:node==node3 busybox"));
			OverlayLab.docker("network rm other");
			OverlayLab.docker("network create --label " + OverlayLab.LABEL + " --subnet 10.52.0.0/24 later");
			OverlayLab.docker("create --network later -e constraint:node==node3 busybox");
			OverlayLab.serve("fixed", "node3", "--network net --ip 10.51.0.100");
			OverlayLab.serve("client", "node1", "--network net");
			OverlayLab.awaitPage("node1", "client", "fixed", "fixed");
			OverlayLab.awaitPage("node3", "fixed", "client", "client");
			await(30).untilAsserted(
					() -> assertThat(OverlayLab.remains("node3")).contains("-s 10.52.0.0/24").doesNotContain("marker"));
		}
		finally {
			OverlayLab.clear();
		}
	}

	@Test
	void containerMovesBetweenTheEngines() {
		MoveLab.checkThereAndBack("node3");
	}

	/** Docker 20.10 drops without a word what it does not know. */
	@Test
	void moveThatWouldLoseASettingIsRefusedWhileTheContainerRuns() {
		try {
			OverlayLab.docker("run -d --name web -e constraint:node==~node1 --annotation note=kept --stop-signal KILL "
					+ MoveLab.HEALTHY + " busybox sleep 1000");
			JsonNode started = MoveLab.inspect("node1", "web").at("/State/StartedAt");
			ObjectNode order = MoveLab.order("container", "web", "node3");
			assertThat(MoveLab.end(node2, MoveLab.begin(node2, order)).toString()).contains("undone",
					"would differ from web in Annotations.");
			assertThat(MoveLab.inspect("node1", "web").at("/State/StartedAt")).isEqualTo(started);
			MoveLab.checkOnlyOn("node1", List.of("web"), List.of());
			assertThat(MoveLab.move(node2, order.put("acceptDifferences", true)).path("warnings").toString())
				.contains("web differs from the old container in Annotations.");
			assertThat(node1.action("update-container", "id", "web", "env", Map.of("A", "1"))
				.json()
				.path("statusCode")
				.asInt()).isEqualTo(201);
		}
		finally {
			MoveLab.clear();
		}
	}

	@Test
	void moveWhenTheEngineLacksAKindOfMountIsRefusedAtOnce() {
		try {
			OverlayLab.docker(
					"create --name web -e constraint:node==~node1 --mount src=files,dst=/data,volume-subpath=part,volume-nocopy busybox");
			assertThat(MoveLab.ask(node2, MoveLab.order("container", "web", "node3")).text())
				.contains("node3 cannot mount a part of a volume, as web needs at /data");
		}
		finally {
			MoveLab.clear();
		}
	}

	@Test
	void failoverThatLosesASettingNamesIt() {
		try {
			OverlayLab.docker("run -d --name job -e " + FailoverLab.SIMPLE
					+ " -e constraint:node!=node1 -e constraint:node==~node2"
					+ " --annotation note=kept --stop-signal KILL busybox sleep 1000");
			breaks("kill-host", "node2");
			FailoverLab.await(120)
				.untilAsserted(() -> assertThat(node1.send("GET", "/cluster/restarts").text())
					.contains("The Docker engine of node3 has dropped its Annotations\""));
			assertThat(MoveLab.inspect("node3", "job").at("/State/Running").asBoolean()).isTrue();
		}
		finally {
			lab.run("start-host", "node2");
			awaitWhole();
			FailoverLab.clear();
		}
	}

	@Test
	void containersOfAllEnginesAreServedByEveryNode() {
		for (String asked : Lab.NODES) {
			for (String on : Lab.NODES) {
				done(lab.docker(asked, "run", "-d", "--name", asked + "-" + on, "--stop-signal", "KILL", "-e",
						"constraint:node==" + on, "busybox", "sleep", "1000"));
			}
		}
		Set<String> names = Lab.NODES.stream()
			.flatMap((asked) -> Lab.NODES.stream().map((on) -> asked + "-" + on))
			.collect(Collectors.toSet());
		for (String asked : Lab.NODES) {
			assertThat(done(lab.docker(asked, "ps", "--format", "{{.Names}}")).lines())
				.containsExactlyInAnyOrderElementsOf(names);
			for (String on : Lab.NODES) {
				String name = asked + "-" + on;
				assertThat(done(lab.docker(asked, "inspect", "-f", "{{.Node.Name}} {{.State.Running}}", name)))
					.isEqualTo(on + " true\n");
				assertThat(done(lab.docker(asked, "exec", name, "hostname")).strip())
					.isEqualTo(done(lab.docker(asked, "inspect", "-f", "{{.Config.Hostname}}", name)).strip());
			}
		}
	}

	@Test
	void composeUpWhenRepeatedThroughEveryNodeChangesNothing() throws IOException {
		for (String first : List.of("node1", "node3")) {
			Path project = Files.createDirectory(this.folder.resolve("from-" + first));
			Files.writeString(project.resolve("compose.yaml"), """
					services:
					  store: {image: busybox, command: sleep 1000, stop_signal: KILL, volumes: ["data:/data"]}
					  web: {image: busybox, command: sleep 1000, stop_signal: KILL, depends_on: [store]}
					volumes: {data: {}}
					""");
			try {
				done(lab.compose(first, project, "up", "-d"));
				Set<String> made = idsOfEngines();
				assertThat(made).hasSize(2);
				for (String node : Lab.NODES) {
					done(lab.compose(node, project, "up", "-d"));
					assertThat(idsOfEngines()).as("after up through " + node).isEqualTo(made);
				}
				assertThat(done(lab.compose("node2", project, "exec", "-T", "web", "ping", "-c1", "store")))
					.contains("1 packets received");
			}
			finally {
				done(lab.compose(first, project, "down", "-v"));
			}
		}
	}

	@Test
	void enginesHaveTwoVersionsAndNodesOfferTheNewerOne() {
		String newer = lab.engine("node1").apiVersion();
		assertThat(lab.engine("node3").apiVersion()).isNotEqualTo(newer);
		for (String node : Lab.NODES) {
			assertThat(done(lab.docker(node, "version", "-f", "{{.Server.APIVersion}}")).strip()).isEqualTo(newer);
		}
	}

	@Test
	void containerWithTwoNetworksOnTheOlderEngineHasBoth() throws IOException {
		Files.writeString(this.folder.resolve("compose.yaml"), """
				services:
				  web: {image: busybox, command: sleep 1000, stop_signal: KILL, networks: [front, back]}
				networks: {front: {}, back: {}}
				""");
		try {
			done(lab.compose("node3", this.folder, "up", "-d"));
			assertThat(done(lab.compose("node1", this.folder, "exec", "-T", "web", "ip", "link"))).contains("eth0",
					"eth1");
		}
		finally {
			done(lab.compose("node3", this.folder, "down"));
		}
	}

	@Test
	void volumePruneKeepsTheVolumesWithANameOnEachEngine() {
		for (String node : Lab.NODES) {
			done(lab.docker(node, "volume", "create", "kept-" + node));
		}
		String unnamed = done(lab.docker("node3", "volume", "create")).strip();
		try {
			assertThat(done(lab.docker("node1", "volume", "prune", "-f"))).contains(unnamed).doesNotContain("kept-");
		}
		finally {
			done(lab.docker("node1", "volume", "prune", "-af"));
		}
		assertThat(done(lab.docker("node1", "volume", "ls", "-q"))).doesNotContain("kept-");
	}

	private static String done(Docker docker) {
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output();
	}

}
