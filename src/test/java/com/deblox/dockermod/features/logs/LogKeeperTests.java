package com.deblox.dockermod.features.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogKeeper} and {@link LogStore}, read through {@link KeptLogFilter}.
 */
class LogKeeperTests {

	private static final NodeName NODE = new NodeName("node1");

	private final FakeEngine daemon = new FakeEngine("node1");

	@TempDir
	Path folder;

	private LogStore store;

	private Instant now = Instant.parse("2026-11-29T00:00:00Z");

	private LogKeeper.Limits limits = new LogKeeper.Limits(Duration.ofMinutes(1), 0);

	@BeforeEach
	void restart() {
		this.store = new LogStore(this.folder, new KeptLogProperties(Duration.ofDays(14), DataSize.ofMegabytes(1)),
				Clock.fixed(this.now, ZoneOffset.UTC));
	}

	private void remove(String id, String owner, String service, Engine log) {
		this.daemon.answers((request) -> switch (request.path().segments().getLast()) {
			case "json" -> this.daemon.answer(200, """
					{"Id": "%s", "Name": "/web.old-0123456789ab", "State": {"Status": "exited"},
					 "HostConfig": {"ContainerIDFile": "dockermod.owner=%s"},
					 "Config": {"Labels": {"dockermod.owner": "robert", "%s": "shop", "%s": "%s", "%s": "1"}}}"""
				.formatted(id, owner, Labels.PROJECT, Labels.SERVICE, service, Labels.CONFIG_HASH));
			case "logs" -> log.execute(request);
			default -> this.daemon.answer(204, "");
		});
		this.now = this.now.plusSeconds(1);
		Engine host = new LogKeeper(this.store, Clock.fixed(this.now, ZoneOffset.UTC), this.limits).before(this.daemon);
		EngineClient.ofNode(host, Duration.ofMinutes(1)).removeKeepingLog(id);
		assertThat(this.daemon.asked.getLast().path()).hasToString("/containers/" + id + "?force=1");
	}

	private static Engine log(int count, IntFunction<String> text) {
		List<byte[]> lines = IntStream.range(0, count)
			.mapToObj((i) -> FakeLog.line(i * 60 / count, text.apply(i)))
			.toList();
		return (request) -> {
			String tail = request.path().parameter("tail");
			int from = (tail != null) ? Math.max(0, count - Integer.parseInt(tail)) : 0;
			return EngineResponse.of(NODE, 200, Map.of(),
					FakeLog.of(lines.subList(from, count).toArray(byte[][]::new)));
		};
	}

	private EngineResponse ask(String caller, String method, String path) {
		return new KeptLogFilter(NODE, this.store).execute(Requests.request(method, DockerPath.parse(path))
			.withContext(new RequestContext(Caller.parse(caller), RequestId.random())), this.daemon);
	}

	private List<String> lines(String query) {
		try (EngineResponse response = ask("token", "GET", "/host/logs/lines?container=" + query)) {
			return Requests.text(response)
				.lines()
				.map(JsonMapper.shared()::readTree)
				.filter((json) -> json.has("line"))
				.map((json) -> json.path("line").asString())
				.toList();
		}
	}

	private String loss(String id) {
		return this.store.find(id).orElseThrow().describeLoss(NODE);
	}

	@Test
	void logOutlivesItsContainerAndItsNodeUntilItExpires() throws IOException {
		remove("a", "alice", "web", log(3, (i) -> "line " + i));
		Files.writeString(this.folder.resolve("damaged.json"), "{");
		this.store.createDraft();
		restart();
		assertThat(lines("a")).containsExactly("line 0", "line 1", "line 2");
		assertThat(loss("a")).isEmpty();
		assertThat(lines("a&tail=1")).containsExactly("line 2");
		assertThat(lines("a&search=1")).containsExactly("line 1");
		assertThat(lines("a&since=1795834820.000000001&until=1795834830")).containsExactly("line 1");
		this.now = this.now.plus(Duration.ofDays(14));
		restart();
		this.store.expire();
		assertThat(this.folder).isEmptyDirectory();
	}

