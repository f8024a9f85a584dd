package com.deblox.dockermod.core.recreation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An update, a move and a failover recreate the container that its client asked for.
 * node3 has the containerd image store.
 */
class RecreationLabTests extends AbstractRecreationLabTests {

	@Test
	void everyFieldOutlastsAnUpdateAndAMove() {
		checkEveryField("node1", "node3");
	}

	@Test
	@Tag("release-variants")
	void everyFieldOutlastsAnUpdateAndAMoveFromTheContainerdStore() {
		checkEveryField("node3", "node1");
	}

	private void checkEveryField(String from, String to) {
		createNetworks(from);
		build(from, "kept-all", EveryField.FIRST_IMAGE);
		ObjectNode spec = EveryField.spec("kept-all",
				Stream.concat(EveryField.PORTABLE.stream(), EveryField.OF_HOST.stream()));
		create("web", from, spec);
		docker("start web");
		JsonNode volumes = volumesOf("web");

		build(from, "kept-all", EveryField.SECOND_IMAGE);
		assertThat(update("web").path("Warnings")).isEmpty();
		create("twin", from, spec);
		JsonNode expected = EveryField.settingsOf(inspect("twin"));
		docker("rm -v twin");
		assertThat(expected.at("/Config/Env").toString()).contains("DATA=/data/old", "VERSION=2");
		assertThat(EveryField.settingsOf(inspect("web"))).isEqualTo(expected);

		MoveLab.move(node2, MoveLab.order("container", "web", to));
		assertThat(EveryField.settingsOf(inspect("web"))).isEqualTo(expected);
		assertThat(volumesOf("web")).isEqualTo(volumes);
		assertThat(inspect("web").at("/NetworkSettings/Networks/back/MacAddress").asString())
			.isEqualTo("02:00:00:00:00:07");
	}

	@Test
	@Tag("release-outages")
	void everyFieldAndTheTagOutlastARestartOnAnotherHost() {
		createNetworks("node2");
		build("node2", "kept-all", EveryField.FIRST_IMAGE);
		Map<String, JsonNode> before = new TreeMap<>();
		for (String target : List.of("node1", "node3")) {
			// containers in one bridge network would stay together
			ObjectNode spec = EveryField.spec("kept-all", EveryField.PORTABLE.stream()
				.filter((group) -> target.equals("node3") || !group.has("NetworkingConfig")));
			spec.withArrayProperty("Env")
				.add(FailoverLab.SIMPLE)
				.add("constraint:node!=" + (target.equals("node1") ? "node3" : "node1"));
			create("on-" + target, "~node2", spec);
			docker("start on-" + target);
			docker("run --rm -e constraint:node==" + target + " kept-all true");
			// keeps the image on this host when its tag goes
			docker("create -e constraint:node==" + target + " kept-all");
			before.put(target, EveryField.settingsOf(inspect("on-" + target)));
		}
		build("node1", "kept-all", EveryField.SECOND_IMAGE);

		breaks("kill-host", "node2");
		before.forEach((host, settings) -> {
			FailoverLab.await(120)
				.until(() -> MoveLab.inspect(host, "on-" + host).at("/State/Running").asBoolean(false));
			FailoverLab.await(30)
				.untilAsserted(() -> assertThat(EveryField.settingsOf(inspect("on-" + host))).isEqualTo(settings));
			update("on-" + host);
			assertThat(inspect("on-" + host).at("/Config/Env").toString()).contains("DATA=/data/old", "VERSION=2");
		});
		lab.run("start-host", "node2");
	}

	/** The containers never run, so none has to pass the startup check of ten seconds. */
	@Test
	@Tag("release-faults")
	void anyCombinationOfFieldsOutlastsAnUpdateAndAMove() {
		long seed = Long.parseLong(Objects.requireNonNullElse(System.getenv("DOCKERMOD_SEED"), "1"));
		Random random = new Random(seed);
		createNetworks("node1");
		build("node1", "kept-all", EveryField.FIRST_IMAGE);
		List<ObjectNode> specs = new ArrayList<>();
		for (int i = 0; i < 8; i++) {
			ObjectNode spec = EveryField.spec("kept-all",
					Stream.concat(EveryField.PORTABLE.stream(), EveryField.OF_HOST.stream())
						.filter((group) -> random.nextBoolean()));
			spec.withObjectProperty("Labels").put("com.docker.compose.project", "mix");
			create("mix-" + i, "node1", spec);
			specs.add(spec);
		}
		build("node1", "kept-all", EveryField.SECOND_IMAGE);
		List<JsonNode> expected = new ArrayList<>();
		for (int i = 0; i < specs.size(); i++) {
			create("twin", "node1", specs.get(i));
			expected.add(EveryField.settingsOf(inspect("twin")));
			docker("rm -v twin");
			update("mix-" + i);
			assertThat(EveryField.settingsOf(inspect("mix-" + i))).as("seed %d", seed).isEqualTo(expected.get(i));
		}
		MoveLab.move(node2, MoveLab.order("project", "mix", "node3"));
		for (int i = 0; i < specs.size(); i++) {
			assertThat(EveryField.settingsOf(inspect("mix-" + i))).as("seed %d", seed).isEqualTo(expected.get(i));
		}
	}

