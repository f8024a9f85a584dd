package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.formats.IntendedCluster;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.sun.net.httpserver.HttpExchange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A laptop with the cluster shop, on the servers a, b and c. Its ssh leads to fake nodes,
 * and answers the questions of an installation from the files of a server's folder.
 */
@EnabledOnOs(OS.LINUX)
@Slow
class KnownServersTests {

	private static final String SSH = """
			[ "$1" != -G ] || exit 1
			first=$1
			while [ "$1" != -- ]; do shift; done
			cd "LAPTOP/${2#*@}" || exit
			[ ! -e off ] || { echo No route to host >&2; exit 255; }
			[ "$first" != -Ostop ] || exec rm -f old-login
			[ "$3" != docker ] || [ ! -e old-login ] || { echo permission denied >&2; exit 1; }
			[ ! -e greeting ] || cat greeting
			case $3 in
			  docker) exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/$(cat port); cat <&0 >&3 2>&- & exec cat <&3' ;;
			  *'id -u'*) printf 'dockermod-output\\n0 admin\\n'; exit ;;
			esac
			echo dockermod-output
			case $(tail -n 1) in
			  *facts*) cat facts ;;
			  *"'nodes'"*) sed -n 's/^nodes=//p' facts ;;
			  *findings*) echo '{"findings": []}' ;;
			  *cluster-ca*) cat ca.pem ;;
			  *"'gpasswd' '--add' 'admin' 'docker'"*) touch grouped old-login ;;
			  *try_spread*) ! cat no-subnet 2>/dev/null ;;
			  *listen*) echo 1 ;;
			esac
			""";

	private static final String FACTS = """
			name=HOST
			architecture=amd64
			cluster=shop
			version=2
			address=eth0 10.0.0.NUMBER
			nodes={"nodes": [ROWS]}
			""";

	private static final String ROW = "{\"dockerInstance\": \"%s\", \"address\": \"10.0.0.%d:8080\", \"state\": \"up\", \"version\": \"2\"}";

	private static final List<String> HOSTS = List.of("a", "b", "c");

	/** The derivation of a key is slow on purpose. */
	private static final Map<String, String> AUTHORITIES = Map.of("old", authority("old"), "new", authority("new"));

	private static final String INSTALL = "cluster install root@a root@b admin@c";

	private static final String CHANGE = "--context shop token revoke ann";

	private static final String REQUEST = "DELETE /cluster/tokens/ann";

	private final List<FakeNode> nodes = new ArrayList<>();

	private final Laptop laptop;

	KnownServersTests(@TempDir Path home) throws IOException {
		this.laptop = new Laptop(home);
		this.laptop.program("ssh", SSH.replace("LAPTOP", home.toString()));
		this.laptop.program("docker", """
				mkdir -p META
				echo '{"Endpoints": {"docker": {"Host": "'"${5#host=}"'"}}}' >META/meta.json
				""".replace("META", meta().toString()));
		String rows = String.join(",", ROW.formatted("a", 1), ROW.formatted("b", 2), ROW.formatted("c", 3));
		for (String host : HOSTS) {
			FakeNode node = new FakeNode().json("/cluster/tokens/ann", "{}")
				.json("/cluster/projects", "{}")
				.json("/cluster/git", "{}");
			this.nodes.add(node);
			this.laptop.write(host + "/port", String.valueOf(URI.create(node.url()).getPort()));
			this.laptop.write(host + "/facts",
					FACTS.replace("HOST", host)
						.replace("NUMBER", String.valueOf(HOSTS.indexOf(host) + 1))
						.replace("ROWS", rows) + (host.equals("c") ? "" : "socket=yes"));
			join(host, "shop", "old");
		}
	}

	@AfterEach
	void close() {
		this.nodes.forEach(FakeNode::close);
		this.laptop.close();
	}

	@Test
	void installPutsEachLoginIntoTheGroupAndTheContextUsesTheFirstServer() {
		this.laptop.succeed(INSTALL);
		assertThat(this.laptop.out).containsOnlyOnce("add your user to the group docker")
			.contains("Created the context shop");
		assertThat(HOSTS).filteredOn((host) -> Files.exists(this.laptop.home.resolve(host + "/grouped")))
			.containsExactly("c");
		for (FakeNode node : this.nodes) {
			assertThat(node.requests).as("the trial").containsExactly("GET /cluster/authority");
			node.requests.clear();
		}
		assertThat(this.laptop.succeed(CHANGE)).isEqualTo("Cluster: shop at ssh://root@a (context shop)\n");
		assertThat(node("a").requests).containsExactly("GET /cluster/authority", REQUEST, "GET /cluster/projects?all=1",
				"GET /cluster/git");
		assertThat(node("b").requests).isEmpty();
	}

