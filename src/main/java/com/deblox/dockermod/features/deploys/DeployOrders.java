package com.deblox.dockermod.features.deploys;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads the requests for an apply, a deploy and a rollback, and finds where the files
 * belong. A project keeps its folder, because relative paths lead to its data.
 */
record DeployOrders(ProjectContainers containers, ProjectFiles files, DeployHistory history, DeployImages images) {

	private static final List<String> OF_DEPLOY = List.of("files", "options", "folder", "pull", "built", "logins",
			"recreate", "accept");

	DeployOrder apply(ProjectId project, ProjectDraft draft, Map<String, String> images, RequestContext context) {
		ProjectLayout known = this.files.layout(project, this.containers.list(project, context));
		if (draft.onHost() && !known.hasFilesOnHost()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project " + project.name() + " has no files in a folder of " + project.node()
							+ " that you may change: open the project again");
		}
		return new DeployOrder(draft, draft.onHost() ? known : known.withoutFiles(),
				DeployOrder.Images.missing(images, MissingNode.getInstance()), null, null);
	}

	DeployOrder deploy(ProjectId project, byte @Nullable [] body, RequestContext context) {
		JsonNode json = ProjectDraft.parse(body, OF_DEPLOY);
		Map<String, String> texts = ProjectDraft.texts(json.path("files"));
		ProjectDraft.check(texts);
		texts.put(DeployOptions.FILE, json.path("options").toString().replaceFirst("^$", "{}"));
		StoredProject stored = this.files.stored(project);
		DeployOptions options = DeployOptions.of(texts)
			.keepModes(texts, (stored != null && !ProjectDraft.flag(json, "recreate")) ? stored.files() : Map.of());
		texts.put(DeployOptions.FILE,
				JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(options) + "\n");
		ProjectDraft.check(texts);
		String pull = json.path("pull").asString("always");
		if (!List.of("always", "missing", "never").contains(pull)) {
			throw BadRequests
				.badRequest("The field \"pull\" is " + BadRequests.shown(pull) + ": use always, missing or never");
		}
		return order(project, texts, json,
				new DeployOrder.Images(pull,
						json.path("built").valueStream().map((name) -> name.asString("")).collect(Collectors.toSet()),
						Map.of(), json.path("logins")),
				null, context);
	}

	/**
	 * Returns the order that restores the files and the images of an earlier deploy.
	 * @param to its number, or {@code null} for the one before the last
	 */
	DeployOrder rollback(ProjectId project, @Nullable String to, byte @Nullable [] body, RequestContext context) {
		JsonNode json = ProjectDraft.parse(body, List.of("logins", "accept"));
		List<Deploy> deploys = this.history.of(project);
		StoredProject stored = this.files.stored(project);
		// if a failed deploy has left its files, the rollback goes to the last good
		// deploy, and not to the one before it
		boolean isCurrent = !deploys.isEmpty() && stored != null
				&& stored.files().entrySet().containsAll(deploys.getFirst().files().entrySet());
		Deploy earlier = deploys.stream()
			.filter((one) -> (to != null) ? to.equals(String.valueOf(one.number()))
					: !(isCurrent && one.equals(deploys.getFirst())))
			.findFirst()
			.orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND, null,
					"The cluster has no " + ((to != null) ? "deploy " + BadRequests.shown(to) : "earlier deploy")
							+ " of " + project.name() + ": 'dockermod rollback --list " + project.name()
							+ "' shows those that it has"));
		return order(project, earlier.files(), json,
				DeployOrder.Images.missing(this.images.pin(earlier, context), json.path("logins")), earlier, context);
	}

	private DeployOrder order(ProjectId project, Map<String, String> texts, JsonNode json, DeployOrder.Images images,
			@Nullable Deploy earlier, RequestContext context) {
		Map<String, List<ContainerSummary>> existing = this.containers.list(project, context);
		StoredProject stored = this.files.stored(project);
		ProjectLayout known = this.files.layout(project, existing);
		DeployOptions options = DeployOptions.of(texts);
		String folder = UnixPaths.clean(json.path("folder").asString(""));

		boolean isSame = this.files.isHome(project)
				&& (folder.equals(known.folder()) || (existing.isEmpty() && stored == null))
				&& hasSameFiles(folder, options.composeFiles(), texts, context);
		ProjectLayout layout = new ProjectLayout(isSame ? folder : known.folder(), options.composeFiles(),
				options.envFiles());
		boolean onHost = isSame || this.files.open(project, known, List.of(), context).onHost();
		if (earlier != null && options.composeFiles().isEmpty()) {
			layout = earlier.layout().hasFilesOnHost() ? earlier.layout() : known;
		}
		Map<String, String> kept = (stored != null) ? stored.files() : Map.of();
		Map<String, String> there = onHost ? readFolder(project, layout, texts, kept, context) : Map.of();
		return new DeployOrder(
				new ProjectDraft(texts, ProjectDraft.versionsOf(onHost ? there : kept), onHost,
						ProjectDraft.flag(json, "recreate"), ProjectDraft.flag(json, "accept")),
				onHost ? layout : layout.withoutFiles(), images,
				new SentFiles(texts, there, lastWritten(stored, there), isSame),
				Optional.ofNullable(earlier).map(Deploy::number).orElse(null));
	}

	/** A substitute of the home takes the cluster's copy for the folder. */
	private Map<String, String> readFolder(ProjectId project, ProjectLayout layout, Map<String, String> texts,
			Map<String, String> kept, RequestContext context) {
		return !this.files.isHome(project) ? kept : this.files.readOnHost(layout.folder(),
				Stream.concat(texts.keySet().stream(), kept.keySet().stream()).distinct().toList(), context);
	}

	/** The folder can still have texts from before a deploy that ran without its host. */
	private static Map<String, String> lastWritten(@Nullable StoredProject stored, Map<String, String> there) {
		if (stored == null) {
			return Map.of();
		}
		Map<String, String> written = new HashMap<>(there);
		written.entrySet().removeIf((file) -> !stored.supersedes(file.getKey(), file.getValue()));
		stored.files().forEach(written::putIfAbsent);
		return written;
	}

	/** Whether this host has the client's folder, with the same compose files. */
	private boolean hasSameFiles(String folder, List<String> names, Map<String, String> texts, RequestContext context) {
		if (!context.caller().isAdmin() || !folder.matches("/[^\\x00]+") || names.isEmpty()) {
			return false;
		}
		Map<String, String> there = this.files.readOnHost(folder, names, context);
		return names.stream()
			.allMatch((name) -> there.containsKey(name) && there.getOrDefault(name, "")
				.replace("\uFEFF", "")
				.equals(texts.getOrDefault(name, "").replace("\uFEFF", "")));
	}

}
