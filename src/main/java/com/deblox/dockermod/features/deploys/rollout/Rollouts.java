package com.deblox.dockermod.features.deploys.rollout;

import java.util.Map;
import java.util.Objects;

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
	 * @return {@code node/id} of the replaced containers, by their names
	 */
	public Map<String, String> rollOut(DeployRun run, DeployPlan plan, JournalWriter writer) {
		Rollout rollout = begin(run, plan, writer);
		rollout.run(plan.steps());
		return rollout.replaced();
	}

	/** Records the old containers, and leaves the phases of the rollout to the caller. */
	public Rollout begin(DeployRun run, DeployPlan plan, JournalWriter writer) {
		writer.recordReplicas(plan, this.containers.client(run.context()));
		RolloutState state = new RolloutState(run, new Project(writer.before()), this.containers, writer::checkOwn);
		NewReplicas fresh = new NewReplicas(run, writer.journal(), state, this.compose, this.containers, this.images);
		return new Rollout(run, writer.journal(), state, fresh, this.lifecycle);
	}

	public WholeStart wholeStart(DeployRun run, Deploy deploy) {
		return new WholeStart(run, Objects.requireNonNull(deploy.journal()), this.compose, this.containers,
				this.images);
	}

}
