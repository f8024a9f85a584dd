package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.StoredProject;

/**
 * Checks and runs the deploys of the projects whose home is this host. An apply of the
 * web UI and a rollback are deploys, too.
 */
record Deployer(Parts parts, DraftChecker checks, DeployPlanner planner, FileVolumes volumes) {

	Checked check(ProjectId project, DeployOrder order, RequestContext context)
			throws IOException, InterruptedException {
		DraftChecker.Loaded loaded = load(project, order, context);
		SentFiles sent = order.sent();
		return new Checked(project.node(), loaded.layout().folder(), order.draft().onHost(),
				sent != null && sent.isSameFolder(), loaded.steps(), loaded.findings().warnings(),
				loaded.findings().objections());
	}

	private DraftChecker.Loaded load(ProjectId project, DeployOrder order, RequestContext context)
			throws IOException, InterruptedException {
		DraftChecker.Loaded loaded = this.checks.load(project, order, context);
		SentFiles sent = order.sent();
		if (sent != null) {
			sent.check(project, loaded.model(), loaded.findings());
		}
		return loaded;
	}

	/** Ends a deploy that something has interrupted, and waits for that. */
	private void settle(ProjectId project, RequestContext context) throws InterruptedException {
		for (Deploy deploy : this.parts.history().unfinished()) {
			if (deploy.project().equals(project)) {
				this.parts.runs().start(project, context, (progress) -> {
				}, (progress) -> new DeploySettlement(this.parts, deploy, context.id(), progress).run(true))
					.awaitError(ComposeRuns.LONGEST_WAIT);
			}
		}
	}

	/** Saves the files, and starts a run. */
	RunOutput start(ProjectId project, Supplier<DeployOrder> reader, RequestContext context)
			throws IOException, InterruptedException {
		settle(project, context);
		DeployOrder order = reader.get();
		ProjectDraft draft = order.draft();
		DraftChecker.Loaded loaded = load(project, order, context);
		ProjectLayout known = this.parts.files().layout(project, loaded.containers());
		if (!draft.onHost() && this.parts.files().open(project, known, List.of(), context).onHost()) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + project.name() + " has its files in "
					+ loaded.layout().folder() + ": open the project to change them, or choose another name");
		}
		ComposeWarnings findings = loaded.findings();
		if (!draft.accept() && !findings.objections().isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null, String.join(" ", findings.objections())
					+ " Nothing has changed. To go on all the same, tick \"Deploy anyway\", or send \"accept\": true");
		}
		StoredProject stored = this.parts.files().stored(project);
		SentFiles sent = order.sent();
		return this.parts.runs().start(project, context, (progress) -> {
			this.volumes.fill(project, loaded.model().files(), context);
			this.parts.files()
				.save(project, loaded.layout(), draft, mounted(project, loaded.model(), context),
						loaded.model()::isSecret, (sent != null) ? sent.left(loaded.model()) : Set.of(), context)
				.forEach(progress::print);
			findings.objections().forEach(progress::print);
			findings.warnings().forEach(progress::print);
			progress.add(Map.of("versions", ProjectDraft.versionsOf(draft.files())));
		}, (progress) -> new DeployRun(new Run(this.parts, project, loaded.model(), context, progress), order, loaded)
			.run(this.planner,
					() -> this.parts.files().confirm(project, draft, mounted(project, loaded.model(), context)), () -> {
						// an apply keeps its files, because the web UI still shows them
						// and offers the former ones
						if (sent != null) {
							this.parts.files()
								.restore(project, loaded.layout(), stored, sent.replaced(loaded.model()), context);
						}
					}));
	}

	/**
	 * Returns the mounted files that the cluster must keep for other hosts. These include
	 * earlier versions, which containers still mount after a failed run or in an inactive
	 * profile.
	 */
	private List<MountedFile> mounted(ProjectId project, ComposeModel model, RequestContext context) {
		List<MountedFile> earlier = this.parts.files()
			.mounted(project)
			.stream()
			.filter((file) -> !model.files().contains(file))
			.toList();
		Predicate<MountedFile> isInUse = earlier.isEmpty() ? (file) -> false
				: this.parts.containers().mounts(project, context);
		return Stream.concat(model.files().stream().filter(MountedFile::isPortable), earlier.stream().filter(isInUse))
			.toList();
	}

	/** The collaborators that all deploys share. */
	record Parts(ComposeRuns runs, ProjectContainers containers, DeployImages images, DeployHistory history,
			ProjectFiles files, Lifecycle lifecycle) {

	}

	/** What all steps of one run need. */
	record Run(Parts parts, ProjectId project, ComposeModel model, RequestContext context, RunOutput progress) {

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
	 */
	record Checked(String dockerInstance, String folder, boolean onHost, boolean sameFolder,
			List<ComposePlan.Step> services, Set<String> warnings, Set<String> objections) {

	}

}
