package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;

/**
 * The steps from the containers of a project to a {@link Goal}, and what speaks against
 * them. A preview shows it, and a run carries it out.
 *
 * @param containers the listed containers of the project, by service
 * @param images the image of each service, as the files name it
 * @param steps the change of each service, unless a pull brings a newer image
 */
record DeployPlan(Goal goal, Map<String, List<ContainerSummary>> containers, Map<String, String> images,
		List<DeployStep> steps, Findings findings) {

	ProjectId project() {
		return this.goal.project();
	}

	DeployOrder order() {
		return this.goal.order();
	}

	ProjectLayout layout() {
		return order().layout();
	}

	ComposeModel model() {
		return this.goal.model();
	}

	/** Returns the services whose containers are replaced. */
	List<String> replaced() {
		return replaced(this.steps);
	}

	static List<String> replaced(List<DeployStep> steps) {
		return steps.stream().filter((step) -> step.is(DeployStep.Action.RECREATE)).map(DeployStep::service).toList();
	}

}