	@Test
	@Tag("release-variants")
	void filesOfComposeStayAlsoIfTheContainerChangesThem() throws IOException {
		build("node1", "kept-web", """
				FROM busybox
				RUN mkdir /etc/web && echo default >/etc/web/site.conf
				""");
		Path project = MoveLab.project(this.folder, "shop", """
				services:
				  app:
				    image: kept-web
				    command: sh -c 'echo touched >>/etc/web/site.conf; exec sleep 3000'
				    stop_signal: SIGKILL
				    healthcheck: {test: "true", interval: 500ms}
				    volumes: ["data:/data"]
				    configs:
				      - {source: site, target: /etc/web/site.conf}
				      - {source: site, target: /new/folder/key, uid: "70", gid: "71", mode: 0400}
				      - {source: site, target: /data/seed}
				  companion:
				    image: busybox
				    command: sleep 3000
				    stop_signal: SIGKILL
				    healthcheck: {test: "true", interval: 500ms}
				    volumes_from: [app]
				configs: {site: {content: "mine\\n"}}
				volumes: {data: {}}
				""");
		OverlayLab.done(lab.compose("node1", project, "up", "-d"));
		sh("shop-app-1", "echo newer >/data/seed");
		breaks("restart", "node1");
		awaitWhole();
		// the new image has no /etc/web
		build("node1", "kept-web", "FROM busybox\nENV VERSION=2");

		assertThat(update("shop-app-1").path("Warnings")).isEmpty();
		checkShop("mine touched mine 70:71:400 newer");
		sh("shop-app-1", "chown 70:70 /var; chmod 750 /var");
		MoveLab.move(node2, MoveLab.order("project", "shop", "node3"));
		checkShop("mine touched touched mine 70:71:400 newer");
		assertThat(sh("shop-app-1", "stat -c %u:%a /var")).isEqualTo("70:750");
		update("shop-app-1", "keepImage", true);
		checkShop("mine touched mine 70:71:400 newer");
		node1.send("POST", "/cluster/moves/clean?name=shop");
	}

	private static void checkShop(String files) {
		assertThat(sh("shop-app-1",
				"echo $(cat /etc/web/site.conf /new/folder/key; stat -c %u:%g:%a /new/folder/key; cat /data/seed)"))
			.isEqualTo(files);
		assertThat(inspect("shop-companion-1").at("/HostConfig/VolumesFrom").valueStream().map(JsonNode::asString))
			.containsExactly(inspect("shop-app-1").path("Id").asString());
	}

	@Test
	@Tag("release-variants")
	void secretThatComposeCopiesAgainIsTheOneThatStays() throws IOException {
		for (String word : List.of("first", "second")) {
			Path project = MoveLab.project(this.folder, "safe",
					"""
							services:
							  app: {image: busybox, command: sleep 3000, stop_signal: SIGKILL, secrets: [word], healthcheck: {test: "true", interval: 500ms}}
							secrets: {word: {environment: WORD}}
							""");
			Files.writeString(project.resolve(".env"), "WORD=" + word);
			OverlayLab.done(lab.compose("node1", project, "stop"));
			OverlayLab.done(lab.compose("node1", project, "up", "-d"));
		}
		String before = sh("safe-app-1", "cat /run/secrets/word");
		update("safe-app-1", "keepImage", true);
		assertThat(sh("safe-app-1", "cat /run/secrets/word")).isEqualTo(before).isIn("first", "second");
	}

