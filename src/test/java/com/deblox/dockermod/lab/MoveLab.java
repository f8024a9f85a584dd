package com.deblox.dockermod.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Http.Answer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Moves on the hosts of the lab, and what the daemons have afterwards.
 */
public final class MoveLab {

	/** Stops at once. */
	public static final String IDLE = "trap 'exit 0' TERM; sleep 100000 & wait";

	/** With these options of docker run, a move need not wait ten seconds. */
	public static final String HEALTHY = "--health-cmd true --health-interval 500ms";

	private static final String OLD = ".dockermod-old-";

	private static final Lab lab = LabTests.lab;

	private MoveLab() {
	}

	/** Returns the request for a move. Its kind is project, container or volume. */
	public static ObjectNode order(String kind, String name, String to) {
		return Http.JSON.createObjectNode().put(kind, name).put("to", to);
	}

	public static Answer ask(LabNode node, JsonNode order) {
		return post(node, "/cluster/moves", order);
	}

	public static Answer post(LabNode node, String path, JsonNode body) {
		return Http.send("POST", node.uri() + path, body.toString(), "Authorization", "Bearer " + node.token(),
				"Content-Type", "application/json");
	}

	/** Starts a move, and returns its id. */
	public static String begin(LabNode node, JsonNode order) {
		Answer answer = ask(node, order);
		assertThat(answer.status()).as(answer.toString()).isEqualTo(202);
		return answer.json().path("id").asString();
	}

	public static JsonNode status(LabNode node, String id) {
		return node.send("GET", "/cluster/moves")
			.json()
			.path("moves")
			.valueStream()
			.filter((move) -> move.path("id").asString("").equals(id))
			.findFirst()
			.orElse(MissingNode.getInstance());
	}

	/** Waits until a move has finished or is rolled back, and returns its status. */
	public static JsonNode end(LabNode node, String id) {
		return LabTests.await(120)
			.until(() -> status(node, id), (status) -> !status.path("state").asString("running").equals("running"));
	}

	/** Moves something, and checks that it has arrived. */
	public static JsonNode move(LabNode node, JsonNode order) {
		JsonNode status = end(node, begin(node, order));
		assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("moved");
		return status;
	}

	/** Moves a container with a volume and a changed file to a host, and back. */
	public static void checkThereAndBack(String host) {
		clear();
		try {
			run("node1", "web", "-v files:/data " + HEALTHY, IDLE);
			onDaemon("node1", "exec web sh -c", "echo kept >/data/file; echo changed >/file");
			for (String to : List.of(host, "node1")) {
				assertThat(move(LabTests.node2, order("container", "web", to)).path("warnings")).isEmpty();
				checkOnlyOn(to, List.of("web"), List.of("files"));
				assertThat(onDaemon(to, "exec web cat /data/file /file").lines()).containsExactly("kept", "changed");
			}
		}
		finally {
			// an older daemon refuses the prune
			LabTests.node1.send("POST", "/cluster/moves/clean?name=web");
			clear();
		}
	}

