package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.helpers.OddFiles;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A project, a container or a volume moves to another host with all its data.
 */
class MoveLabTests extends LabTests {

	/** Each start and stop writes a line, so that the log shows their order. */
	private static final String SHOP = """
			x-service: &service
			  image: busybox
			  command: [sh, -c, "trap 'echo stop $$HOSTNAME >>/data/log; exit 0' TERM; echo start $$HOSTNAME >>/data/log; sleep 100000 & wait"]
			  healthcheck: {test: [CMD, "true"], interval: 500ms}
			services:
			  app:
			    <<: *service
			    hostname: app
			    restart: always
			    depends_on: {db: {condition: service_healthy}}
			    ports: ["18090:80"]
			    volumes: ["data:/data", /cache]
			    configs: [{source: greeting, target: /etc/greeting}]
			  db:
			    <<: *service
			    hostname: db
			    restart: unless-stopped
			    volumes: ["data:/data"]
			volumes:
			  data:
			configs:
			  greeting: {content: hello}
			""";

	private static final List<String> SERVICES = List.of("shop-app-1", "shop-db-1");

	/**
	 * Changes files all the time. Its changes at the stop certainly come after the first
	 * copy. Then it changes nothing any more.
	 */
	private static final String RESTLESS = """
			cd /data; [ ! -e stopped ] || { %s; }
			mkdir -p busy late/to-file/below late/to-link late/gone/below late/before
			for name in deleted to-folder same mode linked parted before/file to-link/file; do echo old >late/$name; done
			ln late/parted late/parted2; touch -t 200101010101 late/same late/linked late/mode
			last() {
			  cd late; rm -r deleted to-folder to-file to-link gone parted2
			  mkdir to-folder; echo new >to-folder/file; echo new >to-file; ln -s ../odd to-link
			  echo new >same; touch -t 200101010101 same; chmod 600 mode; chown 7:8 mode
			  ln linked linked2; cp -p parted parted2; mv before after
			  touch ../stopped; exit 0
			}
			trap last TERM; touch /tmp/ready
			while :; do
			  i=$((i + 1)); name=busy/$((i %% 7)); echo $i >>busy/log; rm -rf $name
			  case $((i %% 3)) in 0) seq $i 9999 >$name ;; 1) mkdir $name; echo $i >$name/file ;; esac
			  usleep 20000
			done"""
		.formatted(MoveLab.IDLE);

	@TempDir
	Path folder;

	@BeforeAll
	static void removeWhatOtherTestsHaveLeft() {
		MoveLab.clear();
	}

	@AfterEach
	void clean() {
		MoveLab.clear();
	}

	@Test
	void projectWhenItMovesThereAndBackStaysTheSameForCompose() throws IOException {
		Path shop = MoveLab.project(this.folder, "shop", SHOP);
		OverlayLab.done(lab.compose("node1", shop, "up", "-d"));
		String from = MoveLab.hostOf("shop-app-1");
		String to = MoveLab.after(from);
		in(from, "echo cached >/cache/file; echo changed >/etc/group; mkdir /made");
		List<String> volumes = MoveLab.volumes(from);
		JsonNode before = inspectApp(from);
		checkPreview(from, to, volumes);

		Dockermod move = Dockermod.run(lab.node(MoveLab.after(to)), "move", "shop", to);
		assertThat(move.status()).as(move.toString()).isZero();
		checkShop(to, before, volumes);
		assertThat(in(to, "cat /data/log").lines()).containsExactly("start db", "start app", "stop app", "stop db",
				"start db", "start app");
		assertThat(MoveLab.oldVolumes(from)).hasSameSizeAs(volumes);
		checkComposeChangesNothing(shop);

		JsonNode back = MoveLab.move(lab.node(to), MoveLab.order("project", "shop", from));
		assertThat(back.path("awaySeconds").asDouble(0)).as(back.toString()).isPositive();
		checkShop(from, before, volumes);
		assertThat(in(from, "cat /data/log").lines()).as("the newer data, not the old volume").hasSize(10);

		Dockermod clean = Dockermod.run(node2, "move", "--clean", "shop");
		assertThat(clean.status()).as(clean.toString()).isZero();
		assertThat(Lab.NODES).flatMap(MoveLab::oldVolumes).isEmpty();
		assertThat(node3.send("POST", "/cluster/moves/clean?name=shop").status()).isEqualTo(404);
		MoveLab.checkOnlyOn(from, SERVICES, volumes);

		OverlayLab.done(lab.compose(to, shop, "down", "--volumes"));
		// as after any recreation, the container has named its anonymous volume
		MoveLab.checkOnlyOn(from, List.of(), volumes.stream().filter(DockerFormat::isId).toList());
		lab.engines().forEach((engine) -> assertThat(engine.get("/networks").text()).doesNotContain("shop_default"));
	}

