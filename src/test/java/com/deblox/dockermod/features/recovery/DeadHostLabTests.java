package com.deblox.dockermod.features.recovery;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A host dies, its projects come back, and then the host does. */
@Tag("release-outages")
class DeadHostLabTests extends AbstractDeadHostLabTests {

	@Test
	void onlyTheRestoredDatabaseAnswersAfterAPowerCutAndTheReturnOfItsHost() throws IOException {
		MoveLab.onDaemon("node3", "load --quiet --input", lab.standIns("postgres"));
		DeployLab ledger = deploy(node1, "ledger", "node3", """
				services:
				  db:
				    image: %s
				    restart: unless-stopped
				    environment: {POSTGRES_PASSWORD: test}
				    volumes: ['data:/var/lib/postgresql/data']
				    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, start_period: 3m}
				    labels: {dockermod.backup: postgres}
				  web: {IDLE, environment: ['constraint:node==node1'], volumes: ['uploads:/d']}
				volumes: {data: {}, uploads: {}}
				SPREAD
				""".formatted(POSTGRES));
		sql("ledger-db-1", "CREATE TABLE rows AS SELECT generate_series(1, 3) n");
		run(0, "backups run");
		sql("ledger-db-1", "INSERT INTO rows VALUES (4)");
		sh("ledger-web-1", "echo today >/d/rows");
		assertThat(run(1, "nodes recover node3 --yes")).contains("node3 is not lost");

		lose("kill-host");
		await(30).untilAsserted(() -> assertThat(problems("node-lost")).contains("ledger (last backup ",
				"dockermod nodes recover node3"));
		assertThat(run(1, "nodes recover node3")).containsPattern("ledger .* would be restored")
			.contains(" old, ", "add --yes");
		assertThat(run(0, "nodes recover node3 --yes")).contains("node3 is unregistered",
				"keep today's ledger_uploads");
		sql("ledger-db-1", "INSERT INTO rows VALUES (5)");
		assertThat(run(0, "nodes recover node3 --yes")).doesNotContain("Restoring");

		String restored = addressesOfDb();
		assertThat(restored).matches("[0-9.]+");
		CompletableFuture<Void> start = CompletableFuture.runAsync(this::repair, Thread::startVirtualThread);
		Set<String> answers = new HashSet<>();
		await(300).until(() -> {
			answers.add(addressesOfDb());
			return start.isDone();
		});
		start.join();
		assertThat(answers).containsOnly(restored);
		assertThat(MoveLab.containers("node3")).isEmpty();
		assertThat(lab.compose("node3", ledger.folder(), "ps").output()).contains("ledger-db-1");
		assertThat(ledger.deploy("--from-checkout", "--pull", "never")).contains("on node1");
		assertThat(sql("ledger-db-1", "TABLE rows").lines()).containsExactly("1", "2", "3", "5");
		assertThat(sh("ledger-web-1", "cat /d/rows")).isEqualTo("today");

		DeployLab.docker("volume", "prune", "-af");
		String volume = setAside("ledger_data");
		DeployLab.docker("run", "-d", "--name", "former", "-v", volume + ":/var/lib/postgresql/data", POSTGRES);
		await(90)
			.untilAsserted(() -> assertThat(sql("former", "TABLE rows").lines()).containsExactly("1", "2", "3", "4"));
		DeployLab.docker("rm", "-f", "former");
		DeployLab.docker("volume", "rm", "node3/" + volume);
		await(30).untilAsserted(() -> assertThat(problems("data-.*|duplicate-replica")).isEmpty());
	}

