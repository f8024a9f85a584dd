package com.deblox.dockermod.cli.containers;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cluster.membership.NodeState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class PsCommandTests {

	private final FakeNode node = new FakeNode().json("/containers/json", "[]");

	@AfterEach
	void close() {
		this.node.close();
	}

	private static String container(String name, String node, String state) {
		return """
				{"containerId": "%s", "dockerInstance": "%s", "name": "%s", "names": ["%s"], "image": "busybox",
				 "state": "%s", "labels": {}, "created": "2026-11-28T03:05:00Z"}"""
			.formatted("0123456789abcdef".repeat(4), node, name, name, state);
	}

	private static String page(int total, String containers, String rest) {
		return "{\"containers\": [" + containers + "], \"total\": " + total + rest + "}";
	}

	private void twoContainers() {
		this.node.json("/cluster/containers",
				page(2, container("web", "node1", "running") + ","
						+ container("old", "node2", "exited").replace("0123456789abcdef", "fedcba9876543210"),
						", \"complete\": true"));
	}

	@Test
	void psWithoutAllPrintsOnlyRunningContainers() {
		twoContainers();
		assertThat(CommandResult.at(this.node, "ps").lines()).containsExactly(
				"CONTAINER ID   NAME   NODE    IMAGE     STATE     CREATED",
				"0123456789ab   web    node1   busybox   running   5 min ago");
		assertThat(CommandResult.at(this.node, "ps", "-a").lines()).hasSize(3)
			.last()
			.asString()
			.contains("old", "node2", "exited");
		assertThat(CommandResult.at(this.node, "ps", "-q").out()).isEqualTo("0123456789abcdef".repeat(4) + "\n");
	}

	@Test
	void psWhenTwoHostsHaveOneIdPrintsBothContainers() {
		this.node.json("/cluster/containers",
				page(2, container("web", "node1", "running") + "," + container("web", "node2", "running"),
						", \"complete\": true"));
		assertThat(CommandResult.at(this.node, "ps").out()).contains("node1", "node2");
	}

	@Test
	void psPrintsNoControlCharacters() {
		this.node.json("/cluster/containers",
				page(1, container("a\\u001b[2J\\u009b2J", "node1", "running"), ", \"complete\": true"));
		assertThat(CommandResult.at(this.node, "ps").out()).contains("a?[2J?2J");
	}

	@Test
	void psPrintsHealthAndExitCodes() {
		this.node.json("/cluster/containers",
				page(2, container("web", "node1", "running\", \"health\": \"unhealthy") + ","
						+ container("old", "node2", "exited\", \"exitCode\": 137, \"x\": \"")
							.replace("0123456789abcdef", "fedcba9876543210"),
						", \"complete\": true"));
		assertThat(CommandResult.at(this.node, "ps", "-a").out()).contains("running (unhealthy)   5 min ago",
				"exited (137)          5 min ago");
	}

	@Test
	void psSendsFiltersToNode() {
		twoContainers();
		CommandResult result = CommandResult.at(this.node, "ps", "-f", "node=node1", "--filter", "label=app=web & more",
				"-f", "state=exited", "-q");
		assertThat(result.status()).isZero();
		assertThat(this.node.requests).singleElement()
			.asString()
			.contains("node=node1", "label=app%3Dweb%20%26%20more", "state=exited", "sort=-created", "limit=1000");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			-f status=exited                   | old
			-f status=exited -f status=running | web old
			-f exited=137                      | old
			-a -f name=we -f name=ol           | web old
			-a -f name=^/old$                  | old
			-a -f id=fedc                      | old
			-a -f health=healthy               | web
			-a -f health=none                  | old
			-f ancestor=busybox:latest         | web
			-f ancestor=busy                   | ''
			""")
	void psKnowsDockersFilters(String options, String names) {
		this.node.json("/cluster/containers",
				page(2, container("web", "node1", "running\", \"health\": \"healthy") + ","
						+ container("old", "node2", "exited\", \"exitCode\": 137, \"x\": \"")
							.replace("0123456789abcdef", "fedcba9876543210"),
						""));
		CommandResult result = CommandResult.at(this.node, ("ps --format {{.Names}} " + options).split(" ", -1));
		assertThat(result.status()).isZero();
		assertThat(String.join(" ", result.lines())).isEqualTo(names);
	}

	@Test
	void psWhenDaemonsDoNotAnswerPrintsTheTableWithoutPorts() {
		twoContainers();
		this.node.error("/containers/json", 503, "");
		CommandResult result = CommandResult.at(this.node, "ps");
		assertThat(result.status()).isZero();
		assertThat(result.lines()).hasSize(2);
		assertThat(result.err()).startsWith("This list has no ports");
	}

	@Test
	void psWhenFilterIsUnknownSendsNoRequest() {
		CommandResult result = CommandResult.at(this.node, "ps", "-f", "colour=red");
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).contains("'colour=red'", "use node=, name=, id=, image=, ancestor=, status=");
		assertThat(this.node.requests).isEmpty();
	}

	@Test
	void psReadsAllPages() {
		this.node.on("/cluster/containers", (exchange) -> {
			boolean first = exchange.getRequestURI().getQuery().endsWith("offset=0");
			// a container created meanwhile moved one onto the second page
			String containers = IntStream.range(first ? 0 : 999, first ? 1000 : 1200)
				.mapToObj(
						(i) -> container("c" + i, "node1", "running").replace("0123456789abcdef", "%016x".formatted(i)))
				.collect(Collectors.joining(","));
			FakeNode.answer(exchange, 200, page(1200, containers, ", \"complete\": true"));
		});
		CommandResult result = CommandResult.at(this.node, "ps", "--json");
		assertThat(CliJson.read(result.out()).path("containers").size()).isEqualTo(1200);
		assertThat(this.node.requests).hasSize(2);
	}

	@Test
	void psWhenListIsIncompletePrintsErrors() {
		this.node.json("/cluster/containers", page(1, container("web", "node1", "running"), """
				, "complete": false, "nodes": [{"dockerInstance": "node1", "count": 1},
				{"dockerInstance": "node2", "error": "node2 is lost"}]"""));
		CommandResult result = CommandResult.at(this.node, "ps");
		assertThat(result.status()).isEqualTo(4);
		assertThat(result.lines()).hasSize(2);
		assertThat(result.err()).isEqualTo("This list is incomplete: node2 is lost\n");
	}

	@Test
	void psWhenHostIsDownSaysSoInPlaceOfTheLastState() {
		this.node.json("/cluster/containers", page(2,
				container("web", "node1", "running") + "," + container("db", "node2", "running"),
				", \"nodes\": [{\"dockerInstance\": \"node1\", \"state\": \"%s\"}, {\"dockerInstance\": \"node2\", \"state\": \"%s\"}]"
					.formatted(NodeState.LOST.label(), NodeState.ENGINE_DOWN.label())));
		assertThat(CommandResult.at(this.node, "ps").out()).contains("host lost", "engine down")
			.doesNotContain("running");
		assertThat(CommandResult.at(this.node, "ps", "--format", "{{.State}}").lines()).containsExactly("host lost",
				"engine down");
	}

}
