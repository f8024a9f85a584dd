package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** A push to a real git server deploys a project. */
class GitLabTests extends AbstractGitLabTests {

	/** Prints its requests, and tunnels each to one server. */
	private static final String PROXY = """
			my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:3128", Listen => 8, ReuseAddr => 1) or die;
			$| = 1;
			print "listening\\n";
			while (my $client = $server->accept) {
			  next if fork;
			  close $server;
			  while (<$client>) { last if /^\\r$/; print }
			  my $git = IO::Socket::INET->new($ARGV[0]);
			  syswrite $client, "HTTP/1.1 200 OK\\r\\n\\r\\n";
			  my ($from, $to) = fork() ? ($client, $git) : ($git, $client);
			  syswrite $to, $_ while sysread $from, $_, 4096;
			  shutdown $to, 1;
			  exit;
			}
			""";

	@Test
	void pushDeploysOnceAndFailedBuildIsAProblemAndRollbackPauses() throws IOException {
		Files.writeString(this.server.file("app/compose.yaml"),
				COMPOSE.replace("image: busybox", "build: ../src\n    environment: [PASSWORD]"));
		Files.writeString(this.server.file("src/Dockerfile"),
				"FROM busybox\nRUN echo built >/built; echo made-$((6*7)) the-secret\n");
		this.server.push("app/page", "one");
		assertThat(node1.send("PUT", "/cluster/secrets/PASSWORD?project=shop", "{\"value\": \"the-secret\"}").status())
			.isEqualTo(200);
		Dockermod refused = run(1, "git", "connect", this.server.serveSsh(), "--path", "app", "--on", "node2");
		assertThat(refused.out()).contains("SHA256:", branch().path("deployKey").asString());
		assertThat(refused.err()).contains("Permission denied", "stays connected");
		assertThat(List.of(run(1, "status"), run(1, "projects", "remove")))
			.allSatisfy((result) -> assertThat(result.err()).contains("git disconnect", "Permission denied"));
		this.server.allow(branch().path("deployKey").asString());
		assertThat(run(0, "git", "check").out()).contains("is deployed on node2");
		assertThat(inWeb("cat /page /built; echo $PASSWORD")).isEqualTo("onebuilt\nthe-secret");
		assertThat(run(0, "history", "1").out())
			.containsSubsequence("Subject: $(touch /tmp/message) <!channel>\nAuthor: a\n", "made-42 ***", "web: create",
					"Container shop-web-1")
			.doesNotContain("the-secret");

		String second = this.server.push("app/page", "two");
		await(150)
			.untilAsserted(() -> assertThat(branch().path("summary").asString()).contains(second, "was deployed"));
		assertThat(inWeb("cat /page")).isEqualTo("two");
		assertThat(run(0, "status").out()).containsPattern("Deploy: .* by git, commit " + second)
			.containsPattern("Branch:  main of ssh:.*, checked .* ago");

		this.server.push("src/Dockerfile", "FROM busybox\nRUN echo broken-$((6*7)); false\n");
		run(1, "git", "check");
		assertThat(problem("git-failed").path("output").asString()).contains("The build has failed");
		assertThat(run(1, "git", "check").out()).containsSubsequence("no new commit", "broken-42");
		assertThat(run(0, "history").out()).containsPattern("\n3 .* git +failed ");
		assertThat(run(0, "history", "3").out()).containsSubsequence("Subject: ", "broken-42", "The build has failed");
		assertThat(problem("deploy-failed").isMissingNode()).isTrue();
		assertThat(inWeb("cat /page")).isEqualTo("two");

		assertThat(run(0, "rollback").out()).contains("Pushes to main no longer deploy the project");
		this.server.push("src/Dockerfile", "FROM busybox\n");
		assertThat(run(1, "git", "check").err()).contains("paused by a rollback");
		assertThat(inWeb("cat /page")).isEqualTo("one");
		assertThat(problem("git-failed").isMissingNode()).isTrue();

		assertThat(run(0, "projects", "remove").out()).contains("no longer follows");
		assertThat(branch().isMissingNode()).isTrue();
		await(30).until(() -> lab.engine("node2").ids().isEmpty());
	}

