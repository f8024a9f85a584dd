package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.upgrade.UpgradeFeature.eventually;
import static com.deblox.dockermod.upgrade.UpgradeFeature.ok;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The data that nodes write for their users, during an upgrade.
 */
final class UpgradeRecords {

	private UpgradeRecords() {
	}

	/** The compose files that the web UI has stored in the cluster. */
	static final class StoredProjects implements UpgradeFeature {

		private static final String PATH = "/cluster/projects/";

		private final Map<String, LabNode> hosts = new LinkedHashMap<>();

		static ObjectNode draft(String name) {
			ObjectNode draft = Http.JSON.createObjectNode();
			draft.putObject("files")
				.put(".env", "WORD='grüße " + name + "'")
				.put("compose.yaml",
						"""
								services:
								  web: {image: busybox, command: sleep 100000, stop_signal: KILL, network_mode: none, env_file: .env}
								""");
			return draft;
		}

		@Override
		public void use(LabNode via, LabNode host, int round) {
			if (!Lab.hasLandlock()) {
				return;
			}
			String name = "stored" + round;
			assertThat(via.send("POST", PATH + name + "/up?node=" + host.name(), draft(name).toString()).text())
				.contains("{\"done\":true}");
			this.hosts.put(name, host);
			String first = this.hosts.keySet().iterator().next();
			eventually(() -> assertThat(
					ok(via.send("POST", PATH + first + "/check", draft(first).toString())).at("/services/0/action")
						.asString())
				.as("the plan for unchanged files")
				.isEqualTo("keep"));
		}

		@Override
		public void checkStored(LabNode via) {
			eventually(() -> assertThat(ok(via.send("GET", "/cluster/projects")).findValuesAsString("name"))
				.containsExactlyInAnyOrderElementsOf(this.hosts.keySet()));
			this.hosts.forEach((name,
					host) -> assertThat(ok(via.send("GET", PATH + name + "/files?node=" + host.name())).path("files"))
						.isEqualTo(draft(name).path("files")));
		}

		static void deleteAll(LabNode via) {
			for (String name : ok(via.send("GET", "/cluster/projects")).findValuesAsString("name")) {
				ok(via.send("DELETE", PATH + name + "/files"));
			}
		}

	}

	/** Each host restores the first backup and the latest one, and creates another. */
	static final class Backups implements UpgradeFeature {

		private final Path folder;

		private final List<String> volumes = new ArrayList<>();

		Backups(Path folder) {
			this.folder = folder;
		}

		@Override
		public void use(LabNode via, LabNode host, int round) throws IOException {
			if (!this.volumes.isEmpty()) {
				Stream.of(this.volumes.getFirst(), this.volumes.getLast())
					.distinct()
					.forEach((volume) -> restore(via, host, volume));
			}
			String volume = "saved" + round;
			MoveLab.onDaemon(host.name(), "volume create --label kept=yes " + volume);
			Files.writeString(MoveLab.folderOf(host.name(), volume).resolve("file"), volume);
			Answer backup = FailoverLab.await(120)
				.until(() -> via.send("POST", "/cluster/backups",
						Http.JSON.createObjectNode().put("volume", volume).toString()),
						(answer) -> answer.status() != 404);
			assertThat(backup.status()).as(backup::toString).isEqualTo(200);
			Files.write(this.folder.resolve(volume), backup.response().body());
			this.volumes.add(volume);
			remove(via, volume);
		}

		private void restore(LabNode via, LabNode host, String volume) {
			Lab.execute(List.of("curl", "-sS", "--fail-with-body", "--max-time", "120", "--noproxy", "*", "-H",
					"@" + lab.folder().resolve("header"), "-H", "Content-Type: application/x-tar", "--data-binary",
					"@" + this.folder.resolve(volume), via.uri() + "/cluster/backups/restore?node=" + host.name()));
			assertThat(MoveLab.folderOf(host.name(), volume).resolve("file")).hasContent(volume);
			assertThat(ok(via.send("GET", "/volumes/" + volume)).at("/Labels/kept").asString()).isEqualTo("yes");
			remove(via, volume);
		}

		/** The node's helper container can hold the volume for another moment. */
		private static void remove(LabNode via, String volume) {
			eventually(() -> ok(via.send("DELETE", "/volumes/" + volume)));
		}

	}

	/** A search of the audit finds each record once, with every field that it had. */
	static final class Audit implements UpgradeFeature {

		private final Path folder;

		private final Map<String, JsonNode> records = new LinkedHashMap<>();

		Audit(Path folder) {
			this.folder = folder;
		}

		@Override
		public void use(LabNode via, LabNode host, int round) {
			String name = "audited" + round;
			ok(Person.of(via, this.folder, name, "user")
				.send(host, "POST", "/volumes/create", Http.JSON.createObjectNode().put("Name", name).toString()));
			eventually(() -> assertThat(search(via, name)).hasSize(1));
			JsonNode record = search(via, name).path(0);
			assertThat(Stream.of("/askedNode", "/action", "/subjects/0/name")
				.map((field) -> record.at(field).asString("")))
				.containsExactly(host.name(), "POST /volumes/create", name);
			this.records.put(name, record);
		}

