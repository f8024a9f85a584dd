package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The builds of users, with unchanged clients. Debian has no BuildKit, so the tests that
 * run a builder need {@code DOCKERMOD_LAB_BUILDER}: a file from
 * {@code docker save moby/buildkit:rootless}.
 */
class UserBuildsLabTests extends LabTests {

	private static final String IMAGE = System.getenv().getOrDefault("DOCKERMOD_LAB_BUILDER", "");

	private static final String BUILDER = "moby/buildkit:rootless";

	private static final String JOB = """
			echo "$USER-$ROUND" >who
			echo "password-of-$USER" >secret
			cat >Dockerfile <<'END'
			FROM busybox AS base
			COPY who /www/index.html
			FROM base AS test
			ARG WANTED
			RUN --mount=type=secret,id=key grep -q "$WANTED" /run/secrets/key
			FROM base
			STOPSIGNAL SIGKILL
			CMD ["httpd", "-f", "-h", "/www"]
			END
			echo 'services: {web: {build: ., image: web}, side: {build: .}}' >compose.yaml
			docker build -q --target test --build-arg "WANTED=$USER" --secret id=key,src=secret .
			docker build -q -t web .
			test "$(docker run --rm web cat /www/index.html)" = "$USER-$ROUND"
			docker tag web "$REGISTRY/$USER/web:$ROUND"
			docker push -q "$REGISTRY/$USER/web:$ROUND"
			docker buildx build -q --push -t "$REGISTRY/$USER/direct:$ROUND" .
			docker compose -p "$USER" up -d --build
			docker compose -p "$USER" up -d 2>&1 | tee again
			test "$(grep -c Recreate again)" = 0
			test "$(docker compose -p "$USER" exec -T side wget -qO- http://web/)" = "$USER-$ROUND"
			""";

	@TempDir
	private Path folder;

	@AfterEach
	void clean() {
		for (LabDaemon engine : lab.engines()) {
			engine.clear();
			for (JsonNode image : engine.get("/images/json").json()) {
				image.path("RepoTags")
					.valueStream()
					.map(JsonNode::asString)
					.filter((tag) -> tag.matches(".*/(alice|bob)/.*") || tag.equals(BUILDER))
					.forEach((tag) -> engine.delete("/images/" + tag));
			}
		}
	}

	@Test
	void withoutABuilderTheClientAndTheDoctorSayWhy() throws IOException {
		Docker build = run(user("carol"), node2, "echo FROM busybox | docker build -");
		assertThat(build.output().strip().lines().toList().getLast()).contains("No host can run your builder",
				"it lacks the image " + BUILDER);
		assertThat(node1.send("GET", "/cluster/doctor").text()).contains("node3 cannot run the builder of a user");
	}

	@Test
	void buildWithATokenInAHeaderNamesTheContextCommand() throws IOException {
		Person dave = Person.of(node1, this.folder, "dave", "user");
		Path context = Files.createDirectory(this.folder.resolve("context"));
		Files.writeString(context.resolve("Dockerfile"), "FROM busybox\n");
		assertThat(dave.docker(node1, "build", context.toString()).output()).contains("run 'dockermod context'");
	}

	@Test
	void doctorFindsNothingWrongWithAHostThatRunsBuilders() throws IOException {
		loadBuilder("node1");
		user("alice");
		await(40).untilAsserted(
				() -> assertThat(node1.send("GET", "/cluster/doctor").text()).contains("node3 cannot run the builder")
					.doesNotContain("node1 cannot run the builder", "cannot connect to their node"));
	}

	@Test
	void twoJobsWithTheSameNamesRunAtOnceThroughEachNode() throws IOException {
		loadBuilder();
		List<Path> users = List.of(user("alice"), user("bob"));
		for (int round = 0; round < 3; round++) {
			int first = round;
			atOnce(2, (i) -> does(users.get(i), lab.nodes().get((first + i) % 3), "ROUND=" + first + "\n" + JOB));
		}
		does(users.getLast(), node1, "docker pull $REGISTRY/bob/direct:2; docker pull $REGISTRY/bob/web:2");
		assertThat(does(users.getFirst(), node1,
				"echo 'FROM web\nRUN cat /www/index.html' | docker build --progress plain -"))
			.contains("alice-2");
		assertThat(does(users.getFirst(), node3, "docker run --rm $REGISTRY/bob/direct:1 cat /www/index.html"))
			.as("a pushed image is common")
			.contains("bob-1");
	}