	@Test
	@Tag("release-variants")
	void pushOverHttpsHasOnlyTheRightsOfItsOwner() throws Exception {
		this.server.push("app/page", "one");
		String body = JsonNodeFactory.instance.objectNode()
			.put("url", this.server.serveHttps())
			.put("path", "app")
			.put("token", GitServer.TOKEN)
			.put("authority", Files.readString(this.server.authority()))
			.toString();
		assertThat(
				Person.of(node1, this.folder, "alice", "user").send(node1, "PUT", "/cluster/git/shop", body).status())
			.isEqualTo(403);
		assertThat(node3.send("PUT", "/cluster/git/shop?owner=alice", body).status()).isEqualTo(200);
		run(0, "git", "check", "--owner", "alice");
		assertThat(DeployLab.docker("inspect", "-f", "{{index .Config.Labels \"dockermod.owner\"}}", "shop-web-1"))
			.isEqualTo("alice");
		this.server.push("app/compose.yaml", COMPOSE + "    privileged: true\n");
		assertThat(run(1, "git", "check", "--owner", "alice").out()).containsIgnoringCase("privileged");
		assertThat(branch().toString()).doesNotContain(GitServer.TOKEN);
	}

	@Test
	@Tag("release-variants")
	void proxyOnLoopbackIsUsedAndRefusalsAreWhole() throws Exception {
		this.server.push("app/page", "one");
		String url = this.server.serveHttps().replace("/shop", "/page");
		Path requests = this.folder.resolve("requests");
		Process proxy = lab.startOn("node3", requests, "timeout", "600", "perl", "-MIO::Socket::INET", "-e", PROXY,
				url.split("/", -1)[2]);
		try {
			await(60).untilAsserted(() -> assertThat(requests).content().contains("listening"));
			lab.restartWithProxy("node3", "http://127.0.0.1:3128");
			awaitWhole();
			String body = JsonNodeFactory.instance.objectNode()
				.put("url", url)
				.put("path", "app")
				.put("token", GitServer.TOKEN)
				.put("authority", Files.readString(this.server.authority()))
				.toString();
			assertThat(node1.send("PUT", "/cluster/git/shop?node=node3", body).status()).isEqualTo(200);
			run(0, "git", "check");
			assertThat(inWeb("cat /page")).isEqualTo("one");
			assertThat(requests).content().contains("CONNECT ");

			this.server.push("app/.gitattributes", "page filter=git-crypt\n");
			assertThat(run(1, "git", "check").out()).contains("app/page (filter=git-crypt)");
			this.server.git("rm", "-q", "app/.gitattributes");
			this.server.push("app/compose.yaml", COMPOSE.replace("./page:", "${UPLOAD_LOCATION}:")
					+ "    environment: ['A=$A1 $A2 $A3 $A4 $A5 $A6 $A7 $A8 $A9']\n");
			assertThat(run(1, "git", "check").out())
				.contains("\nWarning: The \"UPLOAD_LOCATION\" variable is not set", "\ninvalid spec")
				.doesNotContain("Git ended", "level=");
		}
		finally {
			proxy.descendants().forEach(ProcessHandle::destroyForcibly);
			lab.run("restart", "node3");
			awaitWhole();
		}
	}

	@Test
	@Tag("release-variants")
	void commitsThatMustNotRunChangeNothing() throws IOException {
		connect("node1");
		List<String> first = DeployLab.containers();
		this.server.push("other/file", "x");
		assertThat(run(0, "git", "check").out()).doesNotContain("Deploying");
		this.server.push("app/page", "bad");
		assertThat(run(1, "git", "check").out()).contains("is rolled back");
		assertThat(problem("git-failed").path("output").asString()).contains("is rolled back");
		assertThat(run(0, "history").out()).contains("failed");
		assertThat(problem("deploy-failed").isMissingNode()).isTrue();
		Path ofHost = Files.writeString(this.folder.resolve("of-host"), "LEAK=1\n");
		Files.createSymbolicLink(this.server.file("app/link"), ofHost);
		this.server.push("app/compose.yaml", COMPOSE + "    env_file: link\n");
		assertThat(run(1, "git", "check").out()).contains("app/link");
		this.server.push("app/compose.yaml", COMPOSE.replace("./page", "~/page"));
		assertThat(run(1, "git", "check").out()).contains("a push has no home folder");
		Files.writeString(this.server.file("app/html/index.html"), "");
		this.server.push("app/compose.yaml", COMPOSE.replace("./page:/page:ro", "./html:/html"));
		assertThat(run(1, "git", "check").err()).contains("git check --accept undelivered-file");
		for (int i = 0; i < 70; i++) {
			Files.writeString(this.server.file("large/" + i), "x".repeat(10 << 20));
		}
		this.server.push("app/compose.yaml", COMPOSE);
		assertThat(run(1, "git", "check").out()).contains("can have 600 MB");
		assertThat(run(1, "git", "check").out()).contains("no new commit");
		assertThat(DeployLab.containers()).isEqualTo(first);

		DeployLab.docker("stop", "shop-web-1");
		this.server.git("reset", "-q", "--hard", "HEAD~6");
		this.server.push("app/page", "rewritten");
		await(30).until(() -> node1.list().toString().contains("exited"));
		assertThat(run(1, "git", "check").err()).contains("waits for the start of the project");
		DeployLab.docker("start", "shop-web-1");
		await(60).until(() -> Dockermod.run(node1, "git", "check", "-p", "shop").status() == 0);
		assertThat(inWeb("cat /page")).isEqualTo("rewritten");
	}

