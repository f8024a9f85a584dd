package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.core.rights.RightsFilter;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FollowedBranches;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.projectfiles.Origin;

/** Checks the deploys of a project that follows a branch, by a push or by hand. */
public record BranchChecks(FollowedBranches branches, RightsFilter rights, DeployHistory history) {

	/**
	 * Reports the findings of a plan.
	 * @param models loads the model of an earlier deploy
	 */
	void report(DeployPlan plan, Caller caller, Function<Deploy, Optional<ComposeModel>> models) {
		DeployRequest request = plan.request();
		FollowedBranches.Branch branch = this.branches.find(plan.project().projectName()).orElse(null);
		if (branch == null || (request.origin() != Origin.OWN_FOLDER && request.origin() != Origin.OTHER_FOLDER)) {
			return;
		}
		Optional<Deploy> last = this.history.of(plan.project()).stream().findFirst();
		BranchFiles files = new BranchFiles(branch, request.draft().files(), plan.findings());
		// a user's pushes have that user's name, and only their commit tells them apart
		boolean isPush = caller.name().equals(branch.pusher()) && (caller.isAdmin()
				|| (!branch.commit().isEmpty() && request.extras().commit().startsWith(branch.commit())));
		if (!isPush) {
			files.reportByHand(last.map(Deploy::files).orElse(null));
			return;
		}
		files.reportPush();
		last.ifPresent((deploy) -> reportInactive(plan, deploy));
		if (caller.isAdmin()) {
			new PushedSettings(this.rights, plan.project(), plan.findings()).report(
					new PushedSettings.Version(plan.model(), request.draft().files()),
					() -> last.flatMap((deploy) -> models.apply(deploy)
						.map((model) -> new PushedSettings.Version(model, deploy.files()))));
		}
	}

	/** Compose leaves a service alone whose profile is off, so no push would reach it. */
	private static void reportInactive(DeployPlan plan, Deploy last) {
		for (String service : last.services()) {
			List<String> running = plan.containers()
				.getOrDefault(service, List.of())
				.stream()
				.filter((row) -> row.status().equals("running"))
				.map(ContainerSummary::name)
				.toList();
			if (plan.model().keeps(service) && !running.isEmpty()) {
				plan.findings()
					.report(FindingKind.INACTIVE_SERVICE, "The profile of the service " + service
							+ " is off now, so it would go on with its old version: switch that profile on again, or run 'docker rm -f "
							+ String.join(" ", running) + "'.");
			}
		}
	}

}
