package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/**
 * What all steps of one deploy work on.
 *
 * @param plan what its check has found
 * @param context has the rights of its client
 * @param formerVolumes the {@link AnonymousVolumes} that a rollback mounts again
 */
record DeployRun(ProjectId project, DeployOrder order, DeployPlan plan, RequestContext context, RunOutput progress,
		Map<String, Map<String, String>> formerVolumes) {

	ComposeModel model() {
		return this.plan.model();
	}

	/** Whether another service waits for the successful end of a service. */
	boolean isJob(String service) {
		return model().isNeeded(service, Dependency.COMPLETED);
	}

	/** Whether each service that waits for a job has {@code required: false} for it. */
	boolean isOptionalJob(String service) {
		return isJob(service) && model().all("services")
			.map((other) -> other.path("depends_on").path(service))
			.noneMatch((needed) -> needed.isObject() && needed.path("required").asBoolean(true));
	}

	/** Selects the containers of the model's services. */
	List<ContainerSummary> current(Map<String, List<ContainerSummary>> listed) {
		return model().services()
			.keySet()
			.stream()
			.flatMap((service) -> listed.getOrDefault(service, List.of()).stream())
			.filter((row) -> !TemporaryName.isRetired(row.name()))
			.toList();
	}

}