	@Test
	void commandWhenServersAreOffUsesAnotherAndItsAdvicePointsDockerThere() throws IOException {
		this.laptop.succeed(INSTALL);
		off("a", "b");
		String advice = "--node ssh://admin@c context shop";
		assertThat(this.laptop.succeed(CHANGE).lines()).containsExactly(
				"Warning: ssh://root@a does not answer (No route to host), so this command uses ssh://admin@c. "
						+ "To point docker and the context shop there, run 'dockermod " + advice + "'.",
				"Cluster: shop at ssh://admin@c (context shop)");
		assertThat(changed()).containsExactly("c");
		this.laptop.succeed("--context shop certificates cluster-ca");
		assertThat(this.laptop.out).startsWith("-----BEGIN CERTIFICATE-----");

		this.laptop.succeed(advice);
		assertThat(meta().resolve("meta.json")).content().contains("ssh://admin@c/run/dockermod/docker.sock");
		assertThat(this.laptop.succeed(CHANGE)).doesNotContain("Warning");

		Files.delete(this.laptop.home.resolve("b/off"));
		off("c");
		this.laptop.variables.put("DOCKER_CONTEXT", "shop");
		assertThat(this.laptop.succeed("token revoke ann")).contains("so this command uses ssh://root@b.");
	}

	@ParameterizedTest
	@CsvSource({ "deblox, , has left the cluster", "shop, new, has another secret than the cluster had",
			"wiki, new, is in the cluster wiki", "wiki, old, is in the cluster wiki" })
	void commandWhenServerIsElsewhereSendsItNoChange(String cluster, @Nullable String secret, String reason)
			throws IOException {
		this.laptop.succeed(INSTALL);
		join("a", cluster, secret);
		join("b", cluster, secret);
		assertThat(this.laptop.succeed(CHANGE)).startsWith("Warning: ssh://root@a " + reason + ", so");
		assertThat(changed()).containsExactly("c");

		off("c");
		assertThat(this.laptop.run(CHANGE)).isEqualTo(3);
		assertThat(this.laptop.err).contains("\n  ssh://root@b " + reason + "\n  ssh://admin@c does not answer");
		assertThat(changed()).containsExactly("c");
	}

	@Test
	void changeWhoseResponseBreaksOffGoesToNoOtherServer() {
		this.laptop.succeed(INSTALL);
		node("a").on("/cluster/tokens/ann", HttpExchange::close);
		assertThat(this.laptop.run(CHANGE)).isEqualTo(3);
		assertThat(node("a").requests).containsOnlyOnce(REQUEST);
		assertThat(changed()).containsExactly("a");
	}

	@Test
	void doctorWhenNoServerAnswersReportsThat() throws IOException {
		this.laptop.succeed(INSTALL);
		off("a", "b", "c");
		this.laptop.run("--context shop doctor --json --test-webhook");
		assertThat(this.laptop.out).contains("\"findings\"", "No server of the context shop answers");
	}

	@ParameterizedTest
	@ValueSource(strings = { INSTALL, "cluster install root@b admin@c" })
	void releasedContextWorksAndLearnsTheServersFromAnInstallation(String install) throws IOException {
		this.laptop.context("shop", "ssh://root@a/run/dockermod/docker.sock");
		String before = Files.readString(meta().resolve("meta.json"));
		assertThat(this.laptop.succeed(CHANGE)).doesNotContain("Warning");
		this.laptop.succeed(install);
		assertThat(meta().resolve("meta.json")).hasContent(before);
		off("a");
		assertThat(this.laptop.succeed(CHANGE)).contains("so this command uses ssh://root@b.");
	}

	@Test
	void installKeepsTheServersThatItDoesNotName() throws IOException {
		this.laptop.succeed(INSTALL);
		off("a");
		this.laptop.succeed("cluster install root@b");
		assertThat(this.laptop.out).contains("--context shop deploy");
		off("b");
		assertThat(this.laptop.succeed(CHANGE)).contains("so this command uses ssh://admin@c.");
	}

	@Test
	void installLeavesAReleasedContextWhoseServerCannotTellItsCluster() throws IOException {
		this.laptop.context("shop", "ssh://root@a");
		off("a");
		this.laptop.succeed("cluster install root@b admin@c");
		assertThat(this.laptop.out).contains("stays as it is. 'dockermod --node ssh://root@b context shop' points it");
		assertThat(this.laptop.run(CHANGE)).isEqualTo(3);
		assertThat(changed()).isEmpty();
	}

	@Test
	void installOfAnotherClusterOnTheContextsServerLeavesTheContext() throws IOException {
		this.laptop.succeed(INSTALL);
		join("a", "shop", "new");
		this.laptop.succeed("cluster install root@a");
		assertThat(this.laptop.out).contains("stays as it is");
		this.laptop.succeed(CHANGE);
		assertThat(changed()).containsExactly("b");
	}

	@ParameterizedTest
	@ValueSource(strings = { INSTALL, "--node ssh://root@a context shop" })
	void contextAcceptsANewSecretOnlyWhenTheUserSaysSo(String command) throws IOException {
		this.laptop.succeed(INSTALL);
		for (String host : HOSTS) {
			join(host, "shop", "new");
		}
		assertThat(this.laptop.run(CHANGE)).isEqualTo(3);
		assertThat(this.laptop.err).contains("a new secret, run 'dockermod --node ssh://USER@HOST context shop'");
		this.laptop.succeed(command);
		off("a");
		this.laptop.succeed(CHANGE);
		assertThat(changed()).containsExactly("b");
	}