		@Override
		public void check(LabNode via) {
			this.records.forEach((name, record) -> {
				JsonNode found = search(via, name);
				assertThat(found).as(name).hasSize(1);
				assertThat(found.path(0).properties()).containsAll(record.properties());
			});
		}

		private static JsonNode search(LabNode via, String who) {
			JsonNode answer = ok(via.send("GET", "/cluster/audit?who=" + who));
			assertThat(answer.path("complete").asBoolean()).as(answer.toString()).isTrue();
			return answer.path("records");
		}

	}

	/** The grant of a domain stays on the disk of the node that stored it. */
	static final class Grants implements UpgradeFeature {

		private final Map<String, List<String>> names = new HashMap<>();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			String name = "round" + round + ".test";
			// an older node lacks the route
			if (via.send("PUT", "/cluster/domains/" + name + "/grant?owner=ada").status() == 200) {
				this.names.computeIfAbsent(via.name(), (node) -> new ArrayList<>()).add(name);
			}
		}

		@Override
		public void checkStored(LabNode via) {
			Answer stored = via.send("GET", "/cluster/domains");
			if (stored.status() == 200) {
				assertThat(stored.json().path("grants").findValuesAsString("name"))
					.containsAll(this.names.getOrDefault(via.name(), List.of()));
			}
		}

	}

	/**
	 * A secret is refused while a node is older, and else stays on the disk of the node
	 * that stored it.
	 */
	static final class ProjectSecrets implements UpgradeFeature {

		private final Map<String, List<String>> names = new HashMap<>();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			String name = "round" + round;
			if (via.send("PUT", "/cluster/secrets/" + name + "?project=vault", "{\"value\": \"a\"}").status() == 200) {
				this.names.computeIfAbsent(via.name(), (node) -> new ArrayList<>()).add(name);
			}
		}

		@Override
		public void checkStored(LabNode via) {
			// an older node lacks the route
			if (via.send("GET", "/cluster/secrets?usage=false").status() == 200) {
				this.names.getOrDefault(via.name(), List.of())
					.forEach((name) -> assertThat(
							via.send("POST", "/cluster/secrets/" + name + "/export?project=vault").text())
						.contains("YQ=="));
			}
		}

	}

	/**
	 * A connection to a branch is refused while a node is older, and else stays with its
	 * pause on the disk of the node that stored it.
	 */
	static final class FollowedBranches implements UpgradeFeature {

		private static final String PATH = "/cluster/git";

		private final Map<String, List<String>> projects = new HashMap<>();

		/** No server answers there, so nothing is deployed before the pause. */
		private final int port = TestPorts.reserve();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			// an older node lacks the route
			if (via.send("GET", PATH).status() != 200) {
				return;
			}
			String name = "followed" + round;
			String url = "https://" + via.address().replaceFirst("\\d+$", "254") + ":" + this.port + "/shop";
			Answer answer = via.send("PUT", PATH + "/" + name + "?node=" + host.name(),
					Http.JSON.createObjectNode().put("url", url).toString());
			if (answer.status() != 200) {
				assertThat(answer.text()).contains("cannot follow a branch");
				return;
			}
			ok(via.send("POST", PATH + "/" + name + "/pause"));
			this.projects.computeIfAbsent(via.name(), (node) -> new ArrayList<>()).add(name);
		}

		@Override
		public void checkStored(LabNode via) {
			Answer stored = via.send("GET", PATH);
			if (stored.status() == 200) {
				assertThat(stored.json().path("branches"))
					.allSatisfy((one) -> assertThat(one.path("summary").asString()).startsWith("paused by")
						.doesNotContain("restore"))
					.map((one) -> one.path("project").asString())
					.containsAll(this.projects.getOrDefault(via.name(), List.of()));
			}
		}

	}

	/** A registry login stays on the disk of the node that stored it. */
	static final class Logins implements UpgradeFeature {

		private final Map<String, List<String>> registries = new HashMap<>();

		@Override
		public void use(LabNode via, LabNode host, int round) {
			String registry = "round" + round + ".invalid";
			// an older node lacks the route
			if (via.send("PUT", "/cluster/registries/" + registry, "{\"auth\": \"YTpi\"}").status() == 200) {
				this.registries.computeIfAbsent(via.name(), (node) -> new ArrayList<>()).add(registry);
			}
		}

		@Override
		public void checkStored(LabNode via) {
			Answer stored = via.send("GET", "/cluster/registries");
			if (stored.status() == 200) {
				assertThat(stored.json().findValuesAsString("registry"))
					.containsAll(this.registries.getOrDefault(via.name(), List.of()));
			}
		}

	}

}
