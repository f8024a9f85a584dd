package com.deblox.dockermod.features.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.server.security.RoleRights;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Searches the audit records of all nodes, and merges them by time.
 */
public final class ClusterAudit {

	private static final Duration TIME = Duration.ofSeconds(15);

	/**
	 * The total size of the records that all nodes send for one search, in characters.
	 */
	private static final int MOST_CHARACTERS = 6_000_000;

	private static final int MAX_CONCURRENT = 2;

	private final Cluster cluster;

	private final RoleRights rights;

	private final Semaphore permits = new Semaphore(MAX_CONCURRENT, true);

	ClusterAudit(Cluster cluster, RoleRights rights) {
		this.cluster = cluster;
		this.rights = rights;
	}

	/**
	 * Finds the newest records that match.
	 * @return the JSON of the records, the oldest first, and of each node's part
	 * @throws EngineException if the client is not an administrator
	 */
	byte[] search(AuditQuery query, RequestContext context) {
		this.rights.checkAdministration(context, AuditFilter.USE);
		acquirePermit();
		try {
			// an unregistered node still serves clients
			List<NodeName> nodes = this.cluster.nodes().stream().map(Node::name).toList();
			DockerPath path = query.addTo(AuditFilter.PATH)
				.with(AuditFilter.SIZE, MOST_CHARACTERS / Math.max(1, nodes.size()));
			return merge(this.cluster.executeOn(nodes, EngineRequest.of("GET", path, context, Deadline.in(TIME))),
					query.limit());
		}
		finally {
			this.permits.release();
		}
	}

	private void acquirePermit() {
		try {
			if (!this.permits.tryAcquire(TIME.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new EngineException(ErrorCode.BUSY, null,
						"This node runs too many searches in the audit: try again later, or at another node");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(null, ex);
		}
	}

	static byte[] merge(List<NodeResponse> responses, int limit) {
		NewestRecords records = new NewestRecords(limit, Long.MAX_VALUE);
		ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
		for (NodeResponse response : responses) {
			String name = String.valueOf(response.node());
			ObjectNode node = nodes.addObject().put("name", name);
			if (response.json() instanceof ObjectNode part) {
				add(part, name, records);
				node.setAll(part.retain("since", "error", "warnings"));
			}
			else {
				node.put("error", reason(response));
			}
		}
		ObjectNode answer = JsonNodeFactory.instance.objectNode();
		records.addTo(answer.putArray("records"));
		Instant leftOut = records.leftOut();
		if (leftOut != null) {
			answer.put("nextUntil", leftOut.plusNanos(1).toString());
		}
		answer.put("complete", nodes.valueStream().noneMatch((node) -> node.has("error"))).set("nodes", nodes);
		return JsonMapper.shared().writeValueAsBytes(answer);
	}

	private static void add(ObjectNode part, String node, NewestRecords records) {
		Instant leftOut = RecordJson.time(part, "leftOut");
		if (leftOut != null) {
			records.leaveOut(leftOut);
		}
		for (JsonNode each : part.path("records")) {
			Instant time = RecordJson.time(each, RecordJson.TIME);
			if (time != null && records.wants(time) && each instanceof ObjectNode record) {
				records.add(time, record.put("askedNode", node).toString());
			}
		}
	}

	private static String reason(NodeResponse response) {
		NodeName node = response.node();
		if (!(response instanceof NodeResponse.Failed failed)) {
			return response.errorMessage();
		}
		return switch (failed.failure().errorCode()) {
			case TIMEOUT -> node + " has not answered within " + TIME.toSeconds() + " s: search again later";
			case NODE_LEFT -> node + " was lost during the search: search again when it is back";
			default -> response.errorMessage();
		};
	}

}
