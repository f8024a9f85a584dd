package com.deblox.dockermod.features.moves;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.frontends.api.ServedApi;
import com.deblox.dockermod.server.observability.RequestObservation;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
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
class MovesApiTests extends ServedApi {

	private static final NodeName NODE1 = new NodeName("node1");

	private static final String SHOP = "{\"project\": \"shop\"}";

	private static final String FORM = "application/x-www-form-urlencoded";

	private static final JsonNode STATUS = parse("""
			{"id": "3f9a", "kind": "project", "name": "shop", "from": "node1", "to": "node2", "state": "running",
			 "step": "preparing"}""");

	private final List<String> audit = new CopyOnWriteArrayList<>();

	private volatile boolean isListening = true;

	@Autowired
	private ObservationRegistry observations;

	@BeforeEach
	void listen() {
		this.observations.observationConfig().observationHandler(new ObservationHandler<RequestObservation>() {

			@Override
			public void onStop(RequestObservation request) {
				if (request.isChanging()) {
					MovesApiTests.this.audit.add(request.request());
				}
			}

			@Override
			public boolean supportsContext(Observation.Context context) {
				return MovesApiTests.this.isListening && context instanceof RequestObservation;
			}

		});
	}

	@AfterEach
	void stopListening() {
		this.isListening = false;
	}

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
			/cluster/backups                                 | []
			/cluster/backups?output=shop.tar                 | {"project": "shop"}
			/cluster/backups/restore?to=node2                | ''
			/cluster/nodes/node1/drain?move=true&stop=true   | ''
			/cluster/nodes/node1/drain?move=true&timeout=3   | ''
			""")
	void wrongRequestChangesNothing(String path, String body) {
		assertThat(post(path, body).statusCode()).isEqualTo(400);
		then(this.moves).shouldHaveNoInteractions();
		then(this.backups).shouldHaveNoInteractions();
		then(this.evacuation).shouldHaveNoInteractions();
		assertThat(json(get("/cluster/nodes/node1")).path("draining").asBoolean(true)).isFalse();
	}

	@Test
	void backupStreamsTheArchive() {
		given(this.backups.backup(any(), eq(BackupMode.LIVE), any(), any(), any()))
			.willReturn(archive(new ByteArrayInputStream("a tar".getBytes(StandardCharsets.UTF_8))));
		HttpResponse<String> response = postAsForm("/cluster/backups?live=true", SHOP);
		assertThat(response.body()).isEqualTo("a tar");
		assertThat(response.headers().firstValue("Content-Type")).contains("application/x-tar");
		assertAudited("POST /cluster/backups project=shop live=true");
	}

	@Test
	void backupWhenTheSourceFailsBreaksOff() throws IOException {
		InputStream failing = InputStream.nullInputStream();
		failing.close();
		given(this.backups.backup(any(), eq(BackupMode.IDLE), any(), any(), any())).willReturn(archive(failing));
		assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(() -> post("/cluster/backups", SHOP));
	}

	@Test
	void restoreTakesMoreThanEveryLimitOfBodies() {
		given(this.backups.restore(eq("node2"), any(), eq(RestoreSelection.VOLUMES), any())).willAnswer((call) -> {
			long size = call.<InputStream>getArgument(1).transferTo(OutputStream.nullOutputStream());
			return parse("{\"dockerInstance\": \"node2\", \"volumes\": [\"a\", \"b\"], \"size\": " + size + "}");
		});
		HttpResponse<String> response = send(
				request("POST", "/cluster/backups/restore?node=node2").header("Content-Type", FORM)
					.POST(HttpRequest.BodyPublishers.ofByteArrays(Collections.nCopies(128, new byte[1 << 20])))
					.build());
		assertThat(json(response).path("size").asLong()).isEqualTo(128L << 20);
		assertAudited("POST /cluster/backups/restore node=node2 volumes=a,b");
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

	/** The client can have its response before the request has ended. */
	private void assertAudited(String request) {
		await().untilAsserted(() -> assertThat(this.audit).contains(request));
	}

	private HttpResponse<String> postAsForm(String path, String body) {
		return send(request("POST", path).header("Content-Type", FORM)
			.POST(HttpRequest.BodyPublishers.ofString(body))
			.build());
	}

	private static EngineResponse archive(InputStream content) {
		return new EngineResponse(NODE1, 200, Map.of("Content-Type", List.of("application/x-tar")), content, () -> {
		});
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
