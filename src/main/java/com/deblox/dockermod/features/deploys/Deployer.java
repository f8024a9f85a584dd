package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks and starts the deploys that this node runs. An apply of the web UI and a
 * rollback are deploys, too.
 */
record Deployer(DeployHolds holds, ComposeRuns runs, DraftChecker checks, ProjectFiles files,
		DeploySettlement settlement, DeploySequence sequence, DeploySites sites) {

	Checked check(ProjectId project, DeployOrder order, RequestContext context)
			throws IOException, InterruptedException {
		DeployPlan plan = this.checks.load(project, order, context);
		this.sequence.findFormerVolumes(plan, context);
		this.sites.check(plan, context);
		if (!order.origin().isApply()) {
			findMissing(plan, context);
		}
		return new Checked(project.node(), plan.layout().folder(), order.savesInFolder(),
				order.origin() == Origin.OWN_FOLDER, plan.steps(), plan.findings().warnings(),
				plan.findings().objections(), true, order.rollbackTo());
	}

	/**
	 * Objects to what the new containers need, and what the deploy neither creates nor
	 * pulls.
	 */
	private void findMissing(DeployPlan plan, RequestContext context) {
		ComposeModel model = plan.model();
		plan.steps()
			.stream()
			.filter((step) -> step.is(DeployStep.Action.START))
			.flatMap((step) -> plan.containers().getOrDefault(step.service(), List.of()).stream())
			.filter((row) -> row.status().equals("paused"))
			.forEach((row) -> plan.findings()
				.object(row.name() + " is paused, and no deploy changes that: run 'docker unpause " + row.name()
						+ "'."));
		DeployOrder.Images images = plan.goal().order().images();
		for (DeployStep step : plan.steps()
			.stream()
			.filter((one) -> one.is(DeployStep.Action.CREATE, DeployStep.Action.RECREATE))
			.toList()) {
			JsonNode service = model.entry("services", step.service());
			Map.of("networks", service.path("networks").propertyNames(), "volumes",
					service.path("volumes").findValuesAsString("source"))
				.forEach((kind, keys) -> keys.stream()
					.map((key) -> model.entry(kind, key))
					.filter((one) -> one.path("external").asBoolean(false))
					.map((one) -> ComposeModel.text(one.path("name")))
					.filter((name) -> model.files().stream().noneMatch((file) -> file.volume().equals(name))
							&& !this.sequence.containers().has(kind, name, context))
					.forEach((name) -> plan.findings()
						.object("The file declares " + name + " as external, and it is not among the " + kind
								+ " of any available host: create it first.")));
			String image = model.imageOf(step.service());
			if (images.built().stream().map(model::imageOf).noneMatch(image::equals)
					&& (images.pull().equals("never") || !DeployPulls.allowsPull(service))
					&& this.sequence.images().find(image, context).isMissing()) {
				plan.findings()
					.object("No available host has the image " + image
							+ ", and this deploy neither builds nor pulls it: do that first.");
			}
		}
	}

	/**
	 * Takes the hold, saves the files, and starts a run.
	 * @param turn the id of the client's {@linkplain DeployTurns turn}, or {@code null}
	 */
	RunOutput start(ProjectId project, ProjectChange.Kind kind, @Nullable String turn, Supplier<DeployOrder> reader,
			RequestContext context) throws IOException, InterruptedException {
		return this.runs.start(project, context, this.holds.take(project, kind, turn, context), (progress) -> {
			progress.concealWith(this.checks.concealer(project));
			this.settlement.settleEarlier(project, context, progress);
			DeployOrder order = reader.get();
			DeployRun run = this.sequence.prepare(this.checks.load(project, order, context), context, progress);
			this.sites.check(run.plan(), context);
			checkAccepted(run);
			Deploy deploy = this.sequence.begin(run);
			return () -> {
				this.sequence.run(run, deploy);
				this.sites.finish(run, this.sequence.containers());
			};
		});
	}

	/**
	 * Returns the number of the last deploy, if an update has changed its containers
	 * since.
	 */
	Optional<String> findUpdated(ProjectId project, RequestContext context) {
		return this.sequence.history()
			.of(project)
			.stream()
			.findFirst()
			.filter((last) -> ProjectContainers.rowsOf(this.sequence.containers().list(project, context))
				.stream()
				.anyMatch((row) -> {
					Deploy.Image had = last.images().get(row.label(Labels.SERVICE));
					return had != null && (row.hasLabel(Labels.EDITED)
							|| (row.hasLabel(Labels.REPLACES) && !row.imageId().equals(had.id())));
				}))
			.map((last) -> String.valueOf(last.number()));
	}

	void closeFailures(ProjectId project) {
		this.sequence.history().closeFailures(project);
	}

	private void checkAccepted(DeployRun run) {
		ProjectId project = run.project();
		ProjectDraft draft = run.order().draft();
		ProjectLayout known = this.files.layout(project, run.plan().containers());
		if (!run.order().savesInFolder() && this.files.open(project, known, List.of(), run.context()).onHost()) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + project.name() + " has its files in "
					+ known.folder() + ": open the project to change them, or choose another name");
		}
		Set<String> objections = run.plan().findings().objections();
		if (!draft.accept() && !objections.isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null, String.join(" ", objections)
					+ " Nothing has changed. To go on all the same, tick \"Deploy anyway\", or send \"accept\": true");
		}
	}

	/**
	 * The result of a check.
	 *
	 * @param dockerInstance the home of the project
	 * @param folder the folder against which relative paths are resolved
	 * @param onHost whether the files are saved in this folder
	 * @param sameFolder whether it is the very folder of the client
	 * @param services the change of each service
	 * @param warnings the warnings of compose, and of the node
	 * @param objections the reasons why a run would be refused, unless it accepts them
	 * @param readsHostFiles tells this node from an older one, which ignores the files
	 * above the folder and the settings that only the host has
	 * @param rollbackTo the number of the deploy to which a rollback returns
	 */
	record Checked(String dockerInstance, String folder, boolean onHost, boolean sameFolder, List<DeployStep> services,
			Set<String> warnings, Set<String> objections, boolean readsHostFiles,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long rollbackTo) {

	}

}
