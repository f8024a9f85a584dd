package com.deblox.dockermod.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.cli.help.CommandHelp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code --dry-run}, and for the names of projects in commands.
 */
class DryRunTests {

	private static final String SHOP = """
			{"containerId": "a1", "dockerInstance": "node1", "name": "shop-web-1", "names": ["shop-web-1"],
			"state": "running", "labels": {"com.docker.compose.project": "shop"}}""";

	private final FakeNode node = new FakeNode()
		.json("/cluster/me", "{\"name\": \"token\", \"role\": \"admin\", \"dockerInstance\": \"node1\"}")
		.json("/cluster/nodes", "{\"nodes\": [{\"dockerInstance\": \"node1\", \"state\": \"up\"}]}")
		.json("/cluster/nodes/node1", "{\"dockerInstance\": \"node1\", \"state\": \"up\", \"registered\": true}")
		.json("/cluster/nodes/node2", "{\"dockerInstance\": \"node2\", \"state\": \"lost\", \"draining\": true}")
		.json("/cluster/tokens", "{\"tokens\": [{\"id\": \"ann:1\", \"name\": \"ann\"}]}")
		.json("/cluster/shares", "{\"tokens\": [{\"id\": \"ann:2\"}]}")
		.json("/cluster/restarts", """
				{"containers": [{"name": "db", "dockerInstance": "node2", "containerId": "b2"},
				{"name": "web", "dockerInstance": "node1", "containerId": "c3"}]}""")
		.json("/cluster/updates", """
				{"complete": true, "images": [{"image": "a:1", "status": "outdated", \
				"containers": [{"name": "shop-web-1", "dockerInstance": "node1"}]}]}""")
		.json("/images/a:2/json", "{}")
		.json("/cluster/ingress", "{}")
		.json("/cluster/losses", "{\"parts\": []}")
		.json("/cluster/domains", "{\"grants\": [{\"name\": \"b.test\", \"owner\": \"@dev\"}]}")
		.json("/cluster/nodes/node1/drain/preview", "{\"moves\": [{\"project\": \"shop\", \"from\": \"node1\"}]}");

	@TempDir
	private Path folder;

	@BeforeEach
	void addProject() {
		containers(SHOP);
	}

	@AfterEach
	void close() {
		this.node.close();
	}

	private void containers(String... rows) {
		this.node.json("/cluster/containers",
				"{\"total\": " + rows.length + ", \"containers\": [" + String.join(",", rows) + "]}");
	}