	@Test
	@Tag("release-variants")
	void movedProjectGoesOnAndTrustsNoOtherServer() throws IOException {
		connect("node1");
		assertThat(Dockermod.run(node1, "move", "shop", "node2").status()).isZero();
		this.server.push("app/page", "two");
		await(60).until(() -> Dockermod.run(node1, "git", "check", "-p", "shop").status() == 0);
		assertThat(lab.engine("node2").get("/containers/shop-web-1/json").status()).isEqualTo(200);
		assertThat(inWeb("cat /page")).isEqualTo("two");
		this.server.stopSsh();
		assertThat(run(1, "git", "check").err()).contains("Connection refused");
		String url = this.server.serveSsh();
		assertThat(run(1, "git", "connect", url, "--path", "app").err()).contains("Host key verification failed");
		run(0, "git", "connect", url, "--path", "app", "--new-host-key");
	}

	@Test
	@Tag("release-outages")
	void commitWhoseNodeDiesIsNotDeployedAgainByItself() throws IOException {
		connect("node3");
		Files.writeString(this.server.file("app/Dockerfile"), "FROM busybox\nRUN sleep 100\n");
		String commit = this.server.push("app/compose.yaml", COMPOSE.replace("image: busybox", "build: ."));
		Process check = Dockermod.start(node1, this.folder.resolve("out"), this.folder.resolve("err"), "git", "check",
				"-p", "shop");
		await(60).until(() -> branch().path("summary").asString().contains(commit));
		breaks("kill", "node3");
		assertThat(check.onExit().orTimeout(150, TimeUnit.SECONDS).join().exitValue()).isNotZero();
		assertThat(Dockermod.run(node1, "git", "check", "-p", "shop").status()).as("no other node checks").isNotZero();
		lab.run("start", "node3");
		awaitWhole();
		assertThat(run(1, "git", "check").out()).containsSubsequence("no new commit", "was interrupted");
		assertThat(problem("git-failed").path("reason").asString()).contains("--again");
		assertThat(inWeb("cat /page")).isEqualTo("one");
	}

	@Test
	@Tag("release-variants")
	void composeUpAndARestoreOfOnlyDataPause() throws IOException {
		String compose = "services: {web: {%s, volumes: ['data:/data']}}\nvolumes: {data: {}}\n".formatted(IDLE);
		Files.writeString(this.server.file("app/compose.yaml"), compose);
		connect("node1");
		String archive = this.folder.resolve("shop.tar").toString();
		DeployLab client = new DeployLab(this.folder, node1);
		client.run("backups", "create", "shop", "--live", "-o", archive);
		Path checkout = this.server.repository().resolve("app");
		assertThat(lab.compose("node1", checkout, "-p", "shop", "up", "-d", "--force-recreate").output())
			.contains("no longer deploy the project");
		assertThat(branch().path("summary").asString()).startsWith("paused by a deploy");

		run(0, "git", "resume");
		assertThat(lab.compose("node1", checkout, "-p", "shop", "down", "--volumes").exit()).isZero();
		assertThat(branch().path("paused").asBoolean()).isFalse();
		assertThat(Dockermod.run(node1, "backups", "restore", archive).toString())
			.contains("no longer deploy the project");
		assertThat(branch().path("summary").asString()).startsWith("paused by a restore");
	}

