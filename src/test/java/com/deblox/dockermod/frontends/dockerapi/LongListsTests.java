package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.core.routing.NodeLists;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * The list of 100,000 generated containers on 50 nodes.
 */
class LongListsTests {

	private static final int NODES = 50;

	private static final int EACH = 2000;

	private static final int MIB = 1024 * 1024;

	private static final String PADDING = "x".repeat(550);

	private static final RequestContext ADMIN = Requests.ORIGIN;

	private final FakeCluster cluster = new FakeCluster(
			IntStream.range(0, NODES).mapToObj((node) -> "n" + node).toArray(String[]::new));

	private final ContainerList list = new ContainerList(
			new ClusterRequests(this.cluster, () -> Deadline.in(Duration.ofSeconds(30))),
			new PublishedPorts(this.cluster), new ProjectFilter(new FakeLocations(), this.cluster.self()));

	private final AnswerBudget budget = new AnswerBudget(Duration.ZERO);

	@TempDir
	Path folder;

	@Slow
	@Test
	void executeMergesAllRowsTheNewestFirstWithinAShareOfTheBudget() throws IOException {
		generate(EACH, this.folder);
		try (EngineResponse response = list(this.budget, ADMIN)) {
			assertThat(response.header(EngineResponse.INCOMPLETE)).isNull();
			assertThat(response.bodyInMemory()).isNull();
			assertThat(this.budget.used()).isBetween(10L * MIB, 16L * MIB);
			assertThat(this.folder).isEmptyDirectory();
			int left = NODES * EACH;
			try (JsonParser parser = JsonMapper.shared().createParser(response.body())) {
				parser.nextToken();
				while (parser.nextToken() != JsonToken.END_ARRAY) {
					JsonNode row = parser.readValueAsTree();
					left--;
					String node = "n" + left % NODES;
					assertThat(row.path("Created").asInt() + " " + row.at("/Names/0").asString() + " "
							+ row.at("/Nodes/0").asString())
						.isEqualTo(left + ((left < NODES) ? " /" + node + "/agent " : " /c" + left + " ") + node);
				}
			}
			assertThat(left).isZero();
		}
		assertThat(this.budget.used()).isZero();
		assertThat(this.cluster.engine("n7").asked).singleElement().matches((asked) -> asked.streaming() != null);
	}