	private CommandResult run(String command) {
		return CommandResult.at(this.node, command.split(" ", -1));
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			update shop                          | 0 | shop-web-1 on node1 would get the newer image of a:1.
			update shop --image a:2 -e A=1 -e B  | 0 | would be replaced, with the image a:2; A set; B removed.
			update shop --image a:3              | 4 | No host has the image a:3
			update shop --image a:2 --keep-image | 1 | leave out one of the two
			nodes drain node1                          | 0 | node1 would take no new containers.
			nodes drain node1 --stop                   | 0 | shop-web-1 (a1) would stop.
			nodes drain node2 --move                   | 1 | node2 has the state lost
			nodes drain node9                          | 1 | Nothing is here
			nodes undrain node2                        | 0 | node2 would take new containers again.
			nodes register node1                       | 0 | node1 is in the pool already.
			nodes unregister node1                     | 0 | node1 would leave the pool
			nodes unregister node2                     | 0 | the cluster would forget it
			nodes unregister node2 --successor node1   | 0 | node1 would meet constraint:node==node2
			nodes unregister node9 --successor node1   | 0 | The cluster has no node node9 to forget.
			nodes unregister node1 --successor node1   | 1 | node1 is not lost
			nodes unregister node9 --successor node2   | 1 | node2 has the state lost
			ingress add node1                    | 0 | would run a proxy on node1.
			ingress add node9                    | 1 | Nothing is here
			ingress trust ::1,10.0.0.1           | 0 | trust the headers of ::1, 10.0.0.1.
			ingress trust --proxy-protocol a b   | 0 | trust the PROXY protocol of a, b.
			ingress trust                        | 2 | either addresses or --none
			ingress add-middleware a hazelcast.yaml | 0 | would check and store hazelcast.yaml.
			ingress add-middleware a mvnw        | 1 | mvnw is no YAML map (line
			domains grant a.test @pom.xml        | 0 | a.test would be granted to @pom.xml.
			domains grant b.test bob             | 0 | would be granted to bob, in place of @dev.
			domains grant a.test nobody          | 0 | does not show nobody
			ingress remove node1                 | 1 | There is no ingress host node1
			certificates replace-keys            | 0 | would replace the key of the domains' CA
			token rm ann                         | 0 | ann:1 would be revoked.
			token revoke ann:7                   | 1 | No such token
			share --revoke ann:2                 | 0 | ann:2 would be revoked.
			token revoke local                   | 1 | which the audit log uses
			share --list                         | 2 | leave out --dry-run
			failover --force db                  | 0 | db would be created again on another host
			failover --forget db                 | 0 | No other host would start db
			failover --forget web                | 1 | which is not lost
			""")
	void dryRunOnlyReads(String command, int status, String text) {
		CommandResult result = run(command + " --dry-run");
		assertThat(result.out() + result.err()).contains(text);
		assertThat(result.status()).isEqualTo(status);
		assertThat(this.node.requests).allMatch((request) -> request.startsWith("GET "));
	}

	@Test
	void everyCommandOnlyReadsOrHasADryRun() {
		CommandHelp root = new CommandHelp(
				new DockerModCommand(CliEnvironment.ofProcess()).commandLine().getCommandSpec());
		assertThat(below(root).map(CommandHelp::spec)
			.filter((spec) -> spec.findOption("--dry-run") == null)
			.map((spec) -> spec.qualifiedName().substring("dockermod ".length())))
			.as("The commands without --dry-run. Give the option to one that changes something, or else list it here")
			.containsExactlyInAnyOrder("ps", "problems", "backups", "backups secret", "backups verify", "projects",
					"projects list", "logs", "events", "nodes", "cluster", "cluster invite", "doctor", "token",
					"token list", "registry", "registry list", "secret", "secret list", "secret export", "limits",
					"audit", "git", "status", "history", "certificates", "certificates cluster-ca", "download",
					"ingress", "domains", "domains grants", "domains logs", "certificates domains-ca", "help", "manual",
					"completion", "version", "webhook", "webhook list");
	}

	private static Stream<CommandHelp> below(CommandHelp command) {
		return command.subcommands().stream().flatMap((each) -> Stream.concat(Stream.of(each), below(each)));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					token create ann    | /cluster/tokens/preview             | role user and the groups dev, valid until then.
					token renew         | /cluster/me/renew/preview           | ann would get a new token, valid until then.
					share shop          | /cluster/shares/preview             | read the project shop of ann, valid until then.
					backups create shop --stop  | /cluster/backups/preview            | node1 would stop, and start again: shop-db-1
					move --clean shop   | /cluster/moves/clean/preview        | node1 would delete old.
					projects rm shop    | /cluster/projects/shop/down/preview | these containers: shop-db-1
					nodes drain node1 --move  | /cluster/nodes/node1/drain/preview  | node1 would take no new containers.
					""")
	void dryRunAsksOnlyForAPreviewWhichAnOlderNodeRefuses(String command, String path, String text) {
		String[] words = (command + " --dry-run").split(" ", -1);
		Map<String, String> env = Map.of("DOCKERMOD_NODE", this.node.url(), "DOCKERMOD_TOKEN", "old");
		this.node.json("/cluster/projects/shop/files", "{\"dockerInstance\": \"node1\"}").json(path, """
				{"name": "ann", "owner": "ann", "groups": ["dev"], "expires": "then", "complete": true,
				"removed": [{"name": "old", "dockerInstance": "node1"}], "containers": ["shop-db-1"],
				"nodes": [{"dockerInstance": "node1", "sources": ["db"], "stops": true, "stopped": ["shop-db-1"]}]}""");
		CommandResult result = CommandResult.with(env, false, words);
		assertThat(result.out() + result.err()).contains(text);
		assertThat(result.status()).isZero();

		this.node.error(path, 409, "{\"error\": \"The node has a reason\"}");
		assertThat(CommandResult.with(env, false, words)).extracting(CommandResult::status, CommandResult::err)
			.containsExactly(1, "The node has a reason\n");
		assertThat(this.node.requests)
			.allMatch((request) -> request.startsWith("GET ") || request.startsWith("POST " + path));
	}

	@Test
	void backupChecksItsFileAndWritesNone() throws IOException {
		this.node.json("/cluster/backups/preview",
				"{\"kind\": \"volume\", \"name\": \"db\", \"errors\": [\"node2 is lost\"]}");
		Path file = this.folder.resolve("db.tar");
		assertThat(run("backups create db --dry-run -o " + file)).isEqualTo(new CommandResult(4,
				"The backup of the volume db would go to " + file + ".\n", "Warning: node2 is lost\n"));
		assertThat(run("backups create db --dry-run").out()).isEmpty();
		assertThat(run("backups create db --dry-run -o " + this.folder + "/missing/").err())
			.contains("No such file or folder");
		assertThat(this.folder).isEmptyDirectory();
		Files.createFile(file);
		assertThat(run("backups create db --dry-run -o " + file).err()).contains("The file exists already");
	}

	@Test
	void renewalKeepsTheFileOfTheToken() throws IOException {
		this.node.json("/cluster/me/renew/preview", "{\"name\": \"ann\"}");
		Path file = Files.writeString(this.folder.resolve("token"), "old");
		assertThat(run("token renew --dry-run --token-file " + file).err())
			.startsWith("ann would get a new token in " + file);
		assertThat(file).hasContent("old");
	}

	@Test
	void dryRunFailsWithoutTheRight() {
		this.node.json("/cluster/me", "{\"name\": \"ann\", \"role\": \"user\"}");
		assertThat(run("nodes drain node1 --dry-run")).isEqualTo(
				new CommandResult(1, "", "ann has the role user, and may not drain a node: ask an administrator\n"));
	}

	@Test
	void drainWithStopLeavesOutTheContainerOfTheNode() {
		containers(SHOP, SHOP.replace("a1", "a2").replace("com.docker.compose.project", "dockermod.runs-node"));
		assertThat(run("nodes drain node1 --stop --dry-run").out()).contains("(a1) would stop").doesNotContain("a2");
	}

	@Test
	void drainWithMoveNamesWhatWouldStay() {
		this.node.error("/cluster/moves", 409, "{\"error\": \"No node has room\"}");
		CommandResult result = run("nodes drain node1 --move --dry-run");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.out()).contains("The project shop would stay on node1: No node has room");
		assertThat(this.node.requests).filteredOn((request) -> !request.startsWith("GET "))
			.containsExactly("POST /cluster/nodes/node1/drain/preview", "POST /cluster/moves?preview=true");
	}

