package com.deblox.dockermod.frontends.dockerapi;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Finds the nodes that have an image, a network or a volume, and sends requests to them.
 * A search starts at the node that received the request, so an object that every node has
 * costs one request to the local daemon.
 */
record ResourceHolders(ClusterRequests requests) {

	/** A daemon that does not answer an inspect within this time counts as slow. */
	private static final Duration SLOW = Duration.ofSeconds(2);

	/**
	 * A handler that sends a request to one node that has everything it needs. If no node
	 * has it, the daemon of this node reports the error.
	 * @param needed gives the paths that inspect what a request needs
	 */
	Engine one(Function<DockerPath, List<DockerPath>> needed) {
		return one(needed, (path, errors) -> {
		});
	}

	/**
	 * Like {@link #one(Function)}, with a check for the case that no node has everything.
	 * @param needed gives the paths that inspect what a request needs
	 * @param check gets the path of a request, and the errors of the nodes, if no node
	 * that answered has everything. It can throw a better error
	 */
	Engine one(Function<DockerPath, List<DockerPath>> needed, BiConsumer<DockerPath, List<NodeResponse>> check) {
		return (request) -> {
			EngineRequest addressed = this.requests.toNode(request);
			if (ClusterRequests.namesNode(request)) {
				return this.requests.execute(addressed);
			}
			Found found = find(needed.apply(addressed.path()), addressed);
			if (found.node() != null) {
				return this.requests.execute(addressed.withNode(found.node()));
			}
			check.accept(request.path(), found.errors());
			return ResponseMerger.withIncomplete(notFound(addressed, found), found.missing());
		};
	}

