package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.FakeNode;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Which of two clusters a command changes, and what it says first. */
class ClusterNoticeTests {

	private static final String CHANGE = "token revoke ann";

	private static final String REQUEST = "DELETE /cluster/tokens/ann";

	private final FakeNode staging = cluster(new FakeNode(), "staging");

	private final FakeNode production = cluster(new FakeNode(), "production");

	private final Laptop laptop;

	ClusterNoticeTests(@TempDir Path home) throws IOException {
		this.laptop = new Laptop(home);
		this.laptop.context("live", this.production.url());
		this.laptop.use("stage", this.staging.url());
	}

	private static FakeNode cluster(FakeNode node, String name) {
		String token = "{\"token\": \"%s\", \"renewal\": \"r\", \"issued\": \"2026-01-01T00:00:00Z\", \"expires\": \"2026-01-02T00:00:00Z\"}";
		return node.cluster(name, name)
			.json("/cluster/tokens/ann", "{}")
			.json("/cluster/projects", "{}")
			.json("/cluster/git", "{}")
			.json("/sign-in/device", "{\"flow\": \"f\"}")
			.json("/sign-in/end", "{}")
			.json("/sign-in/poll", token.replace("%s", name))
			.json("/sign-in/renew", token.replace("%s", name + "-renewed"));
	}