	@Test
	void restoreSendsTheArchiveForTheNodesDryRun() throws IOException {
		String manifest = "{\"format\": 1, \"volumes\": [{\"Name\": \"a\"}, {\"Name\": \"b\"}], \"folders\": [\"/srv\"]}";
		Path archive = Files.writeString(this.folder.resolve("backup.tar"),
				block("manifest.json") + block(manifest) + block("") + block(""));
		this.node.json("/cluster/backups/restore",
				"""
						{"dockerInstance": "node1", "volumes": ["a"], "hosts": [{"dockerInstance": "node1", "volumes": ["a"]}]}""");
		assertThat(run("backups restore --dry-run --leave b " + archive).lines())
			.containsExactly("node1 would get these volumes: a");
		assertThat(this.node.requests).endsWith("POST /cluster/backups/restore?dryRun=true&leave=b");
	}

	private static String block(String text) {
		return text + "\0".repeat(BackupTrailer.BLOCK - text.length());
	}

	@Test
	void nameOfAProjectMeansItsContainers() {
		this.node.json("/cluster/logs", "");
		for (String command : List.of("update shop --check", "logs shop", "logs --project shop")) {
			assertThat(run(command).status()).isZero();
			assertThat(this.node.requests.getLast()).endsWith("?container=node1%2Fa1");
		}
	}

	@ParameterizedTest
	@CsvSource({ "update --check, container", "logs, container", "move --dry-run, project",
			"move --detach --json, project", "backups create --dry-run, project" })
	void nameOfAContainerAndAProjectIsReportedUnlessTheUserChooses(String command, String taken) {
		containers(SHOP.replace("shop-web-1", "shop"));
		String project = "{\"kind\": \"project\", \"name\": \"shop\"}";
		this.node.json("/cluster/moves", project)
			.json("/cluster/backups/preview", project)
			.json("/cluster/logs", "")
			.json("/containers/shop/json", "{}");
		CommandResult result = run(command + " shop");
		assertThat(result.status()).isZero();
		assertThat(result.err())
			.containsOnlyOnce("A container and a project have the name shop, and this command takes the " + taken
					+ ". To choose, use --project shop or node1/shop\n");
		if (taken.equals("container")) {
			assertThat(this.node.requests.getLast()).endsWith("?container=shop");
		}
		assertThat(run(command + " --project shop")).matches(DryRunTests::isUnambiguous);
		String container = project.replace("project", "container");
		this.node.json("/cluster/moves", container)
			.json("/cluster/backups/preview", container)
			.json("/containers/node1/shop/json", "{}");
		assertThat(run(command + " node1/shop")).matches(DryRunTests::isUnambiguous);
	}

	private static boolean isUnambiguous(CommandResult result) {
		return result.status() == 0 && !result.err().contains("To choose");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			update shop           | use --project shop, or NODE/NAME
			update shop --dry-run | use --project shop, or NODE/NAME
			update shop --check   | shop-web-1
			logs shop             | hello
			logs --project shop   | hello
			""")
	void nameOfAProjectWhenANodeIsLostNamesItAndChangesNothing(String command, String text) {
		this.node.json("/cluster/logs", "{\"line\": \"hello\"}").json("/cluster/containers", """
				{"total": 1, "complete": false, "containers": [%s],
				"nodes": [{"dockerInstance": "node2", "error": "node2 is lost"}]}""".formatted(SHOP));
		CommandResult result = run(command);
		assertThat(result.status()).isEqualTo(4);
		assertThat(result.err()).startsWith("Containers can be missing: node2 is lost");
		assertThat(result.out() + result.err()).contains(text);
		assertThat(this.node.requests).allMatch((request) -> request.startsWith("GET "));
	}

	@Test
	void drainWithMoveThatLeavesOutDataIsPartial() {
		this.node.json("/cluster/moves", "{\"name\": \"shop\", \"complete\": false}");
		assertThat(run("nodes drain node1 --move --dry-run").status()).isEqualTo(4);
	}

	@Test
	void nameThatSeveralOwnersUseIsRefused() {
		containers(SHOP, SHOP.replace("\"a1\"", "\"a2\", \"owner\": \"ann\""));
		assertThat(run("update shop").err()).contains("another project for each of ann, the administrators");
		assertThat(this.node.requests).allMatch((request) -> request.startsWith("GET "));
	}

}
