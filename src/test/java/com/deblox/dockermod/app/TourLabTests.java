package com.deblox.dockermod.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Uses each main feature once, on daemons with {@code userns-remap} and with the newest
 * clients: compose 5, the docker command 29 and buildx.
 */
@Tag("release-tour")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TourLabTests extends LabTests {

	private static final Path COMPOSE = Path.of("/var/cache/dockermod-lab/compose/bin/docker-compose");

	private static final Path NEWEST = Path.of("/var/cache/dockermod-lab/docker");

	private static final String SERVICE = "image: busybox, stop_signal: SIGKILL, "
			+ "healthcheck: {test: 'true', interval: 500ms}";

	/** Writes files of several owners into a volume, and beside it. */
	private static final String WRITE = "for top in /data /etc; do mkdir -m 700 $top/db; echo rows >$top/db/rows; "
			+ "touch $top/of-root; chown 70:71 $top/db; chown 1000:1001 $top/db/rows; done; chown 33:34 /data /tmp";

	private static final String VOLUME_OWNERS = "stat -c %u:%g /data /data/db /data/db/rows /data/of-root";

	@TempDir
	Path folder;

	@BeforeAll
	static void remapAllHosts() {
		startHosts("--userns-remap");
	}

	@AfterAll
	static void restoreUsualHosts() {
		startHosts();
	}

	private static void startHosts(String... kind) {
		atOnce(Lab.NODES.size(), (i) -> lab
			.run(Stream.concat(Stream.of("start-host", Lab.NODES.get(i)), Stream.of(kind)).toArray(String[]::new)));
		awaitWhole();
	}

	@AfterEach
	void clear() {
		FailoverLab.clear();
		MoveLab.clear();
	}

	@Test
	@Order(1)
	void runOnEachHostHasAUserNamespace() {
		Lab.NODES.forEach(
				(host) -> assertThat(docker("run --rm -e constraint:node==" + host + " busybox cat /proc/self/uid_map"))
					.contains("200000"));
	}

	@Test
	@Order(2)
	void composeProjectKeepsItsFilesInAnUpdateAndAMove() throws IOException {
		Path shop = MoveLab.project(this.folder, "shop", """
				services:
				  db:
				    <<: {%s}
				    command: sleep 100000
				    volumes: ['data:/data', './word.txt:/word.txt:ro']
				    configs: [{source: page, target: /page, uid: '70', gid: '71'}]
				volumes: {data: {}}
				configs: {page: {content: page}}
				""".formatted(SERVICE));
		Files.writeString(shop.resolve("word.txt"), "word ");
		compose(shop, "up", "-d");
		String read = "cat /word.txt /page; stat -c ' %u:%g' /page";
		assertThat(exec("shop-db-1", read)).isEqualTo("word page 70:71");
		assertThat(node1.send("POST", "/cluster/updates?container=shop-db-1", "{\"env\": {\"A\": \"1\"}}").text())
			.contains("\"updated\"");
		assertThat(exec("shop-db-1", "echo $A; " + read)).isEqualTo("1\nword page 70:71");
		exec("shop-db-1", WRITE);
		String target = MoveLab.after(MoveLab.hostOf("shop-db-1"));
		MoveLab.move(node1, MoveLab.order("project", "shop", target));
		MoveLab.checkOnlyOn(target, List.of("shop-db-1"), List.of("shop_data"));
		assertThat(exec("shop-db-1", read)).isEqualTo("word page 70:71");
		checkOwners("shop-db-1");
		assertThat(Dockermod.run(node2, "backups", "create", "shop", "--live", "-o", this.folder + "/shop.tar").err())
			.contains("userns-remap", "--leave " + shop);
		succeed("backups", "create", "shop", "--live", "--leave", shop.toString(), "-o", this.folder + "/shop.tar");
		String upload = "/cluster/files/content?container=shop-db-1&path=%s";
		assertThat(node1.send("PUT", upload.formatted("/data/db/new"), "new").status()).isEqualTo(204);
		assertThat(exec("shop-db-1", "stat -c %u:%g /data/db/new")).isEqualTo("70:71");
		assertThat(node1.send("GET", "/cluster/files?container=shop-db-1&path=/data/db")
			.json()
			.findValuesAsString("owner")).containsExactly("70:71", "1000:1001");
		assertThat(node1.send("PUT", upload.formatted("/word.txt&replace=true"), "new").text()).contains("userns-remap",
				"write the file on the host");
		compose(shop, "down", "--volumes");
	}

	@Test
	@Order(3)
	void composeProjectThatSpansHostsFindsItsServicesByName() throws IOException {
		Path wide = MoveLab.project(this.folder, "wide", """
				services:
				  web: {%1$s, hostname: front, command: [sh, -c, '%2$s'], environment: ['constraint:node==node2']}
				  api: {%1$s, hostname: back, command: [sh, -c, '%2$s'], environment: ['constraint:node==node3']}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".formatted(SERVICE, OverlayLab.SERVE));
		compose(wide, "up", "-d", "--wait");
		OverlayLab.awaitPage("node2", "wide-web-1", "api", "back");
		OverlayLab.awaitPage("node3", "wide-api-1", "web", "front");
		compose(wide, "down");
	}

	@Test
	@Order(4)
	void projectOfTheWebUiMountsItsFiles() {
		assumeTrue(Lab.hasLandlock());
		String path = "/cluster/projects/site/%s?node=node2";
		ObjectNode draft = ((ObjectNode) node1.send("GET", path.formatted("files")).json()).retain("versions");
		draft.putObject("files").put("word.txt", "word").put("compose.yaml", """
				services: {web: {%s, command: sleep 100000, secrets: [{source: word, uid: '70', mode: 0440}]}}
				secrets: {word: {file: word.txt}}
				""".formatted(SERVICE));
		try {
			assertThat(node1.send("POST", path.formatted("up"), draft.toString()).text()).contains("{\"done\":true}");
			assertThat(exec("site-web-1", "cat /run/secrets/word; stat -c ' %u:%a' /run/secrets/word"))
				.isEqualTo("word 70:440");
		}
		finally {
			FailoverLab.clear();
			await(30).until(() -> node1.send("DELETE", path.formatted("files")).status() == 204);
		}
	}

	@Test
	@Order(5)
	void failoverWithEachPolicyRestartsTheContainer() {
		String run = "run -d --stop-signal KILL --name %s -e %s -e " + FailoverLab.prefer("node3")
				+ " busybox sleep 100000";
		docker(run.formatted("simple", FailoverLab.SIMPLE));
		docker(run.formatted("strong", FailoverLab.STRONG));
		assertThat(MoveLab.containers("node3")).containsExactlyInAnyOrder("simple", "strong");
		FailoverLab.await(60).until(() -> FailoverLab.hasFreshLease("node3"));
		lab.run("kill-host", "node3");
		try {
			for (String name : List.of("simple", "strong")) {
				FailoverLab.await(120)
					.until(() -> Stream.of("node1", "node2")
						.anyMatch((host) -> MoveLab.inspect(host, name).at("/State/Running").asBoolean(false)));
			}
		}
		finally {
			// the next test needs a plain host
			lab.run("start-host", "node3", "--plain");
			awaitWhole();
		}
	}

	@Test
	@Order(6)
	void moveToAPlainHostAndBackKeepsOwners() {
		lab.run("start-host", "node3", "--plain");
		awaitWhole();
		MoveLab.run("node1", "db", "-v data:/data " + MoveLab.HEALTHY, MoveLab.IDLE);
		exec("db", WRITE);
		for (String target : List.of("node3", "node2")) {
			MoveLab.move(node1, MoveLab.order("container", "db", target));
			MoveLab.checkOnlyOn(target, List.of("db"), List.of("data"));
			checkOwners("db");
		}
	}

	@Test
	@Order(7)
	void backupOfAVolumeKeepsOwnersOnEachKindOfHost() {
		MoveLab.onDaemon("node1", "run --rm -v saved:/data busybox sh -c", WRITE);
		String tar = this.folder.resolve("saved.tar").toString();
		await(30).until(() -> node2.send("GET", "/volumes/saved").status() == 200);
		succeed("backups", "create", "--volume", "saved", "-o", tar);
		docker("volume rm saved");
		for (String target : List.of("node2", "node3")) {
			await(30).until(() -> node2.send("GET", "/volumes/saved").status() == 404);
			succeed("backups", "restore", tar, target);
			assertThat(MoveLab.onDaemon(target, "run --rm -v saved:/data busybox sh -c", VOLUME_OWNERS).lines())
				.containsExactly("33:34", "70:71", "1000:1001", "0:0");
			MoveLab.onDaemon(target, "volume rm saved");
		}
	}

	@Test
	@Order(8)
	void newestDockerCommandBuildsRunsAndCleansUp() throws IOException {
		assumeInstalled(NEWEST.resolve("bin/docker"));
		Files.writeString(this.folder.resolve("Dockerfile"), "FROM busybox\nRUN echo built >/word\n");
		String script = """
				export PATH=$0/bin:$PATH DOCKER_CONFIG=$1/config
				mkdir -p $1/config/cli-plugins && cd $1
				ln -s $(find $0 -name docker-buildx -executable | head -n 1) config/cli-plugins/
				docker version -f 'client {{.Client.Version}}'; docker buildx version; docker info >/dev/null
				docker build -q -t tour .
				docker network create --label dockermod.placement=spread tour; docker volume create tour
				docker run -d --name far --network tour -p 80 -e constraint:node==node3 --stop-signal KILL tour sh -c 'cat /word; sleep 1000'
				docker run --rm --network tour -v tour:/data tour ping -c1 far
				echo piped | docker exec -i far cat
				docker cp far:/word copy; docker cp copy far:/tmp/; docker diff far; docker logs far; docker top far; docker port far
				docker stats --no-stream far; docker ps; docker images; docker inspect far tour >/dev/null; docker system df -v
				docker events --since 1m --until 0s -f container=far
				docker restart far; docker rm -f far; docker network rm tour; docker volume rm tour; docker rmi tour
				docker builder prune -f; docker container prune -f
				""";
		assertThat(done(
				Docker.other(lab.socket("node1"), "bash", "-exc", script, NEWEST.toString(), this.folder.toString())))
			.containsPattern("client (29|[3-9]\\d)\\.")
			.contains("\npiped\n", "\nbuilt\n", "A /tmp/copy", "container start");
	}

	@ParameterizedTest
	@ValueSource(strings = { "oldest-compose", "compose" })
	@Order(9)
	void nodeWithTheOldestOrTheNewestComposeDeploysAndRollsBack(String version) throws IOException {
		Path program = NEWEST.resolveSibling(version).resolve("bin/docker-compose");
		assumeInstalled(program);
		String file = """
				services:
				  job: {image: busybox, command: 'true', environment: {V: '1'}}
				  web:
				    <<: {%s}
				    command: sleep 100000
				    configs: [page]
				    deploy: {replicas: 2}
				    depends_on: {job: {condition: service_completed_successfully}}
				configs: {page: {content: '1'}}
				networks: {default: {labels: {dockermod.placement: spread, edition: first}}}
				""".formatted(SERVICE);
		Path site = MoveLab.project(this.folder, "site", file);
		breaks("stop", "node2");
		try {
			lab.run("start", "node2", "--dockermod.compose.program=" + program);
			awaitWhole();
			succeed("deploy", "--project-directory", site.toString());
			Files.writeString(site.resolve("compose.yaml"), file.replace("'1'", "'2'"));
			succeed("deploy", "--project-directory", site.toString());
			assertThat(exec("site-web-2", "cat /page")).isEqualTo("2");
			assertThat(Dockermod.run(node2, "deploy", "--project-directory", site.toString(), "--dry-run").out())
				.doesNotContain("recreate");
			assertThat(Dockermod.run(node2, "rollback", "site").err())
				.as("Docker cannot write a file of the host's root")
				.contains("give it to the user 200000");
			assertThat(exec("site-web-1", "cat /page")).isEqualTo("2");
			Lab.execute(List.of("chown", "-R", "200000:200000", site.toString()));
			succeed("rollback", "site");
			assertThat(exec("site-web-1", "cat /page")).isEqualTo("1");
			Files.writeString(site.resolve("compose.yaml"), file.replace("first", "second"));
			// compose 2.26 never changes a network
			assertThat(Dockermod.run(node2, "deploy", "--project-directory", site.toString(), "--dry-run").out())
				.containsPattern(program.equals(COMPOSE) ? "a network of the project changes" : "web +keep");
		}
		finally {
			Dockermod.run(node2, "projects", "remove", "site");
			node2.send("DELETE", "/cluster/projects/site/files");
			lab.run("stop", "node2");
		}
	}

	@Test
	@Order(10)
	void newestComposeRunsPreStartOnceAndFollowsAMountedImage() throws IOException {
		assumeInstalled(COMPOSE);
		Path site = MoveLab.project(this.folder, "site", """
				services:
				  web:
				    <<: {%s}
				    command: sleep 100000
				    scale: 2
				    volumes: ['data:/data', {type: image, source: pages, target: /pages}]
				    pre_start: [{command: [sh, -c, 'echo hook >>/data/log']}]
				volumes: {data: {}}
				""".formatted(SERVICE));
		breaks("stop", "node3");
		try {
			lab.run("start", "node3", "--dockermod.compose.program=" + COMPOSE);
			awaitWhole();
			docker("tag busybox pages");
			succeed("projects", "apply", "site", site + "/compose.yaml", "--on=node3");
			assertThat(Dockermod.run(node2, "projects", "apply", "site", "--dry-run").out())
				.containsPattern("web +keep");
			exec("site-web-1", "echo new >/page");
			docker("commit site-web-1 pages");
			succeed("projects", "apply", "site");
			assertThat(exec("site-web-2", "cat /pages/page /data/log").lines()).containsExactly("new", "hook", "hook");
			assertThat(Dockermod.run(node2, "projects", "apply", "site", "--dry-run").out())
				.containsPattern("web +keep");
			assertThat(Dockermod.run(node2, "update", "site-web-1", "-e", "A=1").toString())
				.contains("cannot run the pre_start");
		}
		finally {
			Dockermod.run(node2, "projects", "remove", "site");
			node2.send("DELETE", "/cluster/projects/site/files");
			lab.docker("node1", "rmi", "pages");
			lab.run("stop", "node3");
		}
	}

	private static void assumeInstalled(Path program) {
		assumeTrue(
				Files.isExecutable(program)
						|| !Lab.execute(List.of("sh", "-c", "command -v micromamba || true")).isBlank(),
				"For the newest clients, put micromamba on the PATH");
		assertThat(program).as("script/test installs it with micromamba").isExecutable();
	}

	private static void checkOwners(String container) {
		assertThat(exec(container, VOLUME_OWNERS + " /tmp /etc/db /etc/db/rows /etc/of-root /etc").lines())
			.containsExactly("33:34", "70:71", "1000:1001", "0:0", "33:34", "70:71", "1000:1001", "0:0", "0:0");
		assertThat(exec(container, "cat /data/db/rows /etc/db/rows").lines()).containsExactly("rows", "rows");
	}

	private static void succeed(String... words) {
		Dockermod result = Dockermod.run(node2, words);
		assertThat(result.status()).as(result.toString()).isZero();
	}

	private static String exec(String container, String script) {
		return done(lab.docker("node1", "exec", container, "sh", "-c", script));
	}

	private static void compose(Path project, String... words) {
		assumeInstalled(COMPOSE);
		done(Docker.other(lab.socket("node1"),
				Stream
					.concat(Stream.of(COMPOSE.toString(), "--project-directory", project.toString()), Stream.of(words))
					.toArray(String[]::new)));
	}

}