	@Test
	@Tag("release-variants")
	void filesThatAreTooLargeForTheRecordComeFromTheOldContainer() throws IOException {
		Path site = this.folder.resolve("site");
		Files.createDirectories(site.resolve("empty"));
		Files.write(site.resolve("video"), new byte[3 << 20]);
		docker("create --name web" + QUICK + "busybox sleep 3000");
		docker("cp " + site + " web:/site");
		docker("start web");
		for (String value : List.of("1", "2")) {
			update("web", "env", Map.of("A", value));
			assertThat(sh("web", "echo $(stat -c %s /site/video; ls /site)")).isEqualTo((3 << 20) + " empty video");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("release-variants")
	void hostnameStaysInTheNetworkOfTheHost(boolean hasRecord) {
		String run = "run -d --name web --network host --hostname media" + QUICK + "busybox sleep 3000";
		runOn("node1", hasRecord, run);
		update("web", "env", Map.of("A", "1"));
		MoveLab.move(node2, MoveLab.order("container", "web", "node2"));
		assertThat(sh("web", "hostname")).isEqualTo("media");
	}

	@Test
	@Tag("release-variants")
	void containerWithoutARecordKeepsWhatIsInDoubtAndSaysSo() {
		build("node1", "kept-app", "FROM busybox\nENV DATA=/data/old VERSION=1\nUSER 1000");
		runOn("node1", false, "run -d --name web -e DATA=/data/old" + QUICK + "kept-app sleep 3000");
		MoveLab.move(node2, MoveLab.order("container", "web", "node2"));
		build("node1", "kept-app", "FROM busybox\nENV DATA=/data/new VERSION=2\nUSER 2000");
		assertThat(update("web").path("Warnings").toString()).contains("the new image has others: User.");
		assertThat(sh("web", "echo $DATA $VERSION $(id -u)")).isEqualTo("/data/old 2 1000");
		assertThat(update("web", "spec", Http.JSON.readTree("{\"User\": null}")).path("Warnings")).isEmpty();
		assertThat(sh("web", "id -u")).isEqualTo("2000");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("release-variants")
	void updateNeedsNoOldImage(boolean hasRecord) {
		build("node3", "kept-app", "FROM busybox\nCOPY --from=busybox /etc/passwd /first");
		runOn("node3", hasRecord, "run -d --name web -e OWN=1" + QUICK + "kept-app sleep 3000");
		String image = MoveLab.inspect("node3", "web").path("Image").asString();
		build("node3", "kept-app", "FROM busybox\nCOPY --from=busybox /etc/passwd /second");
		assertThat(lab.engine("node3").get("/images/" + image + "/json").status()).as("the store drops it")
			.isEqualTo(404);

		assertThat(MoveLab.ask(node1, MoveLab.order("container", "web", "node1")).text())
			.contains("update the container first");
		assertThat(node1.action("update-container", "id", "web", "keepImage", true).text())
			.contains("has lost the image of web");
		update("web");
		assertThat(sh("web", "echo $OWN; ls /second").lines()).containsExactly("1", "/second");
	}

	@Test
	@Tag("release-variants")
	void containerThatKeepsItsImageStillGetsUpdates() throws IOException {
		Person alice = Person.of(node1, this.folder, "alice", "user");
		build("node1", "kept-app", "FROM busybox\nENV VERSION=1");
		OverlayLab.done(alice.docker(node1,
				("run -d --name web -e constraint:node==node1" + QUICK + "kept-app sleep 3000").split(" +", -1)));
		build("node1", "kept-app", "FROM busybox\nENV VERSION=2");

		Answer edit = alice.send(node2, "POST", "/cluster/updates?container=web",
				"{\"env\": {\"A\": \"1\"}, \"keepImage\": true}");
		assertThat(edit.text()).contains("\"updated\"");
		MoveLab.move(node2, MoveLab.order("container", "web", "node2"));
		breaks("restart", "node2");
		awaitWhole();
		assertThat(sh("web", "echo $A $VERSION")).isEqualTo("1 1");
		assertThat(inspect("web").at("/Config/Image").asString()).isEqualTo("kept-app");
		assertThat(node3.send("GET", "/cluster/containers").json().at("/containers/0/image").asString())
			.isEqualTo("kept-app");
		assertThat(node3.send("GET", "/cluster/updates").json().at("/images/0/status").asString())
			.isEqualTo("outdated");
		assertThat(alice.send(node1, "POST", "/cluster/updates?container=web", "{}").text()).contains("\"updated\"");
		assertThat(sh("web", "echo $A $VERSION")).isEqualTo("1 2");

		Path record = lab.folder().resolve("node2/containers/" + inspect("web").path("Id").asString());
		assertThat(record).exists();
		assertThat(alice.send(node2, "POST", "/containers/web/record", "{}").status()).isEqualTo(404);
		MoveLab.onDaemon("node2", "rm -f web");
		await(30).untilAsserted(() -> assertThat(record).doesNotExist());
	}

	/** No host can run the other platform, so only its daemon creates the container. */
	@Test
	@Tag("release-variants")
	void platformStays() {
		String other = MoveLab.onDaemon("node3", "version -f {{.Server.Arch}}").equals("arm64") ? "amd64" : "arm64";
		OverlayLab.done(Docker.run(lab.socket("node3"), "FROM scratch\nCOPY <<END /file\ntext\nEND", "build", "-q",
				"-t", "kept-both", "--platform", "linux/amd64,linux/arm64", "-"));
		runOn("node3", false, "create --platform linux/" + other + " --name web kept-both /file");
		// the second update has the record of the first
		for (String value : List.of("1", "2")) {
			update("web", "env", Map.of("A", value));
			assertThat(MoveLab.inspect("node3", "web").at("/ImageManifestDescriptor/platform/architecture").asString())
				.isEqualTo(other);
		}
	}

	@Test
	@Tag("release-variants")
	void ruleInALabelOfTheImageBlocksNoMove() {
		build("node1", "kept-app", "FROM busybox\nLABEL com.docker.swarm.constraints='[\"node==node1\"]'");
		runOn("node1", false, "create --name web kept-app sleep 3000");
		MoveLab.move(node2, Http.JSON.createObjectNode().put("container", "web"));
		assertThat(MoveLab.hostOf("web")).isNotEqualTo("node1");
	}

}