	/** The index decides what a list reserves, so short answers save the test's time. */
	@Test
	void executeWhenTwentyAskAtOnceServesThemInTurnWithinTheBudget() throws Exception {
		generate(5, this.folder);
		AnswerBudget patient = new AnswerBudget(Duration.ofMinutes(5));
		BlockingQueue<EngineResponse> unread = new LinkedBlockingQueue<>();
		try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
			for (int i = 0; i < 20; i++) {
				clients.execute(() -> unread.add(list(patient, ADMIN)));
			}
			for (int served = 0; served < 20; served++) {
				int expected = Math.min(3, 20 - served);
				await().atMost(Duration.ofMinutes(1))
					.pollInterval(Duration.ofMillis(2))
					.until(() -> unread.size() >= expected);
				assertThat(unread).hasSize(expected);
				assertThat(Requests.text(unread.remove())).contains("\"/c249\"", "\"/n0/agent\"");
			}
		}
		assertThat(patient.used()).isZero();
	}

	@Test
	void executeWhenUsersDoNotReadRefusesThemAndServesTheOthers() {
		generate(5, this.folder);
		List<EngineResponse> unread = new ArrayList<>(List.of(list(this.budget, Requests.ofUser("ann"))));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> list(this.budget, Requests.ofUser("ann")))
			.matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
		unread.add(list(this.budget, Requests.ofUser("bob")));
		unread.add(list(this.budget, ADMIN));
		try (AnswerBudget.Account other = this.budget.open(ADMIN.caller())) {
			other.add(15 * MIB);
		}
		assertThat(unread).allMatch((response) -> response.status() == 200);
		unread.forEach(EngineResponse::close);
		assertThat(this.budget.used()).isZero();
	}

	@Test
	void executeWhenPeersBreakOffNamesThemAndShowsNoneOfTheirRows() {
		generate(200, this.folder);
		this.cluster.engine("n3").answers((request) -> answer(3, 200, () -> null));
		this.cluster.engine("n4").answers((request) -> answer(4, 200, () -> {
			throw new IOException("Connection reset");
		}));
		EngineResponse response = list(this.budget, ADMIN);
		assertThat(response.header(EngineResponse.INCOMPLETE)).startsWith("n3: ").contains("; n4: ");
		assertThat(JsonMapper.shared()
			.readTree(Requests.text(response))
			.valueStream()
			.map((row) -> row.at("/Nodes/0").asString())).hasSize((NODES - 2) * 200).doesNotContain("n3", "n4");
	}

	@Test
	void executeWhenTheDiskFailsServesWhatFitsIntoMemoryAndRefusesMore() {
		generate(100, this.folder.resolve("missing"));
		assertThat(JsonMapper.shared().readTree(Requests.text(list(this.budget, ADMIN))).size()).isEqualTo(NODES * 100);
		generate(EACH, this.folder.resolve("missing"));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> list(this.budget, ADMIN))
			.withMessageStartingWith("This node cannot store a long list");
		assertThat(this.budget.used()).isZero();
	}

	@Test
	void listWhenAPeerHangsAfterItsHeadEndsAtTheDeadline() {
		generate(1, this.folder);
		this.cluster.listsInParallel(1001, this.folder);
		CompletableFuture<Boolean> closed = new CompletableFuture<>();
		this.cluster.engine("n3").answers((request) -> {
			EngineResponse response = answer(3, 1, () -> {
				closed.completeOnTimeout(false, 1, TimeUnit.MINUTES).join();
				throw new IOException("Socket closed");
			});
			response.whenClosed(() -> closed.complete(true));
			return response;
		});
		try (NodeLists lists = this.cluster.listOnAll(EngineRequest.of("GET", DockerPath.of("containers", "json"),
				ADMIN, Deadline.in(Duration.ofMillis(200))))) {
			assertThat(closed).isCompletedWithValue(true);
			assertThat(lists.responses()).filteredOn((response) -> String.valueOf(response.node()).equals("n3"))
				.singleElement()
				.matches((response) -> response instanceof NodeResponse.Failed failed
						&& failed.failure().errorCode() == ErrorCode.TIMEOUT);
		}
	}

	@Test
	void executeWhenPeersOpenNoStreamAsksThemWithoutOne() {
		generate(1, this.folder);
		Map.of(3, ErrorCode.BUSY, 4, ErrorCode.NODE_LOST)
			.forEach((node, code) -> this.cluster.engine("n" + node).answers((request) -> {
				if (request.streaming() != null) {
					throw new EngineException(code, request.node(), "No stream");
				}
				return answer(node, 1, () -> Requests.bytes("]"));
			}));
		EngineResponse response = list(this.budget, ADMIN);
		assertThat(response.header(EngineResponse.INCOMPLETE)).isNull();
		assertThat(Requests.text(response)).contains("/n3/agent", "/n4/agent");
		assertThat(this.cluster.engine("n3").asked).hasSize(2);
	}

	@Test
	@Timeout(60)
	void reserveWhenTheRequestHoldsMemoryDoesNotWaitForMore() {
		AnswerBudget patient = new AnswerBudget(Duration.ofMinutes(5));
		try (AnswerBudget.Account first = patient.open(ADMIN.caller());
				AnswerBudget.Account second = patient.open(ADMIN.caller())) {
			first.add(40 * MIB);
			second.add(MIB);
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> AnswerBudget.reserve(40 * MIB))
				.matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
		}
		assertThat(patient.used()).isZero();
	}

	private EngineResponse list(AnswerBudget budget, RequestContext context) {
		try (AnswerBudget.Account account = budget.open(context.caller())) {
			EngineResponse response = this.list.execute(EngineRequest.of("GET", DockerPath.of("containers", "json"),
					context, Deadline.untilCallerLeaves()));
			account.keepUntilClosed(response);
			return response;
		}
	}

	private void generate(int each, Path spillFolder) {
		this.cluster.listsInParallel(NODES * EACH, spillFolder);
		IntStream.range(0, NODES)
			.forEach((node) -> this.cluster.engine("n" + node)
				.answers((request) -> answer(node, each, () -> Requests.bytes("]\n"))));
	}

	/**
	 * The containers of the nodes were created in turn, and the first ones share a name.
	 */
	private static EngineResponse answer(int node, int rows, End end) {
		return new EngineResponse(new NodeName("n" + node), 200, Map.of(), new ProducedStream() {

			private int left = rows;

			@Override
			protected byte @Nullable [] next() throws IOException {
				if (this.left-- <= 0) {
					return (this.left == -1) ? end.read() : null;
				}
				int created = this.left * NODES + node;
				return Requests.bytes(((this.left == rows - 1) ? "[" : ",") + "{\"Id\":\"" + created
						+ "\",\"Names\":[\"/" + ((this.left == 0) ? "agent" : "c" + created) + "\"],\"Created\":"
						+ created + ",\"Ports\":[],\"Command\":\"" + PADDING + "\"}");
			}

		}, () -> {
		});
	}

	/** What follows the rows of an answer. */
	private interface End {

		byte @Nullable [] read() throws IOException;

	}

}
