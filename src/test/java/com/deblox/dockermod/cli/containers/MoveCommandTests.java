package com.deblox.dockermod.cli.containers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class MoveCommandTests {

	private static final String PREVIEW = """
			{"kind": "project", "name": "shop", "from": "node1", "to": "node2",
			 "containers": [{"name": "shop-db-1", "running": true}], "volumes": [{"name": "shop_db", "bytes": 104857600}],
			 "folders": [{"path": "/srv/shop", "bytes": 2048}], "staying": [{"name": "/run/a.sock", "reason": "a socket"}],
			 "bytes": 104859648, "awaySeconds": 12, "warnings": ["The port changes"]}""";

	private static final String PREPARING = status("running", "preparing", "");

	private static final String MOVED = status("moved", "done", """
			, "awaySeconds": 11.24, "oldVolumes": ["shop_db.old"], "warnings": ["The port changes"]""");

	private static final String UNDONE = status("undone", "done", """
			, "error": "shop-db-1 ended\\u001b[2J", "oldVolumes": ["shop_db.old"]""");

	private final TestClock clock = new TestClock();

	private final List<String> orders = new CopyOnWriteArrayList<>();

	/** The responses to the next requests for the list of moves. */
	private final Deque<FakeNode.Handler> lists = new ConcurrentLinkedDeque<>();

	private final FakeNode node = new FakeNode().on("/cluster/moves", this::answer);

	@AfterEach
	void close() {
		this.node.close();
	}

	@Slow
	@Test
	void movePrintsThePartsFewLinesOfProgressAndTheResult() {
		lists(1, copying(1, 0));
		lists(1, copying(1, 20));
		lists(5, copying(1, 50));
		lists(6, copying(1, 51));
		lists(1, copying(2, 0));
		lists(1, status("running", "starting", ", \"waiting\": \"node2 is lost\""));
		lists(1, MOVED);
		CommandResult result = move("shop", "--leave", "/a", "--leave", "/b");
		assertThat(result).isEqualTo(new CommandResult(0, """
				The project shop moves from node1 to node2:
				   container   shop-db-1     running
				   volume      shop_db       100 MiB
				   folder      /srv/shop     2.0 KiB
				   stays       /run/a.sock   a socket
				The move copies 100 MiB. shop will be unavailable for about 12 s.
				Ctrl-C leaves the move running. 'dockermod move --cancel shop' cancels it.
				Copying the data: 0% of 100 MiB, about 100 s left
				Copying the data: 50% of 100 MiB, about 50 s left
				Copying the changes (pass 2): 0% of 100 MiB, about 100 s left
				Starting shop on node2 …
				shop is on node2 now. It was unavailable for 11.2 s.
				node1 keeps the old volumes: shop_db.old
				'dockermod move --clean shop' deletes them.
				""", "Warning: The port changes\nThe move waits: node2 is lost\n"));
		assertThat(this.orders).containsExactly("{\"name\":\"shop\",\"leave\":[\"/a\",\"/b\"]}",
				"{\"name\":\"shop\",\"leave\":[\"/a\",\"/b\"],\"from\":\"node1\",\"to\":\"node2\"}");
		assertThat(requestsForMoves()).startsWith("POST /cluster/moves?preview=true", "POST /cluster/moves",
				"GET /cluster/moves?node=node1");
	}

	@Test
	void moveWhenUndoneFailsWithTheReason() {
		lists(0, UNDONE);
		CommandResult result = move("shop", "node2");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.out()).contains("node2 keeps the copied volumes: shop_db.old", "--clean shop");
		assertThat(result.err()).endsWith("The move was rolled back, and shop stays on node1: shop-db-1 ended?[2J\n");
	}

	@Slow
	@Test
	void moveWhenNodesAreAwayWaitsAndSaysSoOnce() {
		this.lists.add(HttpExchange::close);
		this.lists.add((exchange) -> FakeNode.answer(exchange, 503, "{\"error\": \"node1 is lost\"}"));
		lists(540);
		lists(0, MOVED);
		CommandResult result = move("shop");
		assertThat(result.status()).isZero();
		assertThat(result.err().lines()).containsExactly("Warning: The port changes",
				"There is no news of the move: the node at " + this.node.url()
						+ " does not answer. This command waits for up to 10 minutes.",
				"node1 reports the move again.");
	}

	@Slow
	@Test
	void moveWhenTheSourceStaysAwayEndsWithoutAResult() {
		this.lists.add((exchange) -> FakeNode.answer(exchange, 200,
				"{\"moves\": [], \"complete\": false, \"errors\": [\"node1 is lost\"]}"));
		lists(601);
		CommandResult result = move("shop");
		assertThat(result.status()).isEqualTo(3);
		assertThat(result.err()).contains("no news of the move: node1 is lost", "The result of the move is unknown",
				"--follow shop");
	}

	@Test
	void moveWhenTheTokenEndsDoesNotWait() {
		this.lists.add((exchange) -> FakeNode.answer(exchange, 401, ""));
		CommandResult result = move("shop");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).contains("requires a token", "The move goes on").doesNotContain("waits");
	}

	@Test
	void moveWhenRefusedBeginsNothing() {
		this.node.error("/cluster/moves", 409, "{\"error\": \"node2 has files in /srv/shop\"}");
		assertThat(move("shop")).isEqualTo(new CommandResult(1, "", "node2 has files in /srv/shop\n"));
		assertThat(this.node.requests).hasSize(1);
	}

	@Test
	void moveWhenItsHostIsLostDuringTheRequestSaysThatItMayHaveBegun() {
		this.node.on("/cluster/moves", (exchange) -> {
			exchange.getResponseHeaders().add(ErrorCause.HEADER, ErrorCause.UNKNOWN_RESULT.name());
			FakeNode.answer(exchange, 502, "{\"error\": \"node2 was lost\"}");
		});
		CommandResult result = move("shop", "--json");
		assertThat(result.status()).isEqualTo(3);
		assertThat(result.err()).contains("node2 was lost", "shows whether the move has begun");
	}

	@Test
	void moveWhenTheAnswerIsLostSaysThatItMayHaveBegun() {
		this.node.on("/cluster/moves", HttpExchange::close);
		CommandResult result = move("shop", "--json");
		assertThat(result.status()).isEqualTo(3);
		assertThat(result.err()).contains("shows whether the move has begun");
	}

	@Test
	void dryRunOnlyAsksForThePreview() {
		assertThat(move("--volume", "data", "node2", "--from", "node1", "--dry-run").out())
			.startsWith("The project shop would move from node1 to node2:");
		assertThat(this.orders).containsExactly("{\"volume\":\"data\",\"from\":\"node1\",\"to\":\"node2\"}");
		assertThat(CliJson.read(move("shop", "--dry-run", "--json").out())).isEqualTo(CliJson.read(PREVIEW));
		assertThat(requestsForMoves()).containsOnly("POST /cluster/moves?preview=true");
	}

	@Test
	void projectOptionIsOnlyForANewMove() {
		for (String mode : List.of("--list", "--follow", "--cancel", "--clean")) {
			CommandResult result = move("--project", "shop", mode);
			assertThat(result.status()).isEqualTo(2);
			assertThat(result.err()).contains("--project", "describe a new move");
		}
		assertThat(this.node.requests).isEmpty();
	}

	@Test
	void detachDoesNotFollow() {
		assertThat(move("shop", "--detach").lines()).last().asString().contains("--follow shop", "--cancel shop");
		assertThat(CliJson.read(move("shop", "--detach", "--json").out())).isEqualTo(CliJson.read(PREPARING));
		assertThat(requestsForMoves()).allMatch((request) -> request.startsWith("POST"));
	}

	@Slow
	@Test
	void jsonPrintsEachNewStatus() {
		lists(0, PREPARING);
		lists(0, MOVED);
		assertThat(move("shop", "--json").lines()).map(CliJson::read)
			.containsExactly(CliJson.read(PREPARING), CliJson.read(MOVED));
	}

	@Test
	void followPrefersTheRunningMove() {
		lists(0, UNDONE.replace("3f9a", "other"), PREPARING);
		lists(0, UNDONE.replace("3f9a", "other"), MOVED);
		assertThat(move("--follow", "shop").status()).isZero();
		lists(0, UNDONE);
		assertThat(move("--follow", "3f9a").status()).isEqualTo(1);
		lists(0, MOVED);
		assertThat(move("--follow", "blog").err()).startsWith("No node knows a move of blog");
	}

	@Test
	void cancelWaitsUntilTheMoveIsUndone() {
		this.node.error("/cluster/moves/3f9a", 202, PREPARING);
		lists(0, PREPARING);
		lists(0, status("undone", "done", ", \"error\": \"alice cancelled it\""));
		assertThat(move("--cancel", "shop")).isEqualTo(new CommandResult(0, """
				node1 cancels the move of shop.
				The move was rolled back, and shop stays on node1: alice cancelled it
				""", ""));
		assertThat(this.node.requests).contains("DELETE /cluster/moves/3f9a");
	}

	@Test
	void cancelWhenNotExactlyOneMoveRunsCancelsNothing() {
		lists(0, MOVED);
		assertThat(move("--cancel", "shop").err()).contains("has ended already");
		lists(0, PREPARING, PREPARING.replace("3f9a", "other"));
		assertThat(move("--cancel", "shop").err()).contains("name one by its id");
		assertThat(this.node.requests).containsOnly("GET /cluster/moves");
	}

	@Test
	void dryRunOfCancelFollowsTheSourceAndCancelsNothing() {
		lists(0, status("running", "copying", ", \"cancellable\": true"));
		assertThat(move("--cancel shop --dry-run"))
			.isEqualTo(new CommandResult(0, "node1 would roll back the move of shop to node2.\n", ""));
		lists(0, status("running", "stopping", ", \"cancellable\": false"));
		assertThat(move("--cancel shop --dry-run").err()).contains("cannot be cancelled at this step");
		assertThat(this.node.requests).containsOnly("GET /cluster/moves");
	}

	@Test
	void listWhenANodeIsMissingSaysSo() {
		this.node.json("/cluster/moves",
				"{\"moves\": [" + copying(1, 25) + "], \"complete\": false, \"errors\": [\"node3 is lost\"]}");
		assertThat(CommandResult.at(this.node, "move", "--list")).isEqualTo(new CommandResult(4, """
				ID     NAME   KIND      FROM    TO      BEGAN        BY      STATE
				3f9a   shop   project   node1   node2   10 min ago   alice   copying: 25% of 100 MiB, about 75 s left
				""", "Moves can be missing: node3 is lost\n"));
	}

	@Test
	void cleanNamesTheDeletedVolumes() {
		this.node.json("/cluster/moves/clean", """
				{"removed": [{"name": "shop_db.old", "dockerInstance": "node1"}], "complete": true, "errors": []}""");
		assertThat(move("--clean", "shop")).isEqualTo(new CommandResult(0, "node1 has deleted shop_db.old.\n", ""));
		assertThat(this.node.requests).containsExactly("POST /cluster/moves/clean?name=shop");
	}

	@ParameterizedTest
	@ValueSource(strings = { "--json", "--volume", "--clean", "--list shop", "--follow shop --dry-run",
			"shop --dry-run --detach", "--clean shop node2", "--clean shop --from node1", "--follow shop --detach",
			"shop node2 node3" })
	void wrongUsageAsksNoNode(String arguments) {
		CommandResult result = move(arguments.split(" ", -1));
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).hasLineCount(1);
		assertThat(this.node.requests).isEmpty();
	}

	private List<String> requestsForMoves() {
		return this.node.requests.stream()
			.filter((request) -> !request.startsWith("GET /cluster/containers?"))
			.toList();
	}

	private CommandResult move(String... arguments) {
		return CommandResult.at(this.node, this.clock, ("move " + String.join(" ", arguments)).split(" ", -1));
	}

	/** Prepares the next list, which comes some seconds after the one before. */
	private void lists(int seconds, String... moves) {
		this.lists.add((exchange) -> {
			this.clock.goOn(Duration.ofSeconds(seconds));
			FakeNode.answer(exchange, 200,
					"{\"moves\": [" + String.join(",", moves) + "], \"complete\": true, \"errors\": []}");
		});
	}

	private void answer(HttpExchange exchange) throws IOException {
		if (exchange.getRequestMethod().equals("GET")) {
			// a refusal ends a command that asks too often
			(this.lists.isEmpty() ? (FakeNode.Handler) (other) -> FakeNode.answer(other, 403, "") : this.lists.remove())
				.handle(exchange);
			return;
		}
		this.orders.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
		boolean isPreview = exchange.getRequestURI().getQuery() != null;
		FakeNode.answer(exchange, isPreview ? 200 : 202, isPreview ? PREVIEW : PREPARING);
	}

	private static String copying(int pass, int mebibytes) {
		return status("running", "copying",
				", \"pass\": %d, \"bytes\": %d, \"totalBytes\": 104857600, \"remainingSeconds\": %d".formatted(pass,
						mebibytes << 20, 100 - mebibytes));
	}

	private static String status(String state, String step, String more) {
		return """
				{"id": "3f9a", "kind": "project", "name": "shop", "from": "node1", "to": "node2", "by": "alice",
				 "began": "2026-11-28T03:00:00Z", "state": "%s", "step": "%s"%s}""".formatted(state, step, more);
	}

}
