package com.deblox.dockermod.features.deploys.request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.Acceptance;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectTree;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the requests for an apply, a deploy and a rollback, and finds where the files
 * belong. A project keeps its folder, because relative paths lead to its data.
 */
public record DeployRequests(ProjectContainers containers, ProjectFiles files, DeployHistory history,
		DeployImages images, Snapshots snapshots) {

	private static final List<String> OF_DEPLOY = List.of("files", "options", "folder", "pull", "built", "logins",
			"recreate", "accept");

	public DeployRequest apply(ProjectId project, ProjectDraft draft, Map<String, String> images,
			RequestContext context) {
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
		return DeployRequest.apply(
				new ProjectDraft(texts, draft.versions(), draft.onHost(), draft.recreate(), draft.accept()),
				draft.onHost() ? known : known.withoutFiles(), images);
	}

	DeployRequest deploy(ProjectId project, byte @Nullable [] body, RequestContext context) {
		JsonNode json = ProjectDraft.parse(body, OF_DEPLOY);
		Map<String, String> texts = ProjectDraft.texts(json.path("files"));
		ProjectDraft.check(texts);
		texts.put(DeployOptions.FILE, json.path("options").toString().replaceFirst("^$", "{}"));
		StoredProject stored = this.files.stored(project);
		Map<String, String> before = (stored != null && !ProjectDraft.flag(json, "recreate")) ? stored.files()
				: Map.of();
		DeployOptions options = DeployOptions.of(texts).keepModes(texts, before);

		Place place = locate(project, stored, texts, json, context);
		// the owners in the own folder count, because a rollback writes them
		options = (options.snapshots().isEmpty() || (place.kind() == Kind.OF_CLIENT)) ? options
				: keepLike(project, options, before);
		texts.put(DeployOptions.FILE, options.toJson());
		ProjectDraft.check(texts);
		String pull = json.path("pull").asString("always");
		if (!List.of("always", "missing", "never").contains(pull)) {
			throw BadRequests
				.badRequest("The field \"pull\" is " + BadRequests.shown(pull) + ": use always, missing or never");
		}
		return request(place, texts, json, DeployRequest.Images.of(pull, json), null, context);
	}

	/**
	 * Keeps each stored snapshot from which the new one differs only in owner and umask,
	 * as {@link DeployOptions#keepModes} does.
	 */
	private DeployOptions keepLike(ProjectId project, DeployOptions options, Map<String, String> stored) {
		Map<String, String> ids = new TreeMap<>(options.snapshots());
		Map<String, SnapshotId> before = DeployOptions.of(stored).snapshotsOf(project);
		options.snapshotsOf(project).forEach((path, snapshot) -> {
			SnapshotId had = before.getOrDefault(path, snapshot);
			Snapshot index = had.equals(snapshot) ? null : this.snapshots.findIndex(had);
			if (index != null && index.isLike(this.snapshots.index(snapshot))) {
				ids.put(path, had.index());
			}
		});
		return options.withSnapshots(ids);
	}

	/**
	 * Finds the number of the deploy to which a rollback returns by default: the one
	 * before the last, or the last one if a failed or interrupted deploy has left its
	 * files.
	 */
	public @Nullable String findPrevious(ProjectId project) {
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
	 * Returns the request that restores the files and the images of an earlier deploy.
	 * @param to its number, or {@code null} if {@link #findPrevious} has found none
	 */
	DeployRequest rollback(ProjectId project, @Nullable String to, byte @Nullable [] body, RequestContext context) {
		JsonNode json = ProjectDraft.parse(body, List.of("logins", "accept", "skip"));
		Deploy earlier = this.history.of(project)
			.stream()
			.filter((one) -> String.valueOf(one.number()).equals(to))
			.findFirst()
			.orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND, null,
					"The cluster has no " + ((to != null) ? "deploy " + BadRequests.shown(to) : "earlier deploy")
							+ " of " + project.name() + ": 'dockermod history -p " + project.name()
							+ "' shows those that it has"));

		return repeat(earlier, json, context);
	}

	/** Returns the request that repeats the last deploy for some services. */
	DeployRequest restart(ProjectId project, byte @Nullable [] body, RequestContext context) {
		JsonNode json = ProjectDraft.parse(body, List.of("services", "logins", "accept"));
		if (!json.path("services").isArray() || !json.path("services").valueStream().allMatch(JsonNode::isString)) {
			throw BadRequests
				.badRequest("The field \"services\" is no list of names: name the services, or send [] for all");
		}
		Deploy last = this.history.of(project)
			.stream()
			.findFirst()
			.orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND, null,
					"The cluster has no deploy of " + project.name() + ": run 'dockermod deploy' in its folder first"));
		return repeat(last, json, context);
	}

	private DeployRequest repeat(Deploy earlier, JsonNode json, RequestContext context) {
		ProjectId project = earlier.project();
		Place place = locate(project, this.files.stored(project), earlier.files(), json, context);
		return request(place, earlier.files(), json,
				DeployRequest.Images.missing(this.images.pin(earlier, context), json.path("logins")), earlier, context);
	}

	private DeployRequest request(Place place, Map<String, String> sent, JsonNode json, DeployRequest.Images images,
			@Nullable Deploy earlier, RequestContext context) {
		ProjectTree wanted = ProjectTree.of(complete(place, sent, (earlier != null) ? null : json, context));
		DeployOptions options = wanted.options();
		ProjectLayout layout = new ProjectLayout(place.folder(), options.composeFiles(), options.envFiles());
		if (earlier != null && options.composeFiles().isEmpty()) {
			ProjectLayout named = earlier.layout().hasFilesOnHost() ? earlier.layout() : place.known();
			layout = new ProjectLayout(place.folder(), named.composeFiles(), named.envFiles());
		}
		boolean onHost = place.kind() != Kind.IN_CLUSTER;
		List<String> names = Stream.concat(wanted.texts().keySet().stream(), place.kept().keySet().stream())
			.distinct()
			.toList();
		Map<String, String> there = onHost ? read(place, names, context) : Map.of();
		DeployRequest.Extras extras = DeployRequest.Extras.of(json);
		Origin origin = (extras.restarted() != null) ? Origin.LAST_DEPLOY : (earlier != null) ? Origin.HISTORY
				: (place.kind() == Kind.OF_CLIENT) ? Origin.OWN_FOLDER : Origin.OTHER_FOLDER;
		ProjectDraft draft = new ProjectDraft(wanted.texts(), ProjectDraft.versionsOf(onHost ? there : place.kept()),
				onHost, ProjectDraft.flag(json, "recreate"), Acceptance.in(json));
		DeployRequest.Files sides = new DeployRequest.Files(wanted, ProjectTree.of(lastWritten(place.stored(), there)),
				there, place.findings());
		return new DeployRequest(origin, draft, onHost ? layout : layout.withoutFiles(), images, sides,
				(earlier != null) ? earlier.number() : null, extras);
	}

	/** Finds the folder of the project, and objects to another folder of its host. */
	private Place locate(ProjectId project, @Nullable StoredProject stored, Map<String, String> texts, JsonNode json,
			RequestContext context) {
		Findings findings = new Findings();
		Map<String, List<ContainerSummary>> existing = this.containers.list(project, context);
		ProjectLayout known = this.files.layout(project, existing);
		String folder = UnixPaths.clean(json.path("folder").asString(""));
		boolean isHere = this.files.isHome(project)
				&& hasSameFiles(folder, DeployOptions.of(texts).composeFiles(), texts, context);
		boolean hasMoved = ProjectDraft.flag(json.path("options"), "moved");
		if (isHere && (hasMoved || folder.equals(known.folder()) || (existing.isEmpty() && stored == null))) {
			return new Place(project, stored, known, folder, Kind.OF_CLIENT, findings);
		}
		if (hasMoved) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project " + project.name() + " keeps its folder " + known.folder()
							+ ": to change that, deploy as an administrator on " + project.node()
							+ ", in the new folder");
		}
		if (isHere && known.hasFilesOnHost()) {
			// the API promises only a warning to a client that lacks the option
			findings.report(json.path("options")
				.has("moved") ? FindingKind.OTHER_PROJECT : FindingKind.HOST_FILE, "The project " + project.name()
						+ " has its folder and its data in " + known.folder() + " on " + project.node()
						+ ", and this deploy comes from " + folder
						+ ": add --folder-moved if the project is there now, or --from-checkout to keep its folder.");
		}
		Kind kind = this.files.open(project, known, List.of(), context).onHost() ? Kind.ON_HOST : Kind.IN_CLUSTER;
		return new Place(project, stored, known, known.folder(), kind, findings);
	}

	/**
	 * Adds what a client cannot know of the folder on the host.
	 * @param json the body of a deploy, or {@code null} for a rollback
	 */
	private Map<String, String> complete(Place place, Map<String, String> sent, @Nullable JsonNode json,
			RequestContext context) {
		if (!sent.containsKey(DeployOptions.FILE)) {
			return sent;
		}
		if (place.kind() == Kind.OF_CLIENT) {
			return DeployOptions.of(sent).inOwnFolder().addTo(sent);
		}
		boolean onHost = place.kind() == Kind.ON_HOST;
		DeployOptions options = DeployOptions.of(sent);
		DeployOptions seen = DeployOptions.of(onHost ? place.kept() : Map.of());
		Map<String, String> texts = new LinkedHashMap<>(sent);
		List<String> composeFiles = new ArrayList<>(options.composeFiles());
		HostSettings settings = new HostSettings(place.folder() + " on " + place.project().node(),
				(names) -> onHost ? readNewest(place, names, context) : Map.of(), place.findings());
		List<String> ofHost = (json == null) ? settings.take(options.ofHost(), texts)
				: settings.addTo(texts, composeFiles, json.at("/options/searched")
					.asBoolean(place.known().composeFiles().stream().anyMatch(ProjectLayout.OVERRIDES::contains)),
						json.at("/options/dotEnv").asBoolean(options.envFiles().isEmpty()));
		if (json == null) {
			options.unsent().forEach((name, digest) -> {
				if (!digest.equals(seen.unsent().get(name))) {
					place.findings()
						.report(FindingKind.UNDELIVERED_FILE, "The cluster has no copy of " + name
								+ ", so it is not rolled back: put its former text there yourself.");
				}
			});
		}
		else {
			settings.checkNew(ofHost, place.stored(), place.known());
		}
		texts.put(DeployOptions.FILE,
				options.withHost(composeFiles, ofHost, seen, ((json == null) ? options : seen).home()).toJson());
		ProjectDraft.check(texts);
		return texts;
	}

	/**
	 * Prefers the cluster's copy if the folder is out of reach, or has missed a deploy.
	 */
	private Map<String, String> readNewest(Place place, Collection<String> names, RequestContext context) {
		StoredProject stored = place.stored();
		Map<String, String> kept = place.kept();
		Map<String, String> texts = new HashMap<>(read(place, names, context));
		texts.keySet().retainAll(names);
		texts.replaceAll((name, text) -> (stored != null && stored.supersedes(name, text))
				? kept.getOrDefault(name, text) : text);
		return texts;
	}

	/** A substitute of the home takes the cluster's copy for the folder. */
	private Map<String, String> read(Place place, Collection<String> names, RequestContext context) {
		return this.files.isHome(place.project()) ? this.files.readOnHost(place.folder(), names, context)
				: place.kept();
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
	 */
	private record Place(ProjectId project, @Nullable StoredProject stored, ProjectLayout known, String folder,
			Kind kind, Findings findings) {

		Map<String, String> kept() {
			return (this.stored != null) ? this.stored.files() : Map.of();
		}

	}

	/**
	 * Who has the files: only the cluster, a folder of the host, or the client's own
	 * there.
	 */
	private enum Kind {

		IN_CLUSTER, ON_HOST, OF_CLIENT

	}

}
