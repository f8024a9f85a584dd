package com.deblox.dockermod.cli.containers;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.nodes.RebalanceCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FailoverCommand} and {@link RebalanceCommand}, and for the moves that
 * other commands show.
 */
class FailoverCommandTests {

	private static final String MOVE = """
			{"from": "node2", "to": "node1", "time": "2026-11-28T03:05:00.120Z", "reason": "node2 was lost"}""";

	private final FakeNode node = new FakeNode().json("/cluster/restarts",
			"""
					{"containers": [
					{"name": "db", "dockerInstance": "node2", "policy": "on-node-failure", "state": "running", "waiting": "no guard",
					"witnesses": ["node1", "node2"], "moves": []},
					{"name": "web", "dockerInstance": "node1", "policy": "on-node-failure-or-split", "state": "running",
					"witnesses": [], "moves": [%s]}]}"""
				.formatted(MOVE));

	@AfterEach
	void close() {
		this.node.close();
	}

	private CommandResult run(String command) {
		return CommandResult.at(this.node, command.split(" ", -1));
	}

	@Test
	void failoverListsWaitsAndLastMoves() {
		assertThat(run("failover").lines()).containsExactly(
				"NAME   NODE    POLICY                     STATE             WITNESSES     MOVED",
				"db     node2   on-node-failure            waits: no guard   node1,node2   -",
				"web    node1   on-node-failure-or-split   running           -             from node2, 4 min ago: node2 was lost");
	}

	@Test
	void restartsWithNameShowsItsHistory() {
		assertThat(run("restarts node1/web").out()).doesNotContain("db")
			.endsWith("2026-11-28T03:05:00Z   node2   node1   node2 was lost\n");
		assertThat(run("restarts other").status()).isEqualTo(ExitStatus.FAILED);
	}

	@Slow
	@Test
	void forceAndForgetNeedOneName() {
		this.node.json("/cluster/restarts/db/force", "{\"dockerInstance\": \"node3\", \"containerId\": \"abc\"}")
			.error("/cluster/restarts/db", 204, "");
		assertThat(run("restarts --force").status()).isEqualTo(ExitStatus.USAGE);
		assertThat(run("restarts --force --forget db").status()).isEqualTo(ExitStatus.USAGE);
		assertThat(run("restarts --force db").lines()).containsExactly("db is on node3, and has the id abc.");
		assertThat(run("restarts --forget node2/db").status()).isZero();
		assertThat(this.node.requests).containsExactly("POST /cluster/restarts/db/force",
				"DELETE /cluster/restarts/db?node=node2");
	}

	@Test
	void psAddsAColumnForMoves() {
		this.node.json("/cluster/containers", """
				{"total": 1, "containers": [{"name": "web", "state": "running", "reschedule": {"moved": %s}}]}"""
			.formatted(MOVE));
		assertThat(run("ps").out()).contains("CREATED   MOVED\n").endsWith("from node2, 4 min ago: node2 was lost\n");
	}

	@Test
	void auditShowsTheOldNodeAndTheReason() {
		this.node.json("/cluster/audit", """
				{"complete": true, "records": [{"action": "reschedule-container", "subjects": [{"name": "web"}],
				"what": "reschedule-container from node2: node2 was lost"}]}""");
		assertThat(run("audit").out()).contains("container failover from node2: node2 was lost");
	}

	@Test
	void dryRunShowsMovesAndTheReasonsOfAnUnevenSpread() {
		this.node.json("/cluster/rebalance", """
				{"kind":"container","name":"a1","from":"node1","to":"node2","state":"planned","containers":["a1","a2"]}
				{"moved":0,"failed":0,"planned":1,"spread":{"node1":5,"node2":2},"staying":{"db":"db cannot move"}}
				""");
		assertThat(run("nodes rebalance --dry-run").lines()).containsExactly(
				"The container a1 would move from node1 to node2 (a1, a2).", "db cannot move",
				"Moves: 1. Running containers with a policy after them: 5 on node1, 2 on node2.");
		assertThat(this.node.requests).singleElement().asString().matches("POST /cluster/rebalance.preview=(true|1)");
	}

	@Test
	void rebalanceFailsWithAMoveOrWithItsResponse() {
		String refused = "{\"kind\":\"project\",\"name\":\"shop\",\"from\":\"node1\",\"state\":\"refused\",\"error\":\"no room\"}\n";
		this.node.json("/cluster/rebalance", refused + "{\"moved\":0,\"failed\":1}");
		CommandResult result = run("nodes rebalance");
		assertThat(result.out()).startsWith("The project shop stays on node1: no room");
		assertThat(result.status()).isEqualTo(ExitStatus.FAILED);
		this.node.json("/cluster/rebalance", refused);
		assertThat(run("nodes rebalance").status()).isEqualTo(ExitStatus.NO_NODE);
	}

}
