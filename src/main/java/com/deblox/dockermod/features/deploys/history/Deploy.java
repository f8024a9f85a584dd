package com.deblox.dockermod.features.deploys.history;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.features.deploys.extensions.TaskMount;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One deploy of a project: its journal while it runs, and what a rollback needs
 * afterwards. Its JSON is the format between nodes and on their disks: other versions
 * read these names.
 *
 * @param number counts the deploys of the project
 * @param changed the time of this record, in milliseconds since 1970
 * @param began the time of the request, in the same unit
 * @param by the name of the user
 * @param rollbackTo the number of the deploy that this one repeats, or {@code null}
 * @param images the image of each service
 * @param versions the versions of each service's files
 * @param overlapping compose's hash of each service whose new replicas can start first
 * @param waiting the services that it has left alone, because they needed an unavailable
 * host
 * @param journal what is left to finish or to roll back, or {@code null}
 * @param report {@code null} in the first records
 * @param tasks the services to which it has given no container
 * @param taskMounts the data of these that lies outside the project's volumes
 * @param schedules the schedule of each task that has one
 */
public record Deploy(ProjectId project, long number, State state, long changed, long began, String by,
		@Nullable Long rollbackTo, ProjectLayout layout, Map<String, String> files, Map<String, Image> images,
		Map<String, Map<String, String>> versions, Map<String, String> overlapping, List<String> waiting,
		@Nullable Journal journal, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DeployReport report,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> tasks,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) List<TaskMount> taskMounts,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Schedule> schedules) implements DurableMap.Value {

	/**
	 * Accepts the stored records that lack the later components.
	 */
	public Deploy {
		overlapping = Objects.requireNonNullElse(overlapping, Map.of());
		waiting = Objects.requireNonNullElse(waiting, List.of());
		tasks = Objects.requireNonNullElse(tasks, List.of());
		taskMounts = Objects.requireNonNullElse(taskMounts, List.of());
		schedules = Objects.requireNonNullElse(schedules, Map.of());
	}

	/** Returns a deploy that has just started. */
	public static Deploy running(ProjectId project, long number, long began, String by, @Nullable Long rollbackTo,
			ProjectLayout layout) {
		return new Builder().build(project, number, began, by, rollbackTo, layout);
	}

	public Deploy withFiles(Map<String, String> files, Map<String, Map<String, String>> versions) {
		return copy((next) -> {
			next.files = files;
			next.versions = versions;
		});
	}

	@Override
	public String key() {
		return this.project.key() + "/" + this.number;
	}

	/** Returns this deploy as done. From then on, a recovery keeps the new containers. */
	public Deploy succeeded(Map<String, Image> images, Map<String, String> overlapping, List<String> waiting,
			Map<String, Map<String, String>> versions) {
		return copy((next) -> {
			next.state = State.DONE;
			next.images = images;
			next.overlapping = overlapping;
			next.waiting = waiting;
			next.versions = versions;
		});
	}

	public Deploy withSchedules(Map<String, Schedule> schedules) {
		return copy((next) -> next.schedules = schedules);
	}

	public Deploy withTasks(List<String> tasks, List<TaskMount> mounts) {
		return copy((next) -> {
			next.tasks = tasks;
			next.taskMounts = mounts;
		});
	}

	public Deploy with(@Nullable Journal journal) {
		return copy((next) -> next.journal = journal);
	}

	/** Returns the names of its services, without the tasks, sorted. */
	public List<String> services() {
		Set<String> names = new TreeSet<>(this.waiting);
		List.of(this.images, described().services()).forEach((named) -> names.addAll(named.keySet()));
		return names.stream().filter((name) -> !this.tasks.contains(name)).toList();
	}

	/** Returns the node that has run this deploy, while it has a journal. */
	public String runner() {
		return Objects.requireNonNullElse(Objects.requireNonNull(this.journal).node(), this.project.node());
	}

	/** Whether another deploy has left the same files and images running. */
	boolean repeats(Deploy other) {
		return this.files.equals(other.files) && this.waiting.equals(other.waiting)
				&& this.schedules.equals(other.schedules) && imageIds().equals(other.imageIds());
	}

	private List<String> imageIds() {
		return new TreeMap<>(this.images).values().stream().map(Image::id).toList();
	}

	/** Whether the history still shows it, if only as a failure. */
	public boolean isKept() {
		return this.state != State.FORGOTTEN || failure() != null;
	}

	/** Whether another record is of this deploy, at any home. */
	public boolean isSame(Deploy other) {
		return this.number == other.number && this.began == other.began;
	}

	public Deploy forgotten() {
		return withoutContent("", null);
	}

	private Deploy withoutContent(String by, @Nullable Long rollbackTo) {
		return running(this.project, this.number, this.began, by, rollbackTo, this.layout).copy((next) -> {
			next.state = State.FORGOTTEN;
			next.changed = this.changed;
		});
	}

	/** Keeps only the report. */
	public Deploy failed() {
		boolean isRolledBack = this.journal != null && this.journal.whole() == null;
		String interrupted = "The deploy was interrupted, and "
				+ (isRolledBack ? "is rolled back." : "what it has created stays.");
		return withoutContent(this.by, this.rollbackTo)
			.withReport((failure() != null) ? described() : described().with(DeployReport.Failure.of(interrupted)));
	}

	public DeployReport described() {
		return Objects.requireNonNullElse(this.report, DeployReport.NONE);
	}

	public DeployReport.@Nullable Failure failure() {
		return described().failure();
	}

	public DeployNotes notes() {
		return Objects.requireNonNullElse(described().notes(), DeployNotes.NONE);
	}

	boolean isFailedBuild() {
		return Stream.ofNullable(failure()).anyMatch((failure) -> Boolean.TRUE.equals(failure.ofBuild()));
	}

	public Deploy withReport(DeployReport report) {
		return copy((next) -> next.report = report);
	}

	Deploy at(ProjectId project) {
		return copy(project, (next) -> next.changed = 0);
	}

	private Deploy copy(Consumer<Builder> change) {
		return copy(this.project, change);
	}

	private Deploy copy(ProjectId project, Consumer<Builder> change) {
		Builder next = new Builder();
		next.state = this.state;
		next.changed = this.changed;
		next.files = this.files;
		next.images = this.images;
		next.versions = this.versions;
		next.overlapping = this.overlapping;
		next.waiting = this.waiting;
		next.journal = this.journal;
		next.report = this.report;
		next.tasks = this.tasks;
		next.taskMounts = this.taskMounts;
		next.schedules = this.schedules;
		change.accept(next);
		return next.build(project, this.number, this.began, this.by, this.rollbackTo, this.layout);
	}

	/** Leaves out the files, which can hold secrets. */
	@Override
	public String toString() {
		return "Deploy[" + key() + "]";
	}

	/**
	 * How far a deploy is. A forgotten one keeps only its number, and why it has failed.
	 */
	public enum State {

		RUNNING, DONE, FORGOTTEN

	}

	/**
	 * The image that a service had.
	 *
	 * @param name its name in the files
	 * @param references the names under which a rollback finds it if that tag points to
	 * another image by then
	 * @param content identifies a built image in both image stores, also without a tag
	 */
	public record Image(String name, String id, List<String> references,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String content) {

		public Image(String name, String id, List<String> references) {
			this(name, id, references, null);
		}

		/** Finds the name by which a registry has exactly this image. */
		public Optional<String> findDigest() {
			return this.references.stream().filter((reference) -> reference.contains("@")).findFirst();
		}

		/** Returns its id, and the names that never mean another image. */
		public Stream<String> exactNames() {
			return Stream.concat(Stream.of(this.id), this.references.stream());
		}

	}

	/**
	 * What a node needs to finish or to roll back a deploy after a crash. The containers
	 * show the rest: a new one has the label {@link RequestId#LABEL}, and the deploy
	 * renames an old one before it stops it.
	 *
	 * @param id the value of that label
	 * @param caller the rights of the client, as nodes send them
	 * @param replicas the containers that the project had, once the rollout has begun
	 * @param node the node that runs the deploy. The first journals have neither this nor
	 * the rest
	 * @param absent the hosts that were unavailable when the rollout began
	 * @param files what a rollback gives back, or {@code null} once it has done so
	 * @param whole set once a deploy without a rollback has begun to change containers
	 */
	public record Journal(String id, String caller, List<Replica> replicas, @Nullable String node, List<String> absent,
			@Nullable FormerFiles files, @Nullable Whole whole,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable JsonNode data) {

		public Journal {
			absent = Objects.requireNonNullElse(absent, List.of());
			data = (data != null && data.isObject()) ? data : null;
		}

		public static Journal open(Caller caller, NodeName runner, FormerFiles files) {
			return new Journal(RequestId.random().value(), caller.toText(), List.of(), runner.value(), List.of(), files,
					null, null);
		}

		public Journal with(List<Replica> replicas, List<String> absent) {
			return new Journal(this.id, this.caller, replicas, this.node, absent, this.files, this.whole, this.data);
		}

		public Journal with(Whole whole) {
			return new Journal(this.id, this.caller, this.replicas, this.node, this.absent, this.files, whole,
					this.data);
		}

		/** Adds what a restore needs to bring the former data back. */
		public Journal withData(JsonNode data) {
			return new Journal(this.id, this.caller, this.replicas, this.node, this.absent, this.files, this.whole,
					data);
		}

		public Journal withoutFiles(String runner) {
			return new Journal(this.id, this.caller, this.replicas, runner, this.absent, null, this.whole, this.data);
		}

		public boolean hasCreated(ContainerView container) {
			return container.label(RequestId.LABEL).equals(this.id);
		}

		/**
		 * Whether the container of this name ran before the deploy, and must run after
		 * it.
		 */
		public boolean hasRun(ContainerView container) {
			return this.replicas.stream().anyMatch((one) -> one.runs() && one.name().equals(container.name()));
		}

		/** Whether an old container, retired or not, was unwell before the deploy. */
		public boolean wasUnwell(ContainerView container) {
			return this.replicas.stream()
				.filter((one) -> Boolean.TRUE.equals(one.unwell()))
				.map(Replica::name)
				.anyMatch((name) -> List.of(name, retiredName(name)).contains(container.name()));
		}

		/** Finds the entry of a container that the deploy has retired. */
		public Optional<Replica> findRetired(ContainerView container) {
			return this.replicas.stream()
				.filter((replica) -> retiredName(replica.name()).equals(container.name()))
				.findFirst();
		}

		public RequestContext context(RequestId request) {
			return new RequestContext(Caller.parse(this.caller), request);
		}

		public String retiredName(String name) {
			return TemporaryName.retired(name, this.id);
		}

	}

	/**
	 * What it takes to repeat the start of a whole project.
	 *
	 * @param before the ids of the containers that the project had
	 * @param pinned the images that some services get, whatever the files say
	 */
	public record Whole(List<String> before, Map<String, String> pinned) {
	}

	/**
	 * A container before a deploy.
	 *
	 * @param runs whether a rollback has to make it run
	 * @param policy its restart policy
	 * @param overlaps whether it may run beside its replacement
	 * @param unwell whether it kept restarting, or failed its health check. Older nodes
	 * do not write it
	 */
	public record Replica(String name, String node, boolean runs, JsonNode policy, boolean overlaps,
			@Nullable Boolean unwell) {

		public Replica settled() {
			return new Replica(this.name, this.node, false, this.policy, this.overlaps, this.unwell);
		}

	}

	/** The fields that change during a deploy, as they are at its start. */
	private static final class Builder {

		private State state = State.RUNNING;

		private long changed;

		private Map<String, String> files = Map.of();

		private Map<String, Image> images = Map.of();

		private Map<String, Map<String, String>> versions = Map.of();

		private Map<String, String> overlapping = Map.of();

		private List<String> waiting = List.of();

		private @Nullable Journal journal;

		private @Nullable DeployReport report;

		private List<String> tasks = List.of();

		private List<TaskMount> taskMounts = List.of();

		private Map<String, Schedule> schedules = Map.of();

		Deploy build(ProjectId project, long number, long began, String by, @Nullable Long rollbackTo,
				ProjectLayout layout) {
			return new Deploy(project, number, this.state, this.changed, began, by, rollbackTo, layout, this.files,
					this.images, this.versions, this.overlapping, this.waiting, this.journal, this.report, this.tasks,
					this.taskMounts, this.schedules);
		}

	}

}