	/** Runs the docker command directly at a daemon. No argument may contain a space. */
	public static String onDaemon(String host, String words, String... more) {
		return OverlayLab.done(Docker.run(lab.engineSocket(host), null,
				Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more)).toArray(String[]::new)));
	}

	/**
	 * Starts a container with a script at a daemon, and waits until the daemon runs it.
	 */
	public static void run(String host, String name, String options, String script) {
		onDaemon(host, "run -d --name " + name + " " + options + " busybox sh -c", script);
		lab.nodes()
			.forEach((node) -> LabTests.await(30)
				.until(() -> node.send("GET", "/containers/" + name + "/json").status() == 200));
	}

	/** Writes the compose file of a project, and returns its folder. */
	public static Path project(Path parent, String name, String compose) throws IOException {
		Path folder = Files.createDirectories(parent.resolve(name));
		Files.writeString(folder.resolve("compose.yaml"), compose);
		return folder;
	}

	/** Returns the only host that has a container. */
	public static String hostOf(String container) {
		List<String> hosts = Lab.NODES.stream().filter((host) -> containers(host).contains(container)).toList();
		assertThat(hosts).as("the hosts of " + container).hasSize(1);
		return hosts.getFirst();
	}

	public static String after(String host) {
		return Lab.NODES.get((Lab.NODES.indexOf(host) + 1) % Lab.NODES.size());
	}

	public static JsonNode inspect(String host, String container) {
		return lab.engine(host).get("/containers/" + container + "/json").json();
	}

	public static List<String> containers(String host) {
		return lab.engine(host)
			.get("/containers/json?all=1")
			.json()
			.valueStream()
			.map((container) -> container.at("/Names/0").asString("/").substring(1))
			.toList();
	}

	/** The volumes of a daemon, without those that wait for a clean. */
	public static List<String> volumes(String host) {
		return allVolumes(host).filter((name) -> !name.contains(OLD)).toList();
	}

	public static List<String> oldVolumes(String host) {
		return allVolumes(host).filter((name) -> name.contains(OLD)).toList();
	}

	private static Stream<String> allVolumes(String host) {
		return lab.engine(host)
			.get("/volumes")
			.json()
			.path("Volumes")
			.valueStream()
			.map((volume) -> volume.path("Name").asString());
	}

	/** The folder of a volume on this machine. */
	public static Path folderOf(String host, String volume) {
		Answer answer = lab.engine(host).get("/volumes/" + volume);
		assertThat(answer.status()).as(host + ": " + answer).isEqualTo(200);
		return Path.of(answer.json().path("Mountpoint").asString());
	}

	/**
	 * Checks that one host has exactly these containers and volumes, and the others none.
	 */
	public static void checkOnlyOn(String home, List<String> containers, List<String> volumes) {
		for (String host : Lab.NODES) {
			assertThat(containers(host)).as("the containers of " + host)
				.containsExactlyInAnyOrderElementsOf(host.equals(home) ? containers : List.of());
			assertThat(volumes(host)).as("the volumes of " + host)
				.containsExactlyInAnyOrderElementsOf(host.equals(home) ? volumes : List.of());
		}
	}

	/** Lets the moves of a failed test end, and removes everything. */
	public static void clear() {
		try {
			LabTests.await(60)
				.until(() -> LabTests.node1.send("GET", "/cluster/moves")
					.json()
					.path("moves")
					.valueStream()
					.noneMatch((move) -> move.path("state").asString("").equals("running")));
		}
		finally {
			LabTests.removeContainers();
			lab.engines().forEach(LabDaemon::clear);
			removeTools();
		}
		LabTests.forgetMounts();
	}

	/**
	 * Gives up the projects that the cluster misses. It takes some seconds to notice a
	 * removal, and an earlier test can have replaced the host's disk sooner.
	 */
	public static void forgetLostProjects() {
		Pattern.compile("'dockermod (backups create --forget [^']+)'")
			.matcher(LabTests.node1.send("GET", "/cluster/backups").text())
			.results()
			.map((advice) -> Dockermod.run(LabTests.node1, advice.group(1).split(" ", -1)))
			.forEach((command) -> assertThat(command.status()).as(command.toString()).isZero());
	}

	/** A node would remove its helper image a minute later, during another test. */
	public static void removeTools() {
		Lab.NODES.forEach((host) -> onDaemon(host, "image prune --force --filter label=dockermod.helper"));
	}

	/** Runs a script whose commands use the first node, and a repository in a folder. */
	public static String withRepository(Path folder, String script) {
		return Lab.execute(List.of("sh", "-ec", """
				export RESTIC_REPOSITORY=$0/repository RESTIC_CACHE_DIR=$0/cache RESTIC_PASSWORD=test
				export PATH=$PATH:$PWD/script DOCKERMOD_NODE=$1 DOCKERMOD_TOKEN=$2
				""" + script, folder.toString(), LabTests.node1.uri(), LabTests.node1.token()));
	}

}
