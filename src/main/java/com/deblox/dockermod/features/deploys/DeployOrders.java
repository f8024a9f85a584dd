package com.deblox.dockermod.features.deploys;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the requests for an apply, a deploy and a rollback, and finds where the files
 * belong. A project keeps its folder, because relative paths lead to its data.
 */
record DeployOrders(ProjectContainers containers, ProjectFiles files, DeployHistory history, DeployImages images,
		DeploySnapshots snapshots) {

	private static final List<String> OF_DEPLOY = List.of("files", "options", "folder", "pull", "built", "logins",
			"recreate", "accept");

	DeployOrder apply(ProjectId project, ProjectDraft draft, Map<String, String> images, RequestContext context) {
		ProjectLayout known = this.files.layout(project, this.containers.list(project, context));
		if (draft.onHost() && !known.hasFilesOnHost()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project " + project.name() + " has no files in a folder of " + project.node()
							+ " that you may change: open the project again");
		}
		DeployOptions options = DeployOptions.of(draft.files());
		Map<String, String> texts = draft.files();
		if (draft.onHost() && this.files.isHome(project) && !options.outside().isEmpty()) {
			// as in the folder, the host's texts count, and not those of the last deploy
			texts = options.withOutside(this.files.readOutside(known, options.outside(), context)).addTo(texts);
		}
		return DeployOrder.apply(
				new ProjectDraft(texts, draft.versions(), draft.onHost(), draft.recreate(), draft.accept()),
				draft.onHost() ? known : known.withoutFiles(), images);
	}

	DeployOrder deploy(ProjectId project, byte @Nullable [] body, RequestContext context) {
		JsonNode json = ProjectDraft.parse(body, OF_DEPLOY);
		Map<String, String> texts = ProjectDraft.texts(json.path("files"));
		ProjectDraft.check(texts);
		texts.put(DeployOptions.FILE, json.path("options").toString().replaceFirst("^$", "{}"));
		StoredProject stored = this.files.stored(project);
		Map<String, String> before = (stored != null && !ProjectDraft.flag(json, "recreate")) ? stored.files()
				: Map.of();
		DeployOptions options = DeployOptions.of(texts).keepModes(texts, before);
		Findings findings = new Findings();
		Place place = locate(project, texts, json, findings, context);
		// the owners in the own folder count, because a rollback writes them
		options = (options.snapshots().isEmpty() || place.isSame()) ? options
				: this.snapshots.keepLike(project, options, before);
		texts.put(DeployOptions.FILE, options.toJson());
		ProjectDraft.check(texts);
		String pull = json.path("pull").asString("always");
		if (!List.of("always", "missing", "never").contains(pull)) {
			throw BadRequests
				.badRequest("The field \"pull\" is " + BadRequests.shown(pull) + ": use always, missing or never");
		}
		return order(project, texts, json, place, findings,
				new DeployOrder.Images(pull,
						json.path("built").valueStream().map((name) -> name.asString("")).collect(Collectors.toSet()),
						Map.of(), json.path("logins")),
				null, context);
	}

	/**
	 * Finds the number of the deploy to which a rollback returns by default: the one
	 * before the last, or the last one if a failed or interrupted deploy has left its
	 * files.
	 */
	@Nullable String findPrevious(ProjectId project) {
		List<Deploy> deploys = this.history.of(project);
		StoredProject stored = this.files.stored(project);
		boolean isCurrent = !deploys.isEmpty() && stored != null
				&& this.history.lastNumber(project) == deploys.getFirst().number()
				&& stored.files().entrySet().containsAll(deploys.getFirst().files().entrySet());
		return deploys.stream()
			.skip(isCurrent ? 1 : 0)
			.findFirst()
			.map((one) -> String.valueOf(one.number()))
			.orElse(null);
	}

	/**
	 * Returns the order that restores the files and the images of an earlier deploy.
	 * @param to its number, or {@code null} if {@link #findPrevious} has found none
	 */
	DeployOrder rollback(ProjectId project, @Nullable String to, byte @Nullable [] body, RequestContext context) {
		JsonNode json = ProjectDraft.parse(body, List.of("logins", "accept", "skip"));
		Deploy earlier = this.history.of(project)
			.stream()
			.filter((one) -> String.valueOf(one.number()).equals(to))
			.findFirst()
			.orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND, null,
					"The cluster has no " + ((to != null) ? "deploy " + BadRequests.shown(to) : "earlier deploy")
							+ " of " + project.name() + ": 'dockermod rollback --list " + project.name()
							+ "' shows those that it has"));
		Findings findings = new Findings();
		return order(project, earlier.files(), json, locate(project, earlier.files(), json, findings, context),
				findings, DeployOrder.Images.missing(this.images.pin(earlier, context), json.path("logins")), earlier,
				context);
	}

	private DeployOrder order(ProjectId project, Map<String, String> sent, JsonNode json, Place place,
			Findings findings, DeployOrder.Images images, @Nullable Deploy earlier, RequestContext context) {
		StoredProject stored = this.files.stored(project);
		Map<String, String> texts = complete(project, place, sent, (earlier != null) ? null : json, findings, context);
		DeployOptions options = DeployOptions.of(texts);
		ProjectLayout layout = new ProjectLayout(place.folder(), options.composeFiles(), options.envFiles());
		if (earlier != null && options.composeFiles().isEmpty()) {
			ProjectLayout named = earlier.layout().hasFilesOnHost() ? earlier.layout() : place.known();
			layout = new ProjectLayout(place.folder(), named.composeFiles(), named.envFiles());
		}
		boolean onHost = place.onHost();
		Map<String, String> kept = (stored != null) ? stored.files() : Map.of();
		Map<String, String> there = onHost ? readFolder(project, layout, texts, kept, context) : Map.of();
		return new DeployOrder(
				(earlier != null) ? Origin.HISTORY : place.isSame() ? Origin.OWN_FOLDER : Origin.OTHER_FOLDER,
				new ProjectDraft(texts, ProjectDraft.versionsOf(onHost ? there : kept), onHost,
						ProjectDraft.flag(json, "recreate"), ProjectDraft.flag(json, "accept")),
				onHost ? layout : layout.withoutFiles(), images,
				new SentFiles(texts, there, lastWritten(stored, there), place.isSame(), findings,
						(earlier != null) ? null : json.path("options")),
				Optional.ofNullable(earlier).map(Deploy::number).orElse(null), DeployOrder.Extras.of(json));
	}

	/** Finds the folder of the project, and objects to another folder of its host. */
	private Place locate(ProjectId project, Map<String, String> texts, JsonNode json, Findings findings,
			RequestContext context) {
		Map<String, List<ContainerSummary>> existing = this.containers.list(project, context);
		ProjectLayout known = this.files.layout(project, existing);
		String folder = UnixPaths.clean(json.path("folder").asString(""));
		boolean isHere = this.files.isHome(project)
				&& hasSameFiles(folder, DeployOptions.of(texts).composeFiles(), texts, context);
		boolean hasMoved = ProjectDraft.flag(json.path("options"), "moved");
		if (isHere && (hasMoved || folder.equals(known.folder())
				|| (existing.isEmpty() && this.files.stored(project) == null))) {
			return new Place(known, folder, true, true);
		}
		if (hasMoved) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project " + project.name() + " keeps its folder " + known.folder()
							+ ": to change that, deploy as an administrator on " + project.node()
							+ ", in the new folder");
		}
		if (isHere && known.hasFilesOnHost()) {
			// an older command lacks both options, so it only gets a warning
			findings.objectOrWarn(json.path("options").has("moved"), "The project " + project.name()
					+ " has its folder and its data in " + known.folder() + " on " + project.node()
					+ ", and this deploy comes from " + folder
					+ ": add --folder-moved if the project is there now, or --from-checkout to keep its folder.");
		}
		return new Place(known, known.folder(), false, this.files.open(project, known, List.of(), context).onHost());
	}

	/**
	 * Adds what a client cannot know of the folder on the host.
	 * @param request that of a deploy, or {@code null} for a rollback
	 */
	private Map<String, String> complete(ProjectId project, Place place, Map<String, String> sent,
			@Nullable JsonNode request, Findings findings, RequestContext context) {
		if (!sent.containsKey(DeployOptions.FILE)) {
			return sent;
		}
		if (place.isSame()) {
			return DeployOptions.of(sent).inOwnFolder().addTo(sent);
		}
		StoredProject stored = this.files.stored(project);
		DeployOptions options = DeployOptions.of(sent);
		DeployOptions seen = DeployOptions.of((stored != null && place.onHost()) ? stored.files() : Map.of());
		Map<String, String> texts = new LinkedHashMap<>(sent);
		List<String> composeFiles = new ArrayList<>(options.composeFiles());
		HostSettings settings = new HostSettings(place.folder() + " on " + project.node(),
				(names) -> place.onHost() ? readNewest(project, place.folder(), names, context) : Map.of(), findings);
		List<String> ofHost = (request == null) ? settings.take(options.ofHost(), texts)
				: settings.addTo(texts, composeFiles, request.at("/options/searched")
					.asBoolean(place.known().composeFiles().stream().anyMatch(HostSettings.OVERRIDES::contains)),
						request.at("/options/dotEnv").asBoolean(options.envFiles().isEmpty()));
		if (request == null) {
			options.unsent().forEach((name, digest) -> {
				if (!digest.equals(seen.unsent().get(name))) {
					findings.warn("The cluster has no copy of " + name + ", so it is not rolled back.");
				}
			});
		}
		else {
			settings.checkNew(ofHost, stored, place.known());
		}
		texts.put(DeployOptions.FILE,
				options.withHost(composeFiles, ofHost, seen, ((request == null) ? options : seen).home()).toJson());
		ProjectDraft.check(texts);
		return texts;
	}

	/**
	 * Prefers the cluster's copy if the folder is out of reach, or has missed a deploy.
	 */
	private Map<String, String> readNewest(ProjectId project, String folder, Collection<String> names,
			RequestContext context) {
		StoredProject stored = this.files.stored(project);
		Map<String, String> kept = (stored != null) ? stored.files() : Map.of();
		Map<String, String> texts = new HashMap<>(
				this.files.isHome(project) ? this.files.readOnHost(folder, names, context) : kept);
		texts.keySet().retainAll(names);
		texts.replaceAll((name, text) -> (stored != null && stored.supersedes(name, text))
				? kept.getOrDefault(name, text) : text);
		return texts;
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

	/**
	 * Where a deploy belongs.
	 *
	 * @param known the location of the project so far
	 * @param folder its folder from now on
	 * @param isSame whether the client works in this folder
	 * @param onHost whether this folder has the files
	 */
	private record Place(ProjectLayout known, String folder, boolean isSame, boolean onHost) {
	}

}