	private static void checkPreview(String from, String to, List<String> volumes) {
		Set<String> ids = idsOfEngines();
		Answer answer = MoveLab.post(lab.node(to), "/cluster/moves?preview=true", MoveLab.order("name", "shop", to));
		assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
		JsonNode preview = answer.json();
		assertThat(List.of("kind", "from", "to")).map((field) -> preview.path(field).asString())
			.containsExactly("project", from, to);
		assertThat(preview.path("containers").findValuesAsString("name")).hasSameElementsAs(SERVICES);
		assertThat(preview.path("volumes").findValuesAsString("name")).hasSameElementsAs(volumes);
		assertThat(preview.path("bytes").asLong()).isPositive();
		assertThat(idsOfEngines()).isEqualTo(ids);
		MoveLab.checkOnlyOn(from, SERVICES, volumes);
	}

	private static void checkShop(String host, JsonNode before, List<String> volumes) {
		MoveLab.checkOnlyOn(host, SERVICES, volumes);
		JsonNode after = inspectApp(host);
		for (String part : List.of("/HostConfig/RestartPolicy", "/HostConfig/PortBindings", "/Image", "/Config/Env",
				"/Config/Cmd", "/Config/Healthcheck")) {
			assertThat(after.at(part)).as(part).isEqualTo(before.at(part));
		}
		assertThat(after.at("/State/Health/Status").asString()).isEqualTo("healthy");
		assertThat(MoveLab.inspect(host, "shop-db-1").at("/HostConfig/RestartPolicy/Name").asString())
			.isEqualTo("unless-stopped");
		assertThat(in(host, "cat /cache/file /etc/group /etc/greeting; test -d /made").lines())
			.containsExactly("cached", "changed", "hello");
		assertThat(OverlayLab.resolve(host, "shop-app-1", "db")).hasSize(1);
	}

	/** Asks a node, because the two image stores have different ids for one image. */
	private static JsonNode inspectApp(String host) {
		String id = MoveLab.inspect(host, "shop-app-1").path("Id").asString();
		Answer answer = lab.node(host).send("GET", "/containers/" + id + "/json");
		assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
		return answer.json();
	}

	private static void checkComposeChangesNothing(Path project) {
		Set<String> ids = idsOfEngines();
		for (String node : Lab.NODES) {
			assertThat(OverlayLab.done(lab.compose(node, project, "up", "-d"))).as(node)
				.doesNotContainIgnoringCase("creat")
				.doesNotContainIgnoringCase("warn");
			assertThat(OverlayLab.done(lab.compose(node, project, "ps", "-a", "-q")).lines()).as(node)
				.containsExactlyInAnyOrderElementsOf(ids);
		}
		assertThat(idsOfEngines()).isEqualTo(ids);
	}

	private static String in(String host, String line) {
		return MoveLab.onDaemon(host, "exec shop-app-1 sh -ec", line);
	}

	@Test
	void containerWhenItsFilesChangeDuringTheCopyArrivesWithEveryDetail() {
		List<String> odd = oddVolume("node1").stream().filter((line) -> line.startsWith("./odd")).toList();
		MoveLab.run("node1", "restless", "-v files:/data " + MoveLab.HEALTHY, RESTLESS);
		await(30).until(() -> OverlayLab.in("node1", "restless", "test -e /tmp/ready").exit() == 0);
		JsonNode status = MoveLab.move(node3, MoveLab.order("container", "restless", "node2"));
		MoveLab.checkOnlyOn("node2", List.of("restless"), List.of("files"));
		Path old = MoveLab.folderOf("node1", status.at("/oldVolumes/0").asString());
		assertThat(old.resolve("stopped")).exists();
		assertThat(OddFiles.describe(MoveLab.folderOf("node2", "files"))).containsAll(odd)
			.containsExactlyElementsOf(OddFiles.describe(old));
	}

	@Test
	@Tag("release-variants")
	void volumeMovesWithItsLabels() {
		List<String> files = oddVolume("node2");
		Dockermod move = Dockermod.run(node1, "move", "--volume", "files", "node3");
		assertThat(move.status()).as(move.toString()).isZero();
		checkOddVolume("node3", files);
		assertThat(OverlayLab.docker("run --rm -v files:/data busybox cat /data/odd/first")).isEqualTo("first");
	}

