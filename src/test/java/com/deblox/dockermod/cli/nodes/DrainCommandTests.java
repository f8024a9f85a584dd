package com.deblox.dockermod.cli.nodes;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DrainCommand} and {@link NodeStateCommand}.
 */
class DrainCommandTests {

	private static final String STOPPING = """
			{"containerId": "0123456789abcdef", "name": "web", "status": "stopping"}
			{"containerId": "0123456789abcdef", "name": "web", "status": "stopped", "done": 1, "total": 2}
			{"containerId": "fedcba9876543210", "name": "db", "status": "stopping"}
			{"containerId": "fedcba9876543210", "name": "db", "status": "failed", "error": "it hangs", "done": 2, "total": 2}
			""";

	private final FakeNode node = new FakeNode();

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void drainWithoutStopStopsNothing() {
		this.node.error("/cluster/nodes/node1/drain", 204, "");
		CommandResult result = CommandResult.at(this.node, "nodes", "drain", "node1");
		assertThat(result).isEqualTo(new CommandResult(0, "node1 takes no new containers.\n", ""));
		assertThat(this.node.requests).containsExactly("POST /cluster/nodes/node1/drain");
		assertThat(CommandResult.at(this.node, "nodes", "drain", "node1", "--timeout", "5").status()).isEqualTo(2);
	}

	@Test
	void drainWithStopPrintsEachContainer() {
		this.node.json("/cluster/nodes/node1/drain",
				STOPPING + "{\"dockerInstance\": \"node1\", \"draining\": true, \"stopped\": 1, \"failed\": 1}\n");
		CommandResult result = CommandResult.at(this.node, "nodes", "drain", "node1", "--stop", "--timeout", "3");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.lines()).containsExactly("[1/2] web (0123456789ab) stopped",
				"[2/2] db (fedcba987654) failed: it hangs", "node1 takes no new containers; stopped: 1, failed: 1.");
		assertThat(this.node.requests).containsExactly("POST /cluster/nodes/node1/drain?stop=true&timeout=3");
	}

	@Test
	void drainWhenItEndsEarlyFails() {
		this.node.json("/cluster/nodes/node1/drain", """
				{"dockerInstance": "node1", "draining": false, "stopped": 1, "failed": 0,\
				 "error": "node1 was undrained meanwhile: the rest was not stopped"}
				""");
		CommandResult result = CommandResult.at(this.node, "nodes", "drain", "node1", "--stop");
		assertThat(result).isEqualTo(new CommandResult(1, "node1 takes new containers; stopped: 1, failed: 0.\n",
				"The drain ended early: node1 was undrained meanwhile: the rest was not stopped\n"));
		assertThat(CommandResult.at(this.node, "nodes", "drain", "node1", "--stop", "--json").status()).isEqualTo(1);
	}

	@Test
	void drainWhenResponseBreaksOffFails() {
		this.node.json("/cluster/nodes/node1/drain", STOPPING);
		CommandResult result = CommandResult.at(this.node, "nodes", "drain", "node1", "--stop");
		assertThat(result.status()).isEqualTo(3);
		assertThat(result.err()).contains("broke off before all containers of node1 were stopped");
	}

	@Test
	void drainWithMovePrintsEachMove() {
		this.node.json("/cluster/nodes/node1/drain",
				"""
						{"id": "1", "kind": "project", "name": "shop", "from": "node1", "to": "node2", "state": "running", "step": "starting"}
						{"id": "1", "kind": "project", "name": "shop", "from": "node1", "to": "node2", "state": "running", "step": "starting"}
						{"id": "1", "kind": "project", "name": "shop", "from": "node1", "to": "node2", "state": "moved", "awaySeconds": 4.2}
						{"kind": "container", "name": "web", "from": "node1", "state": "refused", "error": "No node has room"}
						{"id": "2", "kind": "container", "name": "db", "from": "node1", "to": "node3", "state": "undone", "error": "db ended"}
						{"dockerInstance": "node1", "draining": true, "moved": 1, "failed": 2}
						""");
		CommandResult result = CommandResult.at(this.node, "nodes", "drain", "node1", "--move");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.out()).isEqualTo("""
				The project shop moves from node1 to node2.
				Starting shop on node2 …
				shop is on node2 now. It was unavailable for 4.2 s.
				The container web stays on node1: No node has room
				The container db moves from node1 to node3.
				The move was rolled back, and db stays on node1: db ended
				node1 takes no new containers; moved: 1, failed: 2.
				""");
		assertThat(this.node.requests).containsExactly("POST /cluster/nodes/node1/drain?move=true");
		assertThat(CommandResult.at(this.node, "nodes", "drain", "node1", "--move", "--json").lines()).hasSize(6);
	}

	@Test
	void drainWithMoveWhenResponseBreaksOffFails() {
		this.node.json("/cluster/nodes/node1/drain", "{\"id\": \"1\", \"state\": \"moved\"}\n");
		CommandResult result = CommandResult.at(this.node, "nodes", "drain", "node1", "--move");
		assertThat(result.status()).isEqualTo(3);
		assertThat(result.err()).contains("before all containers of node1 were moved", "has begun goes on");
	}

	@ParameterizedTest
	@CsvSource({ "--stop", "--timeout=3" })
	void drainWithMoveRefusesOptionsOfStop(String option) {
		assertThat(CommandResult.at(this.node, "nodes", "drain", "node1", "--move", option).status()).isEqualTo(2);
		assertThat(this.node.requests).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "undrain,node1 takes new containers again.", "register,node1 is in the pool.",
			"unregister,node1 is out of the pool." })
	void nodeStateCommandsPostAndPrintResult(String word, String told) {
		this.node.error("/cluster/nodes/node1/" + word, 204, "").json("/cluster/losses", "{\"parts\": []}");
		assertThat(CommandResult.at(this.node, "nodes", word, "node1"))
			.isEqualTo(new CommandResult(0, told + "\n", ""));
		this.node.error("/cluster/nodes/other/" + word, 404,
				"{\"error\": \"No such node: other. The nodes are: node1\", \"statusCode\": 404}");
		assertThat(CommandResult.at(this.node, "nodes", word, "other"))
			.isEqualTo(new CommandResult(1, "", "No such node: other. The nodes are: node1\n"));
		assertThat(CommandResult.at(this.node, word).status()).isEqualTo(2);
		assertThat(CommandResult.at(this.node, "nodes", word, "..").status()).isEqualTo(2);
	}

}
