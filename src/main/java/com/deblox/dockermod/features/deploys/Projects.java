package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.Transcript;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.core.routing.Cluster;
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
import com.deblox.dockermod.server.web.BodyReader;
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

	private final ProjectTargets targets;

	private final ProjectContainers containers;

	private final ProjectPlaces places;

	private final ProjectDirectory directory;

	private final ProjectStore store;

	private final DeployHistory history;

	private final DeployDispatch dispatch;

	private final ProjectEraser eraser;

	private final DeployList list;

	private final LostParts lost;

	private final RecordsHome homes;

	private final RecordsTransfer transfer;

	Projects(Cluster cluster, ProjectTargets targets, ProjectContainers containers, ProjectPlaces places,
			ProjectDirectory directory, ProjectStore store, DeployHistory history, DeployDispatch dispatch,
			ProjectEraser eraser, DeployList list, LostParts lost, RecordsHome homes, RecordsTransfer transfer) {
		this.homes = homes;
		this.transfer = transfer;
		this.lost = lost;
		this.cluster = cluster;
		this.targets = targets;
		this.containers = containers;
		this.places = places;
		this.directory = directory;
		this.store = store;
		this.history = history;
		this.dispatch = dispatch;
		this.eraser = eraser;
		this.list = list;
	}

	ProjectTargets targets() {
		return this.targets;
	}

	ProjectList.Answer list(boolean all, LastBackups backups, RequestContext context) {
		this.targets.checkUse(context);
		return new ProjectList(this.homes, this.places, this.history).of(all, backups, context.caller());
	}

	@Override
	public boolean isDeploying(SecretName secret) {
		return this.history.unfinished()
			.stream()
			.map(Deploy::project)
			.anyMatch((project) -> project.owner().equals(secret.owner())
					&& List.of("", project.name()).contains(secret.project()));
	}

	/**
	 * Lists the deploys of a project that a rollback can return to, the newest first.
	 * @param all whether to add the failed ones
	 * @param withFiles the number of the one deploy whose files to add, or {@code null}
	 * @param withLogs the number of the one whose logs to add, or {@code null}
	 */
	List<Deployed> deploys(ProjectTarget target, boolean all, @Nullable Long withFiles, @Nullable Long withLogs) {
		return this.list.of(find(target), all, withFiles, withLogs, target.context());
	}

	/**
	 * Reads the files of a project. If its home does not answer, reads the cluster's
	 * copy.
	 * @param moreFiles further files to read from its folder
	 * @return an {@link OpenedProject}
	 */
	EngineResponse open(ProjectTarget target, List<String> moreFiles) {
		ProjectId project = find(target);
		DockerPath path = ComposeVerb.OPEN.path();
		for (String file : moreFiles) {
			path = path.with("file", file);
		}
		try {
			return this.dispatch.toHome(project, path, target.context());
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
	EngineResponse send(ProjectTarget target, ComposeVerb verb, @Nullable Long to, @Nullable String turn,
			@Nullable String author, InputStream body) throws IOException {
		ProjectId project = verb.concernsDeploy() ? findForDeploy(target) : find(target);
		int longest = LONGEST_BODY + (verb.concernsDeploy() ? 2 * Transcript.MOST_BYTES : 0);
		byte[] draft = BodyReader.read(body, longest + 1, target.context().caller());
		if (draft.length > longest) {
			throw ProjectDraft.tooLarge();
		}
		if (verb != ComposeVerb.DOWN && verb != ComposeVerb.PROGRESS) {
			checkLostData(project);
		}
		if (verb == ComposeVerb.DEPLOY) {
			NodeName home = this.cluster.node(project.node()).name();
			this.homes.beforeDeploy(ProjectId.at(project.projectName(), home)).ifPresent(this.transfer::carryOut);
		}
		return this.dispatch.send(project, verb, new DeployDispatch.Options(to, turn, author, target.administrator()),
				(draft.length > 0) ? draft : null, target.context());
	}

	/** The node that deploys knows which services need the data, unless it is gone. */
	private void checkLostData(ProjectId project) {
		findLostData(project).ifPresent((part) -> {
			if (this.directory.isHomeGone(project)) {
				throw new EngineException(ErrorCode.CONFLICT, null, LostParts.explain(part));
			}
		});
	}

	private Optional<LostPart> findLostData(ProjectId project) {
		return NodeName.isValid(project.node()) ? this.lost.missedBy(project.projectName(), project.home()).findFirst()
				: Optional.empty();
	}

	/**
	 * If the home is gone for good, only the files are left, and a deploy brings its own.
	 */
	private ProjectId findForDeploy(ProjectTarget target) {
		ProjectId project = find(target);
		return (target.node() == null && this.directory.isHomeGone(project))
				? new ProjectId(project.name(), project.owner(), this.cluster.self().value()) : project;
	}

	/** Returns the node that will deploy a project. */
	NodeName receiverOfBlobs(ProjectTarget target) {
		return this.places.runnerOf(findForDeploy(target), target.context().caller());
	}

	/** Waits until no other change holds a project, and keeps it for the client. */
	EngineResponse awaitTurn(ProjectTarget target, ProjectChange.Kind kind, Duration patience) {
		return this.dispatch.awaitTurn(this.targets.locate(target), kind, patience, target.context());
	}

	/**
	 * Asks the home of a project what a removal would do.
	 * @return a {@link LocalProjects.Removal}
	 */
	EngineResponse previewDown(ProjectTarget target) {
		return this.dispatch.toRemover(this.targets.locate(target), ComposeVerb.PREVIEW_DOWN.path(), target.context());
	}

	/**
	 * Sends a purge or its preview to the home of a project. This node stands in for one
	 * that the cluster no longer knows.
	 */
	EngineResponse purge(ProjectTarget target, ComposeVerb verb, PurgeSequence.Request request) {
		ProjectId project = find(target);
		NodeName home = (target.node() == null && this.directory.isHomeGone(project)) ? this.cluster.self()
				: this.cluster.node(project.node()).name();
		if (!this.places.isUp(home)) {
			throw PurgePlanner.unavailable(home, project);
		}
		return this.dispatch.toHome(new ProjectId(project.name(), project.owner(), home.value()),
				request.addTo(verb.path()), target.context());
	}

	/** Deletes the stored files and the history, unless something still needs them. */
	void deleteFiles(ProjectTarget target) {
		ProjectId project = find(target);
		RequestContext context = target.context();
		this.eraser.checkEnded(project);
		StoredProject stored = this.store.find(project);
		if (stored != null && !stored.mountedFiles().isEmpty() && this.containers.hasContainers(project, context)) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The containers of " + project.name()
					+ " mount these files, and need them after a failover or a move: remove the project first");
		}
		this.eraser.forgetDeploys(project, context.caller());
	}

	/**
	 * Moves the stored files and the history of a project to its new home.
	 * @param project the project, as the index names it
	 * @return {@code false} if they stay, because that home has a later deploy
	 */
	public boolean moved(String project, NodeName from, NodeName to) {
		return moved(ProjectId.at(ProjectName.ofKey(project), from), to);
	}

	boolean moved(ProjectId old, NodeName to) {
		return this.transfer.move(old, ProjectId.at(old.projectName(), to));
	}

	/**
	 * Returns the location at which an administrator last applied a project. The labels
	 * of the containers from that run name no compose file.
	 */
	public @Nullable ProjectLayout appliedLayout(String name, NodeName home) {
		StoredProject stored = this.store.find(new ProjectId(name, "", home.value()));
		return (stored != null) ? stored.layout() : null;
	}

	ProjectId find(ProjectTarget target) {
		fetchRecords(target.project());
		return this.targets.locate(target);
	}

	/** Takes the records of a project to the home where they belong. */
	void fetchRecords(ProjectName project) {
		this.homes.find(project).ifPresent(this.transfer::carryOut);
	}

}
