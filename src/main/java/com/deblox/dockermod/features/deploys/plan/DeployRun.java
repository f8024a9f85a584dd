package com.deblox.dockermod.features.deploys.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a plan on this node, with its client and its output.
 *
 * @param plan what its check has found
 * @param context has the rights of its client
 * @param formerVolumes the {@link AnonymousVolumes} that new replicas take along
 */
public record DeployRun(DeployPlan plan, RequestContext context, RunOutput progress,
		Map<String, Map<String, String>> formerVolumes, @Nullable DeployData data) {

	/** Returns the run of a restore. */
	public DeployRun restoring(DeployData data) {
		return new DeployRun(this.plan.withoutOverlap(), this.context, this.progress, data.anonymousVolumes(), data);
	}

	/** Returns the part for one service, and for those that it depends on. */
	public DeployRun upTo(String service) {
		return new DeployRun(this.plan.upTo(Set.of(service)), this.context, this.progress, this.formerVolumes,
				this.data);
	}

	public ProjectId project() {
		return this.plan.project();
	}

	public DeployRequest request() {
		return this.plan.request();
	}

	public ComposeModel model() {
		return this.plan.model();
	}

	public boolean skips(String init) {
		return request().extras().skipped().contains(init);
	}

	/** Whether a restart leaves the containers of a service as they are. */
	public boolean spares(String service) {
		return request().isRestart()
				&& !this.plan.services(DeployStep.Action.CREATE, DeployStep.Action.RECREATE).contains(service);
	}

	/** Whether a restore gives a service new containers, which do not run at its end. */
	public boolean leavesStopped(String service) {
		return this.data != null && this.data.skipped().contains(service);
	}

	/**
	 * A service that a restore leaves stopped must still run for the load of its dump.
	 */
	public boolean starts(String service) {
		return this.data == null || !leavesStopped(service) || this.data.loaders().contains(service);
	}

	public boolean isInitService(String service) {
		return this.plan.isInitService(service);
	}

	/**
	 * Whether each service that waits for an init service has {@code required: false} for
	 * it.
	 */
	public boolean isOptionalInitService(String service) {
		return isInitService(service) && model().all("services")
			.map((other) -> other.path("depends_on").path(service))
			.noneMatch((needed) -> needed.isObject() && needed.path("required").asBoolean(true));
	}

	/** Selects the containers of the model's services. */
	public List<ContainerSummary> current(Map<String, List<ContainerSummary>> listed) {
		return model().services()
			.keySet()
			.stream()
			.flatMap((service) -> listed.getOrDefault(service, List.of()).stream())
			.filter((row) -> !TemporaryName.isRetired(row.name()))
			.toList();
	}

	public void printAcceptedObjections() {
		this.plan.findings()
			.select(Findings.Standing.OBJECTION)
			.forEach((one) -> this.progress.print("Accepted " + one.kind().label() + ": " + one.text()));
	}

	/** An editor needs the versions of the saved files for its next apply. */
	public void printWarningsAndVersions() {
		this.plan.findings().warnings().forEach(this.progress::print);
		this.progress.add(Map.of("versions", ProjectDraft.versionsOf(request().draft().files())));
	}

}
