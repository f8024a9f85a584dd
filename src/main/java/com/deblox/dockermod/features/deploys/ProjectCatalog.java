package com.deblox.dockermod.features.deploys;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.features.deploys.extensions.TaskMount;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.projectfiles.OpenedProject;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;

/**
 * Gives other features the files and the last deploy of a project. It checks no role, so
 * only administrators may reach it.
 */
public final class ProjectCatalog {

	private final NodeName self;

	private final Projects projects;

	private final ProjectContainers containers;

	private final ProjectPlaces places;

	private final ProjectDirectory directory;

	private final ProjectFiles files;

	private final ProjectStore store;

	private final DeployHistory history;

	ProjectCatalog(NodeName self, Projects projects, ProjectContainers containers, ProjectPlaces places,
			ProjectDirectory directory, ProjectFiles files, ProjectStore store, DeployHistory history) {
		this.self = self;
		this.projects = projects;
		this.containers = containers;
		this.places = places;
		this.directory = directory;
		this.files = files;
		this.store = store;
		this.history = history;
	}

	/**
	 * Returns the files of a project, or {@code null} if neither the cluster nor this
	 * host has them. A user's project never gets those of the administrators' project
	 * with the same name.
	 * @param owner the owner of its containers, or an empty string
	 */
	public @Nullable SavedProject filesOf(String name, String owner) {
		ProjectId project = this.directory.partOn(this.self, new ProjectName(owner, name));
		if (!owner.isEmpty()) {
			StoredProject stored = find(project, Set.of());
			return (stored != null) ? asDeployed(saved(stored), stored.project()) : null;
		}
		this.projects.fetchRecords(project.projectName());
		SavedProject onHost = project.node().equals(this.self.value()) ? readFolder(project, RequestContext.ofNode())
				: null;
		return asDeployed((onHost != null) ? onHost : saved(this.store.find(project)), project);
	}

	/**
	 * Takes back the edits that no deploy has brought to the containers, if those are
	 * still of the last one. A mounted file of the host counts as it is, because they see
	 * it so.
	 */
	private @Nullable SavedProject asDeployed(@Nullable SavedProject now, ProjectId project) {
		Deploy last = this.history.of(project).stream().findFirst().orElse(null);
		if (now == null || last == null || !last.layout().folder().equals(now.layout().folder())
				|| last.layout().hasFilesOnHost() != now.layout().hasFilesOnHost()) {
			return now;
		}
		List<ContainerSummary> rows = containersOf(project);
		if (rows.isEmpty() || !rows.stream().allMatch((row) -> isOf(last, row))) {
			return now;
		}
		Map<String, String> texts = new TreeMap<>(last.files());
		if (now.layout().hasFilesOnHost()) {
			last.versions()
				.values()
				.stream()
				.flatMap((mounted) -> mounted.keySet().stream())
				.filter((name) -> !name.equals(".env") && !last.layout().composeFiles().contains(name))
				.forEach((name) -> texts.compute(name, (same, deployed) -> now.files().get(name)));
			// the history lacks the files to which a service can write
			List<String> sources = rows.stream().flatMap(ContainerSummary::mounts).map(MountPoint::source).toList();
			now.files().forEach((name, text) -> {
				if (sources.contains(now.pathOf(name))) {
					texts.putIfAbsent(name, text);
				}
			});
		}
		return new SavedProject(now.name(), now.owner(), last.layout(), texts);
	}

	/** Whether a container has the settings that the last deploy gave its service. */
	public boolean isOfLastDeploy(ProjectId project, ContainerView container) {
		return this.history.of(project).stream().limit(1).anyMatch((last) -> isOf(last, container));
	}

	private static boolean isOf(Deploy deploy, ContainerView container) {
		return Stream.ofNullable(deploy.described().services().get(container.label(Labels.SERVICE)))
			.anyMatch((had) -> had.hash().equals(container.label(Labels.CONFIG_HASH)));
	}

	/** Returns the homes at which a deploy for an owner would find a project. */
	public List<String> homesOf(String name, String owner) {
		return this.places.homes(name, ProjectStarts.asOwner(owner, RequestContext.ofNode()).caller());
	}

	/** Returns the cluster's copy of the files at a home, which can be gone. */
	public @Nullable SavedProject stored(ProjectId project) {
		return saved(this.store.find(project));
	}

	/** Whether its last deploy or restore has failed. It answers from memory. */
	public boolean hasFailed(ProjectId project) {
		return this.history.findOpenFailure(project).isPresent();
	}

