package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.failover.RollbackSteps.Action;
import com.deblox.dockermod.features.failover.RollbackSteps.Step;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the containers that compose stops, and starts them again if its deploy fails
 * because of an unavailable host or the {@link ReplacementCheck}. It acts with the rights
 * of the client, even if that client has disconnected. Thread-safe.
 * <p>
 * A rollback also follows if the new file needs the lost host for the first time, or no
 * other host has room. It starts the containers that ran before, or their replacements,
 * without waiting for the conditions of depends_on. A container that was stopped on
 * purpose stays stopped, unless compose stopped it with the same credentials during the
 * failing deploy, or up to 15 s before it in a project with only external networks.
 * <p>
 * Services stay stopped if compose has removed their containers, if another request fails
 * because a host fails or returns during the command, if the create fails for another
 * reason, if compose or this node ends before the create (compose 1.29 does so in each
 * recreate on a current Docker), if compose does not send its name as User-Agent, or if a
 * load balancer spreads its requests over several nodes.
 */
final class ComposeUpRollbacks {

	private static final Logger logger = LoggerFactory.getLogger(ComposeUpRollbacks.class);

	static final int MOST_DEPLOYS = 200;

	private final Cluster cluster;

	private final ContainerIndex containers;

	private final Duration quiet;

	private final Duration longestPause;

	/** Keyed by client and project name, the least recently used first. */
	private final SequencedMap<List<String>, RollbackSteps> deploys = new LinkedHashMap<>(16, 0.75f, true);

	ComposeUpRollbacks(Cluster cluster, ContainerIndex containers) {
		this(cluster, containers, Duration.ofSeconds(1), Duration.ofSeconds(15));
	}

	ComposeUpRollbacks(Cluster cluster, ContainerIndex containers, Duration quiet, Duration longestPause) {
		this.cluster = cluster;
		this.containers = containers;
		this.quiet = quiet;
		this.longestPause = longestPause;
	}

	/** Returns the requested name of a container, as it will be after a recreate. */
	static String finalName(EngineRequest request) {
		String name = request.path().parameter("name");
		return (name != null) ? TemporaryName.withoutComposePrefix(DockerFormat.withoutSlash(name)) : "";
	}

	private synchronized RollbackSteps deploy(String project, EngineRequest request) {
		RollbackSteps deploy = this.deploys.computeIfAbsent(
				List.of(request.caller().name(), ContainerEntry.indexed(project)),
				(key) -> new RollbackSteps(this.quiet, this.longestPause));
		if (this.deploys.size() > MOST_DEPLOYS) {
			this.deploys.pollFirstEntry();
		}
		return deploy;
	}

	/**
	 * Notes the start of a new compose command, so that the stops of earlier ones are not
	 * rolled back.
	 */
	synchronized void begin(String project, EngineRequest request) {
		RollbackSteps earlier = this.deploys.get(List.of(request.caller().name(), project));
		if (earlier != null) {
			earlier.forget();
		}
	}

	/** Executes a stop, a rename or a removal of a container. */
	EngineResponse change(EngineRequest request, Engine next) {
		List<ContainerEntry> found = this.containers.find(request.path().containerReference(), 2, request.caller());
		if (found.isEmpty()) {
			return next.execute(request);
		}
		// any match will do, because the container of a cloned host has the same id, name
		// and project
		ContainerEntry container = found.getFirst();
		RollbackSteps deploy = deploy(container.labels().getOrDefault(Labels.PROJECT, ""), request);
		return deploy.during(() -> switch (request.operation().name()) {
			case ComposeUpFilter.STOP -> stop(deploy, container, found.size() == 1, request, next);
			case ComposeUpFilter.RENAME -> rename(deploy, container, request, next);
			default -> next.execute(request);
		});
	}