	@Test
	void nothingStartsWithoutItsDataUntilThatIsGivenUpAndWhatNobodyHasReplacedRunsOn() throws IOException {
		String file = "services: {db: {IDLE, volumes: ['data:/d']}, job: {image: busybox, labels: {dockermod.schedule: '@yearly'}}}\nvolumes: {data: {}}";
		DeployLab given = deploy(node1, "given", "node3", file);
		DeployLab waiting = deploy(node1, "waiting", "node3", file);
		deploy(node1, "reports", "node3",
				"services: {web: {IDLE, environment: ['constraint:node==node1']}, job: {image: busybox, volumes: ['data:/d'], labels: {dockermod.schedule: '@yearly'}}}\nvolumes: {data: {}}\nSPREAD");
		run(0, "run -p reports job touch /d/rows");
		List.of("given-db-1", "waiting-db-1").forEach((name) -> sh(name, "echo rows >/d/rows"));
		lose("stop");
		assertThat(run(1, "nodes recover node3 --yes")).contains("still answers");
		lab.run("kill-host", "node3");
		assertThat(run(0, "nodes unregister node3")).contains("the volume given_data", "It has no backup",
				"nodes recover node3");
		List.of("node1", "node2").forEach((node) -> lab.run("stop", node));
		List.of("node1", "node2").forEach((node) -> lab.run("start", node));
		await(90).ignoreExceptions()
			.until(() -> node1.stateOf("node2").equals("up") && node1.list().json().path("complete").asBoolean());

		String refusal = "has lost the volume given_data with node3";
		assertThat(run(1, String.join(" ", given.words("--from-checkout", "--force")))).contains(refusal);
		assertThat(run(1, "rollback -p given --to 1")).contains(refusal);
		assertThat(lab.compose("node1", given.folder(), "up", "-d", "db").output()).contains(refusal);
		assertThat(Dockermod.run(node1, "run", "-p", "reports", "job", "true").err())
			.contains("has lost the volume reports_data");
		assertThat(run(4, "backups run")).contains("has lost the volume reports_data");
		assertThat(DeployLab.docker("volume", "ls", "-q")).doesNotContain("_data");
		assertThat(problems("data-lost")).contains(refusal);
		assertThat(run(4, "nodes recover node3 --yes")).containsPattern("given .* no backup");

		run(0, "backups create --forget given");
		given.deploy("--from-checkout", "--pull", "never");
		repair();
		assertThat(MoveLab.containers("node3")).containsExactly("waiting-db-1");
		assertThat(MoveLab.folderOf("node3", setAside("given_data")).resolve("rows")).hasContent("rows");
		assertThat(run(0, "projects")).containsOnlyOnce("given");
		assertThat(waiting.deploy("--from-checkout", "--pull", "never")).contains("on node3");
		assertThat(sh("waiting-db-1", "cat /d/rows")).isEqualTo("rows");
		await(60).untilAsserted(() -> run(0, "run -p reports job cat /d/rows"));
		assertThat(problems("data-lost")).isEmpty();
	}

	@Test
	void eachKindOfProjectComesBackFromAHostThatWasOnlyCutOff() throws IOException {
		LabNode ann = new LabNode("node1", node1.uri(), Person.of(node1, this.folder, "ann", "user").token());
		DeployLab notes = deploy(ann, "notes", "node3",
				"services: {db: {IDLE, volumes: ['data:/d', /own]}}\nvolumes: {data: {}}");
		deploy(node1, "reports", "node3",
				"services: {job: {image: busybox, volumes: ['data:/d'], labels: {dockermod.schedule: '@yearly'}}}\nvolumes: {data: {}}");
		MoveLab.onDaemon("node3", "network create outside");
		deploy(node1, "agent", "node3",
				"services: {agent: {IDLE}}\nnetworks: {default: {name: outside, external: true}}");
		DeployLab front = deploy(node1, "front", "node3", "services: {web: {IDLE, scale: 3}}\nSPREAD");
		MoveLab.onDaemon("node3", "run --rm -v loose:/d busybox touch /d/rows");
		sh("notes-db-1", "echo rows | tee /d/rows /own/rows");
		run(0, "run -p reports job touch /d/rows");
		run(0, "backups run");
		lose("cut");
		MoveLab.onDaemon("node3", "exec notes-db-1 sh -c", "echo later | tee /d/rows /own/rows");
		assertThat(run(0, "nodes recover node3 --successor node2 --yes"))
			.containsPattern("ann/notes .* node2 +restored")
			.containsPattern("front .*-  +started");
		lab.run("heal", "node3");
		repair();

		assertThat(MoveLab.containers("node3")).isEmpty();
		assertThat(sh("notes-db-1", "cat /d/rows /own/rows").lines()).containsExactly("rows", "rows");
		assertThat(List.of("notes_data", "[0-9a-f]{64}")).allSatisfy(
				(name) -> assertThat(MoveLab.folderOf("node3", setAside(name)).resolve("rows")).hasContent("later"));
		DeployLab.docker("run", "--rm", "-v", "loose:/d", "busybox", "cat", "/d/rows");
		run(0, "run -p reports job cat /d/rows");
		assertThat(run(0, "projects")).containsOnlyOnce("reports")
			.doesNotContainPattern("(reports|notes|front) +node3");
		notes.deploy("--from-checkout", "--pull", "never");
		front.deploy("--from-checkout", "--pull", "never");
		assertThat(DeployLab.names()).hasSize(5);
		run(0, "backups run");

		MoveLab.onDaemon(MoveLab.hostOf("front-web-1").equals("node1") ? "node2" : "node1",
				"run -d --name front-web-1 -l com.docker.compose.project=front busybox sleep 1000");
		await(30).untilAsserted(() -> assertThat(problems("duplicate-replica")).contains("front-web-1 runs on "));
		removeContainers();
	}

