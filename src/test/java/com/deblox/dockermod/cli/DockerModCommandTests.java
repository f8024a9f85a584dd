package com.deblox.dockermod.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.SocketAccess;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.help.Roff;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the options, help texts and failures that all commands share.
 */
class DockerModCommandTests {

	private final FakeNode node = new FakeNode().json("/cluster/nodes", "{\"nodes\": []}");

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void isCommandWhenArgumentsStartNodeReturnsFalse() {
		assertThat(DockerModCommand.isCommand()).isFalse();
		assertThat(DockerModCommand.isCommand("--server.port=8081")).isFalse();
		assertThat(DockerModCommand.isCommand("-conf", "conf.json")).isFalse();
		assertThat(DockerModCommand.isCommand("-cluster-host", "10.0.0.1")).isFalse();
		assertThat(DockerModCommand.isCommand("--debug")).isFalse();
		assertThat(DockerModCommand.isCommand("nodes")).isTrue();
		assertThat(DockerModCommand.isCommand("--help")).isTrue();
		assertThat(DockerModCommand.isCommand("--node=http://a:1", "ps")).isTrue();
	}

	@Slow(sample = { 1, 10, 20 })
	@ParameterizedTest
	@ValueSource(strings = { "nodes", "ps", "logs", "events", "audit", "move", "backups create", "backups restore",
			"failover", "problems", "projects apply", "deploy", "rollback", "nodes rebalance", "nodes drain",
			"nodes undrain", "nodes register", "nodes unregister", "context", "share", "certificates cluster-ca",
			"token renew", "completion", "help", "manual", "version", "cluster create", "cluster invite",
			"cluster join", "cluster leave" })
	void helpDescribesOptionsAndExitStatus(String command) {
		CommandResult result = CommandResult.at(this.node, (command + " --help").split(" ", -1));
		assertThat(result.status()).isZero();
		assertThat(result.out()).startsWith("Usage: dockermod " + command)
			.contains("--node=URL", "Exit status:", "no node answered");
		assertThat(CommandResult.at(this.node, "--help").out()).contains(command.split(" ", -1)[0]);
	}

	@Test
	void helpHasGroupsWithOneLineForEachCommandAndExamples() {
		CommandResult help = CommandResult.at(this.node, "help");
		assertThat(help.lines()).containsSubsequence("Hosts:", "  nodes         List, drain and unregister the nodes",
				"Examples:", "Options:");
		assertThat(help.out().substring(help.out().indexOf("A project, "), help.out().indexOf("Options:")).lines())
			.allMatch((line) -> line.length() <= 80);
		assertThat(CommandResult.at(this.node, "cluster", "--help").out()).contains("Commands:", "  invite")
			.doesNotContain("Examples:");
	}

