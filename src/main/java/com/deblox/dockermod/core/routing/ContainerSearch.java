package com.deblox.dockermod.core.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.Nodes;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Asks the daemons of all nodes for a container. Concurrent searches for the same
 * reference share one fan-out, unless it started before the caller's search and found
 * nothing: the container may have been created in between.
 */
final class ContainerSearch implements MeterBinder {

	/** The time to merge the responses, after the nodes' deadline. */
	private static final Duration MERGE_TIME = Duration.ofSeconds(1);

	private final Nodes nodes;

	private final FanOut fanOut;

	private final OperationDeadlines deadlines;

	private final Map<Question, Search> active = new ConcurrentHashMap<>();

	private final LongAdder found = new LongAdder();

	private final LongAdder nowhere = new LongAdder();

	private final LongAdder unclear = new LongAdder();

	ContainerSearch(Nodes nodes, FanOut fanOut, OperationDeadlines deadlines) {
		this.nodes = nodes;
		this.fanOut = fanOut;
		this.deadlines = deadlines;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Map.of("found", this.found, "nowhere", this.nowhere, "unclear", this.unclear)
			.forEach((result, count) -> FunctionCounter.builder("dockermod.index.misses", count, LongAdder::sum)
				.description("Searches on all nodes for a container that was not in the index. `result` is `found`, "
						+ "`nowhere` or `unclear` (several nodes had it, or a node did not answer)")
				.tag("result", result)
				.register(registry));
	}

	/**
	 * Asks every known node, registered or not.
	 * @param reference an id, a name or an id prefix
	 * @param patient whether the client waits for slow daemons
	 */
	Result search(String reference, RequestContext context, boolean patient) {
		long start = System.nanoTime();
		Question question = Question.of(reference, patient, context.caller());
		while (true) {
			Deadline deadline = patient ? this.deadlines.waiting() : this.deadlines.quick();
			Search own = new Search(System.nanoTime(), deadline, new CompletableFuture<>());
			Search other = this.active.putIfAbsent(question, own);
			if (other == null) {
				return run(question, own, context);
			}
			Result result = await(other);
			if (other.start() - start >= 0 || !result.matches().isEmpty()) {
				return result;
			}
		}
	}

	private Result run(Question question, Search search, RequestContext context) {
		try {
			Result result = askNodes(question.reference(), context, search.deadline());
			count(result);
			search.result().complete(result);
			return result;
		}
		catch (RuntimeException ex) {
			search.result().completeExceptionally(ex);
			throw ex;
		}
		finally {
			this.active.remove(question, search);
		}
	}

	private void count(Result result) {
		if (result.best().size() == 1) {
			this.found.increment();
		}
		else {
			((result.best().isEmpty() && result.unasked().isEmpty()) ? this.nowhere : this.unclear).increment();
		}
	}

	private static Result await(Search search) {
		try {
			return search.result().get(search.deadline().remaining().plus(MERGE_TIME).toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException ex) {
			throw new EngineException(ErrorCode.TIMEOUT, null,
					"The search for the container on all nodes did not end in time", ex);
		}
		catch (ExecutionException ex) {
			throw new EngineException(ErrorCode.INTERNAL, null, "The search for the container on all nodes failed", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(null, ex);
		}
	}

	private Result askNodes(String reference, RequestContext context, Deadline deadline) {
		List<Match> matches = new ArrayList<>();
		Map<NodeName, String> unasked = new LinkedHashMap<>();
		boolean ambiguous = false;
		NodeName self = this.nodes.self();
		if (this.nodes.find(self) == null) {
			unasked.put(self, self + " is still starting");
		}
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("containers", reference, "json"), context,
				deadline);
		for (NodeResponse response : this.fanOut.ask(this.nodes.all(), inspect)) {
			JsonNode container = response.json();
			if (container != null && response.node() != null) {
				matches.add(Match.of(response.node(), container, reference));
			}
			else if (response instanceof NodeResponse.Failed(NodeName node, EngineException failure) && node != null) {
				unasked.put(node, failure.getMessage());
			}
			else if (response instanceof NodeResponse.Answered error && error.status() != 404) {
				String message = error.errorMessage();
				if (message.contains("ultiple IDs found")) {
					ambiguous = true;
				}
				else {
					unasked.put(error.node(), error.node() + " answered " + error.status() + ": " + message);
				}
			}
		}
		return new Result(matches, unasked, ambiguous);
	}

	/**
	 * Identifies a search. Clients that wait for slow daemons share none with those that
	 * have a time limit.
	 *
	 * @param caller the caller, since each user finds other containers; {@code null} for
	 * all administrators
	 */
	private record Question(String reference, boolean patient, @Nullable Caller caller) {

		static Question of(String reference, boolean patient, Caller caller) {
			return new Question(reference, patient, caller.isAdmin() ? null : caller);
		}
	}

	/**
	 * A running fan-out.
	 *
	 * @param start its start, by {@link System#nanoTime()}
	 * @param deadline the nodes' deadline
	 * @param result completes with the merged responses
	 */
	private record Search(long start, Deadline deadline, CompletableFuture<Result> result) {
	}

	/**
	 * The merged responses of all nodes.
	 *
	 * @param matches the containers that match the reference
	 * @param unasked the nodes that gave no answer, with the reason
	 * @param isAmbiguousOnANode whether several containers of one daemon match
	 */
	record Result(List<Match> matches, Map<NodeName, String> unasked, boolean isAmbiguousOnANode) {

		/**
		 * Docker's order: the full id, then the exact name, then an id prefix.
		 */
		List<Match> best() {
			for (Kind kind : Kind.values()) {
				List<Match> ofKind = this.matches.stream().filter((match) -> match.kind() == kind).toList();
				if (!ofKind.isEmpty()) {
					return ofKind;
				}
			}
			return List.of();
		}

		/**
		 * Several containers of one daemon can match only by an id prefix. A full id or a
		 * name on another node takes precedence.
		 */
		boolean isAmbiguous() {
			List<Match> best = best();
			boolean isExact = best.size() == 1 && best.getFirst().kind() != Kind.PREFIX;
			return best.size() > 1 || (this.isAmbiguousOnANode && !isExact);
		}

	}

	/** The part of a container that matches a reference, in the order of precedence. */
	enum Kind {

		ID, NAME, PREFIX

	}

	/**
	 * A container that matches a reference.
	 *
	 * @param id its full id
	 * @param name its name, without the slash
	 */
	record Match(NodeName node, String id, String name, Kind kind) {

		static Match of(NodeName node, JsonNode container, String reference) {
			DockerObject found = DockerObject.of(container);
			String id = found.id();
			String name = DockerFormat.withoutSlash(found.exactName());
			Kind kind = id.equals(reference) ? Kind.ID : (name.equals(reference) ? Kind.NAME : Kind.PREFIX);
			return new Match(node, id, name, kind);
		}

		String describe() {
			return this.node + "/" + this.name + " ("
					+ this.id.substring(0, Math.min(DockerFormat.SHORT_ID, this.id.length())) + ")";
		}

	}

}