	@Test
	void hostThatReturnsWithAnEmptyDiskGetsItsDataBack() throws IOException {
		DeployLab notes = deploy(node1, "notes", "node3",
				"services: {db: {IDLE, volumes: ['data:/d']}}\nvolumes: {data: {}}");
		sh("notes-db-1", "echo rows >/d/rows");
		run(0, "backups run");
		node3.send("POST", "/cluster/backups/report", "{\"setup\": {\"storage\": \"\"}}");
		lose("kill-host");
		try {
			lab.run("start-host", "node3", "--plain");
			awaitWhole();
			await(30).untilAsserted(() -> assertThat(problems("data-lost")).contains("notes_data"));
			assertThat(node1.send("GET", "/cluster/backups/nightly")
				.json()
				.path("hosts")
				.findValuesAsString("dockerInstance")).contains("node1").doesNotContain("node3");
			assertThat(problems("backup-host-lost")).contains("the former node3");
			assertThat(notes.tryDeploy("--from-checkout").err()).contains("has lost the volume notes_data");
			run(0, "nodes recover node3 --yes");
			assertThat(MoveLab.onDaemon("node3", "exec notes-db-1 cat /d/rows")).isEqualTo("rows");
		}
		finally {
			node1.send("POST", "/cluster/backups/report", "{\"setup\": {\"disabled\": true}}");
			lab.run("kill-host", "node3");
			lab.run("start-host", "node3");
		}
	}

	@Test
	void newerCopyRunsOnWhenBothOfItsHostsReturn() throws IOException {
		DeployLab notes = deploy(node1, "notes", "node3",
				"services: {db: {IDLE, volumes: ['data:/d']}}\nvolumes: {data: {}}");
		run(0, "backups run");
		lose("kill-host");
		run(0, "nodes recover node3 --successor node2 --yes");
		sh("notes-db-1", "echo newer >/d/rows");
		lab.run("kill-host", "node2");
		await(90).until(() -> node1.stateOf("node2").equals("lost"));
		run(0, "nodes unregister node2");
		repair();
		assertThat(notes.deploy("--from-checkout", "--pull", "never")).contains("on node2");
		assertThat(sh("notes-db-1", "cat /d/rows")).isEqualTo("newer");
		assertThat(problems("data-.*")).contains("node3/notes_data").doesNotContain("node2/");
	}

	/** Returns the new name of a volume, as the problem tells it. */
	private static String setAside(String volume) {
		String problems = problems("data-set-aside");
		Matcher name = Pattern.compile("node3/(" + volume + "\\.[\\w-]+)").matcher(problems);
		assertThat(name.find()).as(problems).isTrue();
		return name.group(1);
	}

	private static String addressesOfDb() {
		return sh("ledger-web-1", "nslookup -type=a db. | sed -n 's/^Address: \\([0-9.]*\\)$/\\1/p'");
	}

	private static String sql(String container, String statement) {
		return DeployLab.docker("exec", container, "psql", "-U", "postgres", "-qAtc", statement);
	}

}
