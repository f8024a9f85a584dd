package com.deblox.dockermod.features.updates;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.bcrypt.BCrypt;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The check for newer images, and the updates of a service on three hosts.
 */
class NewerImagesLabTests extends LabTests {

	private final Releases releases = new Releases(lab, "newer/web");

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		Releases.clear(lab);
	}

	@Test
	void callersAtOnceBringTheNewerImageToOneContainerAfterTheOther() {
		runOnEachHost();
		assertThat(check()).as("two hosts have copies").containsExactly("current 3");
		this.releases.publishOtherPlatform("s390x");
		assertThat(check()).as("only another platform is new").containsExactly("current 3");
		this.releases.publish("2", Releases.SERVER);
		assertThat(check()).containsExactly("outdated 3");
		assertThat(atOnce(3,
				(i) -> lab.nodes().get(i).send("POST", "/cluster/updates?container=web-" + Lab.NODES.get(i)).text()))
			.allSatisfy((lines) -> assertThat(lines).contains("\"updated\""));
		assertThat(check()).containsExactly("current 3");
		assertTookTurns();
	}

	@Test
	void pullPrintsEachLineOnceAndTheResultOfEachHost() {
		this.releases.publish("1", Releases.SERVER);
		String output = lab.docker("node1", "pull", this.releases.image()).output();
		assertThat(output.lines()).doesNotHaveDuplicates();
		Lab.NODES.forEach((node) -> assertThat(output).contains(node + ": Downloaded newer image for"));
	}

	@Test
	@Tag("release-variants")
	void checkKnowsBothImageStores() {
		runOnEachHost();
		assertThat(check()).containsExactly("current 3");
		for (String version : List.of("2", "3")) {
			this.releases.publish(version, Releases.SERVER);
			assertThat(check()).containsExactly("outdated 3");
			assertThat(node1.send("POST", "/cluster/updates?node=node" + version).text()).contains("\"updated\"");
			assertThat(check()).containsExactly("outdated 2", "current 1");
			assertThat(node1.send("POST", "/cluster/updates?name=web").text()).contains("\"done\":3");
			assertThat(check()).containsExactly("current 3");
			assertThat(versions()).containsOnly(version);
		}
		this.releases.publishOtherPlatform("s390x");
		assertThat(check()).containsExactly("current 3");
	}

	@Test
	@Tag("release-variants")
	void labelOfAUserUpdatesAtTheTimeAndStopsAtTheFirstFailure() {
		try {
			for (String node : Lab.NODES) {
				lab.run("restart", node, "--dockermod.update.time=*/30 * * * * *",
						"--dockermod.users.registries=" + lab.registry());
			}
			awaitWhole();
			this.releases.publish("1", Releases.SERVER);
			Person alice = Person.of(node1, this.folder, "alice", "user", "dev");
			for (String node : Lab.NODES) {
				Docker run = alice.docker(node1, "run", "-d", "--name", "web-" + node, "-l", "dockermod.update=auto",
						"-l", "dockermod.owner=@dev", "-e", "constraint:node==" + node, this.releases.image());
				assertThat(run.exit()).as(run.output()).isZero();
			}
			this.releases.publish("2", Releases.SERVER);
			await(120).untilAsserted(() -> assertThat(linesWith("The automatic update gave")).hasSize(3));
			assertTookTurns();
			assertThat(linesWith("update-container"))
				.anyMatch((line) -> line.contains("@dev") && line.contains("schedule"));
			this.releases.publish("3", "exit 7");
			await(120)
				.untilAsserted(() -> assertThat(linesWith("failed, and it belongs to the same service")).hasSize(2));
			assertThat(linesWith("exit code 7")).hasSize(1);
			assertThat(versions()).containsOnly("2");
		}
		finally {
			Lab.NODES.forEach((node) -> lab.run("restart", node));
		}
	}

	private static List<String> linesWith(String text) {
		return Lab.NODES.stream()
			.flatMap((node) -> lab.run("logs", node, "-n", "40").lines())
			.filter((line) -> line.contains(text))
			.toList();
	}

	/** Only the first host pulls the image. */
	private void runOnEachHost() {
		this.releases.publish("1", Releases.SERVER);
		node1.action("pull-image", "image", this.releases.image());
		for (String node : Lab.NODES) {
			Docker run = lab.docker(node, "run", "-d", "--name", "web-" + node, "-e", "constraint:node==" + node,
					this.releases.image());
			assertThat(run.exit()).as(run.output()).isZero();
		}
	}

	/** An update creates the new container before it stops the old one. */
	private static void assertTookTurns() {
		assertThat(versions()).containsOnly("2");
		List<JsonNode> inOrder = containers().sorted(Comparator.comparing((container) -> time(container, "/Created")))
			.toList();
		for (int i = 1; i < inOrder.size(); i++) {
			assertThat(time(inOrder.get(i), "/Created")).isAfter(time(inOrder.get(i - 1), "/State/StartedAt"));
		}
	}

	private static Instant time(JsonNode container, String field) {
		return Instant.parse(container.at(field).asString());
	}

	private static List<String> versions() {
		return containers().map((container) -> container.at("/Config/Labels/version").asString("")).toList();
	}

	private static Stream<JsonNode> containers() {
		return lab.engines().stream().map((engine) -> engine.get("/containers/web-" + engine.name() + "/json").json());
	}

	private static List<String> check() {
		return node2.send("GET", "/cluster/updates")
			.json()
			.path("images")
			.valueStream()
			.map((image) -> image.path("status").asString() + " " + image.path("containers").size()
					+ image.path("error").asString(""))
			.toList();
	}

	@Test
	@Tag("release-variants")
	void updateOfPrivateImageUsesTheLoginOfTheUserOrOfTheCluster() {
		String output = lab.run("shell", "node2", "bash", "-ec", """
				cat >registry.yaml <<END
				version: 0.1
				storage: {inmemory: {}}
				http: {addr: "127.0.0.1:5001"}
				auth: {htpasswd: {realm: lab, path: $PWD/users}}
				END
				echo 'ada:%s' >users
				docker-registry serve registry.yaml >/dev/null 2>&1 &
				trap "kill $!" EXIT
				timeout 20 sh -c 'until curl -s 127.0.0.1:5001 >/dev/null; do sleep 0.1; done'
				exec 2>&1
				image=127.0.0.1:5001/private:1
				own() { docker -H unix:///var/run/docker.sock "$@" >/dev/null; }
				export DOCKER_CONFIG=$PWD/ada
				echo secret | own login -u ada --password-stdin 127.0.0.1:5001
				own tag busybox $image; own push $image; own rmi $image
				own run -d --name private $image sleep 1000
				timeout 20 sh -c 'until dockermod ps | grep -q private; do sleep 0.1; done'
				anybody() { DOCKER_CONFIG=$PWD/nobody dockermod update private || true; }
				echo "without: $(anybody 2>&1 | tail -1)"
				echo "own: $(dockermod update private | tail -1)"
				dockermod registry login 127.0.0.1:5001
				echo "stored: $(anybody | tail -1)"
				dockermod registry logout 127.0.0.1:5001
				own rm -f private; own rmi $image
				""".formatted(BCrypt.hashpw("secret", BCrypt.gensalt(4))));
		assertThat(output).containsPattern("without: private is not updated")
			.contains("own: private has the newest image already", "stored: private has the newest image already");
	}

}