	@Test
	void examplesOfHelpHaveValidOptions() {
		List<String> examples = Subcommands.overview()
			.lines()
			.filter((line) -> line.startsWith("  dockermod "))
			.toList();
		assertThat(examples).isNotEmpty().allSatisfy((example) -> {
			String[] args = example.strip().replaceAll("^dockermod | {2}.*", "").split(" ", -1);
			assertThat(
					new DockerModCommand(CliEnvironment.ofProcess()).commandLine(args).parseArgs(args).hasSubcommand())
				.isTrue();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "logs", "logs ps", "--node ps logs web", "--node=ps --cacert move logs" })
	void commandLinePreparesOnlyTypedCommand(String args) {
		assertThat(new DockerModCommand(CliEnvironment.ofProcess()).commandLine(args.split(" ", -1)).getSubcommands())
			.containsOnlyKeys("logs");
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			lgos web         | There is no command 'lgos': did you mean 'logs'?
			rebal            | There is no command 'rebal': did you mean 'nodes rebalance'?
			nodes drian a    | There is no command 'nodes drian': did you mean 'nodes drain'?
			cluster jion     | There is no command 'cluster jion': did you mean 'cluster join'?
			help docter      | There is no command 'docter': did you mean 'doctor'?
			stop site        | There is no command 'stop': use 'docker stop'.
			exec -d nginx    | There is no command 'exec': use 'docker exec'.
			up -d            | There is no command 'up': use 'dockermod deploy'
			ps --fitler=a=b  | Unknown option: '--fitler=a=b'. Did you mean '--filter'? 'dockermod ps --help'
			""")
	void runWhenWordIsWrongSuggestsRightOne(String args, String message) {
		CommandResult result = CommandResult.at(this.node, args.split(" ", -1));
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).startsWith(message).hasLineCount(1);
	}

	@Test
	void trainingRunsCommandsWithoutNode(@TempDir Path folder) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		CliEnvironment environment = new CliEnvironment(Map.of(), InputStream.nullInputStream(), out,
				OutputStream.nullOutputStream(), false, Path.of("/nonexistent"), Clock.systemUTC());
		assertThat(CommandTraining.run(environment, folder.resolve("socket"))).isZero();
		assertThat(out.toString(StandardCharsets.UTF_8)).contains("CONTAINER ID", "nginx", "\"total\" : 1");
	}

	@Slow
	@Test
	void helpPrintsSameAsOption() {
		assertThat(CommandResult.at(this.node, "help")).isEqualTo(CommandResult.at(this.node, "--help"));
		assertThat(CommandResult.at(this.node, "help", "cluster", "join"))
			.isEqualTo(CommandResult.at(this.node, "cluster", "join", "--help"));
		CommandResult unknown = CommandResult.at(this.node, "help", "cluster", "fly");
		assertThat(unknown.status()).isEqualTo(2);
		assertThat(unknown.err()).isEqualTo(
				"There is no command 'cluster fly'. The commands of 'cluster' are: install, remove, create, join, address, restore, invite, "
						+ "leave\n");
	}

	@Slow
	@Test
	void manualDescribesCommandsOptionsVariablesAndStatuses() {
		String page = CommandResult.at(this.node, "manual").out();
		assertThat(page).startsWith(".TH \"DOCKERMOD\" \"1\"")
			.contains(".B \"\\-\\-node=URL\"\n", ".B \"\\-\\-token\\-file=FILE\"\n", ".B \"DOCKERMOD_TOKEN_FILE\"\n",
					".B \"\\-n, \\-\\-tail=LINES\"\nOnly the last lines", ".B \"3\"\nno node answered",
					"4: the list is incomplete", ".IP \"*\" \"2\"\nThe settings are readable");
		CommandLine line = new DockerModCommand(CliEnvironment.ofProcess()).commandLine();
		assertThat(line.getSubcommands().values())
			.filteredOn((command) -> !command.getCommandSpec().usageMessage().hidden())
			.hasSizeGreaterThan(10)
			.allSatisfy((command) -> assertThat(page)
				.containsOnlyOnce(".SS \"dockermod " + command.getCommandName() + "\"\n"));
	}

	@Test
	void manualKeepsTextThatLooksLikeMacro() {
		assertThat(new Roff().text(".conf \\ 'quoted'").text("'tis").term("say \"a\"").toString())
			.isEqualTo("\\&.conf \\e 'quoted'\n\\&'tis\n.TP\n.B \"say \\(dqa\\(dq\"\n");
	}

	@Test
	void versionPrintsVersion() {
		CommandResult result = CommandResult.at(this.node, "--version");
		assertThat(result.out()).startsWith("DockerMod ");
		assertThat(CommandResult.at(this.node, "version")).isEqualTo(result);
	}

	@Slow
	@Test
	void runWhenCommandOrOptionIsUnknownFails() {
		CommandResult command = CommandResult.at(this.node, "fly");
		assertThat(command.status()).isEqualTo(2);
		assertThat(command.err()).contains("There is no command 'fly': 'dockermod help' lists the commands");
		CommandResult option = CommandResult.at(this.node, "nodes", "--fly");
		assertThat(option.status()).isEqualTo(2);
		assertThat(option.err()).contains("'--fly'", "'dockermod nodes --help' describes the options").hasLineCount(1);
	}

	@Test
	void tokenComesFromFileOrEnvironment(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("token"), "# comment\n\nof-the-file\nsecond\n");
		Map<String, String> env = Map.of("DOCKERMOD_NODE", this.node.url(), "DOCKERMOD_TOKEN", "of-the-environment");
		CommandResult.with(env, false, "nodes");
		CommandResult.with(env, false, "nodes", "--token-file", file.toString());
		CommandResult.with(Map.of("DOCKERMOD_TOKEN_FILE", file.toString()), false, "--node", this.node.url(), "nodes");
		CommandResult.at(this.node, "nodes");
		assertThat(this.node.headers.stream().map((headers) -> headers.getOrDefault("Authorization", List.of())))
			.containsExactly(List.of("Bearer of-the-environment"), List.of("Bearer of-the-file"),
					List.of("Bearer of-the-file"), List.of());
		CommandResult missing = CommandResult.at(this.node, "nodes", "--token-file", "/nonexistent/token");
		assertThat(missing.status()).isEqualTo(2);
		assertThat(missing.err()).contains("--token-file is /nonexistent/token, which does not exist");
	}

	@Test
	void runWhenNodeRefusesPrintsItsMessage() {
		this.node.error("/cluster/nodes", 403, "{\"error\": \"Not from here\", \"statusCode\": 403}");
		CommandResult result = CommandResult.at(this.node, "nodes");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).isEqualTo("Not from here\n");
	}

	@Test
	void runWhenTokenIsMissingFails() {
		this.node.error("/cluster/nodes", 401, "");
		CommandResult result = CommandResult.at(this.node, "nodes");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).contains("requires a token", "DOCKERMOD_TOKEN", "--token-file");
	}

	@Test
	void runWhenNodeIsDownFails() {
		String url = this.node.url();
		this.node.close();
		CommandResult result = CommandResult.with(Map.of("DOCKERMOD_NODE", url), false, "nodes");
		assertThat(result.status()).isEqualTo(3);
		assertThat(result.err()).contains("No node answers at " + url, "--node").hasLineCount(1);
	}

	@Test
	void runWhenUserMayNotOpenSocketSaysSo() {
		Path socket = Path.of("/nonexistent/docker.sock");
		NodeAddress address = NodeAddress.parse(this.node.url(), "--node");
		this.node.close();
		try (NodeClient client = new NodeClient(address, address.dialer(null), null, socket)) {
			assertThatExceptionOfType(CommandException.class)
				.isThrownBy(() -> client.get(DockerPath.of("cluster", "nodes")))
				.withMessageStartingWith("The user " + SocketAccess.user() + " may not open " + socket)
				.withMessageContaining("use sudo")
				.extracting(CommandException::status)
				.isEqualTo(3);
		}
	}

	@Test
	void runWhenServerIsNotDockerModFails() {
		this.node.json("/cluster/nodes", "<html>");
		CommandResult result = CommandResult.at(this.node, "nodes");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).contains("is not DockerMod");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ftp://a", "node1", "http://", "http://a:1/path", "unix://", "http://user:word@a" })
	void runWhenNodeAddressIsInvalidFails(String address) {
		CommandResult result = CommandResult.at(this.node, "nodes", "--node", address);
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).contains("'" + address + "'",
				"http://host:8080, https://host:2376, ssh://user@host or unix:///path");
	}

	@Test
	void runWhenOutputIsClosedEndsSilently() {
		OutputStream closed = new OutputStream() {

			@Override
			public void write(int b) throws IOException {
				throw new IOException("Broken pipe");
			}

		};
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int status = new DockerModCommand(new CliEnvironment(Map.of("DOCKERMOD_NODE", this.node.url()),
				InputStream.nullInputStream(), closed, err, false, Path.of("/nonexistent"), Clock.systemUTC()))
			.run("nodes");
		assertThat(status).isEqualTo(141);
		assertThat(err.size()).isZero();
	}

}
