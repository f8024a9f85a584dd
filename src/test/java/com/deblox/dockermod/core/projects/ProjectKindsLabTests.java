package com.deblox.dockermod.core.projects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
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
 * Compares what all commands say about each kind of project with the table
 * {@code projects/kinds.txt}.
 */
class ProjectKindsLabTests extends LabTests {

	private static final String IDLE = "image: busybox, command: sleep 1000, stop_signal: KILL, healthcheck: {test: 'true', interval: 1s}";

	private static final String DATA = "volumes: ['data:/data'], environment: {KEY: '${KEY:?}'}";

	private static final String JOB = "image: busybox, labels: {dockermod.schedule: '@yearly'}";

	private static final String SPREAD = "networks: {default: {labels: {dockermod.placement: spread}}}";

	private final Path folder;

	private final List<Runnable> purges = new ArrayList<>();

	private LabNode ann = node1;

	ProjectKindsLabTests(@TempDir Path folder) {
		this.folder = folder;
	}

	@AfterEach
	void clean() {
		repair();
		lab.engines().forEach(LabDaemon::clear);
		this.purges.forEach(Runnable::run);
	}

	@Test
	@Tag("release-variants")
	void commandsAgreeOnEachKindOfProject() throws IOException {
		this.ann = new LabNode("node1", node1.uri(), Person.of(node1, this.folder, "ann", "user").token());
		deploy(node1, "plain", "web: {" + IDLE + ", environment: [KEY], volumes: ['data:/data', 'lent:/lent']}",
				"volumes: {data: {}, lent: {}}");
		deploy(node1, "spread", "web: {" + IDLE + ", scale: 3}, db: {" + IDLE + ", " + DATA + "}",
				"volumes: {data: {}}, " + SPREAD);
		deploy(node1, "jobs", "job: {" + JOB + ", " + DATA.replace("']", "', 'lent:/lent']") + "}",
				"volumes: {data: {}, lent: {external: true, name: '${LENDER:-plain}_lent'}}");
		deploy(node1, "task", "web: {" + IDLE + "}, task: {image: busybox, scale: 0, " + DATA + "}",
				"volumes: {data: {}}");
		deploy(node1, "removed", "job: {" + JOB + ", " + DATA + "}", "volumes: {data: {}}").run("projects", "remove",
				"removed");
		assertThat(write(node1, "failed", "web: {image: missing, " + DATA + "}", "volumes: {data: {}}")
			.tryDeploy("--from-checkout", "--pull", "never")
			.status()).isOne();
		deploy(node1, "both", "job: {" + JOB + ", network_mode: none}", "volumes: {}");
		deploy(this.ann, "both", "job: {" + JOB + ", network_mode: none, environment: [KEY]}", "volumes: {}");
		deploy(this.ann, "reports", "job: {" + JOB + ", " + DATA + "}", "volumes: {data: {}}");
		deploy(this.ann, "site", "web: {" + IDLE + "}, job: {" + JOB + ", " + DATA + "}", "volumes: {data: {}}");
		for (String host : List.of("node1", "node2")) {
			MoveLab.onDaemon(host, "create --name twice-web-1 -l com.docker.compose.project=twice"
					+ " -l com.docker.compose.service=web -l com.docker.compose.oneoff=False busybox true");
		}
		await(30).until(() -> node1.send("GET", "/cluster/containers?label=com.docker.compose.project=twice")
			.json()
			.path("containers")
			.size() == 2);

		check((row) -> !row.project().equals("orphan"));
	}

	@Test
	@Tag("release-outages")
	void commandsAgreeOnAProjectWhoseHomeIsLost() throws IOException {
		write(node1, "orphan",
				"job: {image: busybox, environment: [KEY], labels: {dockermod.schedule: '* * * * *', dockermod.failover: on-node-failure-or-split}}",
				SPREAD)
			.deploy("--from-checkout", "--pull", "never", "--on", "node3");
		breaks("stop", "node3");
		await(90).until(() -> node1.stateOf("node3").equals("lost"));
		await(120).untilAsserted(() -> check((row) -> row.kind().equals("lost home")));
		assertThat(Dockermod.run(node1, "nodes", "unregister", "node3").status()).isZero();
		await(120).untilAsserted(() -> check((row) -> row.kind().equals("home given up")));
	}

	private DeployLab deploy(LabNode client, String name, String services, String rest) throws IOException {
		DeployLab project = write(client, name, services, rest);
		project.deploy("--from-checkout", "--pull", "never");
		return project;
	}

	private DeployLab write(LabNode client, String name, String services, String rest) throws IOException {
		DeployLab project = new DeployLab(this.folder.resolve(name), client);
		project.write("compose.yaml", "{services: {" + services + "}, " + rest + "}");
		client.send("PUT", "/cluster/secrets/KEY?project=" + name, "{\"value\": \"sesame\"}");
		this.purges.add(() -> await(60).untilAsserted(() -> assertThat(Lab.NODES)
			.map((home) -> client.send("POST", "/cluster/projects/" + name + "/purge?node=" + home))
			.allSatisfy((answer) -> assertThat(answer.status()).as(answer.text()).isEqualTo(404))));
		return project;
	}

	private void check(Predicate<ProjectQuestions> isWanted) throws IOException {
		List<List<String>> expected = Files.readAllLines(Path.of("src/test/resources/projects/kinds.txt"))
			.stream()
			.filter((line) -> !line.isBlank() && !line.startsWith("#"))
			.skip(1)
			.map((line) -> Stream.of(line.split("\\|", -1))
				.map((cell) -> cell.strip().replaceFirst(" \\(.*", ""))
				.toList())
			.filter((cells) -> isWanted.test(questionsOf(cells)))
			.toList();
		String drain = Dockermod.run(node1, "nodes", "drain", "node1", "--move", "--dry-run").out();
		List<List<String>> found = expected.stream().map((cells) -> questionsOf(cells).askAll(drain)).toList();
		List<String> before = volumes();
		lab.docker("node1", "volume", "prune", "--all", "--force");
		List<String> after = volumes();
		for (List<String> cells : found) {
			String volume = cells.get(1) + "_data";
			cells.add(after.contains(volume) ? "stays" : before.contains(volume) ? "goes" : "-");
		}
		assertThat(found).map((cells) -> String.join(" | ", cells))
			.containsExactlyElementsOf(expected.stream().map((cells) -> String.join(" | ", cells)).toList());
	}

	private ProjectQuestions questionsOf(List<String> cells) {
		return new ProjectQuestions(cells.get(0), cells.get(1), cells.get(2),
				cells.get(2).equals("ann") ? this.ann : node1);
	}

	private static List<String> volumes() {
		return node1.send("GET", "/volumes").json().findValuesAsString("Name");
	}

}