	@Test
	void otherClientsBuild() throws IOException {
		loadBuilder();
		Path alice = user("alice");
		assertThat(does(alice, node3,
				"""
						printf 'FROM busybox\\nARG WORD\\nRUN echo $WORD >/word\\n' >Dockerfile
						echo '{"target": {"default": {"tags": ["baked"], "args": {"WORD": "by-bake"}}}}' >docker-bake.json
						docker buildx bake
						mkdir fixed; touch fixed/file; chmod 555 fixed
						DOCKER_BUILDKIT=0 docker build -t classic --build-arg WORD=by-classic .
						docker run --rm baked cat /word
						docker run --rm classic cat /word
						printf 'FROM busybox\\nRUN --mount=type=ssh,required test -S $SSH_AUTH_SOCK\\n' | ssh-agent docker build -q --ssh default -
						printf 'FROM scratch\\nCOPY Dockerfile /\\n' | docker build -q --platform linux/amd64,linux/arm64 --push -t $REGISTRY/alice/both -f - .
						"""))
			.contains("\nby-bake\nby-classic\n");
		does(alice, node2,
				"TESTCONTAINERS_RYUK_DISABLED=true TESTCONTAINERS_TINYIMAGE_CONTAINER_IMAGE=busybox "
						+ Path.of(System.getProperty("java.home"), "bin", "java")
						+ " -XX:TieredStopAtLevel=1 -Duser.home=. -cp '"
						+ Stream.of(System.getProperty("java.class.path").split(":", -1))
							.map((part) -> Path.of(part).toAbsolutePath().toString())
							.collect(Collectors.joining(":"))
						+ "' " + TestcontainersBuild.class.getName());
	}

	@Test
	void nothingOfOthersAndNothingOfTheHostIsReached() throws IOException {
		// both builders share one host
		loadBuilder("node1");
		Path alice = user("alice");
		Path bob = user("bob");
		String build = """
				printf "%-20s" "file-of-$USER" >file; touch -d 2020-01-01 file; echo "secret-of-$USER" >secret
				docker build --progress plain --secret id=key,src=secret -t web -f - . <<'END'
				FROM busybox
				COPY file /
				RUN --mount=type=cache,id=all,target=/c --mount=type=secret,id=key cat /file /run/secrets/key >>/c/seen; cp /c/seen /
				END
				docker run --rm web cat /seen
				""";
		does(alice, node1, build);
		assertThat(does(bob, node2, build)).contains("file-of-bob", "secret-of-bob").doesNotContain("of-alice");
		assertThat(does(bob, node2, "docker buildx history ls | grep -c Completed")).isEqualTo("1\n");
		assertThat(does(bob, node3, "docker buildx prune -af; docker images; docker ps -a; docker volume ls"))
			.doesNotContain("alice", "builder");
		assertThat(does(alice, node3, build)).contains("CACHED", "secret-of-alice").doesNotContain("of-bob");

		Map<String, String> refused = Map.of("FROM user.localhost/alice/web|", "not found",
				"FROM busybox|-t user.localhost/alice/web", "You may not use the name",
				"FROM busybox|--push -t $REGISTRY/alice/web", "You may not push",
				"FROM busybox|--cache-to type=registry,ref=$REGISTRY/alice/cache", "You may not push",
				"FROM busybox|--network host", "--network host (compose: build.network) is for administrators only",
				"FROM busybox|--allow security.insecure", "is for administrators only",
				"FROM busybox\nADD http://127.0.0.1:2375/version /|", "connection refused",
				"FROM busybox\nRUN arping -c1 -I eth0 10.0.0.1|", "Operation not permitted",
				"FROM busybox\nRUN dd if=/dev/zero of=/dev/null bs=3G count=1|", "exit code: 137");
		refused.entrySet().parallelStream().forEach((attempt) -> {
			String[] parts = attempt.getKey().split("\\|", -1);
			Docker docker = run(bob, node1,
					"echo '" + parts[0] + "' | docker build --progress plain " + parts[1] + " -");
			assertThat(docker.exit()).as(attempt.getKey()).isNotZero();
			assertThat(docker.output()).contains(attempt.getValue());
		});
		assertThat(does(bob, node1,
				"echo 'FROM busybox\nRUN test ! -e " + lab.folder()
						+ " && cat /proc/self/cgroup' | docker build --progress plain --cgroup-parent /outside -"))
			.doesNotContain("/outside");
		assertThat(does(alice, node2, "docker run --rm web cat /file")).contains("file-of-alice");
	}

