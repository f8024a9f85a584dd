package com.deblox.dockermod.features.audit;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.server.observability.AuditRecord;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.observability.SubjectIndex;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

/**
 * The audit records of one node, in a real folder.
 */
final class StoredAudit implements AutoCloseable {

	static final Instant BEGIN = Instant.parse("2026-03-01T00:00:00Z");

	static final long MEGABYTE = 1024 * 1024;

	final AuditWriter writer;

	private final NodeName name;

	private final AuditFilter filter;

	StoredAudit(Path folder) {
		this("node1", folder, SubjectIndex.EMPTY);
	}

	StoredAudit(String name, Path folder, SubjectIndex index) {
		this.name = new NodeName(name);
		this.writer = new AuditWriter(new AuditFolder(folder, MEGABYTE, Clock.fixed(BEGIN, ZoneOffset.UTC)),
				() -> index);
		this.writer.start();
		this.filter = new AuditFilter(this.name, new RoleRights(), this.writer);
	}

	static AuditRecord record(long second, String who, int status, Subject... subjects) {
		return new AuditRecord(BEGIN.plusSeconds(second), RequestId.random(), who, false, "10.0.0.7",
				who.equals("nobody") ? AuditRecord.NO_SURFACE : "docker", "DELETE /containers/{id}",
				"DELETE /containers/" + second, null, List.of(), false, List.of(), null, status, false,
				List.of(subjects));
	}

	static Subject container(String name) {
		return Subject.of(Subject.Kind.CONTAINER, name, Sha256.hex(name));
	}

	static AuditQuery query(@Nullable String who, @Nullable String what) {
		return AuditQuery.of(who, what, null, null, 10_000);
	}

	void add(long second, String who, String name) {
		this.writer.add(record(second, who, 204, container(name)));
	}

	/** Waits longer than a node does, since the machine can be slow. */
	void flush() {
		assertThatCode(() -> assertThat(this.writer.flush(Duration.ofSeconds(60))).isZero()).doesNotThrowAnyException();
	}

	NodeResponse ask(AuditQuery query, int size, Caller caller) {
		flush();
		EngineRequest request = EngineRequest.of("GET",
				DockerPath.parse(query.addTo(AuditFilter.PATH).with(AuditFilter.SIZE, size).toString()),
				new RequestContext(caller, RequestId.random()), Deadline.in(Duration.ofSeconds(60)));
		try {
			return NodeResponse.Answered.of(this.filter.execute(request, (daemon) -> {
				throw new AssertionError("The search needs no daemon");
			}));
		}
		catch (EngineException ex) {
			return new NodeResponse.Failed(this.name, ex);
		}
	}

	JsonNode search(AuditQuery query) {
		return merge(query, List.of(ask(query, Integer.MAX_VALUE, Caller.TOKEN)));
	}

	static JsonNode merge(AuditQuery query, List<NodeResponse> responses) {
		return JsonMapper.shared().readTree(ClusterAudit.merge(responses, query.limit()));
	}

	static List<String> names(JsonNode answer) {
		return answer.path("records")
			.valueStream()
			.map((record) -> record.at("/subjects/0/name").asString(""))
			.toList();
	}

	static List<String> warnings(JsonNode answer) {
		return answer.at("/nodes/0/warnings").valueStream().map(JsonNode::asString).toList();
	}

	@Override
	public void close() {
		flush();
		this.filter.close();
		this.writer.close();
	}

}
