package com.deblox.dockermod.features.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.observability.SubjectIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.features.audit.StoredAudit.container;
import static com.deblox.dockermod.features.audit.StoredAudit.names;
import static com.deblox.dockermod.features.audit.StoredAudit.query;
import static com.deblox.dockermod.features.audit.StoredAudit.record;
import static com.deblox.dockermod.features.audit.StoredAudit.warnings;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how a node stores its audit records, and finds them again.
 */
class AuditFilesTests {

	private static final AuditQuery ALL = query(null, null);

	@TempDir
	private Path parent;

	private Path folder() {
		return this.parent.resolve("audit");
	}

	private List<Path> files() throws IOException {
		try (Stream<Path> files = Files.list(folder())) {
			return files.sorted().toList();
		}
	}

	@Test
	void recordsSurviveARestartInFilesThatOthersCannotRead() throws IOException {
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(1, "alice", "web");
			node.add(2, "CN=../Bob Smith,O=Shop", "db");
		}
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(3, "alice", "cache");
			assertThat(names(node.search(ALL))).containsExactly("web", "db", "cache");
			assertThat(names(node.search(query("ALICE", null)))).containsExactly("web", "cache");
			assertThat(names(node.search(query("../bob smith", null)))).containsExactly("db");
			assertThat(names(node.search(query("CN=../Bob Smith,O=Shop", null)))).containsExactly("db");
		}
		assertThat(Files.getPosixFilePermissions(folder())).isEqualTo(PosixFilePermissions.fromString("rwx------"));
		assertThat(files()).hasSize(3)
			.allSatisfy((file) -> assertThat(Files.getPosixFilePermissions(file))
				.isEqualTo(PosixFilePermissions.fromString("rw-------")));
	}

	/** Later versions must go on reading this file. */
	@Test
	void searchReadsTheFirstFormat() throws IOException {
		Files.createDirectory(folder());
		Files.writeString(folder().resolve("changes-alice.0.1772323201000.jsonl"), """
				{"time":"2026-03-01T00:00:01Z","who":"alice","from":"10.0.0.7","surface":"docker",\
				"action":"DELETE /containers/{id}","what":"DELETE /v1.51/containers/8c1f","node":"node2","status":204,\
				"result":"success","request":"0a-0b","subjects":[{"kind":"container","name":"shop-web-1","id":"8c1f",\
				"project":"shop","service":"web","image":"nginx","owner":"alice","node":"node2"}]}
				""");
		Files.setLastModifiedTime(files().getFirst(), FileTime.from(StoredAudit.BEGIN.plusSeconds(1)));
		try (StoredAudit node = new StoredAudit(folder())) {
			assertThat(names(node.search(query("alice", "web")))).containsExactly("shop-web-1");
		}
	}

	@Test
	void floodsPushOutOnlyTheirOwnRecords() throws Exception {
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(1, "alice", "web");
			node.add(2, "mallory", "db");
			for (int i = 10; i < 4000; i++) {
				node.writer.add(record(i, "mallory", 404, container("none")));
				node.writer.add(record(i, "nobody", 401));
				if (i % 500 == 0) {
					node.flush();
				}
			}
			node.flush();
			assertThat(names(node.search(query("alice", null)))).containsExactly("web");
			JsonNode answer = node.search(query(null, "db"));
			assertThat(names(answer)).containsExactly("db");
			assertThat(answer.path("complete").asBoolean()).isTrue();
			assertThat(warnings(answer)).hasSize(2)
				.anyMatch((text) -> text
					.startsWith("node1 has the refused requests of mallory only since 2026-03-01T00:"))
				.anyMatch((text) -> text.startsWith("node1 has the requests with wrong credentials only since"));
			assertThat(warnings(node.search(AuditQuery.of(null, "db", "2026-03-01T01:05:00Z", null, 9)))).isEmpty();
		}
		assertThat(files().stream().mapToLong((file) -> file.toFile().length()).sum())
			.isBetween(StoredAudit.MEGABYTE / 2, StoredAudit.MEGABYTE);
	}

	@Test
	void manyCallersStayWithinTheLimit() throws Exception {
		try (StoredAudit node = new StoredAudit(folder())) {
			IntStream.range(0, 300).forEach((i) -> node.add(i, "user" + i, "web"));
			node.flush();
			JsonNode answer = node.search(ALL);
			assertThat(names(answer)).hasSize(256);
			assertThat(warnings(answer)).hasSize(21).endsWith("node1 has also deleted older records of other users");
		}
	}

	@Test
	void searchWhenSinceIsBeforeTheFirstStartSaysSo() {
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(1, "alice", "web");
			assertThat(warnings(node.search(AuditQuery.of(null, null, "2026-02-28T00:00:00Z", null, 9))))
				.containsExactly("node1 has records only since 2026-03-01T00:00:00Z");
			assertThat(warnings(node.search(AuditQuery.of(null, null, "2026-03-01T00:00:00Z", null, 9)))).isEmpty();
		}
	}

	@Test
	void tornLineAndDamagedFilesHideNoOtherRecord() throws IOException {
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(1, "alice", "web");
		}
		Files.writeString(files().getLast(), "{\"time\":\"2026-03-01T00:00:02Z\",\"wh", StandardOpenOption.APPEND);
		byte[] noise = new byte[100_000];
		new Random(1).nextBytes(noise);
		Files.write(folder().resolve("changes-bob.0.1.jsonl"), noise);
		Files.writeString(folder().resolve("changes-eve.0.1.jsonl"), "[]\nnull\n{\"time\":7}\n" + "[".repeat(9999));
		Files.createDirectory(folder().resolve("changes-dave.0.1.jsonl"));
		Files.writeString(folder().resolve("notes.txt"), "of an operator");
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(3, "alice", "db");
			assertThat(names(node.search(ALL))).containsExactly("web", "db");
			assertThat(warnings(node.search(query("alice", null))))
				.containsExactly("node1 has skipped damaged lines in its files: 1");
		}
	}

	@Test
	void recordsAreFoundAfterTheClockWasSetBack() {
		try (StoredAudit node = new StoredAudit(folder())) {
			for (int second : List.of(100, 9000, 200, 50)) {
				node.add(second, "alice", "at" + second);
				node.flush();
			}
			assertThat(names(node.search(ALL))).containsExactly("at50", "at100", "at200", "at9000");
			assertThat(names(node.search(AuditQuery.of(null, null, "2026-03-01T01:00:00Z", null, 9))))
				.containsExactly("at9000");
			assertThat(names(node.search(AuditQuery.of(null, null, null, "2026-03-01T00:01:00Z", 9))))
				.containsExactly("at50");
		}
	}

	@Test
	void recordsThatTheDiskRefusesAreReportedAlsoAfterARestart() throws Exception {
		Files.writeString(folder(), "no folder");
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(1, "alice", "web");
			node.add(2, "alice", "db");
			assertThat(node.search(ALL).at("/nodes/0/error").asString())
				.contains("node1 cannot read its audit records");
			Files.delete(folder());
			node.add(60, "alice", "cache");
		}
		try (StoredAudit node = new StoredAudit(folder())) {
			JsonNode answer = node.search(query("alice", null));
			assertThat(names(answer)).containsExactly("cache");
			assertThat(answer.path("complete").asBoolean()).isFalse();
			assertThat(answer.at("/nodes/0/error").asString()).startsWith("node1 could not store the records of "
					+ "2 requests between 2026-03-01T00:00:01Z and 2026-03-01T00:00:02Z");
			assertThat(node.search(AuditQuery.of(null, null, "2026-03-01T00:00:30Z", null, 9))
				.path("complete")
				.asBoolean()).isTrue();
		}
	}

	@Test
	void addWhenTheWriterHangsReturnsAndKeepsRoomForOtherCallers() throws Exception {
		CompletableFuture<Void> released = new CompletableFuture<>();
		Subject nameless = Subject.of(Subject.Kind.CONTAINER, "", Sha256.hex("late"));
		try (StoredAudit node = new StoredAudit("node1", folder(), (kind, id, caller) -> {
			released.join();
			return List.of(container("late"));
		})) {
			node.writer.add(record(1, "alice", 201, nameless));
			IntStream.range(0, AuditWriter.MOST_OF_SERIES + 7).forEach((i) -> node.add(2, "mallory", "flood"));
			node.add(3, "alice", "web");
			released.complete(null);
			node.flush();
			JsonNode answer = node.search(query("alice", null));
			assertThat(names(answer)).containsExactly("late", "web");
			assertThat(answer.at("/nodes/0/error").asString()).contains("7 requests", "the disk was too slow");
		}
	}

	@Test
	void pruneKeepsEachObject() {
		try (StoredAudit node = new StoredAudit(folder())) {
			node.writer.add(record(1, "alice", 200,
					IntStream.range(0, 1200).mapToObj((i) -> container("job-" + i)).toArray(Subject[]::new)));
			assertThat(names(node.search(ALL))).hasSize(1200).doesNotHaveDuplicates();
			assertThat(names(node.search(query(null, "job-1199")))).containsExactly("job-1199");
		}
	}

	@Test
	void searchWhenItsTimeIsOverSaysHowFarItCame() throws Exception {
		try (StoredAudit node = new StoredAudit(folder())) {
			node.add(1, "alice", "web");
		}
		assertThat(new AuditFileSearch(new NodeName("node1"), ALL, 1000).run(folder(), Deadline.in(Duration.ZERO))
			.path("error")
			.asString()).startsWith("node1 had only the time to search its records after 2026-03-01T00:00:03Z");
	}

	@Test
	void searchWhenCallerIsNoAdministratorIsRefusedAtTheHost() {
		try (StoredAudit node = new StoredAudit(folder())) {
			assertThat(node.ask(ALL, 1000, Caller.parse("user/alice/")).status()).isEqualTo(403);
		}
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void pagesOfSeveralNodesHaveEachMatchOnceInOrder(long seed) {
		Random random = new Random(seed);
		List<StoredAudit> nodes = Stream.of("a", "b", "c")
			.map((name) -> new StoredAudit(name, this.parent.resolve(name), SubjectIndex.EMPTY))
			.toList();
		String wanted = random.nextBoolean() ? "user1" : null;
		List<String> expected = new ArrayList<>();
		for (int second = 0; second < 400; second++) {
			String who = "user" + random.nextInt(3);
			String name = second + random.ints(random.nextInt(30), 0, 0x2100)
				.collect(() -> new StringBuilder("-"), StringBuilder::appendCodePoint, StringBuilder::append)
				.toString();
			nodes.get(Math.min(2, random.nextInt(6))).add(second, who, name);
			if (wanted == null || wanted.equals(who)) {
				expected.add(name);
			}
		}
		List<String> found = new ArrayList<>();
		String until = null;
		do {
			AuditQuery query = AuditQuery.of(wanted, null, null, until, 1 + random.nextInt(90));
			int size = 100 + random.nextInt(30_000);
			JsonNode page = StoredAudit.merge(query,
					nodes.stream().map((node) -> node.ask(query, size, Caller.TOKEN)).toList());
			assertThat(names(page)).hasSizeBetween(1, query.limit());
			found.addAll(0, names(page));
			until = page.path("nextUntil").asString(null);
		}
		while (until != null);
		nodes.forEach(StoredAudit::close);
		assertThat(found).isEqualTo(expected);
	}

}
