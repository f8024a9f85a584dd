package com.deblox.dockermod.core.rights;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Updates, moves, backups and failover have all rights. No user reaches another one, or
 * passes a limit, through them.
 */
class WorkForOwnersLabTests extends LabTests {

	private static final String ON_NODE1 = "-e constraint:node==node1 ";

	private static final String POLICY = "-e reschedule:on-node-failure-or-split ";

	private static final String CHANGE = "{\"env\": {\"A\": \"1\"}}";

	@TempDir
	private Path folder;

	private Person ada;

	private Person bob;

	@BeforeEach
	void signIn() {
		this.ada = Person.of(node1, this.folder, "ada", "user", "dev");
		this.bob = Person.of(node1, this.folder, "bob", "user");
	}

	@AfterEach
	void clean() {
		MoveLab.clear();
		lab.engines().forEach((engine) -> engine.delete("/images/forged"));
	}

	@Test
	@Tag("release-variants")
	void imageWithTheLabelsOfAnotherLineageRemovesNothing() {
		run(this.bob, "bobs", "-e constraint:node==node2 " + POLICY);
		run(this.ada, "adas", ON_NODE1 + POLICY);
		ObjectNode labels = (ObjectNode) MoveLab.inspect("node2", "bobs").at("/Config/Labels");
		ObjectNode mark = (ObjectNode) Http.JSON.readTree(labels.path("dockermod.restart").asString());
		mark.put("generation", 9).set("engine", lab.engine("node1").get("/info").json().path("ID"));
		runFromImage("stolen", labels.put("dockermod.restart", mark.toString()));

		mark.put("lineage", "invented").putArray("witnesses").add("no such node!");
		runFromImage("broken",
				labels.put("dockermod.restart", mark.toString()).put("dockermod.restart.id", "invented"));

		Answer listed = node1.send("GET", "/cluster/restarts");
		assertThat(listed.status()).as(listed.toString()).isEqualTo(200);
		assertThat(listed.text()).contains("bobs", "adas").doesNotContain("stolen", "broken");
		assertThat(MoveLab.inspect("node2", "bobs").at("/State/Running").asBoolean()).isTrue();
	}

	/** Runs a container of ada whose image has the labels, with the id of the request. */
	private void runFromImage(String name, JsonNode labels) {
		LabDaemon engine = lab.engine("node1");
		engine.post("/commit?repo=forged&container=" + engine.create(name + "-source"), "{\"Labels\": " + labels + "}");
		engine.remove(name + "-source");
		engine.post("/containers/create?name=" + name, """
				{"Image": "forged", "Labels": {"dockermod.owner": "ada"},
				"HostConfig": {"ContainerIDFile": "dockermod.owner=ada"}}""");
		await(30).until(() -> this.ada.send(node1, "POST", "/containers/" + name + "/start", null).status() == 204);
	}

	@Test
	void updateKeepsTheOwnerWhateverThePatchOrTheImageSays() {
		run(this.ada, "web", ON_NODE1 + "-l dockermod.owner=@dev");
		for (String owner : List.of("\"ada\"", "null")) {
			assertThat(this.ada.send(node2, "POST", "/cluster/updates?container=web", patchOfOwner(owner)).text())
				.contains("web belongs to @dev");
		}
		assertThat(update("web", patchOfOwner("null"))).contains("\"updated\"");
		assertThat(MoveLab.inspect("node1", "web").at("/Config/Labels/dockermod.owner").asString("")).isEqualTo("@dev");

		assertThat(this.ada.docker(node1, "rename", "web", "dockermod-move-0123456789ab.finishing").output())
			.contains("is reserved");
	}

	private static String patchOfOwner(String owner) {
		return "{\"spec\": {\"Labels\": {\"dockermod.owner\": " + owner + "}}}";
	}

	@Test
	void recreationStaysOutOfANetworkThatAnotherHasTaken() {
		does(this.ada, "network create shop");
		run(this.ada, "stopped", ON_NODE1 + "--network shop");
		run(this.ada, "updated", ON_NODE1 + "--network shop");
		run(this.ada, "left", ON_NODE1 + "--network shop");
		does(this.ada, "kill stopped updated");
		assertThat(update("updated", CHANGE)).contains("\"updated\"");
		does(this.ada, "network disconnect shop left");
		does(this.ada, "network rm shop");
		does(this.bob, "network create shop");
		run(this.bob, "bobs", ON_NODE1 + "--network shop");

		assertThat(update("stopped", CHANGE)).contains("would differ from stopped in Networks shop");
		assertThat(MoveLab.ask(node2, MoveLab.order("container", "stopped", "node3")).text())
			.contains("The network shop of stopped is gone");
		assertThat(update("left", CHANGE)).contains("\"updated\"");
		List.of("stopped", "updated").forEach((name) -> this.ada.docker(node1, "start", name));

		assertThat(lab.engine("node1").get("/networks/shop").json().path("Containers").findValuesAsString("Name"))
			.containsExactly("bobs");
	}