	@Test
	@Tag("release-outages")
	void homeThatIsCutOffLeavesTheBranchToTheHostOfItsFailover() throws IOException {
		Files.writeString(this.server.file("app/compose.yaml"),
				COMPOSE + "    labels: {dockermod.failover: on-node-failure-or-split}\n");
		connect("node3");
		breaks("cut", "node3");
		String commit = this.server.push("app/page", "two");
		awaitDeploy(commit);
		assertThat(inWeb("cat /page")).isEqualTo("two");
		assertThat(lab.run("shell", "node3", "sh", "-c", "dockermod git check -p shop 2>&1 || true"))
			.contains("reaches fewer than half of the nodes");
		lab.run("heal", "node3");
		awaitWhole();
		await(90).untilAsserted(
				() -> assertThat(run(0, "git", "check").out()).contains("no new commit", commit + " was deployed"));
	}

	@Test
	@Tag("release-outages")
	void recoveredProjectGoesOnWithItsData() throws IOException {
		Files.writeString(this.server.file("app/compose.yaml"),
				COMPOSE.replace("'./page:/page:ro'", "'./page:/page:ro', 'data:/data'") + "volumes: {data: {}}\n");
		connect("node3");
		inWeb("echo row >/data/rows");
		try {
			MoveLab.withRepository(this.folder, "restic init; dockermod backups run");
			breaks("kill-host", "node3");
			String commit = this.server.push("app/page", "two");
			await(90).until(() -> Stream.of(node1, node2).allMatch((node) -> node.stateOf("node3").equals("lost")));
			MoveLab.withRepository(this.folder, "dockermod nodes recover node3 --yes");
			awaitDeploy(commit);
			assertThat(inWeb("cat /page /data/rows")).isEqualTo("tworow");
		}
		finally {
			repair();
			node1.send("POST", "/cluster/backups/nightly?expected=false");
			node1.send("POST", "/cluster/backups/successors", "{\"node3\": \"node3\"}");
		}
	}

	@Test
	@Tag("release-tour")
	void hostWithUserNamespacesDeploys() throws IOException {
		try {
			lab.run("start-host", "node3", "--userns-remap");
			awaitWhole();
			connect("node3");
			assertThat(inWeb("cat /page")).isEqualTo("one");
		}
		finally {
			Dockermod.run(node1, "projects", "purge", "shop", "--volumes", "--yes");
			breaks("start-host", "node3");
		}
	}

	@Test
	@Tag("release-variants")
	void fixOfAFailedFirstCommitDeploysAndItsIdleBranchWritesNothing() throws IOException {
		Files.writeString(this.server.file("app/compose.yaml"), COMPOSE + "    entrypoint: [/missing]\n");
		this.server.push("app/page", "one");
		run(1, "git", "connect", this.server.serveSsh(), "--path", "app", "--on", "node2", "--owner", "alice");
		this.server.allow(branch().path("deployKey").asString());
		assertThat(run(1, "git", "check").out()).contains("/missing");
		assertThat(problem("git-failed").isObject()).isTrue();
		assertThat(problem("deploy-failed").isMissingNode()).isTrue();
		this.server.push("app/compose.yaml", COMPOSE);
		run(0, "git", "check");
		assertThat(inWeb("cat /page")).isEqualTo("one");

		// a node rewrites the file once, within a minute after its last change
		await(200).untilAsserted(() -> {
			List<String> before = storedBranches();
			String checked = branch().path("checked").asString();
			await(90).until(() -> !branch().path("checked").asString().equals(checked));
			assertThat(storedBranches()).isEqualTo(before);
		});
		List<String> stored = storedBranches();
		assertThat(run(0, "git", "pause").out()).contains("alice/shop deploys no commits");
		await(30).until(() -> !storedBranches().equals(stored));
	}

	/** Returns the time at which each node has last written them. */
	private static List<String> storedBranches() throws IOException {
		List<String> times = new ArrayList<>();
		for (String node : Lab.NODES) {
			times.add(Files.getLastModifiedTime(lab.folder().resolve(node).resolve("git")).toString());
		}
		return times;
	}

}