	@AfterEach
	void close() {
		this.staging.close();
		this.production.close();
		this.laptop.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "nodes drain a", "nodes drain a --move", "nodes undrain a", "nodes unregister a",
			"nodes rebalance", "update web", "move shop a", "backups create shop", "failover --forget web",
			"projects rm shop", "secret set -p shop KEY", "ingress add a", "domains grant a.example ann",
			"token create ann", "share shop", "registry logout a.example" })
	void changeNamesItsClusterFirstAndOnce(String words) {
		this.laptop.run(words);
		assertThat(this.laptop.err).startsWith("Cluster: staging at " + this.staging.url() + " (context stage)\n")
			.containsOnlyOnce("Cluster: ");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "ps", "failover", "move --list", "update --check", "token list", "nodes drain a --dry-run" })
	void readNamesNoCluster(String words) {
		this.laptop.run(words);
		assertThat(this.staging.requests).isNotEmpty();
		assertThat(this.laptop.err).doesNotContain("Cluster: ");
	}

	@Test
	void contextOptionWinsAndGetsNoTokenOfTheShell() {
		this.laptop.variables.putAll(Map.of("DOCKERMOD_NODE", this.staging.url(), "DOCKERMOD_TOKEN", "of-staging"));
		assertThat(this.laptop.succeed("--context live " + CHANGE)).startsWith("Cluster: production ").hasLineCount(1);
		assertThat(this.production.headers).noneMatch((headers) -> headers.containsKey("Authorization"));
		assertThat(this.laptop.run(CHANGE + " --context typo")).isEqualTo(2);
		assertThat(this.laptop.run(CHANGE + " --context live --node " + this.staging.url())).isEqualTo(2);
		assertThat(this.staging.requests).isEmpty();
	}

	@Test
	void nodeOfThisMachineComesBeforeTheCurrentContext() {
		cluster(this.laptop.loopback, "own");
		assertThat(this.laptop.succeed(CHANGE)).startsWith("Cluster: own ").contains("is another cluster");
	}

	@Test
	void changeWhenCurrentContextIsAnotherClusterOfTheSameNameAsks() {
		this.staging.cluster("production", "another secret");
		this.laptop.variables.put("DOCKERMOD_NODE", this.production.url());
		this.laptop.typed = "\n";
		assertThat(this.laptop.run(CHANGE)).isOne();
		assertThat(this.laptop.err).contains("context stage", "is another cluster", "[y/N]", "Nothing has changed");
		assertThat(this.production.requests).doesNotContain(REQUEST);
		this.laptop.typed = "y\r\n";
		this.laptop.succeed(CHANGE);
		assertThat(this.production.requests).contains(REQUEST);
	}

	@Test
	void changeWarnsOnlyIfCurrentContextCanBeAnotherCluster() throws IOException {
		this.laptop.variables.put("DOCKERMOD_NODE", this.production.url());
		this.staging.error("/cluster/authority", 502, "");
		assertThat(this.laptop.succeed(CHANGE)).contains("may be another cluster");
		this.staging.cluster("production", "production");
		for (String host : List.of(this.staging.url(), this.laptop.loopback.url(), "npipe:////./pipe/docker_engine",
				"unix://" + this.laptop.home.resolve("desktop.sock"))) {
			this.laptop.use("other", host);
			assertThat(this.laptop.succeed(CHANGE)).as(host).hasLineCount(1);
		}
	}

	@Test
	void eachContextKeepsItsToken() throws IOException {
		this.laptop.program("docker", "");
		this.laptop.variables.put("DOCKERMOD_TOKEN", "first");
		this.laptop.context(".dockermod", "own", this.staging.url());
		this.laptop.succeed("context own --node " + this.staging.url());
		new DockerFolder(this.laptop.home.resolve(".dockermod")).writeToken("second");
		this.laptop.succeed(CHANGE + " --context own");
		assertToken(this.staging, "first");
	}

	@Test
	void contextOfOlderVersionGetsTheTokenOfItsFolderOnlyIfItIsAlone() throws IOException {
		this.laptop.context(".dockermod", "one", this.staging.url());
		new DockerFolder(this.laptop.home.resolve(".dockermod")).writeToken("shared");
		this.laptop.succeed(CHANGE + " --context one");
		assertToken(this.staging, "shared");
		this.laptop.context(".dockermod", "two", this.production.url());
		this.laptop.succeed(CHANGE + " --context one");
		assertThat(this.staging.headers.getLast()).doesNotContainKey("Authorization");
	}

	@Test
	void contextPutsNoNewTokenBesideOtherContexts() throws IOException {
		this.laptop.program("docker", "");
		this.laptop.variables.put("DOCKERMOD_TOKEN", "first");
		DockerFolder folder = new DockerFolder(this.laptop.home.resolve(".docker"));
		String create = "context stage --node " + this.staging.url() + " --docker-config " + folder.path();
		assertThat(this.laptop.run(create)).isEqualTo(2);
		assertThat(folder.token()).isEmpty();
		folder.writeToken("first");
		this.laptop.succeed(create);
	}

	@Test
	void contextWithTwoAddressesIsRefused() throws IOException {
		this.laptop.context(".dockermod", "stage", this.staging.url());
		this.laptop.succeed(CHANGE + " --context stage");
		this.laptop.context(".dockermod", "stage", this.production.url());
		assertThat(this.laptop.run(CHANGE + " --context stage")).isEqualTo(2);
		assertThat(this.laptop.err).contains(this.staging.url(), this.production.url());
		assertThat(this.laptop.succeed(CHANGE)).startsWith("Cluster: staging ");
	}

	@Test
	void loginGivesAContextNoAddressOfAnotherCluster() {
		this.laptop.succeed("login --node " + this.production.url());
		assertThat(this.laptop.run("login --context new")).isEqualTo(2);
		this.laptop.variables.put("DOCKERMOD_NODE", this.production.url());
		assertThat(this.laptop.run("login --context stage")).isEqualTo(2);
		this.laptop.succeed("login --context live");
	}

	@Test
	void renewSendsAContextNoOtherTokenOfTheShell() {
		this.laptop.variables.put("DOCKERMOD_TOKEN", "of-production");
		assertThat(this.laptop.run("--context stage token renew")).isEqualTo(2);
		assertThat(this.staging.requests).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "cluster leave --dry-run", "cluster invite", "backups", "backups setup a --dry-run",
			"backups disable --dry-run" })
	void commandForThisHostRefusesAContext(String words) {
		assertThat(this.laptop.run("--context live " + words + " --directory " + this.laptop.home)).isEqualTo(2);
		assertThat(this.laptop.err).contains("without --context");
	}

	@Test
	void eachClusterKeepsItsLoginAlsoOnWindows() throws IOException {
		try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows());
				Laptop user = new Laptop(windows.getPath("C:\\Users\\Dana Lee"))) {
			user.succeed("login --context stage --node " + this.staging.url());
			user.succeed("login --node " + this.production.url());
			user.clock.goOn(Duration.ofHours(12));
			user.succeed(CHANGE + " --context stage");
			assertToken(this.staging, "staging-renewed");
			user.succeed(CHANGE);
			assertToken(this.production, "production-renewed");
			user.succeed("logout --context stage");
			assertThat(user.run(CHANGE + " --context stage")).isEqualTo(2);
			assertThat(user.succeed(CHANGE)).startsWith("Cluster: production ");
			user.succeed("logout");
			assertThat(user.home.resolve(".dockermod\\login.json")).doesNotExist();
		}
	}

	private static void assertToken(FakeNode node, String token) {
		assertThat(node.headers.getLast()).containsEntry("Authorization", List.of("Bearer " + token));
	}

	@Test
	void sshWhenItFailsShowsItsReason() throws IOException {
		this.laptop.program("ssh", "echo \"$*: Permission denied\" >&2; exit 255");
		this.laptop.use("far", "ssh://dana@my_host:2222");
		assertThat(this.laptop.run("nodes")).isEqualTo(3);
		assertThat(this.laptop.err).startsWith("No node answers at ssh://dana@my_host:2222 ")
			.contains(
					"-l dana -p 2222 -- my_host docker --host unix:///run/dockermod/docker.sock system dial-stdio: Permission denied");
		for (String wrong : List.of("ssh://-v", "ssh://a/b;c", "ssh://dana:password@a")) {
			assertThat(this.laptop.run("nodes --node " + wrong)).as(wrong).isEqualTo(2);
		}
	}

}
