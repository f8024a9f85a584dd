package com.deblox.dockermod.features.deploys.plan;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Narrows the plan of the last deploy to a restart: the named services get new replicas,
 * no init service runs, and the other services stay as they are.
 */
record RestartSteps(Goal goal, Map<String, List<ContainerSummary>> existing) {

	void apply(ComposePlan plan, Map<String, DeployStep> steps) {
		if (this.existing.isEmpty() || this.goal.changesNetwork()) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + this.goal.project().name()
					+ (this.existing.isEmpty() ? " has no containers" : " has other networks than its last deploy")
					+ ": run 'dockermod deploy'");
		}
		steps.values().removeIf((step) -> step.is(Action.REMOVE));
		Set<String> chosen = choose(steps.values());
		steps.replaceAll((name, step) -> {
			if (!isRestartable(step) || !plan.isRecreated(name, chosen)) {
				return step.with(Action.KEEP, null, null);
			}
			return step.is(Action.CREATE) ? step : step.with(Action.RECREATE, null, null);
		});
	}

	private Set<String> choose(Collection<DeployStep> steps) {
		List<String> all = steps.stream().filter(this::isRestartable).map(DeployStep::service).toList();
		List<String> named = Objects.requireNonNull(this.goal.request().extras().restarted());
		for (String name : named) {
			if (!all.contains(name)) {
				throw BadRequests.badRequest("The project " + this.goal.project().name() + " has no service "
						+ BadRequests.shown(name) + " that keeps running: name one of " + String.join(", ", all)
						+ ", or start it once with 'dockermod run'");
			}
		}
		return Set.copyOf(named.isEmpty() ? all : named);
	}

	private boolean isRestartable(DeployStep step) {
		return step.containers() > 0 && !this.goal.model().isNeeded(step.service(), Dependency.COMPLETED);
	}

}
