package com.deblox.dockermod.features.deploys;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.StoredProjects;
import com.deblox.dockermod.core.projects.TaskNeeds;
import com.deblox.dockermod.core.rights.ComposeSubstitutes;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.checks.TaskModels;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the directory of projects about the stored files and the history. Thread-safe.
 */
final class DeployedProjects implements StoredProjects {

	private static final Logger logger = LoggerFactory.getLogger(DeployedProjects.class);

	private final ProjectStore store;

	private final DeployHistory history;

	private final SecretStore secrets;

	/** Resolved lazily, because it uses the directory. */
	private final Supplier<TaskModels> reader;

	private final Map<ProjectId, Known> known = new ConcurrentHashMap<>();

	/**
	 * The named volumes of each deploy that compose has read, by its key and its start.
	 */
	private final Map<String, Set<String>> volumes = new ConcurrentHashMap<>();

	DeployedProjects(ProjectStore store, DeployHistory history, SecretStore secrets, Supplier<TaskModels> reader) {
		this.store = store;
		this.history = history;
		this.secrets = secrets;
		this.reader = reader;
	}

	@Override
	public Stream<Records> select(Predicate<ProjectName> isWanted) {
		Map<ProjectId, Files> files = this.store.withFiles()
			.filter((stored) -> isWanted.test(stored.project().projectName()))
			.collect(Collectors.toMap(StoredProject::project,
					(stored) -> new Files(Instant.ofEpochMilli(stored.changed()), stored.by())));
		Map<ProjectId, List<Deploy>> deploys = this.history.withFailed()
			.filter((deploy) -> isWanted.test(deploy.project().projectName()))
			.collect(Collectors.groupingBy(Deploy::project));
		return Stream.concat(files.keySet().stream(), deploys.keySet().stream())
			.distinct()
			.map((project) -> new Records(project, files.get(project),
					deploys.getOrDefault(project, List.of())
						.stream()
						.filter((deploy) -> deploy.state() == Deploy.State.DONE)
						.max(Comparator.comparingLong(Deploy::number))
						.map(DeployedProjects::describe)
						.orElse(null)));
	}

	@Override
	public boolean mounts(ProjectId project, VolumeDetails volume) {
		List<Deploy> deploys = this.history.of(project);
		if (deploys.stream()
			.flatMap((deploy) -> deploy.described().anonymousVolumes())
			.anyMatch(volume.name()::equals)) {
			return true;
		}
		// a user's files can name any volume, and must not keep that of another person
		boolean mayUse = project.projectName().isOfAdministrators() || project.owner().equals(volume.owner())
				|| volume.owner().startsWith(Caller.GROUP);
		boolean isOwn = volume.label(Labels.PROJECT).equals(project.name());
		return mayUse && !FileVolume.isName(volume.name())
				&& deploys.stream()
					.filter((deploy) -> isOwn || deploy.files()
						.values()
						.stream()
						.anyMatch((text) -> text.contains("external") || text.contains(volume.name())))
					.anyMatch((deploy) -> volumesOf(deploy).map((names) -> names.contains(volume.name()))
						.orElse(isOwn || !DockerFormat.isId(volume.name())));
	}

	/** Returns nothing if this node cannot read the files of the deploy. */
	private Optional<Set<String>> volumesOf(Deploy deploy) {
		Function<Deploy, String> key = (one) -> one.key() + "/" + one.began();
		Set<String> known = this.volumes.get(key.apply(deploy));
		if (known != null) {
			return Optional.of(known);
		}
		this.volumes.keySet().retainAll(this.history.all().map(key).collect(Collectors.toSet()));
		try {
			ComposeModel all = ComposeRuns.unchecked(() -> this.reader.get()
				.read(deploy, ProjectStarts.asOwner(deploy.project().owner(), RequestContext.ofNode())));
			Set<String> names = Stream.concat(Stream.of(all), all.tasks().values().stream())
				.flatMap((model) -> model.allServices()
					.flatMap((service) -> volumesOf(deploy.project(), service, model)))
				.collect(Collectors.toUnmodifiableSet());
			this.volumes.put(key.apply(deploy), names);
			return Optional.of(names);
		}
		catch (EngineException ex) {
			logger.warn("A prune spares each volume that {} could use, because this node cannot read its files: {}",
					deploy.project().projectName().key(), ex.getMessage());
			return Optional.empty();
		}
	}

