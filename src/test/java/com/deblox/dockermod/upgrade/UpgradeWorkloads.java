package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static com.deblox.dockermod.upgrade.UpgradeFeature.eventually;
import static com.deblox.dockermod.upgrade.UpgradeFeature.ok;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The features that run containers, during an upgrade.
 */
final class UpgradeWorkloads {

	private UpgradeWorkloads() {
	}

	/**
	 * Starts a container with a script, and returns its id. No option may contain a
	 * space.
	 */
	static String run(LabNode via, String name, String options, String script) {
		List<String> words = new ArrayList<>(List
			.of(("run -d --stop-signal KILL --name " + name + " " + options + " busybox sh -c").split(" ", -1)));
		words.add(script);
		done(lab.docker(via.name(), words.toArray(String[]::new)));
		return inspect(via, name).path("Id").asString();
	}

	static JsonNode inspect(LabNode via, String name) {
		return ok(via.send("GET", "/containers/" + name + "/json"));
	}

	/** Returns a text that changes if a container stops, restarts or is replaced. */
	static String life(JsonNode container) {
		return container.path("Id") + " " + container.at("/State/Status") + " " + container.at("/State/StartedAt");
	}

	/** Plain containers never stop, and every node finds them and their logs. */
	static final class Containers implements UpgradeFeature {

		private final Map<String, String> lives = new LinkedHashMap<>();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			String name = "plain" + round;
			String id = run(via, name, "--network none -e constraint:node==" + host.name(),
					"echo I am " + name + "; " + MoveLab.IDLE);
			assertThat(lab.engine(host.name()).ids()).contains(id);
			assertThat(Docker.run(lab.socket(via.name()), "input", "exec", "-i", name, "cat"))
				.isEqualTo(new Docker(0, "input"));
			this.lives.put(name, life(inspect(host, name)));
			for (String taken : this.lives.keySet()) {
				Answer twin = MoveLab.post(via, "/containers/create?name=" + taken,
						Http.JSON.createObjectNode().put("Image", "busybox"));
				assertThat(twin.status()).as(twin.toString()).isEqualTo(409);
			}
		}

