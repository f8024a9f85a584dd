package com.deblox.dockermod.core.routing;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerIndex;

/**
 * Asks several nodes for a list. A call to a peer returns in one piece, so a list that
 * the index expects to be long comes over streams. A short one does not, because each
 * stream costs a handshake. A wrong guess costs time or memory, but no item.
 *
 * @param containers estimates the containers that a caller sees in the index, with the
 * stopped ones or without
 * @param folder the folder for temporary files
 */
record ListFanOut(FanOut fanOut, ToLongBiFunction<Caller, Boolean> containers, Path folder, DeadlineWatch watch) {

	/** The buffers of one stream, in bytes. */
	private static final int STREAM = 96 * 1024;

	/** A request with a time limit gets this much more for each container. */
	private static final Duration TIME_FOR_ONE = Duration.ofNanos(100_000);

	/**
	 * Waits for the memory that the lists will need, and asks for them.
	 * @throws EngineException if this node has no room for them in time
	 */
	NodeLists ask(List<NodeName> nodes, EngineRequest request) {
		long expected = expected(request, nodes.size());
		boolean isLong = expected > ContainerIndex.SHORT_LIST;
		Duration time = request.deadline().remaining();
		boolean isPatient = request.deadline().isPatient();
		long memory = NodeLists.memoryFor(expected);
		if (isLong) {
			AnswerBudget.reserveForLongList(Math.min(memory + (long) nodes.size() * STREAM, AnswerBudget.ONE_SHARE));
		}
		else {
			AnswerBudget.reserve(memory);
		}
		// the wait for memory is not the fault of a daemon
		EngineRequest timed = isPatient ? request
				: request.withDeadline(Deadline.in(time.plus(TIME_FOR_ONE.multipliedBy(expected))));
		EngineRequest sent = isLong ? timed.withStreaming(StreamOptions.ANSWER) : timed;
		return NodeLists.receive(this.folder, (read) -> this.fanOut.askNames(nodes, sent, timed,
				(response) -> readInTime(response, this.fanOut.withListTime(response.node(), timed), read)));
	}

	/** The deadline of a stream covers only its head, and a peer can hang after it. */
	private NodeResponse readInTime(EngineResponse response, EngineRequest request,
			Function<EngineResponse, NodeResponse> read) {
		if (response.bodyInMemory() != null) {
			return read.apply(response);
		}
		NodeName node = response.node();
		// closing an encrypted connection may block
		try (DeadlineWatch.Watched _ = this.watch.watch(request.deadline(),
				() -> Thread.ofVirtual().name("end-list").start(response::close))) {
			NodeResponse result = read.apply(response);
			return (result instanceof NodeResponse.Failed && request.deadline().isExpired())
					? new NodeResponse.Failed(node, new EngineException(ErrorCode.TIMEOUT, node,
							"The list of " + node + " did not arrive whole in time: try again, or use a filter"))
					: result;
		}
	}

	private long expected(EngineRequest request, int nodes) {
		if (!request.operation().isContainerList()) {
			return 0;
		}
		DockerFilters filters;
		try {
			filters = DockerFilters.of(request);
		}
		catch (EngineException ex) {
			// the daemons report the error
			return 0;
		}
		if (isNarrow(filters)) {
			return 0;
		}
		String limit = request.path().parameter("limit");
		if (limit != null && limit.matches("[1-9]\\d{0,8}")) {
			return Math.min(this.containers.applyAsLong(request.caller(), true), Long.parseLong(limit) * nodes);
		}
		String all = request.path().parameter("all");
		boolean isAll = all != null && !all.matches("(?i)(0|no|false|none)?");
		return this.containers.applyAsLong(request.caller(), isAll || filters.has("status"));
	}

	/** Compose and other tools send many requests with these filters. */
	private static boolean isNarrow(DockerFilters filters) {
		return !filters.remove("id").isEmpty()
				|| filters.remove("label").stream().anyMatch((label) -> label.startsWith(Labels.PROJECT + "="));
	}

}
