package com.deblox.dockermod.features.deploys.rollout;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.journal.JournalWriter;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployRun;

/** The three ways in which a run gives a project new containers. */
public record Rollouts(ComposeCalls compose, ProjectContainers containers, DeployImages images, Lifecycle lifecycle) {

	/**
	 * Changes one service after the other, and keeps the old containers for a rollback.
	 * @return the last lines of the replaced containers, by their names
	 */
	public Map<String, String> rollOut(DeployRun run, DeployPlan plan, JournalWriter writer) {
		return rollOut(run, plan, writer, (rollout) -> rollout.run(plan.steps()));
	}

	/** As {@link #rollOut}, in the order of {@link Rollout#restore}. */
	public Map<String, String> restore(DeployRun run, JournalWriter writer, Runnable whenStopped,
			Consumer<String> beforeLoader, Runnable whenLoaded) {
		return rollOut(run, run.plan(), writer, (rollout) -> rollout.restore(Objects.requireNonNull(run.data()),
				whenStopped, beforeLoader, whenLoaded));
	}

	private Map<String, String> rollOut(DeployRun run, DeployPlan plan, JournalWriter writer, Consumer<Rollout> work) {
		EngineClient client = this.containers.client(run.context());
		writer.recordReplicas(plan, client);
		RolloutState state = new RolloutState(run, new Project(writer.before()), this.containers, writer::checkOwn);
		NewReplicas fresh = new NewReplicas(run, writer.journal(), state, this.compose, this.containers, this.images);
		work.accept(new Rollout(run, writer.journal(), state, fresh, this.lifecycle));
		Set<String> retired = state.retired();
		return ReplacedLogs.read(run, writer.before().stream().filter((one) -> retired.contains(one.id())), client);
	}

	public WholeStart wholeStart(DeployRun run, Deploy deploy) {
		return new WholeStart(run, Objects.requireNonNull(deploy.journal()), this.compose, this.containers);
	}

}