		@Override
		public void check(LabNode via) {
			this.lives.forEach((name, life) -> {
				assertThat(life(inspect(via, name))).as(name).isEqualTo(life);
				assertThat(via.send("GET", "/containers/" + name + "/logs?stdout=1").text()).contains("I am " + name);
			});
			eventually(() -> assertThat(ok(via.send("GET", "/cluster/containers")).findValuesAsString("name"))
				.containsAll(this.lives.keySet()));
		}

	}

	/** Compose recognizes a user's project through each build, and scales it. */
	static final class Project implements UpgradeFeature {

		private static final String SHOP = """
				services:
				  web: {image: busybox, command: sleep 100000, stop_signal: KILL, volumes: ["data:/data"]}
				volumes:
				  data:
				""";

		private final Person owner;

		private final Path file;

		private final Map<String, String> lives = new LinkedHashMap<>();

		Project(Path folder) throws IOException {
			this.owner = Person.of(LabTests.node1, folder, "shopkeeper", "user");
			this.file = MoveLab.project(folder, "shop", SHOP).resolve("compose.yaml");
		}

		@Override
		public void use(LabNode via, LabNode host, int round) {
			int size = this.lives.size() + 1;
			String name = "shop-web-" + size;
			done(this.owner.docker(via, "compose", "-f", this.file.toString(), "up", "-d", "--scale", "web=" + size));
			assertThat(done(this.owner.docker(host, "exec", name, "sh", "-c", "hostname >>/data/list; cat /data/list")))
				.as("the common volume")
				.hasLineCount(size);
			this.lives.put(name, life(inspect(via, name)));
		}

		@Override
		public void check(LabNode via) {
			this.lives.forEach((name, life) -> assertThat(life(inspect(via, name))).as(name).isEqualTo(life));
			eventually(() -> assertThat(ok(this.owner.send(via, "GET", "/containers/json?all=1", null)))
				.as("the owner's containers")
				.hasSize(this.lives.size()));
			ok(this.owner.send(via, "GET", "/volumes/shop_data", null));
			ok(this.owner.send(via, "GET", "/networks/shop_default", null));
		}

	}

	/** One container moves from host to host with its volume, and each one updates it. */
	static final class MovesAndUpdates implements UpgradeFeature {

		private static final String NAME = "traveller";

		private final List<String> rounds = new ArrayList<>();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			if (this.rounds.isEmpty()) {
				MoveLab.run(host.name(), NAME, "-v diary:/data --health-cmd true --health-interval 2s", MoveLab.IDLE);
			}
			else {
				assertThat(MoveLab.move(via, MoveLab.order("container", NAME, host.name())).path("warnings")).isEmpty();
			}
			ok(via.action("update-container", "id", NAME, "env", Map.of("ROUND", "round" + round)));
			assertThat(MoveLab.hostOf(NAME)).isEqualTo(host.name());
			done(lab.docker(via.name(), "exec", NAME, "sh", "-c", "echo $ROUND >>/data/rounds"));
			this.rounds.add("round" + round);
		}

		@Override
		public void check(LabNode via) {
			assertThat(inspect(via, NAME).at("/State/Status").asString()).isEqualTo("running");
			assertThat(
					via.send("GET", "/cluster/files/content?container=" + NAME + "&path=/data/rounds").text().lines())
				.containsExactlyElementsOf(this.rounds);
			assertThat(ok(via.send("GET", "/cluster/moves")).path("complete").asBoolean()).isTrue();
		}

	}

	/**
	 * The containers of an overlay reach each other by name, and no node takes a chosen
	 * address for a fixed one, or a path for broken.
	 */
	static final class Overlay implements UpgradeFeature {

		private final List<String> servers = new ArrayList<>();

		private final Map<LabNode, String> clients = new HashMap<>();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			if (this.servers.isEmpty()) {
				done(lab.docker(via.name(), "network", "create", "--label", OverlayLab.LABEL, "wide"));
			}
			String name = "server" + round;
			run(via, name, "--network wide -h " + name + " -e constraint:node==" + host.name(), OverlayLab.SERVE);
			assertThat(inspect(via, name).findValuesAsString("IPv4Address")).as("fixed addresses").isEmpty();
			this.servers.add(name);
			this.clients.putIfAbsent(host, name);
		}

		@Override
		public void check(LabNode via) {
			ok(via.send("GET", "/networks/wide"));
			assertThat(ok(via.send("GET", "/cluster/problems")).findValuesAsString("kind"))
				.doesNotContain("path-broken");
			String client = this.clients.get(via);
			if (client != null) {
				String line = "for name in " + String.join(" ", this.servers)
						+ "; do timeout 3 wget -qO- http://$name; done";
				eventually(() -> assertThat(OverlayLab.in(via.name(), client, line).output().lines())
					.containsExactlyElementsOf(this.servers));
			}
		}

	}

	/** Containers of both failover policies stay on their host until it is lost. */
	static final class Failover implements UpgradeFeature {

		/** Constraints leave the containers no other host to fail over to. */
		private static final LabNode SPARE = LabTests.node1;

		private final Map<String, LabNode> hosts = new LinkedHashMap<>();

		private final Map<String, String> ids = new HashMap<>();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			if (host.equals(SPARE)) {
				return;
			}
			for (String policy : List.of(FailoverLab.SIMPLE, FailoverLab.STRONG)) {
				String name = policy.replace("reschedule:", round + ".");
				String third = host.equals(LabTests.node2) ? "node3" : "node2";
				this.ids.put(name,
						run(via, name,
								"--network none -l made=" + name + " -e " + policy + " -e "
										+ FailoverLab.prefer(host.name()) + " -e constraint:node!=" + third,
								MoveLab.IDLE));
				this.hosts.put(name, host);
			}
		}

		/** Waits until node1 runs the containers of a lost host. */
		void awaitLeft(LabNode lost) {
			assertThat(this.hosts).containsValue(lost);
			for (String name : List.copyOf(this.hosts.keySet())) {
				if (this.hosts.replace(name, lost, SPARE)) {
					FailoverLab.await(180)
						.untilAsserted(() -> assertThat(
								MoveLab.inspect(SPARE.name(), name).at("/State/Running").asBoolean(false))
							.as(() -> name + " runs: " + SPARE.send("GET", "/cluster/restarts"))
							.isTrue());
					JsonNode copy = MoveLab.inspect(SPARE.name(), name);
					assertThat(copy.at("/Config/Labels/made").asString()).isEqualTo(name);
					this.ids.put(name, copy.path("Id").asString());
				}
			}
			checkStored(SPARE);
		}

		/** Tells whether the guard has interrupted a container, if called twice. */
		List<String> lives() {
			return this.hosts.keySet().stream().map((name) -> life(inspect(SPARE, name))).toList();
		}

		@Override
		public void check(LabNode via) {
			checkStored(via);
			eventually(() -> {
				List<String> here = MoveLab.containers(via.name());
				this.hosts.forEach((name, host) -> {
					assertThat(here.contains(name)).as(name + " is on " + via.name()).isEqualTo(host.equals(via));
					assertThat(life(inspect(via, name))).as(name).contains(this.ids.get(name), "running");
				});
			});
		}

		@Override
		public void checkStored(LabNode via) {
			List<String> expected = new ArrayList<>();
			this.hosts.forEach((name, host) -> expected
				.add(String.join(" ", name, name.substring(name.indexOf('.') + 1), host.name(), this.ids.get(name))));
			eventually(() -> assertThat(ok(via.send("GET", "/cluster/restarts")).path("containers"))
				.map((row) -> String.join(" ",
						Stream.of("name", "policy", "dockerInstance", "containerId")
							.map((field) -> row.path(field).asString(""))
							.toList()))
				.containsExactlyInAnyOrderElementsOf(expected));
		}

	}

}
