package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.containers.HistoryImages;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.extensions.LastBackups;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.history.Deployed;
import com.deblox.dockermod.features.deploys.purge.PurgePlanner;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import com.deblox.dockermod.features.projectfiles.OpenedProject;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.features.secrets.SecretName;
import com.deblox.dockermod.features.secrets.Secrets;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BodyReader;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Serves the compose projects of the cluster on the node that received the request. The
 * home of a project does the work, so this node can die during a run.
 */
public final class Projects implements Secrets.Deployments {

	/** Names the operation in the message that refuses a viewer. */
	static final String USE = "use the files of compose projects";

	/**
	 * Twice the size of the files and more, because JSON needs two characters for a quote
	 * or a line break.
	 */
	private static final int LONGEST_BODY = 2 * ProjectDraft.MOST_BYTES + 60_000;

	private final Cluster cluster;

	private final RoleRights rights;

	private final ProjectContainers containers;

	private final ProjectPlaces places;

	private final ProjectStore store;

	private final DeployHistory history;

	private final DeployDispatch dispatch;

	private final HistoryImages images;

	private final DeployList list;

	Projects(Cluster cluster, RoleRights rights, ProjectContainers containers, ProjectPlaces places, ProjectStore store,
			DeployHistory history, DeployDispatch dispatch, HistoryImages images, DeployList list) {
		this.list = list;
		this.images = images;
		this.dispatch = dispatch;
		this.history = history;
		this.cluster = cluster;
		this.rights = rights;
		this.containers = containers;
		this.places = places;
		this.store = store;
	}

	/**
	 * Finds the owner of a project that a client names. All members of a group mean the
	 * same project, whatever their default groups are.
	 * @param node its home, or {@code null}
	 * @return the project, with a {@link Caller} whose new objects belong to its owner
	 */
	Target target(String name, @Nullable String node, RequestContext context) {
		Caller caller = context.caller();
		if (caller.role() != Caller.Role.USER) {
			return new Target(name, node, context);
		}
		Predicate<String> hasFiles = (
				owner) -> this.store.of(owner).stream().anyMatch((stored) -> stored.project().name().equals(name));
		Predicate<String> hasObjects = (owner) -> this.places.exists(name, owner);
		// prefer the owner of the files, because a label in a user's files can give the
		// containers to a group
		String owner = Stream.of(hasFiles.and(hasObjects), hasFiles, hasObjects)
			.flatMap((has) -> ownersOf(caller).filter(has))
			.findFirst()
			.orElse(caller.defaultOwner());
		return new Target(name, node, new RequestContext(caller.creatingFor(owner), context.id()));
	}

	@Override
	public String ownerOf(String project, RequestContext context) {
		return ProjectId.ownerOf((project.isEmpty() ? context : target(project, null, context).context()).caller());
	}

	@Override
	public boolean isDeploying(SecretName secret) {
		return this.history.unfinished()
			.stream()
			.map(Deploy::project)
			.anyMatch((project) -> project.owner().equals(secret.owner())
					&& List.of("", project.name()).contains(secret.project()));
	}

	private static Stream<String> ownersOf(Caller caller) {
		return caller.isAdmin() ? Stream.of("")
				: Stream.concat(Stream.of(caller.defaultOwner()), caller.owners().stream()).distinct();
	}

	/**
	 * Lists the projects whose files the cluster keeps for a user or the user's groups,
	 * the newest first.
	 * @param all whether to add those that only have containers
	 */
	List<Listed> list(boolean all, LastBackups backups, RequestContext context) {
		this.rights.checkUse(context, USE);
		List<Listed> kept = ownersOf(context.caller()).flatMap((owner) -> this.store.of(owner).stream())
			.sorted(Comparator.comparingLong(StoredProject::changed).reversed())
			.map((stored) -> new Listed(stored.project().name(), stored.project().node(),
					Instant.ofEpochMilli(stored.changed()).toString(), stored.by(),
					findBackup(stored.project(), backups, context)))
			.toList();
		return !all ? kept
				: Stream
					.concat(kept.stream(),
							this.places.projects(context.caller())
								.filter((other) -> kept.stream()
									.noneMatch((one) -> other.equals(List.of(one.name(), one.dockerInstance()))))
								.map((other) -> new Listed(other.getFirst(), other.getLast(), "", "",
										findBackup(new ProjectId(other.getFirst(), ProjectId.ownerOf(context.caller()),
												other.getLast()), backups, context)))
								.sorted(Comparator.comparing(Listed::name).thenComparing(Listed::dockerInstance)))
					.toList();
	}

