package com.deblox.dockermod.features.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The users of a company share three hosts: their ordinary compose files start, their
 * limits hold, and their groups own what they create.
 */
class CompanyLabTests extends LabTests {

	private static final Path FILES = Path.of("src/test/resources/clients/compose/ordinary");

	private static final String SLEEPER = """
			{"Image": "busybox", "Cmd": ["sleep", "3600"], "StopSignal": "SIGKILL"}""";

	@TempDir
	private Path folder;

	@AfterEach
	void clean() {
		lab.engines().forEach(LabDaemon::clear);
		lab.docker("node1", "rmi", "with-volumes");
	}

	/** With DOCKERMOD_EACH_NODE set, each file goes through each node. */
	@Test
	void ordinaryFilesStartOrSayWhatToWrite() throws IOException {
		createImageWithVolumes();
		Person alice = Person.of(node1, this.folder, "alice", "user");
		List<String> files = List.of("blog", "database", "git", "cache", "search", "cloud", "uptime", "queue");
		for (int round = 0; round < ((System.getenv("DOCKERMOD_EACH_NODE") != null) ? 3 : 1); round++) {
			int first = round;
			List<String> outputs = atOnce(files.size(),
					(i) -> does(compose(alice, lab.nodes().get((first + i) % 3), files.get(i), "up", "-d")));
			assertThat(does(alice.docker(node2, "ps", "-q")).lines()).hasSize(14);
			assertThat(outputs.getFirst()).contains("The port 80 of the host", "has the port 20080");
			assertThat(outputs.get(1)).contains("has the port 28080", "The folder ./data/db is on your machine");
			String blog = does(compose(alice, node3, "blog", "port", "wordpress", "80")).strip();
			await(30).ignoreExceptions().until(() -> Http.send("GET", "http://" + blog, null).text().contains("blog"));
			assertThat(
					does(compose(alice, node1, "cache", "exec", "-T", "redis", "cat", "/proc/sys/net/core/somaxconn")))
				.contains("1024");
			assertThat(does(compose(alice, node3, "git", "up", "-d"))).doesNotContain("Recreate");
			dataOutlastsDown(alice);
			assertThat(compose(alice, lab.nodes().get(round), "proxy", "up", "-d").output())
				.contains("The socket /var/run/docker.sock in -v (compose: volumes) is for administrators only");
			assertThat(compose(alice, lab.nodes().get(round), "metrics", "up", "-d").output())
				.contains("prometheus.yml in -v (compose: volumes)", "'configs:' with 'content:'");
			removeContainers();
			does(alice.docker(node3, "system", "prune", "-f"));
			does(alice.docker(node3, "volume", "prune", "-af"));
			assertThat(does(alice.docker(node1, "network", "ls"))).doesNotContain("_default");
		}
	}

	private static void createImageWithVolumes() {
		does(lab.docker("node1", "create", "--name", "base", "busybox"));
		does(lab.docker("node1", "commit", "--change", "VOLUME /data /app/data /var/lib/postgresql/data", "base",
				"with-volumes"));
		does(lab.docker("node1", "rm", "base"));
	}

	private void dataOutlastsDown(Person alice) throws IOException {
		does(compose(alice, node1, "uptime", "exec", "-T", "kuma", "touch", "/app/data/kept"));
		does(compose(alice, node1, "uptime", "down"));
		does(compose(alice, node2, "uptime", "up", "-d"));
		assertThat(does(compose(alice, node3, "uptime", "exec", "-T", "kuma", "ls", "/app/data"))).contains("kept");
	}

	/** The nodes of the lab have limits for these two users. */
	@Test
	@Tag("release-load")
	void twoGreedyUsersLeaveTheThirdAtWork() throws IOException {
		List<Person> greedy = List.of(Person.of(node1, this.folder, "greedy", "user"),
				Person.of(node1, this.folder, "hungry", "user"));
		List<Http.Answer> created = rush(greedy, 15, (i) -> "/containers/create?name=many-" + i, (i) -> SLEEPER);
		assertThat(admitted(created)).containsExactly(8L, 8L);
		assertThat(created).anySatisfy((answer) -> assertThat(answer.text())
			.contains("The limit 'containers' of greedy is 8, with 8 in use (many-", "and 3 more"));

		List<Http.Answer> started = rush(greedy, 15, (i) -> "/containers/many-" + i + "/start", (i) -> "");
		assertThat(admitted(started)).containsExactly(4L, 4L);
		assertThat(started).anySatisfy((answer) -> assertThat(answer.text())
			.contains("The limit 'memory' of hungry is 1 GiB, with 1 GiB in use (many-", ": 256 MiB", "mem_limit"));
		for (String kind : List.of("networks", "volumes")) {
			assertThat(
					admitted(rush(greedy, 6, (i) -> "/" + kind + "/create", (i) -> "{\"Name\": \"many-" + i + "\"}")))
				.containsExactly(3L, 3L);
		}

		does(compose(Person.of(node2, this.folder, "carol", "user"), node3, "queue", "up", "-d"));
		limitsFollowChanges(greedy.getFirst());
	}

