package com.deblox.dockermod.features.deploys.checks;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.ModelLoader;
import com.deblox.dockermod.features.compose.Workspace;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Loads the models with which the services of a deployed version run as tasks. A service
 * that lacks a secret fails alone.
 */
public record TaskModels(DraftChecker checker, ProjectFiles files) {

	/** Loads the model of one service, whatever its profile is. */
	public ComposeModel readService(ProjectId project, ProjectLayout layout, Map<String, String> texts, String service,
			RequestContext context) throws IOException, InterruptedException {
		Loaded loaded = load(project, layout, texts, List.of(service), context);
		if (loaded.unusable().containsKey(service)) {
			throw BadRequests
				.badRequest("The service " + service + " cannot be run: " + loaded.unusable().get(service));
		}
		ComposeModel all = loaded.model();
		Set<String> names = new TreeSet<>(all.services().keySet());
		names.addAll(all.tasks().keySet());
		if (!names.contains(service)) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"The deployed version of " + project.name() + " has no service " + BadRequests.shown(service)
							+ ": deploy it, or name one of " + String.join(", ", names));
		}
		ComposeModel model = all.tasks().getOrDefault(service, all).only(service);
		model.secrets().checkPresent(List.of(service));
		if (new TaskSettings(model.service(service), all).hasNameOfReplica()) {
			model.entry("services", service).asObject().remove("hostname");
		}
		return model;
	}

	/** Loads the model of a deploy, with each task that compose can still read. */
	public ComposeModel read(Deploy deploy, RequestContext context) throws IOException, InterruptedException {
		return load(deploy.project(), deploy.layout(), deploy.files(), deploy.tasks(), context).model();
	}

	/** The second attempt has to guess which variables were secrets, so it comes last. */
	private Loaded load(ProjectId project, ProjectLayout layout, Map<String, String> texts, List<String> wanted,
			RequestContext context) throws IOException, InterruptedException {
		try {
			Loaded loaded = load(project, layout, texts, UnaryOperator.identity(), context);
			if (wanted.stream().noneMatch(loaded.unusable()::containsKey)) {
				return loaded;
			}
		}
		catch (EngineException ex) {
			if (ex.errorCode() != ErrorCode.BAD_REQUEST) {
				throw ex;
			}
		}
		return load(project, layout, texts, ModelLoader::toleratingMissingSecrets, context);
	}

	private Loaded load(ProjectId project, ProjectLayout layout, Map<String, String> texts,
			UnaryOperator<ModelLoader> mode, RequestContext context) throws IOException, InterruptedException {
		try (Workspace workspace = new Workspace()) {
			ModelLoader loader = mode.apply(this.checker.loader(workspace, project, layout, context));
			return new Loaded(loader.load(texts, Set.of(), this.files.mounted(project)), loader.unusable());
		}
	}

	private record Loaded(ComposeModel model, Map<String, String> unusable) {
	}

}