	/** A backup knows a project by the owner of its containers. */
	private LastBackups.@Nullable Last findBackup(ProjectId project, LastBackups backups, RequestContext context) {
		return this.places.owners(project, context.caller())
			.flatMap((owner) -> Stream.ofNullable(backups.of(new ProjectId(project.name(), owner, project.node()))))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Lists the deploys of a project that a rollback can return to, the newest first.
	 * @param all whether to add the failed ones
	 * @param withFiles the number of the one deploy whose files to add, or {@code null}
	 * @param withLogs the number of the one whose logs to add, or {@code null}
	 */
	List<Deployed> deploys(Target target, boolean all, @Nullable Long withFiles, @Nullable Long withLogs) {
		return this.list.of(find(target), all, withFiles, withLogs, target.context());
	}

	/**
	 * Reads the files of a project. If its home does not answer, reads the cluster's
	 * copy.
	 * @param moreFiles further files to read from its folder
	 * @return an {@link OpenedProject}
	 */
	EngineResponse open(Target target, List<String> moreFiles) {
		ProjectId project = find(target);
		DockerPath path = ComposeVerb.OPEN.path();
		for (String file : moreFiles) {
			path = path.with("file", file);
		}
		try {
			return this.dispatch.toHome(project, path, target.context(), DeployDispatch.NO_COMPOSE);
		}
		catch (EngineException ex) {
			StoredProject stored = this.store.find(project);
			if (stored == null || !moreFiles.isEmpty()) {
				throw ex;
			}
			return uncached(this.cluster.self(),
					OpenedProject.of(project, stored.layout(), stored.files(), stored,
							ex.getMessage() + ". You see the cluster's copy of the files, until " + project.node()
									+ " answers again."));
		}
	}

	/** The files of a project can hold secrets. */
	static EngineResponse uncached(NodeName node, Object body) {
		return EngineResponse.json(node, body).withHeader("Cache-Control", "no-store");
	}

	/**
	 * Sends an operation to the node that deploys a project.
	 * @param to the number of the deploy for a rollback, or {@code null}
	 * @throws IOException if the client has disconnected
	 */
	EngineResponse send(Target target, ComposeVerb verb, @Nullable Long to, @Nullable String turn,
			@Nullable String author, InputStream body) throws IOException {
		ProjectId project = verb.concernsDeploy() ? findForDeploy(target) : find(target);
		byte[] draft = BodyReader.read(body, LONGEST_BODY + 1, target.context().caller());
		if (draft.length > LONGEST_BODY) {
			throw ProjectDraft.tooLarge();
		}
		return this.dispatch.send(project, verb, to, turn, author, (draft.length > 0) ? draft : null, target.context());
	}

	/**
	 * If the home is gone for good, only the files are left, and a deploy brings its own.
	 */
	private ProjectId findForDeploy(Target target) {
		ProjectId project = find(target);
		return (target.node() == null && this.dispatch.isHomeGone(project))
				? new ProjectId(project.name(), project.owner(), this.cluster.self().value()) : project;
	}

	/** Returns the node that will deploy a project. */
	NodeName receiverOfBlobs(Target target) {
		return this.places.runnerOf(findForDeploy(target), target.context().caller());
	}

	/** Waits until no other change holds a project, and keeps it for the client. */
	EngineResponse awaitTurn(Target target, ProjectChange.Kind kind, Duration patience) {
		return this.dispatch.awaitTurn(locate(target), kind, patience, target.context());
	}

	/**
	 * Asks the home of a project what a removal would do.
	 * @return a {@link LocalProjects.Removal}
	 */
	EngineResponse previewDown(Target target) {
		return this.dispatch.toHome(locate(target), ComposeVerb.PREVIEW_DOWN.path(), target.context(),
				"has no preview of a removal");
	}

	/**
	 * Sends a purge or its preview to the home of a project. This node stands in for one
	 * that the cluster no longer knows.
	 */
	EngineResponse purge(Target target, ComposeVerb verb, PurgeSequence.Request request) {
		ProjectId found = find(target);
		boolean isPlaced = target.node() != null || this.store.find(found) != null
				|| !this.places.homes(found.name(), target.context().caller()).isEmpty();
		// a first deploy that has failed can leave only its history
		ProjectId project = isPlaced ? found
				: this.history.withFailed()
					.map(Deploy::project)
					.filter((one) -> one.name().equals(found.name()) && one.owner().equals(found.owner()))
					.findFirst()
					.orElse(found);
		NodeName home = (target.node() == null && this.dispatch.isHomeGone(project)) ? this.cluster.self()
				: this.cluster.node(project.node()).name();
		if (!this.places.isUp(home)) {
			throw PurgePlanner.unavailable(home, project);
		}
		return this.dispatch.toHome(new ProjectId(project.name(), project.owner(), home.value()),
				request.addTo(verb.path()), target.context(), "cannot purge a project");
	}

	/**
	 * Deletes the files that the cluster keeps, and the history with the tags of its
	 * images.
	 */
	void deleteFiles(Target target) {
		deleteFiles(find(target), target.context());
	}

	void deleteFiles(ProjectId project, RequestContext context) {
		if (!this.history.unfinished(project).isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null, "A deploy of " + project.name()
					+ " has not ended, and needs these files: wait for its end, or remove the project first");
		}
		StoredProject stored = this.store.find(project);
		if (stored != null) {
			if (!stored.mountedFiles().isEmpty() && this.containers.hasContainers(project, context)) {
				throw new EngineException(ErrorCode.CONFLICT, null, "The containers of " + project.name()
						+ " mount these files, and need them after a failover or a move: remove the project first");
			}
			this.store.put(project, stored.layout(), Map.of(), context.caller());
		}
		this.images.forget(project);
	}