	@Test
	@Tag("release-variants")
	void moveOfAContainerThatHasLeftItsNetworkJoinsNoneOnTheTarget() {
		does(this.ada, "network create shop");
		run(this.ada, "left", ON_NODE1 + "--network shop");
		does(this.ada, "network disconnect shop left");
		does(this.ada, "network rm shop");
		await(30).until(() -> this.bob.send(node3, "POST", "/networks/create", "{\"Name\": \"shop\"}").status() == 201);
		run(this.bob, "bobs", "-e constraint:node==node3 --network shop");

		MoveLab.move(node2, MoveLab.order("container", "left", "node3"));

		assertThat(lab.engine("node3").get("/networks/shop").json().path("Containers").findValuesAsString("Name"))
			.containsExactly("bobs");
	}

	@Test
	@Tag("release-variants")
	void projectIsAnOwnerAndAName() {
		MoveLab.run("node1", "ledger", "-v books:/data", MoveLab.IDLE);
		does(this.ada, "volume create --label com.docker.compose.project=ledger decoy");
		ObjectNode order = Http.JSON.createObjectNode().put("name", "ledger");
		await(30).untilAsserted(() -> assertThat(MoveLab.post(node1, "/cluster/backups?live=1", order).text())
			.contains("the administrators, ada", "--owner"));
		assertThat(MoveLab.post(node1, "/cluster/backups?live=1", order.put("owner", "-")).text())
			.contains("volumes/books")
			.doesNotContain("decoy");

		does(this.ada, "network create --label com.docker.compose.project=ledger adas");
		run(this.bob, "bobs", ON_NODE1 + "-l com.docker.compose.project=ledger -v /data");
		MoveLab.move(node1, MoveLab.order("project", "ledger", "node3").put("owner", "bob"));
		assertThat(MoveLab.containers("node3")).containsExactly("bobs");
		assertThat(MoveLab.volumes("node1")).containsExactlyInAnyOrder("books", "decoy");
		assertThat(lab.engine("node1").get("/networks/adas").status()).isEqualTo(200);

		MoveLab.move(node1, MoveLab.order("project", "ledger", "node2").put("owner", "ada"));
		assertThat(node1.send("POST", "/cluster/moves/clean?name=ledger").text()).contains("--owner (ada, bob)");
		assertThat(Dockermod.run(node2, "move", "--clean", "ledger", "--owner", "bob", "--dry-run").out())
			.contains("node1 would delete");
		assertThat(Dockermod.run(node2, "move", "--clean", "ledger", "--owner", "bob").out()).contains("has deleted");
		assertThat(MoveLab.oldVolumes("node1")).singleElement().asString().startsWith("decoy");
	}

	/** The nodes of the lab give this user 1 GiB. */
	@Test
	@Tag("release-variants")
	void containerKeepsItsRoomInTheLimitsWhileTheNodeReplacesIt() {
		Person greedy = Person.of(node1, this.folder, "greedy", "user");
		run(greedy, "web", ON_NODE1 + "-m 900m");
		String old = MoveLab.inspect("node1", "web").path("Id").asString();
		CompletableFuture<Answer> update = CompletableFuture.supplyAsync(
				() -> greedy.send(node2, "POST", "/cluster/updates?container=web", """
						{"spec": {"HostConfig": {"Memory": 67108864},
						"Healthcheck": {"Test": ["CMD", "false"], "StartPeriod": 60000000000}}}"""),
				Thread::startVirtualThread);
		await(30).until(() -> MoveLab.inspect("node1", "web"),
				(web) -> !web.path("Id").asString(old).equals(old) && web.at("/State/Running").asBoolean());

		assertThat(docker(greedy, "run -d --name second -m 900m busybox sleep 1000").output())
			.contains("The limit 'memory' of greedy");
		lab.engine("node1").post("/containers/web/kill", "");
		assertThat(update.join().text()).contains("the old one is back");

		assertThat(update("web", "{\"spec\": {\"HostConfig\": {\"Memory\": 2000000000}}}"))
			.contains("the old one is back", "The limit 'memory' of greedy");
		MoveLab.move(node2, MoveLab.order("container", "web", "node3"));
		does(greedy, "kill web");
		await(30).untilAsserted(() -> does(greedy, "start second"));
	}

	private static void run(Person person, String name, String options) {
		does(person, "run -d --stop-signal KILL --name " + name + " " + MoveLab.HEALTHY + " " + options.strip()
				+ " busybox sleep 1000");
	}

	private static void does(Person person, String words) {
		Docker docker = docker(person, words);
		assertThat(docker.exit()).as(docker.output()).isZero();
	}

	private static Docker docker(Person person, String words) {
		return person.docker(node1, words.split(" ", -1));
	}

	/** Updates a container as an administrator. */
	private static String update(String name, String change) {
		return MoveLab.post(node2, "/cluster/updates?container=" + name, Http.JSON.readTree(change)).text();
	}

}
