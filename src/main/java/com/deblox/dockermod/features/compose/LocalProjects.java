package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import org.jspecify.annotations.Nullable;

/**
 * Opens, checks, starts and removes the compose projects whose home is this host.
 */
final class LocalProjects {

	private final DraftChecker checks;

	private final ComposeRuns runs;

	private final ProjectContainers containers;

	private final ProjectFiles files;

	private final FileVolumes volumes;

	private final RegistryLogins logins;

	LocalProjects(DraftChecker checks, ComposeRuns runs, ProjectContainers containers, ProjectFiles files,
			FileVolumes volumes, RegistryLogins logins) {
		this.checks = checks;
		this.runs = runs;
		this.containers = containers;
		this.files = files;
		this.volumes = volumes;
		this.logins = logins;
	}

	OpenedProject open(ProjectId project, List<String> moreFiles, RequestContext context) {
		return open(project, this.containers.list(project, context), moreFiles, context);
	}

	private OpenedProject open(ProjectId project, Map<String, List<ContainerSummary>> existing, List<String> moreFiles,
			RequestContext context) {
		return this.files.open(project, this.files.layout(project, existing), moreFiles, context);
	}

	/** Returns the hooks of each service, from the files that have last run. */
	Map<String, Hooks> hooks(ProjectId project, RequestContext context) throws IOException, InterruptedException {
		Map<String, List<ContainerSummary>> existing = this.containers.list(project, context);
		ProjectLayout layout = this.files.layout(project, existing);
		OpenedProject opened = this.files.open(project, layout, List.of(), context);
		Map<String, String> texts = opened.previous().isEmpty() ? opened.files() : opened.previous();
		Map<String, Hooks> hooks = new TreeMap<>();
		if (ProjectHooks.mayHaveHooks(texts)) {
			this.checks.read(project, opened.onHost() ? layout : layout.withoutFiles(), texts, context)
				.services()
				.forEach((name, service) -> hooks.put(name, ProjectHooks.of(service)));
		}
		return hooks;
	}

	Checked check(ProjectId project, ProjectDraft draft, RequestContext context)
			throws IOException, InterruptedException {
		DraftChecker.Loaded loaded = this.checks.load(project, draft, context);
		return new Checked(project.node(), loaded.layout().folder(), loaded.steps(), loaded.findings().warnings(),
				loaded.findings().objections());
	}

	/**
	 * Starts a run, in which some services can get other images than their files name.
	 */
	RunOutput up(ProjectId project, ProjectDraft draft, Map<String, String> images, RequestContext context)
			throws IOException, InterruptedException {
		DraftChecker.Loaded loaded = this.checks.load(project, draft, context);
		loaded.model().setImages(images);
		if (!draft.onHost() && open(project, loaded.containers(), List.of(), context).onHost()) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + project.name() + " has its files in "
					+ loaded.layout().folder() + ": open the project to change them, or choose another name");
		}
		ComposeWarnings findings = loaded.findings();
		if (!draft.accept() && !findings.objections().isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null, String.join(" ", findings.objections())
					+ " Nothing has changed. To go on all the same, tick \"Apply anyway\", or send \"accept\": true");
		}
		ComposeProgram.Command up = loaded.model()
			.command("up", "--detach", "--no-build", "--remove-orphans", "--force-recreate=" + draft.recreate());
		if (context.caller().isAdmin()) {
			up = up.withConfig(this.logins.configFor(loaded.model().images()));
		}
		return this.runs.start(project, up, context, (progress) -> {
			this.volumes.fill(project, loaded.model().files(), context);
			this.files
				.save(project, loaded.layout(), draft, mounted(project, loaded.model(), context),
						loaded.model()::isSecret, context)
				.forEach(progress::print);
			findings.objections().forEach(progress::print);
			findings.warnings().forEach(progress::print);
			progress.add(Map.of("versions", ProjectDraft.versionsOf(draft.files())));
		}, (error, progress) -> {
			String failure = judge(project, loaded, error, progress, context);
			if (failure == null) {
				this.files.confirm(project, draft, mounted(project, loaded.model(), context));
			}
			return failure;
		});
	}

	/**
	 * Returns the files that any host may need. A failed run and an inactive profile
	 * leave containers with earlier versions.
	 */
	private List<MountedFile> mounted(ProjectId project, ComposeModel model, RequestContext context) {
		List<MountedFile> earlier = this.files.mounted(project)
			.stream()
			.filter((file) -> !model.files().contains(file))
			.toList();
		Predicate<MountedFile> isInUse = earlier.isEmpty() ? (file) -> false : this.containers.mounts(project, context);
		return Stream.concat(model.files().stream().filter(MountedFile::isPortable), earlier.stream().filter(isInUse))
			.toList();
	}

	private @Nullable String judge(ProjectId project, DraftChecker.Loaded loaded, @Nullable String error,
			RunOutput progress, RequestContext context) throws InterruptedException {
		Map<String, List<ContainerSummary>> after = this.containers.list(project, context);
		List<ContainerSummary> rows = loaded.model()
			.services()
			.keySet()
			.stream()
			.flatMap((service) -> after.getOrDefault(service, List.of()).stream())
			.toList();
		ServiceHealth health = this.containers.health(project, loaded.containers(), context);
		return (error != null) ? health.explain(error, rows) : health.await(rows, progress);
	}

	/**
	 * Removes containers and networks. The files stay, and so do the volumes with data.
	 */
	RunOutput down(ProjectId project, RequestContext context) {
		this.containers.checkAlone(project, context.caller(), Set.of());
		return this.runs.start(project,
				new ComposeProgram.Command(List.of("--project-name=" + project.name(), "down", "--remove-orphans"),
						Map.of(), ""),
				context, (progress) -> {
				}, (error, progress) -> {
					if (error == null) {
						this.volumes.remove(project, this.files.mounted(project), context).forEach(progress::print);
						this.files.unmount(project);
					}
					return error;
				});
	}

	/** Refuses as {@link #down} does, or names the containers that it would remove. */
	Removal previewDown(ProjectId project, RequestContext context) {
		this.containers.checkAlone(project, context.caller(), Set.of());
		this.runs.checkReady(project);
		return new Removal(project.node(), this.containers.names(project, context.caller()));
	}

	/** Fails if a run could not start now. */
	void checkReady(ProjectId project) {
		this.runs.checkReady(project);
	}

	RunOutput progress(ProjectId project) {
		RunOutput last = this.runs.last(project);
		if (last == null) {
			throw new EngineException(ErrorCode.NOT_FOUND, null, project.node() + " remembers no run of compose for "
					+ project.name() + ". If the node has restarted during a run, apply the files again");
		}
		return last;
	}

	/**
	 * The result of a check.
	 *
	 * @param dockerInstance the home of the project
	 * @param folder the folder against which relative paths are resolved
	 * @param services the change of each service
	 * @param warnings the warnings of compose, and of the node
	 * @param objections the reasons why a run would be refused, unless it accepts them
	 */
	record Checked(String dockerInstance, String folder, List<ComposePlan.Step> services, Set<String> warnings,
			Set<String> objections) {
	}

	/**
	 * The preview of a removal.
	 *
	 * @param dockerInstance the home of the project
	 * @param containers the names of its containers
	 */
	record Removal(String dockerInstance, List<String> containers) {
	}

}
