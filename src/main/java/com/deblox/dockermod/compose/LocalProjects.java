package com.deblox.dockermod.compose;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.ErrorCode;
import com.deblox.dockermod.engine.RequestContext;
import com.deblox.dockermod.updates.RegistryLogins;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Opens, checks, starts and removes the compose projects whose home is this host.
 */
final class LocalProjects {

	private final ComposeProgram program;

	private final Runs runs;

	private final ProjectContainers containers;

	private final ProjectFiles files;

	private final RegistryLogins logins;

	LocalProjects(ComposeProgram program, Runs runs, ProjectContainers containers, ProjectFiles files,
			RegistryLogins logins) {
		this.program = program;
		this.runs = runs;
		this.containers = containers;
		this.files = files;
		this.logins = logins;
	}

	OpenedProject open(Project project, List<String> moreFiles, RequestContext context) {
		return open(project, this.containers.list(project, context), moreFiles, context);
	}

	private OpenedProject open(Project project, Map<String, List<JsonNode>> existing, List<String> moreFiles,
			RequestContext context) {
		return this.files.open(project, this.files.layout(project, existing), moreFiles, context);
	}

	Checked check(Project project, Draft draft, RequestContext context) throws IOException, InterruptedException {
		try (Workspace workspace = new Workspace()) {
			Loaded loaded = load(project, draft, workspace, context);
			Plan plan = new Plan(loaded.model(), loaded.containers());
			Map<String, String> hashes = (draft.recreate() || loaded.containers().isEmpty()) ? Map.of()
					: loaded.loader().hashes(plan.toHash());
			return new Checked(project.node(), loaded.layout().folder(),
					plan.steps(hashes, (image) -> this.containers.imageId(image, context)), loaded.loader().warnings());
		}
	}

	Progress up(Project project, Draft draft, RequestContext context) throws IOException, InterruptedException {
		Loaded loaded;
		try (Workspace workspace = new Workspace()) {
			loaded = load(project, draft, workspace, context);
		}
		if (!draft.onHost() && open(project, loaded.containers(), List.of(), context).onHost()) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + project.name() + " has its files in "
					+ loaded.layout().folder() + ": open the project to change them, or choose another name");
		}
		ComposeProgram.Command up = loaded.model()
			.command("up", "--detach", "--no-build", "--remove-orphans", "--force-recreate=" + draft.recreate());
		if (context.caller().isAdmin()) {
			up = up.withConfig(this.logins.configFor(loaded.model().images()));
		}
		return this.runs.start(project, up, context, (progress) -> {
			this.files.save(project, loaded.layout(), draft, loaded.model()::isSecret, context)
				.forEach(progress::print);
			progress.add(Map.of("versions", Draft.versionsOf(draft.files())));
		}, (error, progress) -> {
			String failure = judge(project, loaded, error, progress, context);
			if (failure == null) {
				this.files.confirm(project, draft);
			}
			return failure;
		});
	}

	private @Nullable String judge(Project project, Loaded loaded, @Nullable String error, Progress progress,
			RequestContext context) throws InterruptedException {
		Map<String, List<JsonNode>> after = this.containers.list(project, context);
		List<JsonNode> rows = loaded.model()
			.services()
			.keySet()
			.stream()
			.flatMap((service) -> after.getOrDefault(service, List.of()).stream())
			.toList();
		ServiceHealth health = this.containers.health(project, loaded.containers(), context);
		return (error != null) ? health.explain(error, rows) : health.await(rows, progress);
	}

	private Loaded load(Project project, Draft draft, Workspace workspace, RequestContext context)
			throws IOException, InterruptedException {
		Map<String, List<JsonNode>> existing = this.containers.list(project, context);
		Layout known = this.files.layout(project, existing);
		if (draft.onHost() && !known.hasFilesOnHost()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project " + project.name() + " has no files in a folder of " + project.node()
							+ " that you may change: open the project again");
		}
		Layout layout = draft.onHost() ? known : known.withoutFiles();
		ModelLoader loader = new ModelLoader(this.program, workspace, project.name(), layout);
		Model model = loader.load(draft.files(), existing.keySet());
		this.containers.checkAlone(project, context.caller(), model.owners());
		return new Loaded(existing, layout, loader, model);
	}

	/** Removes containers and networks. Volumes and files stay. */
	Progress down(Project project, RequestContext context) {
		this.containers.checkAlone(project, context.caller(), Set.of());
		return this.runs.start(project,
				new ComposeProgram.Command(List.of("--project-name=" + project.name(), "down", "--remove-orphans"),
						Map.of(), ""),
				context, (progress) -> {
				}, (error, progress) -> error);
	}

	Progress progress(Project project) {
		Progress last = this.runs.last(project);
		if (last == null) {
			throw new EngineException(ErrorCode.NOT_FOUND, null, project.node() + " remembers no run of compose for "
					+ project.name() + ". If the node has restarted during a run, apply the files again");
		}
		return last;
	}

	private record Loaded(Map<String, List<JsonNode>> containers, Layout layout, ModelLoader loader, Model model) {
	}

	/**
	 * The result of a check.
	 *
	 * @param dockerInstance the home of the project
	 * @param folder the folder in which relative paths begin
	 * @param services the change of each service
	 * @param warnings the warnings of compose, and of the node
	 */
	record Checked(String dockerInstance, String folder, List<Plan.Step> services, Set<String> warnings) {
	}

}