	private static void limitsFollowChanges(Person greedy) {
		String running = does(greedy.docker(node1, "ps", "-ql", "--filter", "status=running")).strip();
		assertThat(does(greedy.docker(node1, "inspect", "-f", "{{.HostConfig.NanoCpus}}", running)))
			.contains("1000000000");
		assertThat(greedy.docker(node2, "update", "-m", "300m", running).output()).contains("needs 44 MiB more");
		does(greedy.docker(node3, "rm", "-f", running));
		awaitFreeContainer(greedy);
		assertThat(greedy.docker(node1, "run", "--rm", "-v", "fourth:/data", "busybox", "true").output())
			.contains("The limit 'volumes' of greedy is 3");
		awaitFreeContainer(greedy);
		assertThat(greedy.docker(node1, "run", "--rm", "-p", "81", "-p", "82", "-p", "83", "busybox", "true").output())
			.contains("The limit 'ports' of greedy is 2");
		awaitFreeContainer(greedy);
		does(greedy.docker(node2, "run", "--rm", "busybox", "true"));
		awaitFreeContainer(greedy);
		logLimitOutlastsAMove(greedy);
		assertThat(greedy.send(node3, "GET", "/cluster/limits", null).text())
			.contains("\"name\":\"networks\",\"limit\":3,\"limitText\":\"3\",\"used\":3")
			.doesNotContain("hungry");
	}

	/** A removed container counts until the nodes have heard of it. */
	private static void awaitFreeContainer(Person greedy) {
		lab.nodes()
			.forEach((node) -> await(30)
				.untilAsserted(() -> assertThat(greedy.send(node, "GET", "/cluster/limits", null).text())
					.contains("\"name\":\"containers\",\"limit\":8,\"limitText\":\"8\",\"used\":7")));
	}

	/** The default log driver of node2 has no option for a size. */
	private static void logLimitOutlastsAMove(Person greedy) {
		does(greedy.docker(node1, "create", "--name", "logger", "-e", "constraint:node==~node1", "busybox", "true"));
		assertThat(MoveLab.hostOf("logger")).isEqualTo("node1");
		try {
			MoveLab.move(node1, MoveLab.order("container", "logger", "node2"));
			assertThat(MoveLab.inspect("node2", "logger").at("/HostConfig/LogConfig/Config/max-size").asString(""))
				.isEqualTo("5242880");
		}
		finally {
			MoveLab.removeTools();
		}
	}

	/** Sends the requests of two people at once, through all nodes. */
	private static List<Http.Answer> rush(List<Person> people, int each, IntFunction<String> path,
			IntFunction<String> body) {
		return atOnce(2 * each,
				(i) -> people.get(i / each).send(lab.nodes().get(i % 3), "POST", path.apply(i), body.apply(i)));
	}

	private static List<Long> admitted(List<Http.Answer> answers) {
		return Stream.of(answers.subList(0, answers.size() / 2), answers.subList(answers.size() / 2, answers.size()))
			.map((own) -> own.stream().filter((answer) -> answer.status() < 300).count())
			.toList();
	}

	private Docker compose(Person person, LabNode node, String file, String... words) throws IOException {
		Path project = Files.createDirectories(this.folder.resolve("projects").resolve(file));
		List<String> command = new ArrayList<>(List.of("compose", "--project-directory", project.toString(), "-f",
				FILES.resolve(file + ".yaml").toString()));
		command.addAll(List.of(words));
		return person.docker(node, command.toArray(String[]::new));
	}

	private static String does(Docker docker) {
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output();
	}

}
