package com.deblox.dockermod.cli.output;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ListOptions} and its templates, through the commands that list.
 */
class ListOptionsTests {

	private static final String ID = "0123456789abcdef".repeat(4);

	private final FakeNode node = new FakeNode()
		.json("/cluster/containers",
				"""
						{"total": 2, "containers": [
						{"containerId": "%s", "dockerInstance": "node1", "name": "web", "image": "nginx", "state": "running"},
						{"containerId": "ff", "dockerInstance": "node2", "name": "db", "image": "redis", "state": "running"}]}"""
					.formatted(ID))
		.json("/containers/json",
				"""
						[{"Id": "%s", "Nodes": ["node1"], "Labels": {"app.tier": "a\\tb\\n"}, "Ports": [
						{"IP": "10.0.0.1", "PublicPort": 8001, "PrivatePort": 81, "Type": "tcp"}, {"PrivatePort": 53, "Type": "udp"},
						{"IP": "10.0.0.1", "PublicPort": 8000, "PrivatePort": 80, "Type": "tcp"}]},
						{"Id": "ff", "Nodes": ["node2"], "Labels": {}, "Ports": []}]"""
					.formatted(ID));

	@AfterEach
	void close() {
		this.node.close();
	}

	private CommandResult ps(String format) {
		return CommandResult.at(this.node, "ps", "--format", format);
	}

	@Test
	void formatWithFieldsOfTheIndexAsksNoDaemon() {
		assertThat(ps("{{.Names}}").lines()).containsExactly("web", "db");
		assertThat(ps("{{ .Node }}/{{json .Name}}\\t.").lines()).startsWith("node1/\"web\"\t.");
		assertThat(ps("table {{.ID}}\\t{{.Names}}").lines()).containsExactly("CONTAINER ID   NAMES",
				"0123456789ab   web", "ff             db");
		assertThat(this.node.requests).allMatch((request) -> request.startsWith("GET /cluster/containers"));
	}

	@Test
	void formatGetsLabelsAndPortsFromTheDaemons() {
		assertThat(ps("table {{.Names}}\t{{.Label \"app.tier\"}}").lines()).containsExactly("NAMES   TIER",
				"web     a?b?", "db");
		assertThat(ps("{{.Ports}}").lines()).containsExactly("53/udp, 10.0.0.1:8000-8001->80-81/tcp", "");
		assertThat(ps("json")).isEqualTo(ps("{{json .}}"));
		assertThat(CliJson.read(ps("json").lines().getFirst()).path("Labels").asString()).isEqualTo("app.tier=a\tb\n");
		assertThat(ps("table")).isEqualTo(CommandResult.at(this.node, "ps"));
		assertThat(ps("table").out()).contains("PORTS\n", "8000-8001->80-81/tcp\n");
	}

	@Test
	void formatWhenADaemonIsSilentPrintsNoEmptyValues() {
		this.node.json("/containers/json", "[{\"Id\": \"ff\", \"Nodes\": [\"node2\"]}]");
		assertThat(ps("{{.Names}}:{{.Ports}}")).isEqualTo(new CommandResult(4, "db:\n",
				"This list is incomplete: the daemon of node1 did not list all its containers\n"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{{.Size}}", "{{.names}}", "{{.Names | upper}}", "{{range .Ports}}x{{end}}", "{{.}}",
			"{{.Names", "{{- .Names}}", "{{.Labels.app}}", "{{.Label}}", "yaml", "", "table {{json .}}" })
	void formatRefusesWhatItDoesNotKnow(String format) {
		CommandResult result = ps(format);
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).startsWith("--format ").hasLineCount(1);
		assertThat(this.node.requests).isEmpty();
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource({ "node ls, nodes, nodes, Name", "token ls, tokens, tokens, ID", "share --list, shares, tokens, ID",
			"move --list, moves, moves, ID", "restarts, restarts, containers, Name", "limits, limits, limits, Owner",
			"problems, problems, problems, ID", "projects, projects, projects, Name",
			"projects ls, projects, projects, Name", "audit, audit, records, ID" })
	void eachListHasQuietAndFormat(String command, String route, String array, String key) {
		this.node.json("/cluster/" + route, """
				{"complete": true, "%s": [{"id": "x", "name": "x", "dockerInstance": "x", "owner": "x",
				"containerId": "x", "subjects": [{"id": "x"}]}]}""".formatted(array));
		assertThat(run(command + " -q")).isEqualTo(new CommandResult(0, "x\n", ""));
		assertThat(CliJson.read(run(command + " --format json").out()).path(key).asString()).isEqualTo("x");
		assertThat(run(command + " -q --format json").status()).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "node rm node1", "move web -q", "share shop --format json", "failover --force db -q" })
	void commandThatDoesNotListRefusesTheWordsOfLists(String command) {
		assertThat(run(command).status()).isEqualTo(2);
		assertThat(this.node.requests).isEmpty();
	}

	@Test
	void projectsOfUsersAreOnlyInTheTable() {
		this.node.json("/cluster/projects",
				"""
						{"projects": [{"name": "shop"}], "ofUsers": [{"name": "blog", "owner": "ann", "backup": {"failed": "x"}}]}""");
		assertThat(run("projects").out()).contains("shop").containsPattern("ann/blog .*failed since");
		assertThat(run("projects -q").out()).isEqualTo("shop\n");
	}

	@Test
	void problemsPrintsATableOrASentence() {
		this.node.json("/cluster/problems", """
				{"total": 3, "problems": [{"kind": "failed", "name": "web", "dockerInstance": "node2",
				"since": "2026-11-28T03:05:00Z", "reason": "its command ended with 3"}]}""");
		assertThat(run("problems")).isEqualTo(new CommandResult(4, """
				KIND     NAME   NODE    SINCE       REASON
				failed   web    node2   5 min ago   its command ended with 3
				""", "This list is incomplete: there are 2 less serious problems\n"));
		this.node.json("/cluster/problems", "{\"total\": 0, \"problems\": []}");
		assertThat(run("problems").out()).isEqualTo("There are no problems.\n");
		assertThat(run("problems -q").out()).isEmpty();
	}

	private CommandResult run(String command) {
		return CommandResult.at(this.node, command.split(" ", -1));
	}

}