	/**
	 * Moves the stored files of a project to its new home.
	 * @param project the project, as the index names it
	 */
	public void moved(String project, NodeName from, NodeName to) {
		moved(ProjectId.at(ProjectName.ofKey(project), from), to);
	}

	void moved(ProjectId old, NodeName to) {
		StoredProject stored = this.store.find(old);
		if (stored != null) {
			Caller by = new Caller(stored.by());
			this.store.put(new ProjectId(old.name(), old.owner(), to.value()), stored.layout(), stored.files(),
					stored.previousOf(stored.files()), stored.mountedFiles(), stored.inFolder(), by);
			this.store.put(old, stored.layout(), Map.of(), by);
			this.history.moved(old, new ProjectId(old.name(), old.owner(), to.value()));
		}
	}

	/**
	 * Returns the location at which an administrator last applied a project. The labels
	 * of the containers from that run name no compose file.
	 */
	public @Nullable ProjectLayout appliedLayout(String name, NodeName home) {
		StoredProject stored = this.store.find(new ProjectId(name, "", home.value()));
		return (stored != null) ? stored.layout() : null;
	}

	ProjectId find(Target target) {
		ProjectId project = locate(target);
		followFailover(project, target.context());
		return project;
	}

	/**
	 * Moves the stored files to the new home of a project that has failed over, because
	 * they still name the lost host.
	 */
	void followFailover(ProjectId project, RequestContext context) {
		if (this.store.find(project) != null) {
			return;
		}
		this.store.of(project.owner())
			.stream()
			.filter((stored) -> stored.project().name().equals(project.name())
					&& this.containers.hasFailedOver(project, stored, context))
			.findFirst()
			.ifPresent((stored) -> moved(stored.project(), project.home()));
	}

	void checkUse(Target target) {
		this.rights.checkUse(target.context(), USE);
	}

	ProjectId locate(Target target) {
		checkUse(target);
		Caller caller = target.context().caller();
		if (target.node() != null) {
			return ProjectId.of(target.name(), caller, target.node());
		}
		String self = this.cluster.self().value();
		List<String> homes = this.places.homes(target.name(), caller);
		if (homes.size() > 1) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + target.name()
					+ " exists separately on " + String.join(", ", homes) + ": choose one of these hosts");
		}
		Stream<String> stored = this.store.of(ProjectId.ownerOf(caller))
			.stream()
			.map(StoredProject::project)
			.filter((each) -> each.name().equals(target.name()))
			.map(ProjectId::node);
		return ProjectId.of(target.name(), caller, Stream.concat(homes.stream(), stored).findFirst().orElse(self));
	}

	/**
	 * A project, as a client names it.
	 *
	 * @param node its home. Without it, the node that has the project, or else this one
	 */
	record Target(String name, @Nullable String node, RequestContext context) {
	}

	/**
	 * A project whose files the cluster keeps.
	 *
	 * @param dockerInstance its home
	 * @param changed the time at which somebody last applied them
	 * @param by the name of this user
	 */
	record Listed(String name, String dockerInstance, String changed, String by,
			@JsonInclude(JsonInclude.Include.NON_NULL) LastBackups.@Nullable Last backup) {
	}

}
