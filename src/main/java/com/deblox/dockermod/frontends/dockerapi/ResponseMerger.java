package com.deblox.dockermod.frontends.dockerapi;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.core.routing.Cluster;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Sends a request to all registered nodes, and merges their responses into one. The
 * header {@value EngineResponse#INCOMPLETE} names the nodes whose part is missing.
 */
record ResponseMerger(Cluster cluster) {

	private static final int MAX_HEADER_LENGTH = 2000;

	/**
	 * Trees, and the response from them, need this many times the bytes of their JSON.
	 */
	private static final int TREE_FACTOR = 5;

	/**
	 * Merges JSON trees.
	 * @param request a request that only reads
	 * @param merge merges at least one part
	 * @return the merged response; or the response of a daemon that refuses the request
	 * itself. A 404 is no such refusal: the other nodes may have what this one lacks
	 * @throws EngineException if no node answered
	 */
	EngineResponse merge(EngineRequest request, Function<List<Part<JsonNode>>, JsonNode> merge) {
		List<NodeResponse> responses = this.cluster.executeOnAll(request);
		AnswerBudget.reserve(TREE_FACTOR * responses.stream()
			.mapToLong((response) -> (response instanceof NodeResponse.Answered answered) ? answered.body().length : 0)
			.sum());
		return merge(request, responses, ResponseMerger::readTree, writing(merge));
	}

	/**
	 * Merges responses that are read in another form than as trees.
	 * @param <T> the form
	 * @param request a request that only reads
	 * @param read reads one response; throws a {@link JacksonException} if it is invalid
	 * @param merge merges at least one part, and gives a body to the response that it
	 * gets
	 * @return the merged response, or a refusal, as above
	 * @throws EngineException if no node answered
	 */
	<T> EngineResponse merge(EngineRequest request, List<NodeResponse> responses,
			Function<NodeResponse.Answered, T> read, BiFunction<List<Part<T>>, EngineResponse, EngineResponse> merge) {
		return merge(request, responses, read, merge, (status) -> status < 500 && status != 404);
	}

	/**
	 * Merges the results of a change. A node that refuses does not roll back the change
	 * on the others, so the header names it.
	 * @param request a request that changes something
	 * @param merge merges at least one part
	 * @return the merged response
	 * @throws EngineException if no node answered
	 */
	EngineResponse mergeChanges(EngineRequest request, List<NodeResponse> responses,
			Function<List<Part<JsonNode>>, JsonNode> merge) {
		return merge(request, responses, ResponseMerger::readTree, writing(merge), (status) -> false);
	}

	private static JsonNode readTree(NodeResponse.Answered response) {
		return DaemonJson.read(response.body());
	}

	private static BiFunction<List<Part<JsonNode>>, EngineResponse, EngineResponse> writing(
			Function<List<Part<JsonNode>>, JsonNode> merge) {
		return (parts, head) -> EngineResponse.of(head.node(), head.status(), head.headers(),
				DaemonJson.write(merge.apply(parts)));
	}

	private <T> EngineResponse merge(EngineRequest request, List<NodeResponse> responses,
			Function<NodeResponse.Answered, T> read, BiFunction<List<Part<T>>, EngineResponse, EngineResponse> merge,
			IntPredicate isRefusal) {
		List<Part<T>> parts = new ArrayList<>();
		List<NodeResponse> errors = new ArrayList<>();
		for (NodeResponse response : responses) {
			if (response instanceof NodeResponse.Answered answered && !answered.isError()) {
				try {
					parts.add(new Part<>(answered.node(), answered.headers(), read.apply(answered)));
				}
				catch (JacksonException ex) {
					errors.add(new NodeResponse.Failed(answered.node(), EngineException.brokeOff(answered.node(), ex)));
				}
			}
			else {
				errors.add(response);
			}
		}
		for (NodeResponse error : errors) {
			if (error instanceof NodeResponse.Answered refusal && isRefusal.test(refusal.status())) {
				return refusal.toResponse();
			}
			// the docker command ignores the header, and nothing else shows a user these
			// limits
			if (error instanceof NodeResponse.Failed failed && request.isRead() && !request.caller().isAdmin()
					&& List.of(ErrorCode.ANSWER_TOO_LARGE, ErrorCode.BUSY).contains(failed.failure().errorCode())) {
				throw failed.failure();
			}
		}
		if (parts.isEmpty()) {
			return failure(errors);
		}
		Part<T> first = parts.getFirst();
		Map<String, List<String>> headers = new LinkedHashMap<>(first.headers());
		headers.keySet().removeIf((name) -> name.equalsIgnoreCase("Content-Length"));
		addIncomplete(headers, describe(errors));
		return merge.apply(parts, EngineResponse.of(first.node(), 200, headers, new byte[0]));
	}

	/**
	 * Returns the error response of a daemon when the request failed on all nodes,
	 * preferably that of this node.
	 * @throws EngineException if no daemon answered, or there is no node
	 */
	EngineResponse failure(List<NodeResponse> errors) {
		if (errors.isEmpty()) {
			throw new EngineException(ErrorCode.NO_NODE, null,
					"No node is registered: register one with the action 'register'");
		}
		NodeResponse error = errors.stream()
			.filter((response) -> this.cluster.self().equals(response.node()))
			.findFirst()
			.orElse(errors.getFirst());
		return switch (error) {
			case NodeResponse.Answered refusal -> refusal.toResponse();
			case NodeResponse.Failed failed -> throw failed.failure();
		};
	}

	/**
	 * The nodes whose part is missing, with the reasons. A 404 means that there is none.
	 */
	static List<String> describe(List<NodeResponse> errors) {
		return errors.stream()
			.filter((error) -> error.status() != 404)
			.map((error) -> error.node() + ": " + error.errorMessage())
			.toList();
	}

	static void addIncomplete(Map<String, List<String>> headers, List<String> missing) {
		if (!missing.isEmpty()) {
			String text = String.join("; ", missing).replaceAll("[^\\x20-\\x7e]", " ");
			headers.put(EngineResponse.INCOMPLETE,
					List.of(text.substring(0, Math.min(text.length(), MAX_HEADER_LENGTH))));
		}
	}

	static EngineResponse withIncomplete(EngineResponse response, List<String> missing) {
		Map<String, List<String>> headers = new LinkedHashMap<>(response.headers());
		addIncomplete(headers, missing);
		return response.withHeaders(headers);
	}

	/**
	 * The response of one node.
	 *
	 * @param <T> the form in which it was read
	 * @param headers the headers of its daemon
	 * @param content the body; the merging function may change it
	 */
	record Part<T>(NodeName node, Map<String, List<String>> headers, T content) {
	}

}
