package com.deblox.dockermod.cli.help;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link CompletionScript}, in bash.
 */
class CompletionScriptTests {

	private static final String CONTAINERS = """
			{"containers":[{"containerId":"0123","dockerInstance":"node1","name":"web","names":["web"],\
			"labels":{"com.docker.compose.project":"shop","name":"other"}}],"nodes":[{"dockerInstance":"node1"}]}""";

	private final FakeNode node = new FakeNode()
		.json("/cluster/nodes", "{\"nodes\":[{\"dockerInstance\":\"node1\"},{\"dockerInstance\":\"node2\"}]}")
		.json("/cluster/containers", CONTAINERS);

	@TempDir
	Path folder;

	@AfterEach
	void close() {
		this.node.close();
	}

	@Slow
	@Test
	void completesCommandsAndOptions() throws Exception {
		assertThat(complete("d")).containsExactly("deploy", "domains", "doctor", "download");
		assertThat(complete("cluster ")).containsExactly("install", "remove", "create", "join", "address", "restore",
				"invite", "leave");
		assertThat(complete("help cluster j")).containsExactly("join");
		assertThat(complete("nodes drain --t")).containsExactly("--timeout", "--token-file");
		assertThat(complete("token create anna --role ")).containsExactly("admin", "user", "viewer");
		assertThat(complete("deploy --pull ")).containsExactly("always", "missing", "never");
		assertThat(complete("ps -f state=r")).containsExactly("running", "restarting");
		assertThat(this.node.requests).isEmpty();
	}

	@Slow
	@Test
	void completesNamesFromNode() throws Exception {
		assumeCurl();
		assertThat(complete("nodes drain --stop -t 5 ")).containsExactly("node1", "node2");
		assertThat(complete("move ")).containsExactly("shop", "web", "node1", "node2");
		assertThat(complete("backups create shop --from ")).containsExactly("node1", "node2");
		assertThat(complete("rollback ")).containsExactly("shop");
		assertThat(complete("logs -f w")).containsExactly("web");
		assertThat(complete("logs node1/")).containsExactly("node1/web");
		assertThat(complete("ps --filter=node=")).containsExactly("node1", "node2");
		assertThat(complete("ps -f label=com.docker.compose.project=")).containsExactly("shop");
	}

	@Test
	void asksSameNodeWithSameTokenAsCommand() throws Exception {
		assumeCurl();
		Path token = Files.writeString(this.folder.resolve("token"), "# a comment\nsecret\n");
		assertThat(bash("export DOCKERMOD_NODE=http://127.0.0.1:1 DOCKERMOD_TOKEN=other",
				"--node " + this.node.url() + " --token-file " + token + " nodes drain "))
			.containsExactly("node1", "node2");
		assertThat(this.node.headers.getFirst()).containsEntry("Authorization", List.of("Bearer secret"));
	}

	@Test
	void completesNothingAndPrintsNoErrorWhenNoNodeAnswers() throws Exception {
		this.node.close();
		assertThat(complete("nodes drain ")).isEmpty();
		assertThat(complete("logs w")).isEmpty();
	}

	private List<String> complete(String arguments) throws IOException, InterruptedException {
		return bash("export DOCKERMOD_NODE=" + this.node.url(), arguments);
	}

	/** Returns what a user sees after Tab, including errors. */
	private List<String> bash(String setup, String arguments) throws IOException, InterruptedException {
		Path script = Files.writeString(this.folder.resolve("completion"),
				CommandResult.at(this.node, "completion").out());
		Process bash = new ProcessBuilder("bash", "-c", """
				source "$1" && unset DOCKERMOD_TOKEN DOCKERMOD_TOKEN_FILE && eval "$2"
				COMP_LINE="dockermod $3" COMP_POINT=$((${#3} + 10))
				_complete_dockermod
				printf '%s\\n' "${COMPREPLY[@]}"
				""", "bash", script.toString(), setup, arguments).redirectErrorStream(true).start();
		String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(bash.waitFor()).isZero();
		return output.lines().filter((line) -> !line.isEmpty()).toList();
	}

	private static void assumeCurl() {
		assumeTrue(CliEnvironment.ofProcess().program("curl") != null, "The completion needs curl");
	}

}
