package com.deblox.dockermod.features.deploys;

import java.time.Duration;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request for a project to the node that does the work: to its home, or for a
 * deploy to a substitute while the home is unavailable or full.
 */
record DeployDispatch(Cluster cluster, ProjectDirectory directory, ProjectPlaces places, DeployTurns turns) {

	private static final Duration SILENCE = Duration.ofMinutes(3);

	EngineResponse awaitTurn(ProjectId project, ProjectChange.Kind kind, Duration patience, RequestContext context) {
		return this.turns.open(this.cluster.self(), project, kind, patience, context);
	}

	EngineResponse toHome(ProjectId project, DockerPath path, RequestContext context) {
		return NodeCalls.send(this.cluster, this.cluster.node(project.node()).name(), request(project, path, context));
	}

	/** This node removes what is left of a project whose home is gone for good. */
	EngineResponse toRemover(ProjectId project, DockerPath path, RequestContext context) {
		return !this.directory.isHomeGone(project) ? toHome(project, path, context) : NodeCalls.send(this.cluster,
				this.cluster.self(), request(project, path.with("home", project.node()), context));
	}

	/**
	 * Sends a verb of the {@link ComposeFilter}.
	 */
	EngineResponse send(ProjectId project, ComposeVerb verb, Options options, byte @Nullable [] body,
			RequestContext context) {
		if (verb == ComposeVerb.DOWN) {
			return toRemover(project, verb.path(), context);
		}
		NodeName runner = this.places.runnerOf(project, context.caller());
		String turn = options.turn();
		DockerPath path = verb.path()
			.with("to", options.to())
			.with("turn", turn)
			.with("author", options.author())
			.with("administrator", options.administrator())
			.with("home", runner.equals(project.home()) ? null : project.node());
		try {
			return NodeCalls.send(this.cluster, runner, request(project, path, context).withBody(body));
		}
		finally {
			if (turn != null) {
				this.turns.end(turn);
			}
		}
	}

	static EngineRequest request(ProjectId project, DockerPath path, RequestContext context) {
		return EngineRequest.of("POST", path.with("project", project.name()), context, Deadline.whileActive(SILENCE))
			.withStreaming(StreamOptions.ANSWER);
	}

	/**
	 * The parameters of a verb.
	 *
	 * @param to the number of the deploy for a rollback
	 * @param turn the id of the client's turn
	 * @param author the name that the client gives for its user
	 * @param administrator who sends it with the rights of the project's owner
	 */
	record Options(@Nullable Long to, @Nullable String turn, @Nullable String author, @Nullable String administrator) {
	}

}