	@ParameterizedTest
	@CsvSource({ "wiki, new", "deblox, " })
	void contextThatTheUserPointsAtAnotherClusterForgetsTheFormer(String cluster, @Nullable String secret)
			throws IOException {
		this.laptop.succeed(INSTALL);
		join("b", cluster, secret);
		this.laptop.succeed("--node ssh://root@b context shop");
		assertThat(this.laptop.succeed(CHANGE)).startsWith("Cluster: " + cluster);
		off("b");
		assertThat(this.laptop.run(CHANGE)).isEqualTo(3);
		assertThat(changed()).containsExactly("b");
	}

	@Test
	void contextThatDockerHasPointedAtAnUnknownServerUsesNoOther() throws IOException {
		this.laptop.succeed("cluster install root@a root@b");
		this.laptop.context("shop", "ssh://admin@c");
		off("c");
		assertThat(this.laptop.run(CHANGE)).isEqualTo(3);
		assertThat(changed()).isEmpty();
	}

	@Test
	void contextWhenItsLoginFailsSaysSoAndNamesTheGroup() throws IOException {
		off("c");
		assertThat(this.laptop.run("--node ssh://admin@c context shop")).isEqualTo(4);
		assertThat(this.laptop.err).startsWith("No node answers").contains("the group docker");
		assertThat(this.laptop.out).doesNotContain("is the cluster");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{", "[]", "{\"authorities\": [\"x\"], \"servers\": [\"ssh://-v\"]}",
			"{\"authorities\": [\"x\"], \"servers\": [\"unix:///none\"]}" })
	void damagedFileIsRefusedUntilAnInstallationReplacesIt(String text) throws IOException {
		this.laptop.succeed(INSTALL);
		Files.writeString(meta().resolve("dockermod-servers.json"), text);
		assertThat(this.laptop.run(CHANGE)).isOne();
		assertThat(this.laptop.err).contains("dockermod-servers.json cannot be read");
		this.laptop.succeed(INSTALL);
		this.laptop.succeed(CHANGE);
	}

	@ParameterizedTest
	@CsvSource({ "b/greeting, Hello, ~/.bashrc",
			"a/no-subnet, All subnets are taken, could not create a spread network" })
	void installWhenATrialFailsIsNotReady(String file, String text, String reason) throws IOException {
		Path trouble = this.laptop.write(file, text + "\n");
		assertThat(this.laptop.run(INSTALL)).isEqualTo(4);
		assertThat(this.laptop.err).contains(text, reason);
		assertThat(this.laptop.out).doesNotContain("is ready");
		Files.delete(trouble);
		this.laptop.succeed(INSTALL);
		assertThat(this.laptop.out).contains("is ready");
	}

	@Test
	void contextWhenItsLoginPrintsAGreetingNamesTheStartupFile() throws IOException {
		this.laptop.write("a/greeting", "Welcome\n");
		assertThat(this.laptop.run("--node ssh://root@a context shop")).isEqualTo(4);
		assertThat(this.laptop.err).contains("prints 'Welcome'", "~/.bashrc");
	}

	@Test
	void installRefusesASecondClusterUnderTheNameOfAContext() throws IOException {
		this.laptop.succeed(INSTALL);
		this.laptop.write("a/facts", "architecture=amd64\nversion=2\ndocker=26.1\naddress=eth0 10.0.0.1");
		assertThat(this.laptop.run("cluster install --name shop root@a")).isOne();
		assertThat(this.laptop.err).contains("a second cluster under its name", "Nothing was changed.");
		this.laptop.succeed("cluster install --name wiki root@a --dry-run");
		this.laptop.context("wiki", "ssh://root@a");
		this.laptop.succeed("cluster install --name wiki root@a --dry-run");
	}

	private static String authority(String secret) {
		return Pem.of(List.of(CertificateAuthority.forSites(secret).certificate()));
	}

	/** Without a secret, the server is on its own, as after {@code cluster leave}. */
	private void join(String host, String cluster, @Nullable String secret) throws IOException {
		if (secret != null) {
			node(host).cluster(cluster, secret);
			this.laptop.write(host + "/ca.pem", Objects.requireNonNull(AUTHORITIES.get(secret)));
			return;
		}
		node(host).on("/cluster/authority", (exchange) -> {
			exchange.getResponseHeaders().set(IntendedCluster.HEADER, cluster);
			FakeNode.answer(exchange, 409, "{}");
		});
	}

	private FakeNode node(String host) {
		return this.nodes.get(HOSTS.indexOf(host));
	}

	private void off(String... hosts) throws IOException {
		for (String host : hosts) {
			this.laptop.write(host + "/off", "");
		}
	}

	private List<String> changed() {
		return HOSTS.stream().filter((host) -> node(host).requests.contains(REQUEST)).toList();
	}

	private Path meta() {
		return this.laptop.home.resolve(".docker/contexts/meta/" + Sha256.hex("shop"));
	}

}
