package com.deblox.dockermod.features.audit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import com.deblox.dockermod.server.observability.AuditRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A search finds the records that a release has stored, and the other way round. */
class ReleasedAuditTests {

	@Test
	void searchByUserAndProjectFindsTheRecord(@TempDir Path root) throws IOException {
		for (Sample sample : Released.samples("audit")) {
			sample.assertKept("answer", search(sample, root));
		}
	}

	private static String search(Sample sample, Path root) throws IOException {
		Path folder = Files.createTempDirectory(root, "audit");
		for (Map.Entry<String, JsonNode> file : sample.json().required("written").properties()) {
			Files.writeString(folder.resolve(file.getKey()), file.getValue().asString());
		}
		AuditQuery query = AuditQuery.of(DockerPath.parse(sample.text("query")));
		return new AuditFileSearch(new NodeName("node1"), query, 100_000)
			.run(folder, Deadline.in(Duration.ofMinutes(9)))
			.toString();
	}

	@Test
	void recordKeepsItsFileAndFields(@TempDir Path root) throws IOException {
		for (Sample sample : Released.samples("audit")) {
			Path folder = Files.createTempDirectory(root, "audit");
			AuditRecord record = JsonMapper.shared()
				.readerFor(AuditRecord.class)
				.without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
				.readValue(sample.text("values"));
			new AuditFolder(folder, 1_000_000, Released.CLOCK).append(AuditSeries.of(record),
					RecordJson.of(record, record.subjects())
						.map((json) -> new AuditFolder.Line(Released.CLOCK.millis(), json.toString()))
						.toList());
			ObjectNode today = JsonMapper.shared().createObjectNode();
			for (String name : sample.json().required("written").propertyNames()) {
				today.put(name, Files.readString(folder.resolve(name)));
			}
			sample.assertWritten(today.toString());
		}
	}

	@Test
	void noteOnLostRecordsKeepsItsFields() throws IOException {
		Released.assertFormat("audit-loss",
				(text) -> Objects.requireNonNull(DroppedRecords.read(JsonMapper.shared().readTree(text))),
				(loss) -> loss.toJson().toString());
	}

	@Test
	void mergeReadsTheAnswerOfAReleasedNode(@TempDir Path root) throws IOException {
		for (Sample sample : Released.samples("audit-answer")) {
			sample.pin("written", () -> search(Released.samples("audit").getFirst(), root));
			NodeResponse answer = NodeResponse.Answered.of(new FakeEngine("node1").answer(200, sample.written()));
			sample.assertKept("shown", new String(ClusterAudit.merge(List.of(answer), 10), StandardCharsets.UTF_8));
		}
	}

	@Test
	void personKeepsTheNameOfTheirFiles() throws IOException {
		Released.assertDerived("audit-file", (who) -> Objects
			.requireNonNull(ReflectionTestUtils.<Object>invokeMethod(AuditSeries.class, "inFileName", who)));
	}

}
