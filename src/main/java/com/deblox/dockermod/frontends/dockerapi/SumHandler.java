package com.deblox.dockermod.frontends.dockerapi;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends a request to all registered nodes, and sums their JSON objects whatever the names
 * of the fields are: it adds numbers, and joins arrays.
 *
 * @param timeout the time that the daemons get; {@code null} for as long as the client
 * waits
 * @param showsNodes whether each item of an array gets its {@code Nodes}
 */
record SumHandler(Cluster cluster, @Nullable Duration timeout, boolean showsNodes) implements Engine {

	/** Handles {@code POST /containers/prune} and the like. */
	static SumHandler prune(Cluster cluster) {
		return new SumHandler(cluster, Duration.ofMinutes(10), false);
	}

	/** Handles {@code GET /system/df}: a daemon looks at each file of each layer. */
	static SumHandler diskUsage(Cluster cluster) {
		return new SumHandler(cluster, null, true);
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		ResponseMerger merger = new ResponseMerger(this.cluster);
		EngineRequest timed = (this.timeout != null) ? request.withDeadline(Deadline.in(this.timeout)) : request;
		if (request.isRead()) {
			return merger.merge(timed, this::sum);
		}
		// a report cannot be summed from a stream, and clients accept both
		PrunedNodes nodes = PrunedNodes.of(timed.withPath(timed.path().without("stream")), this.cluster);
		return merger.mergeChanges(request, nodes.ask(this.cluster, nodes.request()), this::sum);
	}

	private JsonNode sum(List<ResponseMerger.Part<JsonNode>> parts) {
		ObjectNode sum = JsonNodeFactory.instance.objectNode();
		for (ResponseMerger.Part<JsonNode> part : parts) {
			if (part.content() instanceof ObjectNode object) {
				add(sum, object, part.node());
			}
		}
		return sum;
	}

	private void add(ObjectNode sum, ObjectNode object, NodeName node) {
		for (Map.Entry<String, JsonNode> field : object.properties()) {
			JsonNode known = sum.path(field.getKey());
			JsonNode value = field.getValue();
			if (value instanceof ArrayNode items) {
				addItems((known instanceof ArrayNode array) ? array : sum.putArray(field.getKey()), items, node);
			}
			else if (value instanceof ObjectNode inner) {
				add((known instanceof ObjectNode innerSum) ? innerSum : sum.putObject(field.getKey()), inner, node);
			}
			else if (known.isNumber() && value.isNumber()) {
				sum.set(field.getKey(), add(known, value));
			}
			else if (known.isMissingNode() || known.isNull()) {
				sum.set(field.getKey(), value);
			}
		}
	}

	private static JsonNode add(JsonNode known, JsonNode value) {
		if (known.isIntegralNumber() && value.isIntegralNumber()) {
			return JsonNodeFactory.instance.numberNode(known.bigIntegerValue().add(value.bigIntegerValue()));
		}
		return JsonNodeFactory.instance.numberNode(known.decimalValue().add(value.decimalValue()));
	}

	/**
	 * An item that several nodes removed, such as an image, is listed once. Items that
	 * show their node are all kept.
	 */
	private void addItems(ArrayNode joined, ArrayNode items, NodeName node) {
		Set<JsonNode> known = new HashSet<>();
		joined.forEach(known::add);
		for (JsonNode item : items) {
			if (this.showsNodes && item instanceof ObjectNode object) {
				object.putArray("Nodes").add(node.value());
			}
			if ((this.showsNodes && !item.isString()) || known.add(item)) {
				joined.add(item);
			}
		}
	}

}
