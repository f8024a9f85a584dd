package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/**
 * One execution of a plan on this node, with its client and its output.
 *
 * @param plan what its check has found
 * @param context has the rights of its client
 * @param formerVolumes the {@link AnonymousVolumes} that a rollback mounts again
 */
record DeployRun(DeployPlan plan, RequestContext context, RunOutput progress,
		Map<String, Map<String, String>> formerVolumes) {

	ProjectId project() {
		return this.plan.project();
	}

	DeployRequest request() {
		return this.plan.request();
	}

	ComposeModel model() {
		return this.plan.model();
	}

	boolean skips(String job) {
		return request().extras().skipped().contains(job);
	}

	boolean isJob(String service) {
		return this.plan.isJob(service);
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

	void printAcceptedObjections() {
		this.plan.findings().objections().forEach(this.progress::print);
	}

	/** An editor needs the versions of the saved files for its next apply. */
	void printWarningsAndVersions() {
		this.plan.findings().warnings().forEach(this.progress::print);
		this.progress.add(Map.of("versions", ProjectDraft.versionsOf(request().draft().files())));
	}

}