	@ParameterizedTest
	@CsvSource({ "token, 200", "user/alice, 200", "user/~alice//alice/shop, 200", "user/~alice//alice/blog, 404",
			"user/robert, 404", "user/~robert//robert/shop, 404", "viewer/victor, 403" })
	void logHasTheRightsOfItsContainer(String caller, int status) {
		remove("a", "alice", "web", log(1, (i) -> "private"));
		try (EngineResponse response = ask(caller, "GET", "/host/logs/lines?container=a")) {
			assertThat(response.status()).isEqualTo(status);
		}
		assertThat(Requests.text(ask(caller, "GET", "/host/logs?project=shop")).contains("web"))
			.isEqualTo(status == 200);
	}

	@Test
	void deleteLeavesTheProjectOfAnotherOwner() {
		remove("a", "alice", "web", log(1, (i) -> "a"));
		remove("b", "", "web", log(1, (i) -> "b"));
		assertThat(ask("user/robert", "DELETE", "/host/logs?owner=alice&project=shop").status()).isEqualTo(403);
		ask("token", "DELETE", "/host/logs?owner=&project=shop").close();
		assertThat(this.folder.toFile().list()).containsExactlyInAnyOrder("a.json", "a.gz");
	}

	@Test
	void hugeLogKeepsItsEndAndSaysSo() {
		remove("a", "", "web", log(20_000, (i) -> "line " + i));
		assertThat(lines("a")).hasSizeBetween(1000, 10_000).endsWith("line 19999");
		assertThat(loss("a")).startsWith("The log of node1/web is missing before 2026-11-28T03:00:5")
			.endsWith("only the last " + lines("a").size() + " lines");
	}

	@Test
	void chattyServicePushesOutOnlyItsOwnLogs() {
		Engine noise = log(3000, (i) -> UUID.randomUUID().toString());
		remove("other", "robert", "web", noise);
		remove("quiet", "alice", "db", log(1, (i) -> "ready"));
		IntStream.range(0, 25).forEach((i) -> remove("chatty" + i, "alice", "web", noise));
		assertThat(lines("other")).hasSize(3000);
		assertThat(lines("quiet")).containsExactly("ready");
		assertThat(lines("chatty24")).hasSize(3000);
		assertThat(this.store.find("chatty0")).isEmpty();
		assertThat(this.store.all().filter((log) -> log.describeLoss(NODE).contains("max-size"))).hasSize(1);
		assertThat(this.store.all()
			.filter((log) -> log.owner().equals("alice"))
			.mapToLong((log) -> log.content().bytes())
			.sum()).isLessThanOrEqualTo(1 << 20);
	}

	@Test
	void removalWhenDiskIsFullNotesTheLoss() {
		this.limits = new LogKeeper.Limits(Duration.ofMinutes(1), Long.MAX_VALUE);
		remove("a", "", "web", log(1, (i) -> "lost"));
		assertThat(loss("a")).endsWith("the disk was nearly full");
	}

	@Test
	void removalWhenLogHangsNotesTheLoss() {
		this.limits = new LogKeeper.Limits(Duration.ofMillis(20), 0);
		remove("a", "", "web", (request) -> {
			CompletableFuture<Integer> end = new CompletableFuture<>();
			return EngineResponse.ndjson(NODE, new BulkStream() {
				@Override
				public int read(byte[] bytes, int offset, int length) {
					return end.join();
				}
			}, () -> end.complete(-1));
		});
		assertThat(loss("a")).endsWith("Docker has not sent it in time");
	}

	@Test
	void removalWhenDriverCannotBeReadKeepsNothing() {
		remove("a", "", "web",
				(request) -> EngineResponse.error(NODE, 501, "configured logging driver does not support reading"));
		assertThat(this.folder).isEmptyDirectory();
	}

}