	/**
	 * Returns the services that the last deploy has left, each with the number of its
	 * replicas that had anonymous volumes.
	 */
	public Map<String, Integer> lastDeployed(ProjectId project) {
		Map<String, Integer> services = new TreeMap<>();
		this.history.of(project).stream().findFirst().ifPresent((last) -> {
			last.services().forEach((name) -> services.put(name, 0));
			last.described().services().forEach((name, service) -> services.replace(name, service.volumes().size()));
		});
		return services;
	}

	/**
	 * Returns the paths of the files that compose reads for an administrator's project.
	 */
	public List<String> pathsOf(String name) {
		SavedProject saved = filesOf(name, "");
		return (saved != null) ? saved.files().keySet().stream().map(saved::pathOf).toList() : List.of();
	}

	private static @Nullable SavedProject saved(@Nullable StoredProject stored) {
		return (stored != null)
				? new SavedProject(stored.project().name(), stored.project().owner(), stored.layout(), stored.files())
				: null;
	}

	private @Nullable SavedProject readFolder(ProjectId project, RequestContext context) {
		ProjectLayout layout = this.files.layout(project, this.containers.list(project, context));
		try {
			OpenedProject opened = this.files.open(project, layout, List.of(), context);
			return opened.onHost() ? new SavedProject(project.name(), "", layout, opened.files()) : null;
		}
		catch (EngineException ex) {
			// a backup still gets a file that is too large or no text, because it
			// archives the whole folder
			if (ex.errorCode() != ErrorCode.TOO_LARGE && ex.errorCode() != ErrorCode.CONFLICT) {
				throw ex;
			}
			return null;
		}
	}

	/** Returns the stored files of a project at each home, the newest first. */
	public Stream<StoredProject> findAll(ProjectName project) {
		return this.directory.withRecords(project).stream().flatMap((home) -> Stream.ofNullable(this.store.find(home)));
	}

	/**
	 * Finds the stored files of a project: those of its home, or else the newest of any
	 * home that is not in {@code others}.
	 */
	public @Nullable StoredProject find(ProjectId project, Set<String> others) {
		return findAll(project.projectName()).filter((stored) -> !others.contains(stored.project().node()))
			.min(Comparator.comparing((stored) -> !stored.project().equals(project)))
			.orElse(null);
	}

	/**
	 * Returns the image of each service to which the last deploy has given no container.
	 */
	public List<TaskImage> taskImages(String name, String owner, NodeName host) {
		return lastDeploy(name, owner, host)
			.flatMap((last) -> last.tasks()
				.stream()
				.flatMap((task) -> Stream.ofNullable(last.images().get(task))
					.map((image) -> new TaskImage(task, image.name(), image.id()))))
			.toList();
	}

	/**
	 * Whether the project of which a host has a part has a scheduled service, also one
	 * that never runs.
	 */
	public boolean hasSchedules(String name, String owner, NodeName host) {
		return lastDeploy(name, owner, host).anyMatch((last) -> !last.schedules().isEmpty());
	}

	/** Returns the data of its tasks that lies outside the project's volumes. */
	public List<TaskMount> taskMounts(String name, String owner, NodeName host) {
		return lastDeploy(name, owner, host).flatMap((last) -> last.taskMounts().stream()).toList();
	}

	private Stream<Deploy> lastDeploy(String name, String owner, NodeName host) {
		return this.history.of(this.directory.partOn(host, new ProjectName(owner, name))).stream().limit(1);
	}

	/**
	 * Returns the active schedules of all projects, by their services. It answers from
	 * memory.
	 */
	public Map<ProjectId, Map<String, Schedule>> schedules() {
		return this.history.all()
			.filter((deploy) -> !deploy.schedules().isEmpty())
			.map(Deploy::project)
			.distinct()
			.collect(Collectors.toMap(Function.identity(), this.history::schedules));
	}

	/** Returns the project's containers in the index, also those of lost hosts. */
	public List<ContainerEntry> indexed(ProjectId project) {
		return this.places.entries(project, ProjectStarts.asOwner(project.owner(), RequestContext.ofNode()).caller())
			.toList();
	}

	/** Returns the host of a container that this class has listed. */
	public static NodeName nodeOf(ContainerSummary row) {
		return ProjectContainers.nodeOf(row);
	}

	/** Asks the daemons for the containers of a project. */
	public List<ContainerSummary> containersOf(ProjectId project) {
		return ProjectContainers
			.rowsOf(this.containers.list(project, ProjectStarts.asOwner(project.owner(), RequestContext.ofNode())));
	}

	/** Makes this host the home of a project's stored files and of its history. */
	public void moveHere(ProjectId project) {
		this.projects.moved(project, this.self);
	}

	/** The image of a service without a container. */
	public record TaskImage(String service, String name, String id) {
	}

}