	private static Stream<String> volumesOf(ProjectId project, ComposeService service, ComposeModel model) {
		return service.mounts()
			.flatMap((mount) -> (mount.isVolume() && mount.hasSource()) ? Stream.of(model.volume(mount.source()).name())
					: ComposeSubstitutes.volumeFor(mount, project.name(), model.folder()).stream());
	}

	@Override
	public boolean isCopy(ProjectId from, ProjectId to) {
		return new RecordsTransfer(this.store, this.history).hasBegun(from, to);
	}

	@Override
	public boolean namesOwner(ProjectName project) {
		return this.store.withFiles()
			.filter((stored) -> stored.project().projectName().equals(project))
			.anyMatch((stored) -> stored.files().values().stream().anyMatch((text) -> text.contains(Caller.OWNER)));
	}

	private static Version describe(Deploy last) {
		Map<String, Schedule> jobs = Schedule.active(last.schedules());
		boolean hasReplicas = !last.tasks().containsAll(last.images().keySet());
		return new Version(Instant.ofEpochMilli(last.began()), last.tasks(), List.copyOf(jobs.keySet()),
				jobs.values().stream().anyMatch(Schedule::standalone),
				jobs.values().stream().allMatch(Schedule::failsOver), hasReplicas || !last.schedules().isEmpty());
	}

	/**
	 * Only compose can resolve the names, so it reads the files as for a run.
	 */
	@Override
	public List<TaskNeeds> needsOf(ProjectId project) {
		this.known.keySet().retainAll(this.history.all().map(Deploy::project).collect(Collectors.toSet()));
		Deploy last = this.history.of(project).stream().findFirst().orElse(null);
		if (last == null) {
			return List.of();
		}
		// a variable means a secret as soon as there is one of its name, and a value can
		// name a volume
		List<Object> input = List.of(last.number(), last.began(),
				List.copyOf(this.secrets.of(project.owner(), project.name()).values()));
		Known before = this.known.get(project);
		if (before != null && before.input().equals(input)) {
			return before.needs();
		}
		Map<String, TaskNeeds> needs = new TreeMap<>();
		String doubt = "compose cannot read that service";
		try {
			ComposeRuns.unchecked(
					() -> this.reader.get().read(last, ProjectStarts.asOwner(project.owner(), RequestContext.ofNode())))
				.tasks()
				.forEach((task, model) -> needs.put(task, needsOf(project, task, model)));
		}
		catch (EngineException ex) {
			doubt = "this node cannot read its files: " + ex.getMessage();
		}
		if (needs.keySet().containsAll(last.tasks())) {
			this.known.put(project, new Known(input, List.copyOf(needs.values())));
		}
		else {
			logger.warn("All that the tasks of {} could use counts as used, because {}", project.projectName().key(),
					doubt);
			for (String task : last.tasks()) {
				needs.putIfAbsent(task, TaskNeeds.unknown(project, task, doubt));
			}
		}
		return List.copyOf(needs.values());
	}

	private static TaskNeeds needsOf(ProjectId project, String name, ComposeModel model) {
		ComposeService service = model.service(name);
		return new TaskNeeds(project, name, volumesOf(project, service, model).collect(Collectors.toUnmodifiableSet()),
				Stream
					.concat(service.networks()
						.stream()
						.map((key) -> ComposeText.of(model.entry("networks", key).path("name"))),
							Stream.of(service.networkMode()))
					.collect(Collectors.toUnmodifiableSet()),
				Set.copyOf(model.secrets().versions(name).keySet()), null);
	}

	/** The needs of a deploy, and what they depend on. */
	private record Known(List<Object> input, List<TaskNeeds> needs) {
	}

}
