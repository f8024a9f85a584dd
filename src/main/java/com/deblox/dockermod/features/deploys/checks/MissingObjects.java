package com.deblox.dockermod.features.deploys.checks;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import tools.jackson.databind.JsonNode;

/** Objects to what the containers need, and what the deploy neither creates nor pulls. */
record MissingObjects(ProjectContainers containers, DeployImages images, DeployPlan plan, RequestContext context) {

	void report() {
		this.plan.services(Action.START).forEach(this::reportPaused);
		Stream<String> scheduled = this.plan.model()
			.allServices()
			.filter(ComposeService::isScheduled)
			.map(ComposeService::name);
		for (String service : Stream.concat(this.plan.services(Action.CREATE, Action.RECREATE).stream(), scheduled)
			.toList()) {
			ComposeService settings = this.plan.model().service(service);
			reportExternal("networks", settings.networks());
			reportExternal("volumes", settings.mounts().map(ComposeMount::source).toList());
			reportImage(this.plan.model().imageOf(service), settings.json());
		}
	}

	private void reportPaused(String service) {
		this.plan.containers()
			.getOrDefault(service, List.of())
			.stream()
			.filter((row) -> row.status().equals("paused"))
			.forEach((row) -> this.plan.findings()
				.report(FindingKind.MISSING_OBJECT, row.name()
						+ " is paused, and no deploy changes that: run 'docker unpause " + row.name() + "'."));
	}

	private void reportExternal(String kind, Collection<String> keys) {
		ComposeModel model = this.plan.model();
		keys.stream()
			.map((key) -> model.entry(kind, key))
			.filter((one) -> one.path("external").asBoolean(false))
			.map((one) -> ComposeText.of(one.path("name")))
			.filter((name) -> model.files().stream().noneMatch((file) -> file.volume().equals(name))
					&& !this.containers.has(kind, name, this.context))
			.forEach((name) -> this.plan.findings()
				.report(FindingKind.MISSING_OBJECT,
						"The file declares " + name + " as external, and it is not among the " + kind
								+ " of any available host: create it first."));
	}

	private void reportImage(String image, JsonNode settings) {
		DeployRequest.Images wanted = this.plan.request().images();
		boolean isBuilt = this.plan.goal().isBuilt(image);
		boolean isPulled = !wanted.pull().equals("never") && DeployImages.allowsPull(settings);
		if (!isBuilt && !isPulled && this.images.find(image, this.context).isMissing()) {
			this.plan.findings()
				.report(FindingKind.MISSING_OBJECT, "No available host has the image " + image
						+ ", and this deploy neither builds nor pulls it: do that first.");
		}
	}

}
