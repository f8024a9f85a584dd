package com.deblox.dockermod.frontends.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.UserWaits;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.traffic.Traffic;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Lists and stops the running containers of a node.
 */
final class DrainedContainers {

	/** One day, in seconds. */
	static final int MAX_TIMEOUT = 86_400;

	/** Docker's default, in seconds. */
	private static final int DEFAULT_TIMEOUT = 10;

	/** The time that a daemon needs to kill a container after the timeout. */
	private static final Duration KILL = Duration.ofSeconds(5);

	private static final int NOT_FOUND = 404;

	private final BiFunction<NodeName, EngineRequest, NodeResponse> execute;

	private final OperationDeadlines deadlines;

	private final Traffic traffic;

	private final ContainerIndex index;

	DrainedContainers(BiFunction<NodeName, EngineRequest, NodeResponse> execute, OperationDeadlines deadlines,
			Traffic traffic, ContainerIndex index) {
		this.index = index;
		this.traffic = traffic;
		this.execute = execute;
		this.deadlines = deadlines;
	}

	/**
	 * Lists the running containers, the oldest first, without the node itself and its
	 * proxy.
	 */
	List<Running> running(NodeName node, RequestContext context) {
		NodeResponse response = execute(node, "GET", DockerPath.of("containers", "json"), context, Duration.ZERO);
		JsonNode list = response.json();
		if (list == null || !list.isArray()) {
			throw new EngineException(ErrorCode.ENGINE_DOWN, node,
					"The running containers of " + node + " cannot be listed: " + response.errorMessage());
		}
		List<Running> running = new ArrayList<>();
		for (ContainerSummary container : ContainerSummary.allOf(list)) {
			running.add(new Running(container.id(), container.firstName(), container.created()));
		}
		running.removeIf((container) -> isOfNode(node, container.id()));
		// the daemon lists the newest first, also those of the same second
		Collections.reverse(running);
		running.sort(Comparator.comparingLong(Running::created));
		return running;
	}

	private boolean isOfNode(NodeName node, String id) {
		ContainerEntry entry = this.index.on(node, id);
		return entry != null && (entry.labels().containsKey(Labels.RUNS_NODE)
				|| (entry.owner() == null && entry.name().equals(Provenance.INGRESS)));
	}

	/**
	 * Stops a container, and waits until it has stopped.
	 * @param timeout the seconds after which the daemon kills it, or {@code null} for the
	 * container's own setting within {@link UserWaits}
	 * @return the error message, or {@code null} if the container has stopped
	 */
	@Nullable String stop(NodeName node, Running container, @Nullable Integer timeout, RequestContext context) {
		try {
			ContainerDetails shown = new ContainerDetails(inspect(node, container, context));
			Integer limit = (timeout != null) ? timeout : UserWaits.stopTimeout(shown);
			int seconds = (limit != null) ? limit : ownTimeout(shown);
			this.traffic.withoutReplicas(List.of(shown), () -> {
				NodeResponse response = execute(node, "POST",
						DockerPath.of("containers", container.id(), "stop").with("t", limit), context,
						Duration.ofSeconds(seconds).plus(KILL));
				if (response.isError() && response.status() != NOT_FOUND) {
					throw new DaemonError(response.status(), response.errorMessage());
				}
			});
			return null;
		}
		catch (DaemonError | EngineException ex) {
			return ex.getMessage();
		}
	}

	/** The container list lacks the stop timeout and the verified owner. */
	private JsonNode inspect(NodeName node, Running container, RequestContext context) {
		return Objects.requireNonNullElse(
				execute(node, "GET", DockerPath.of("containers", container.id(), "json"), context, Duration.ZERO)
					.json(),
				MissingNode.getInstance());
	}

	/** A negative stop timeout means no limit. */
	private static int ownTimeout(ContainerDetails shown) {
		int seconds = shown.config().path("StopTimeout").asInt(DEFAULT_TIMEOUT);
		return (seconds >= 0 && seconds <= MAX_TIMEOUT) ? seconds : MAX_TIMEOUT;
	}

	private NodeResponse execute(NodeName node, String method, DockerPath path, RequestContext context, Duration own) {
		return this.execute.apply(node, EngineRequest.of(method, path, context, this.deadlines.quickAnd(own)));
	}

	/**
	 * A running container.
	 *
	 * @param created the time of its creation, in seconds since 1970
	 */
	record Running(String id, String name, long created) {
	}

}
