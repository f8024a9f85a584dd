package com.deblox.dockermod.docs;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the trial as a user without root, on a host of the lab. The image takes the jar
 * of this clone, because the host cannot download what a build needs.
 */
@Tag("release-image")
class TrialLabTests extends LabTests {

	private static final String PREPARE = """
			base=$(src/test/resources/docs/trial-base.sh)
			tar -C "$base" --exclude=jmods -c . | docker -H "$2" import --change "ENV DOCKERMOD_LAB_BUILT=1 DOCKERMOD_LAB_SHORT_LIVED=1" \
				--change "ENV DOCKERMOD_LAB_NO_CACHE=${DOCKERMOD_LAB_NO_CACHE-}" - node:26-trixie-slim
			mkdir "$1/my clone" "$1/.docker"
			cp -r --parents .dockerignore script src/main/dist templates target/dockermod.jar "$1/my clone"
			cp -P "$3/cli-plugins" "$1/.docker"
			chown -hR nobody "$1"
			""";

	/**
	 * The host's own node has port 8080, and root may have a lab with the default name.
	 */
	private static final String AS_USER = """
			cd "$1/my clone"
			HOME=$1 DOCKERMOD_LAB=trial DOCKERMOD_LAB_PORT=8081 exec timeout 900 \
				setpriv --reuid nobody --regid "$(stat -Lc %g /run/docker.sock)" --clear-groups bash -ec "$2" bash "$3"
			""";

	private static final String OBJECTS = "docker ps -aq; docker volume ls -q; docker network ls -q; find . | sort";

	@TempDir
	static Path home;

	@AfterEach
	void cleanUp() {
		asUser("script/cluster down; docker rmi -f dockermod-lab node:26-trixie-slim; docker builder prune -af");
	}

	@Test
	void trialWithoutRootRunsThePagesAndLeavesOnlyItsImage() {
		Lab.execute(List.of("bash", "-euo", "pipefail", "-c", PREPARE, "bash", home.toString(),
				lab.engineSocket("node1"), String.valueOf(lab.dockerConfig())));
		String before = asUser(OBJECTS);
		assertThat(asUser("script/cluster up")).startsWith("You are not root on Debian")
			.contains("all 3 nodes see each other", "http://127.0.0.1:8081/ui/");
		assertThat(asUser("docker port dockermod-trial-lab").strip()).isEqualTo("8080/tcp -> 127.0.0.1:8081");
		assertThat(asUser("curl -fsS 127.0.0.1:8081/ui/")).contains("<html");
		assertThat(asUser("curl -si 127.0.0.1:8081/containers/json")).startsWith("HTTP/1.1 401");
		assertThat(asUser("curl -fsS -u dm:$(script/cluster token) 127.0.0.1:8081/cluster/nodes")).contains(Lab.NODES);
		followPages();
		loseHost();
		asUser("script/cluster down");
		assertThat(asUser(OBJECTS)).isEqualTo(before);
		assertThat(asUser("script/cluster status || echo status $?")).contains("is not up", "status 1");
		awaitWhole();
	}

	private void followPages() {
		assertThat(asUser(fences("README.md", "clone").get(1))).contains(Lab.NODES).contains("\"statusCode\":201");
		String deploys = String.join("\n", fences("docs/start/try.md", "lab"));
		assertThat(asUser("script/cluster shell node1 bash -ec \"$1\"", deploys)).contains("Started on node2",
				"Started on node3", "The deploy is rolled back", "exit status 1");
		await(60).ignoreExceptions()
			.until(() -> !asUser("script/cluster docker exec site-web-1 wget -T 5 -qO- site-web-2/hostname").isBlank());
	}

	private void loseHost() {
		asUser(fences("docs/start/try.md", "clone").get(2).lines().limit(2).collect(Collectors.joining("\n")));
		await(120).ignoreExceptions()
			.untilAsserted(
					() -> assertThat(asUser("script/cluster docker inspect -f '{{.Node.Name}} {{.State.Status}}' safe"))
						.containsPattern("node[12] running"));
		assertThat(asUser("script/cluster status")).containsPattern("node3 +off");
	}

	private static List<String> fences(String page, String place) {
		return Page.read(Path.of(page)).commands(place).stream().map(Page.Fence::content).toList();
	}

	private static String asUser(String commands) {
		return asUser(commands, "");
	}

	private static String asUser(String commands, String argument) {
		return lab.run("shell", "node1", "bash", "-ec", AS_USER, "bash", home.toString(), commands, argument);
	}

}