	@Test
	@Tag("release-outages")
	void buildEndsWithItsBuilderItsNodeAndItsToken() throws IOException {
		loadBuilder("node2");
		Path alice = user("alice");
		assertThat(interrupt(alice, () -> lab.docker("node1", "kill", builders().strip())))
			.contains("Your builder on node2 has ended");
		interrupt(alice, () -> breaks("kill", "node2"));
		await(30).until(() -> lab.engines().get(1).ids().isEmpty());
		lab.repair();
		awaitWhole();
		interrupt(alice, () -> node3.send("DELETE", "/cluster/tokens/alice"));
		await(30).until(() -> !steps().contains("sleep 777"));
	}

	/** Returns the output of a long build that an action has ended. */
	private String interrupt(Path user, Runnable action) {
		CompletableFuture<Docker> build = CompletableFuture.supplyAsync(
				() -> run(user, node1, "echo 'FROM busybox\nRUN sleep 777' | docker build -"),
				Thread::startVirtualThread);
		await(60).until(() -> steps().contains("sleep 777"));
		action.run();
		Docker ended = build.orTimeout(30, TimeUnit.SECONDS).join();
		assertThat(ended.exit()).as(ended.output()).isNotZero();
		return ended.output();
	}

	private static String builders() {
		return Docker.run(lab.engineSocket("node2"), null, "ps", "-q", "--filter", "label=dockermod.builder").output();
	}

	private static String steps() {
		return Docker.run(lab.engineSocket("node2"), null, "top", builders().strip()).output();
	}

	@Test
	void hostWithTheContainerdStoreRunsBuilders() throws IOException {
		checkBuildsOnNode3();
	}

	@Test
	@Tag("release-variants")
	void hostWithAnOlderDockerRunsBuilders() throws IOException {
		assumeTrue(!IMAGE.isEmpty(), "needs DOCKERMOD_LAB_BUILDER");
		try {
			breaks("start-host", "node3", "--old");
			awaitWhole();
			checkBuildsOnNode3();
		}
		finally {
			lab.run("start-host", "node3");
		}
	}

	private void checkBuildsOnNode3() throws IOException {
		loadBuilder("node3");
		assertThat(does(user("alice"), node1, """
				for word in one two; do
				  echo $word >word
				  printf 'FROM busybox\\nRUN echo kept >/kept\\nCOPY word /\\n' | docker build -q -t base -f - .
				  printf 'FROM base\\nLABEL a=b\\n' | docker build -q -t top -
				  docker run --rm -e constraint:node==node2 top cat /kept /word
				done
				""")).contains("kept\none\n", "kept\ntwo\n");
	}

	private static void loadBuilder(String... nodes) {
		assumeTrue(!IMAGE.isEmpty(), "needs DOCKERMOD_LAB_BUILDER");
		for (String node : (nodes.length > 0) ? List.of(nodes) : Lab.NODES) {
			assertThat(Docker.run(lab.engineSocket(node), null, "load", "-i", IMAGE).output()).contains(BUILDER);
		}
	}

	/** Returns the folder of a new user, with a docker context. */
	private Path user(String name) throws IOException {
		Person person = Person.of(node1, this.folder, name, "user");
		Files.delete(person.config().resolve("config.json"));
		Path token = Files.writeString(person.config().resolve("token"), person.token());
		Dockermod context = Dockermod.run(node1, "context", "cluster", "--token-file", token.toString(),
				"--docker-config", person.config().toString());
		assertThat(context.status()).as(context.err()).isZero();
		Files.createDirectory(person.config().resolve("work"));
		return person.config();
	}

	/** Runs lines of a shell as a user, with the certificate of the context. */
	private static Docker run(Path user, LabNode node, String lines) {
		return Docker.other("tcp://" + node.address() + ":2376", "env", "--chdir=" + user.resolve("work"),
				"DOCKER_CONFIG=" + user, "DOCKER_TLS_VERIFY=1",
				"DOCKER_CERT_PATH=" + user.resolve("contexts/tls/" + Sha256.hex("cluster") + "/docker"),
				"USER=" + user.getFileName(), "REGISTRY=" + lab.registry(), "bash", "-ec", lines);
	}

	private static String does(Path user, LabNode node, String lines) {
		Docker docker = run(user, node, lines);
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output();
	}

}
