package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.frontends.api.AuditedApi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.never;

/**
 * Tests for {@link MovesController}, and for the moves of a drain.
 */
class MovesApiTests extends AuditedApi {

	private static final NodeName NODE1 = new NodeName("node1");

	private static final String SHOP = "{\"project\": \"shop\"}";

	private static final JsonNode STATUS = parse("""
			{"id": "3f9a", "kind": "project", "name": "shop", "from": "node1", "to": "node2", "state": "running",
			 "step": "preparing"}""");

	@Test
	void moveWhenCurlSendsTheOrderBeginsAndAuditsItsNodes() {
		given(this.moves.start(eq(MoveOrder.read(parse(SHOP))), any())).willReturn(STATUS);
		HttpResponse<String> response = postAsForm("/cluster/moves?preview=false", SHOP);
		assertThat(response.statusCode()).isEqualTo(202);
		assertThat(json(response)).isEqualTo(STATUS);
		assertAudited("POST /cluster/moves project=shop from=node1 to=node2 id=3f9a");
	}

	@Test
	void moveWhenRefusedAuditsItsSubject() {
		given(this.moves.start(any(), any())).willThrow(new EngineException(ErrorCode.CONFLICT, null, "No room"));
		HttpResponse<String> response = post("/cluster/moves", "{\"volume\": \"data\", \"to\": \"node2\"}");
		assertThat(response.body()).isEqualTo("{\"error\":\"No room\",\"statusCode\":409}");
		assertAudited("POST /cluster/moves volume=data to=node2");
	}

	@Test
	void previewBeginsNothing() {
		given(this.moves.preview(any(), any())).willReturn(parse("{\"bytes\": 7}"));
		HttpResponse<String> response = postAsForm("/cluster/moves?preview=true", SHOP);
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(response.body()).isEqualTo("{\"bytes\":7}");
		then(this.moves).should().preview(any(), any());
		then(this.moves).shouldHaveNoMoreInteractions();
	}

	@Test
	void listCancelAndCleanPassTheirParameters() {
		given(this.moves.list(eq("node2"), any())).willReturn(parse("{\"moves\": []}"));
		given(this.moves.cancel(eq("3f9a"), any())).willReturn(STATUS);
		given(this.moves.clean(eq("shop"), any())).willReturn(parse("{\"removed\": []}"));
		assertThat(get("/cluster/moves?node=node2").body()).isEqualTo("{\"moves\":[]}");
		assertThat(send("DELETE", "/cluster/moves/3f9a").statusCode()).isEqualTo(202);
		assertThat(post("/cluster/moves/clean?name=shop").body()).isEqualTo("{\"removed\":[]}");
		assertAudited("DELETE /cluster/moves/3f9a project=shop from=node1 to=node2 id=3f9a");
		assertAudited("POST /cluster/moves/clean name=shop");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/cluster/moves                                   | ''
			/cluster/moves                                   | shop
			/cluster/moves                                   | {"project": "shop", "volume": "data"}
			/cluster/moves                                   | {"project": "shop", "too": "node2"}
			/cluster/moves?dry-run=true                      | {"project": "shop"}
			/cluster/moves?preview=maybe                     | {"project": "shop"}
			/cluster/moves/clean                             | ''
			/cluster/moves/clean?name=                       | ''
			/cluster/nodes/node1/drain?move=true&stop=true   | ''
			/cluster/nodes/node1/drain?move=true&timeout=3   | ''
			""")
	void wrongRequestChangesNothing(String path, String body) {
		assertThat(post(path, body).statusCode()).isEqualTo(400);
		then(this.moves).shouldHaveNoInteractions();
		then(this.evacuation).shouldHaveNoInteractions();
		assertThat(json(get("/cluster/nodes/node1")).path("draining").asBoolean(true)).isFalse();
	}

	@Test
	void drainWithMoveDrainsFirstAndRefusesASecondDrain() throws Exception {
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch released = new CountDownLatch(1);
		willAnswer((call) -> {
			Evacuation.Lines lines = call.getArgument(2);
			lines.write(STATUS);
			begun.countDown();
			released.await();
			lines.write(parse("{\"moved\": 1}"));
			return null;
		}).given(this.evacuation).run(eq(NODE1), any(), any());
		CompletableFuture<HttpResponse<String>> drain = CompletableFuture
			.supplyAsync(() -> post("/cluster/nodes/node1/drain?move=true"), Thread::startVirtualThread);
		try {
			await().until(() -> begun.getCount() == 0);
			assertThat(json(get("/cluster/nodes/node1")).path("draining").asBoolean(false)).isTrue();
			assertThat(post("/cluster/nodes/node1/drain?stop=true").body()).contains("are being moved already", "409");
			assertThat(post("/cluster/nodes/node1/drain/preview").body()).contains("are being moved already");
		}
		finally {
			released.countDown();
		}
		assertThat(drain.get().headers().firstValue("Content-Type")).contains("application/x-ndjson");
		assertThat(drain.get().body().lines()).containsExactly(STATUS.toString(), "{\"moved\":1}");
		assertAudited("POST /cluster/nodes/node1/drain move=true");
	}

	@Test
	void drainWithMoveWhenCallerIsAUserMovesNothing() {
		assertThat(as("user/alice/", "POST", "/cluster/nodes/node1/drain?move=true").statusCode()).isEqualTo(403);
		then(this.evacuation).shouldHaveNoInteractions();
	}

	private static JsonNode parse(String json) {
		return JsonMapper.shared().readTree(json);
	}

	@Test
	void rebalanceWithPreviewMovesNothing() throws IOException {
		willAnswer((call) -> {
			call.<Evacuation.Lines>getArgument(1).write(JsonNodeFactory.instance.objectNode().put("planned", 0));
			return null;
		}).given(this.rebalancer).preview(any(), any());
		assertThat(post("/cluster/rebalance?preview=true").body()).isEqualTo("{\"planned\":0}\n");
		then(this.rebalancer).should(never()).run(any(), any());
	}

}