	@Test
	@Tag("release-variants")
	void restoreBringsBackAWholeBackupOrNothing() throws IOException {
		List<String> files = oddVolume("node2");
		Path tar = this.folder.resolve("files.tar");
		Dockermod backup = Dockermod.run(node1, "backups", "create", "--volume", "files", "-o", tar.toString());
		assertThat(backup.status()).as(backup.toString()).isZero();
		assertThat(Lab.execute(List.of("tar", "-tf", tar.toString())).lines()).contains("volumes/files/odd/first")
			.endsWith("manifest.json");
		assertThat(Dockermod.run(node1, "backups", "restore", tar.toString(), "node3").err()).as("the volume exists")
			.contains("files");
		checkOddVolume("node2", files);
		OverlayLab.docker("volume rm files");

		byte[] whole = Files.readAllBytes(tar);
		Path half = Files.write(this.folder.resolve("half.tar"), Arrays.copyOf(whole, whole.length / 1024 * 512));
		Dockermod cutOff = Dockermod.run(node1, "backups", "restore", half.toString(), "node3");
		assertThat(cutOff.status()).as(cutOff.toString()).isPositive();
		MoveLab.checkOnlyOn("node3", List.of(), List.of());
		assertThat(MoveLab.oldVolumes("node3")).isEmpty();

		Dockermod restore = Dockermod.run(node1, "backups", "restore", tar.toString(), "node3");
		assertThat(restore.status()).as(restore.toString()).isZero();
		checkOddVolume("node3", files);
	}

	private static List<String> oddVolume(String host) {
		MoveLab.onDaemon(host, "volume create --label team=a files");
		Path data = MoveLab.folderOf(host, "files");
		OddFiles.make(data);
		return OddFiles.describe(data);
	}

	private static void checkOddVolume(String host, List<String> files) {
		MoveLab.checkOnlyOn(host, List.of(), List.of("files"));
		assertThat(OddFiles.describe(MoveLab.folderOf(host, "files"))).containsExactlyElementsOf(files);
		assertThat(node1.send("GET", "/volumes/files").json().at("/Labels/team").asString("")).isEqualTo("a");
	}

	@Test
	@Tag("release-variants")
	void projectOfAUserMovesOnlyForAnAdministratorAndKeepsItsOwner() throws IOException {
		Person anna = Person.of(node1, this.folder, "anna", "user");
		Person ben = Person.of(node1, this.folder, "ben", "user");
		String blog = MoveLab.project(this.folder, "blog", """
				services:
				  web:
				    image: busybox
				    command: [sleep, "100000"]
				    stop_signal: SIGKILL
				    healthcheck: {test: [CMD, "true"], interval: 500ms}
				    volumes: ["data:/data"]
				volumes:
				  data:
				""").toString();
		OverlayLab.done(anna.docker(node1, "compose", "--project-directory", blog, "up", "-d"));
		String to = MoveLab.after(MoveLab.hostOf("blog-web-1"));
		JsonNode order = MoveLab.order("project", "blog", to);
		for (String path : List.of("/cluster/moves", "/cluster/moves?preview=true", "/cluster/moves/clean?name=blog")) {
			assertThat(anna.send(node2, "POST", path, order.toString()).status()).as(path).isEqualTo(403);
		}
		assertThat(anna.send(node2, "POST", "/cluster/backups?live=true", "{\"project\": \"blog\"}").status())
			.isEqualTo(403);

		MoveLab.move(node2, order);
		MoveLab.checkOnlyOn(to, List.of("blog-web-1"), List.of("blog_data"));
		Set<String> ids = idsOfEngines();
		OverlayLab.done(anna.docker(node3, "compose", "--project-directory", blog, "up", "-d"));
		assertThat(idsOfEngines()).isEqualTo(ids);
		for (String path : List.of("/containers/blog-web-1/json", "/volumes/blog_data", "/networks/blog_default")) {
			assertThat(anna.send(node3, "GET", path, null).status()).as(path).isEqualTo(200);
			assertThat(ben.send(node3, "GET", path, null).status()).as(path).isIn(403, 404);
		}
		OverlayLab.done(anna.docker(node2, "compose", "--project-directory", blog, "down", "--volumes"));
		MoveLab.checkOnlyOn(to, List.of(), List.of());
	}