	/**
	 * Stops a container, and notes how to undo that. Only the daemon's answer proves that
	 * the container ran, so a stop without an answer relies on the index.
	 */
	private static EngineResponse stop(RollbackSteps deploy, ContainerEntry container, boolean isUnique,
			EngineRequest request, Engine next) {
		Step unanswered = new Step(Action.RESTART, container.node(), container.id(), container.name());
		if (isUnique && container.isRunning()) {
			deploy.add(unanswered);
		}
		try {
			EngineResponse response = next.execute(request);
			if (response.status() == 204) {
				deploy.add(new Step(Action.START, response.node(), container.id(), container.name()));
			}
			deploy.remove(unanswered);
			return response;
		}
		catch (EngineException ex) {
			if (!ex.errorCode().mayHaveHappened()) {
				deploy.remove(unanswered);
			}
			throw ex;
		}
	}

	/**
	 * Notes the former name of a container, because compose 1 renames the old container
	 * before it creates the new one.
	 */
	private static EngineResponse rename(RollbackSteps deploy, ContainerEntry container, EngineRequest request,
			Engine next) {
		EngineResponse response = next.execute(request);
		String name = finalName(request);
		if (!response.isError() && name.equals(container.name()) && !name.equals(request.path().parameter("name"))) {
			deploy.add(new Step(Action.RENAME, response.node(), container.id(), name));
		}
		return response;
	}

	/**
	 * Executes a request that only a deploy sends, and rolls the deploy back if the
	 * request fails because of an unavailable host or the {@link ReplacementCheck}.
	 */
	EngineResponse attempt(String project, EngineRequest request, Function<RollbackSteps, EngineResponse> attempt) {
		RollbackSteps deploy = deploy(project, request);
		return deploy.during(() -> {
			try {
				return attempt.apply(deploy);
			}
			catch (EngineException ex) {
				if (!(ex instanceof ReplacementCheck.Refused) && !isForUnavailableHost(ex.errorCode())) {
					throw ex;
				}
				EngineClient client = new EngineClient(this.cluster, request.context());
				String results = deploy.rollBack((step) -> execute(step, client));
				throw results.isEmpty() ? ex : new EngineException(ex.errorCode(), ex.node(),
						ex.getMessage().replaceFirst("\\.$", "") + results, ex);
			}
		});
	}

	private boolean isForUnavailableHost(ErrorCode code) {
		return code.isHostUnavailable()
				|| ((code == ErrorCode.NO_NODE || code == ErrorCode.NOT_ALL_ASKED || code == ErrorCode.CONFLICT)
						&& this.cluster.nodes().stream().anyMatch((node) -> node.state() != NodeState.UP));
	}

	/**
	 * Returns the result as a format string with {@code %s} for the container names, or
	 * {@code null}.
	 */
	private static @Nullable String execute(Step step, EngineClient client) {
		String old = step.node() + "/" + step.id();
		try {
			if (step.action() == Action.RENAME) {
				client.executeIfFound("POST", DockerPath.of("containers", old, "rename").with("name", step.name()));
				return null;
			}
			// if the old container is gone, start its replacement, which compose would
			// start only at the end of the deploy
			if (start(step.action(), old, client) || start(Action.START, step.name(), client)) {
				logger.info("{} runs again after its deploy failed", step.name());
				return "These containers run again: %s";
			}
			return "Compose has already removed %s";
		}
		catch (EngineException | DaemonError ex) {
			if (step.action() == Action.RENAME) {
				// after a complete recreate, the replacement has the name
				logger.debug("{} does not get its name back: {}", step.name(), ex.getMessage());
				return null;
			}
			logger.warn("This node could not start {} after its deploy failed: {}", step.name(), ex.getMessage());
			return "The node could not start %s again: 'docker start' shows the reason";
		}
	}

	/** Starts or restarts a container, and returns whether it exists. */
	private static boolean start(Action action, String reference, EngineClient client) {
		try {
			return client.executeIfFound("POST",
					DockerPath.of("containers", reference, (action == Action.RESTART) ? "restart" : "start")) != null;
		}
		catch (EngineException ex) {
			// count the container as missing: the lost host could not be asked, but had
			// no part in this deploy
			if (ex.errorCode() == ErrorCode.NOT_FOUND || ex.errorCode() == ErrorCode.NOT_ALL_ASKED) {
				return false;
			}
			throw ex;
		}
	}

}
