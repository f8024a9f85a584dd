package com.deblox.dockermod.core.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Function;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.peer.Engines;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to several nodes at once, and waits until each has answered or failed.
 * The deadline of a request applies to each node.
 */
public final class FanOut implements MeterBinder, AutoCloseable {

	/**
	 * A response that is merged in memory needs several times the memory of its parts.
	 */
	private static final int PART_OF_HEAP = 6;

	private static final int MEGABYTE = 1024 * 1024;

	/** A list takes so many times longer while its daemon has other work. */
	private static final int LIST_MARGIN = 3;

	private static final Duration MAX_LIST_TIME = Duration.ofSeconds(30);

	private final Function<NodeName, Engine> engines;

	private final Function<NodeName, Duration> listTimes;

	/** Limits the total size of the bodies that one read request holds in memory. */
	private final long mostBytes;

	private final ExecutorService threads = Executors
		.newThreadPerTaskExecutor(Thread.ofVirtual().name("fan-out-", 0).factory());

	private final HangingDaemons hanging = new HangingDaemons(this::execute, this.threads);

	private final LongAdder fanOuts = new LongAdder();

	private final LongAdder answered = new LongAdder();

	private final LongAdder missing = new LongAdder();

	FanOut(Engines engines) {
		this(engines::of, engines::listTime, Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
	}

	FanOut(Function<NodeName, Engine> engines, Function<NodeName, Duration> listTimes, long mostBytes) {
		this.listTimes = listTimes;
		this.mostBytes = mostBytes;
		this.engines = engines;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		FunctionCounter.builder("dockermod.fanouts", this.fanOuts, LongAdder::sum)
			.description("Requests that this node sent to several nodes at once: lists, searches for containers that "
					+ "are not in the index, and checks before a create")
			.register(registry);
		nodes(this.answered, "answered").register(registry);
		nodes(this.missing, "missing").register(registry);
	}

	private static FunctionCounter.Builder<LongAdder> nodes(LongAdder count, String result) {
		return FunctionCounter.builder("dockermod.fanout.nodes", count, LongAdder::sum)
			.description("Nodes that got a request that went to several at once. `result` is `answered` or `missing`")
			.tag("result", result);
	}

	/**
	 * Sends the same request to several nodes.
	 * @param nodes the nodes; lost ones fail at once
	 * @return the responses, in the order of the nodes
	 */
	public List<NodeResponse> ask(List<Node> nodes, EngineRequest request) {
		return askNames(nodes.stream().map(Node::name).toList(), request);
	}

	public List<NodeResponse> askNames(List<NodeName> nodes, EngineRequest request) {
		return askEach(nodes.stream().map(request::withNode).toList());
	}

	/**
	 * Sends the same request to several nodes, and reads their responses as they arrive.
	 * @param plain the request without streaming, for a node that has no stream left, or
	 * whose port for streams cannot be reached
	 * @param read reads and closes a response, on a thread of its own
	 */
	List<NodeResponse> askNames(List<NodeName> nodes, EngineRequest request, EngineRequest plain,
			Function<EngineResponse, NodeResponse> read) {
		return askEach(nodes.stream().map(request::withNode).toList(), (node, each) -> {
			AtomicBoolean hasHead = new AtomicBoolean();
			NodeResponse response = execute(node, each, (head) -> {
				hasHead.set(true);
				return read.apply(head);
			});
			boolean hasNoStream = each.streaming() != null && !hasHead.get()
					&& response instanceof NodeResponse.Failed failed
					&& List.of(ErrorCode.BUSY, ErrorCode.NODE_LOST).contains(failed.failure().errorCode());
			return hasNoStream ? execute(node, plain, read) : response;
		});
	}

	/**
	 * Finds the nodes that have something. A slow daemon is left out, unless no other one
	 * has it, and the client waits for slow daemons.
	 * @param request inspects the object, with a short deadline
	 * @param patience the deadline for slow daemons, or {@code null} if the client does
	 * not wait for them
	 * @return the responses, in the order of the nodes
	 */
	public List<NodeResponse> find(List<NodeName> nodes, EngineRequest request, @Nullable Deadline patience) {
		boolean skipsOne = nodes.stream().anyMatch(this.hanging::contains);
		List<NodeResponse> responses = askNames(nodes, request.withDeadline(request.deadline().skippable()));
		if (responses.stream().anyMatch((response) -> !response.isError())
				|| responses.stream().noneMatch(NodeResponse::isSlow)) {
			return responses;
		}
		if (patience != null) {
			return askNames(nodes, request.withDeadline(patience));
		}
		return (skipsOne && !request.deadline().isExpired()) ? askNames(nodes, request) : responses;
	}

	/**
	 * Sends different requests.
	 * @param requests the requests, each of which names its node
	 * @return the responses, in the order of the requests
	 */
	public List<NodeResponse> askEach(List<EngineRequest> requests) {
		return askEach(requests, this::askOne);
	}

	private List<NodeResponse> askEach(List<EngineRequest> requests,
			BiFunction<NodeName, EngineRequest, NodeResponse> ask) {
		List<CompletableFuture<NodeResponse>> pending = new ArrayList<>(requests.size());
		AtomicLong bytes = new AtomicLong();
		AnswerBudget.Account account = AnswerBudget.current();
		AtomicReference<@Nullable EngineException> refusal = new AtomicReference<>();
		for (EngineRequest request : requests) {
			NodeName node = Objects.requireNonNull(request.node());
			pending.add(CompletableFuture.supplyAsync(() -> charged(counted(ask.apply(node, request), request, bytes),
					request.isRead() ? account : null, refusal), this.threads));
		}
		List<NodeResponse> responses = pending.stream().map(CompletableFuture::join).toList();
		this.fanOuts.increment();
		responses.forEach(
				(response) -> ((response instanceof NodeResponse.Failed) ? this.missing : this.answered).increment());
		if (bytes.get() > this.mostBytes) {
			throw new EngineException(ErrorCode.ANSWER_TOO_LARGE, null,
					"The answers of all Docker engines have " + bytes.get() / MEGABYTE
							+ " MB, and this node merges at most " + this.mostBytes / MEGABYTE
							+ " MB: use a filter, ask one node, or give this node a larger heap (-Xmx)");
		}
		EngineException overBudget = refusal.get();
		if (overBudget != null) {
			throw overBudget;
		}
		return responses;
	}

	/** Drops a response for which the caller's budget has no room. */
	private static NodeResponse charged(NodeResponse response, AnswerBudget.@Nullable Account account,
			AtomicReference<@Nullable EngineException> refusal) {
		if (account == null || !(response instanceof NodeResponse.Answered answered)) {
			return response;
		}
		try {
			account.add(answered.body().length);
			return response;
		}
		catch (EngineException ex) {
			refusal.set(ex);
			return new NodeResponse.Answered(answered.node(), answered.status(), Map.of(), new byte[0]);
		}
	}

	/** Drops a response beyond the limit at once, or the node could run out of memory. */
	private NodeResponse counted(NodeResponse response, EngineRequest request, AtomicLong bytes) {
		if (request.isRead() && response instanceof NodeResponse.Answered answered
				&& bytes.addAndGet(answered.body().length) > this.mostBytes) {
			return NodeResponse.Answered
				.of(EngineResponse.of(answered.node(), answered.status(), Map.of(), new byte[0]));
		}
		return response;
	}

	/**
	 * Gives a list of containers the time that the last lists of its daemon have needed.
	 */
	EngineRequest withListTime(NodeName node, EngineRequest request) {
		if (!request.operation().isContainerList() || request.deadline().isPatient()) {
			return request;
		}
		Duration time = Collections.min(List.of(this.listTimes.apply(node).multipliedBy(LIST_MARGIN), MAX_LIST_TIME));
		return time.isZero() ? request : request.withDeadline(request.deadline().plus(time));
	}

	public NodeResponse askOne(NodeName node, EngineRequest request) {
		return this.hanging.ask(node, request);
	}

	private NodeResponse execute(NodeName node, EngineRequest request) {
		return execute(node, request, NodeResponse.Answered::of);
	}

	private NodeResponse execute(NodeName node, EngineRequest request, Function<EngineResponse, NodeResponse> read) {
		try (LogContext _ = LogContext.of(request.id())) {
			return read.apply(this.engines.apply(node).execute(withListTime(node, request).withNode(node)));
		}
		catch (EngineException ex) {
			return new NodeResponse.Failed(node, ex);
		}
		catch (RuntimeException ex) {
			return new NodeResponse.Failed(node,
					new EngineException(ErrorCode.INTERNAL, node, "Asking " + node + " failed", ex));
		}
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