	@Test
	@Tag("release-variants")
	void moveThatWaitsForHealthHoldsNoPruneOfAnotherUserAndCanBeCancelled() {
		Person anna = Person.of(node1, this.folder, "anna", "user");
		Person ben = Person.of(node1, this.folder, "ben", "user");
		String create = """
				{"Image": "busybox", "Cmd": ["sleep", "100000"], "StopSignal": "SIGKILL", "StopTimeout": -1,
				"Healthcheck": {"Test": ["CMD", "false"], "StartPeriod": 31536000000000000}}""";
		assertThat(anna.send(node1, "POST", "/containers/create?name=web", create).status()).isEqualTo(201);
		assertThat(anna.send(node1, "POST", "/containers/web/start", null).status()).isEqualTo(204);
		String from = MoveLab.hostOf("web");
		String to = MoveLab.after(from);
		ObjectNode idle = Http.JSON.createObjectNode().put("Image", "busybox");
		idle.putArray("Env").add("constraint:node==" + from);
		assertThat(ben.send(node1, "POST", "/containers/create?name=idle", idle.toString()).status()).isEqualTo(201);
		assertThat(MoveLab.hostOf("idle")).isEqualTo(from);

		String id = MoveLab.begin(node2, MoveLab.order("container", "web", to));
		await(120).until(() -> MoveLab.inspect(to, "web").at("/State/Running").asBoolean(false));
		Answer prune = ben.send(node3, "POST", "/containers/prune", null);
		assertThat(prune.json().path("ContainersDeleted")).as(prune.toString()).hasSize(1);
		anna.send(node3, "POST", "/containers/prune", null);
		Answer cancel = node2.send("DELETE", "/cluster/moves/" + id);
		assertThat(cancel.status()).as(cancel.toString()).isEqualTo(202);
		assertThat(MoveLab.end(node2, id).path("error").asString()).endsWith("has cancelled the move");
		MoveLab.checkOnlyOn(from, List.of("web"), List.of());
		assertThat(MoveLab.inspect(from, "web").at("/State/Running").asBoolean()).isTrue();
	}

	@Test
	void moveWhenThePortIsTakenAtTheTargetIsRefused() {
		MoveLab.run("node1", "web", "-p 18090:80 -v files:/data", MoveLab.IDLE);
		MoveLab.run("node2", "other", "-p 18090:80", MoveLab.IDLE);
		JsonNode before = MoveLab.inspect("node1", "web");
		Answer answer = MoveLab.ask(node3, MoveLab.order("container", "web", "node2"));
		assertThat(answer.status()).as(answer.toString()).isEqualTo(409);
		assertThat(answer.text()).contains("18090");
		assertThat(MoveLab.inspect("node1", "web").path("State")).isEqualTo(before.path("State"));
		assertThat(idsOfEngines()).hasSize(2);
		assertThat(MoveLab.volumes("node2")).isEmpty();
	}

	@Test
	void moveWhenTheNewCopyIsUnhealthyIsUndone() {
		// the mounts of a container name the folder of its host
		MoveLab.run("node1", "web",
				"-v files:/data --restart always --health-cmd test${IFS}-e${IFS}/data/well --health-interval 500ms",
				"rm -f /data/well; grep -q /node2/ /proc/self/mountinfo || touch /data/well; echo start >>/data/log; "
						+ MoveLab.IDLE);
		await(30).until(() -> MoveLab.inspect("node1", "web").at("/State/Health/Status").asString().equals("healthy"));
		JsonNode before = MoveLab.inspect("node1", "web");
		JsonNode status = MoveLab.end(node3, MoveLab.begin(node3, MoveLab.order("container", "web", "node2")));
		assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("undone");
		assertThat(status.path("error").asString()).contains("web").contains("health");
		MoveLab.checkOnlyOn("node1", List.of("web"), List.of("files"));
		JsonNode after = MoveLab.inspect("node1", "web");
		assertThat(after.path("Id")).isEqualTo(before.path("Id"));
		assertThat(after.at("/State/Running").asBoolean()).isTrue();
		assertThat(after.at("/HostConfig/RestartPolicy")).isEqualTo(before.at("/HostConfig/RestartPolicy"));
		assertThat(MoveLab.oldVolumes("node2")).as("what the new copy has written")
			.singleElement()
			.satisfies((volume) -> assertThat(MoveLab.folderOf("node2", volume).resolve("log"))
				.hasContent("start\nstart\n"));
	}

}