	private EngineResponse notFound(EngineRequest request, Found found) {
		try {
			return this.requests.execute(request);
		}
		catch (EngineException ex) {
			// a node that does not answer has it: NOT_ALL_ASKED
			if (ex.errorCode().mayHaveHappened() || ex.errorCode() == ErrorCode.NOT_ALL_ASKED
					|| found.missing().size() >= this.requests.cluster().nodes().size()) {
				throw ex;
			}
			// this node cannot answer, but others did: they do not have it
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"Not found on any node that answered: " + String.join("/", request.path().segments()), ex);
		}
	}

	/**
	 * Finds a node that has all of several objects.
	 * @param things the paths that inspect the objects: a daemon answers 200 if it has
	 * one
	 * @param request the request of the client; its node is asked first
	 */
	Found find(List<DockerPath> things, EngineRequest request) {
		NodeName node = (request.node() != null) ? request.node() : this.requests.cluster().self();
		byte[] shown = new byte[0];
		for (DockerPath thing : things) {
			byte[] body = show(node, thing, request);
			if (body == null) {
				return findOnAll(things, request);
			}
			shown = body;
		}
		return new Found(node, shown, List.of());
	}

	private byte @Nullable [] show(NodeName node, DockerPath thing, EngineRequest request) {
		try (EngineResponse response = this.requests
			.execute(this.requests.create("GET", thing, request).withNode(node).withDeadline(Deadline.in(SLOW)))) {
			return (response.status() == 200) ? response.readBody() : null;
		}
		catch (EngineException ex) {
			// the search on all nodes reports the failure
			return null;
		}
	}

	/**
	 * Inspects an object on all nodes. Waits for a slow daemon only if no other one has
	 * the object.
	 */
	private List<NodeResponse> show(DockerPath thing, EngineRequest request) {
		List<NodeResponse> responses = this.requests.getFromAll(thing,
				request.withDeadline(Deadline.in(SLOW).skippable()));
		boolean isFound = responses.stream().anyMatch((response) -> !response.isError());
		return (isFound || responses.stream().noneMatch(NodeResponse::isSlow)) ? responses
				: this.requests.getFromAll(thing, request);
	}

	private Found findOnAll(List<DockerPath> things, EngineRequest request) {
		Map<NodeName, byte[]> holders = null;
		List<NodeResponse> errors = new ArrayList<>();
		for (DockerPath thing : things) {
			Map<NodeName, byte[]> having = new LinkedHashMap<>();
			for (NodeResponse response : show(thing, request)) {
				if (response instanceof NodeResponse.Answered answered && !answered.isError()) {
					having.put(answered.node(), answered.body());
				}
				else {
					errors.add(response);
				}
			}
			if (holders != null) {
				having.keySet().retainAll(holders.keySet());
			}
			holders = having;
		}
		if (holders == null || holders.isEmpty()) {
			return new Found(null, new byte[0], errors);
		}
		NodeName self = this.requests.cluster().self();
		NodeName node = holders.containsKey(self) ? self : holders.keySet().iterator().next();
		return new Found(node, Objects.requireNonNull(holders.get(node)), errors);
	}

	/**
	 * A handler that sends a request to every node: a tag, a removal. A node that lacks
	 * the object is no failure, unless all lack it. If one node refuses, the response is
	 * its refusal, and names the nodes that did it.
	 * @param timeout the time that the daemons get
	 */
	Engine all(Duration timeout) {
		return (request) -> {
			EngineRequest addressed = this.requests.toNode(request).withDeadline(Deadline.in(timeout));
			return ClusterRequests.namesNode(request) ? this.requests.execute(addressed)
					: executeOnAll(addressed.withNode(null));
		};
	}

	private EngineResponse executeOnAll(EngineRequest request) {
		List<NodeResponse.Answered> done = new ArrayList<>();
		List<NodeResponse> errors = new ArrayList<>();
		for (NodeResponse response : this.requests.cluster().executeOnAll(request)) {
			if (response instanceof NodeResponse.Answered answered && !answered.isError()) {
				done.add(answered);
			}
			else {
				errors.add(response);
			}
		}
		List<NodeResponse> answered = errors.stream().filter(NodeResponse.Answered.class::isInstance).toList();
		for (NodeResponse error : answered) {
			if (error instanceof NodeResponse.Answered refusal && refusal.status() != 404) {
				return refuse(refusal, done);
			}
		}
		EngineResponse response = done.isEmpty()
				? new ResponseMerger(this.requests.cluster()).failure(answered.isEmpty() ? errors : answered)
				: merge(done);
		return ResponseMerger.withIncomplete(response, ResponseMerger.describe(errors));
	}

	private static EngineResponse refuse(NodeResponse.Answered refusal, List<NodeResponse.Answered> done) {
		String others = done.stream().map((response) -> response.node().value()).collect(Collectors.joining(", "));
		String message = refusal.errorMessage() + " (on " + refusal.node()
				+ (others.isEmpty() ? ")" : "; done on " + others + ")");
		return EngineResponse.error(refusal.node(), refusal.status(), message);
	}

	/** An entry that several nodes removed is listed once. */
	private EngineResponse merge(List<NodeResponse.Answered> done) {
		NodeName self = this.requests.cluster().self();
		EngineResponse first = done.stream()
			.filter((response) -> response.node().equals(self))
			.findFirst()
			.orElse(done.getFirst())
			.toResponse();
		Set<JsonNode> entries = new LinkedHashSet<>();
		for (NodeResponse.Answered response : done) {
			if (response.body().length == 0) {
				return first;
			}
			try {
				DaemonJson.read(response.body()).forEach(entries::add);
			}
			catch (JacksonException ex) {
				throw EngineException.brokeOff(response.node(), ex);
			}
		}
		return first.withBody(DaemonJson.write(JsonNodeFactory.instance.arrayNode().addAll(entries)));
	}

	/**
	 * The result of a search.
	 *
	 * @param node the node, or {@code null} if no node that answered has everything
	 * @param shown the response of its daemon for the last object; empty without a node
	 * @param errors the responses of the other nodes: a 404, or the reason for no answer
	 */
	record Found(@Nullable NodeName node, @SuppressWarnings("ArrayRecordComponent") byte[] shown,
			List<NodeResponse> errors) {

		/** The nodes that did not answer, with the reasons. */
		List<String> missing() {
			return ResponseMerger.describe(this.errors).stream().distinct().toList();
		}

	}

}
