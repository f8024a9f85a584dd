package com.deblox.dockermod.cli.backups.archives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.Table;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Saves each project, and the data outside projects, and goes on after a failure.
 */
public final class BackupSeries {

	private static final String COMPLETE = "complete";

	private static final String PARTIAL = "partial";

	private static final String FAILED = "failed";

	private final NodeClient node;

	private final BackupOutput output;

	private final UnaryOperator<DockerPath> withMode;

	private final Destination destination;

	/** The volumes in the complete archives so far, each after its host. */
	private final Set<String> saved = new HashSet<>();

	private final Map<BackupSubject, Row> results = new LinkedHashMap<>();

	private final List<String> problems = new ArrayList<>();

	private final List<BackupSubject> skipped = new ArrayList<>();

	public BackupSeries(NodeClient node, BackupOutput output, UnaryOperator<DockerPath> withMode,
			Destination destination) {
		this.node = node;
		this.output = output;
		this.withMode = withMode;
		this.destination = destination;
	}

	/** Ends with a table. */
	public Result run(boolean dryRun, Clock clock) {
		JsonNode list = list();
		List<BackupSubject> subjects = BackupSubject.allOf(CliJson.printableCopy(list.path("subjects")));
		List<String> errors = CliJson.texts(list, "errors");
		if (dryRun || !this.destination.waits()) {
			subjects.forEach((one) -> this.destination.findRecent(one).ifPresent(this::keep));
			subjects.stream()
				.sorted(Comparator.comparing((one) -> !dryRun && !one.owner().isEmpty()))
				.filter(this::isDue)
				.forEachOrdered((one) -> {
					if (this.destination.takes(one, this::list)) {
						save(one, dryRun);
					}
					else {
						this.skipped.add(one);
					}
				});
		}
		else {
			saveAll(subjects, errors, clock);
		}
		errors.forEach(this.output::error);
		this.problems.forEach(this.output::error);
		Table table = new Table("KIND", "NAME", "RESULT", "SIZE", "FILE");
		this.results.forEach(
				(subject, row) -> table.row(subject.kind(), subject.fullName(), row.result(), row.size(), row.file()));
		this.skipped.forEach((one) -> table.row(one.kind(), one.fullName(), "skipped", Listing.NONE, Listing.NONE));
		table.print(this.output.out());
		List<BackupSubject> all = List.copyOf(this.results.keySet());
		List<BackupSubject> lacking = all.stream().filter((one) -> !isSaved(one)).toList();
		long partial = this.results.values().stream().map(Row::result).filter(PARTIAL::equals).count();
		this.output.say((all.size() - lacking.size() - partial) + " of " + (all.size() + this.skipped.size())
				+ " backups " + (dryRun ? "would be" : "are") + " complete"
				+ ((partial > 0) ? ", and " + partial + " partial" : "")
				+ (errors.isEmpty() ? "." : ", and the list can lack some."));
		return new Result((errors.isEmpty() && lacking.isEmpty() && this.problems.isEmpty()) ? ExitStatus.SUCCESS
				: this.results.values().stream().map(Row::result).allMatch(FAILED::equals) ? ExitStatus.FAILED
						: ExitStatus.PARTIAL,
				all, lacking, errors, this.problems);
	}

	private JsonNode list() {
		return this.node.exchange("GET", DockerPath.of("cluster", "backups"), null, DryRun.TIME);
	}

	/**
	 * Saves one subject at a time, because restic tags a snapshot only while nothing else
	 * writes. So the users' projects come last, the quickest first. Ending a slow backup
	 * to let others pass would stop its services twice.
	 */
	private void saveAll(List<BackupSubject> subjects, List<String> errors, Clock clock) {
		subjects.forEach((one) -> this.destination.findRecent(one).ifPresent(this::keep));
		BusyWait busy = new BusyWait(this::list, this::plan, (one) -> save(one, false), this::isSaved, clock,
				this.output);
		Predicate<BackupSubject> isFirst = (one) -> one.isProject() && one.owner().isEmpty();
		subjects.stream().filter(isFirst).filter(this::isDue).forEachOrdered(busy::attempt);
		List<BackupSubject> rest = subjects.stream()
			.filter(isFirst.negate())
			.sorted(Comparator.comparing(BackupSubject::isProject)
				.thenComparing((one) -> one.isProject() ? this.destination.expectedTime(one) : Duration.ZERO))
			.toList();
		if (busy.hasAny() || !rest.isEmpty()) {
			this.destination.beforeDelays(subjects, errors.isEmpty());
		}
		rest.stream().filter(this::isDue).forEachOrdered(busy::attempt);
		busy.finish();
	}

	private void keep(StoredBackup recent) {
		BackupSubject subject = recent.subject();
		this.output.say("Another run has just saved " + subject.fullName() + ".");
		noteSaved(subject, new BackupContents(recent).volumes().stream(), recent.deferred());
		this.results.put(subject, new Row(recent.isPartial() ? PARTIAL : COMPLETE, TextFormat.memory(recent.size()),
				this.destination.fileOf(subject)));
	}

	/** A deferred volume comes back with its subject, too. */
	private void noteSaved(BackupSubject subject, Stream<String> volumes, List<String> deferred) {
		Stream.concat(volumes, deferred.stream()).forEach((volume) -> this.saved.add(subject.from() + "/" + volume));
	}

	/** The backup of a volume has all volumes of its containers. */
	private boolean isDue(BackupSubject subject) {
		return !isSaved(subject)
				&& !(subject.kind().equals("volume") && this.saved.contains(subject.from() + "/" + subject.name()));
	}

	private boolean isSaved(BackupSubject subject) {
		Row row = this.results.get(subject);
		return row != null && List.of(COMPLETE, PARTIAL).contains(row.result());
	}

	private void save(BackupSubject subject, boolean dryRun) {
		List<String> failed = saveOnce(subject, dryRun);
		if (this.destination.waits() && !failed.isEmpty() && stopsAny(subject, failed)) {
			this.output.say("The backup of " + subject.fullName() + " is repeated with a stop.");
			saveOnce(subject, dryRun);
		}
	}

	/** After the copy of a database without a label has failed, its node plans a stop. */
	private boolean stopsAny(BackupSubject subject, List<String> containers) {
		try {
			return plan(subject.toOrder()).path("nodes")
				.valueStream()
				.flatMap((node) -> CliJson.texts(node, "stopped").stream())
				.anyMatch(containers::contains);
		}
		catch (CommandException ex) {
			this.output.error(subject.fullName() + ": " + ex.getMessage());
			return false;
		}
	}

	/** Returns the containers whose dump or copy has failed. */
	private List<String> saveOnce(BackupSubject subject, boolean dryRun) {
		if (!dryRun) {
			this.destination.checkOpen();
		}
		String name = subject.fullName();
		String file = this.destination.fileOf(subject);
		List<String> deferred = this.destination.deferred(subject);
		ObjectNode order = subject.toOrder();
		deferred.forEach((source) -> order.withArrayProperty("leave").add(source));
		DockerPath path = request(DockerPath.of("cluster", "backups")).with(BackupDownload.PARTIAL,
				deferred.isEmpty() ? null : true);
		try {
			BackupDownload.Archive archive = dryRun ? preview(order) : this.destination.store(subject,
					new BackupDownload(this.node, this.output, path, order, name), file);
			archive.errors().forEach((error) -> this.output.error(name + ": " + error));
			archive.manifest()
				.problems()
				.forEach((problem) -> this.problems.add(name + " is saved, but does not run as before: " + problem));
			String result = !archive.errors().isEmpty() ? "incomplete" : deferred.isEmpty() ? COMPLETE : PARTIAL;
			if (archive.errors().isEmpty()) {
				noteSaved(subject, archive.manifest().volumes().stream().map(SavedVolume::name), deferred);
			}
			this.results.put(subject, new Row(result, dryRun ? Listing.NONE : TextFormat.memory(archive.size()), file));
			return archive.manifest().failedDatabases();
		}
		catch (CommandException ex) {
			this.output.error(name + ": " + ex.getMessage());
			this.results.putIfAbsent(subject, new Row(FAILED, Listing.NONE, Listing.NONE));
			return List.of();
		}
	}

	private JsonNode plan(JsonNode order) {
		return DryRun.preview(this.node, request(DockerPath.of("cluster", "backups", "preview")), order);
	}

	private BackupDownload.Archive preview(JsonNode order) {
		JsonNode preview = plan(order);
		return new BackupDownload.Archive(BackupInput.printable(preview), 0, CliJson.texts(preview, "errors"));
	}

	private DockerPath request(DockerPath path) {
		return this.withMode.apply(path).with("empty", true);
	}

	private record Row(String result, String size, String file) {
	}

	/** Where the archives go. */
	public interface Destination {

		/** Fails if it takes no further archive, which ends the series. */
		default void checkOpen() {
		}

		/** Whether the series returns to the projects that are busy. */
		default boolean waits() {
			return true;
		}

		/** Whether a series that does not wait saves a subject now. */
		default boolean takes(BackupSubject subject, Supplier<JsonNode> list) {
			return true;
		}

		/**
		 * Returns the volumes and paths that a subject's backup leaves to an earlier one.
		 */
		default List<String> deferred(BackupSubject subject) {
			return List.of();
		}

		/** Finds a complete backup that makes a new one needless. */
		default Optional<StoredBackup> findRecent(BackupSubject subject) {
			return Optional.empty();
		}

		/** Returns how long the backup will take, judging by the last one. */
		default Duration expectedTime(BackupSubject subject) {
			return Duration.ZERO;
		}

		/**
		 * Runs before the data of users, and before the wait for busy projects.
		 * @param areAll whether the list of subjects lacks none
		 */
		default void beforeDelays(List<BackupSubject> subjects, boolean areAll) {
		}

		String fileOf(BackupSubject subject);

		BackupDownload.Archive store(BackupSubject subject, BackupDownload download, String file);

	}

	/**
	 * The end of a series.
	 *
	 * @param lacking the subjects without a complete backup
	 * @param errors why the list of subjects can lack some
	 * @param problems the containers that do not run as before
	 */
	public record Result(int status, List<BackupSubject> subjects, List<BackupSubject> lacking, List<String> errors,
			List<String> problems) {
	}

	/** The folder of {@code dockermod backups create --all}. */
	public static final class Folder implements Destination {

		private final Path path;

		private final Clock clock;

		private final Set<Path> files = new HashSet<>();

		public Folder(Path path, Clock clock) {
			DryRun.checkCreatable(path);
			this.path = path;
			this.clock = clock;
		}

		/** Two subjects can have names that differ only where a file's name cannot. */
		@Override
		public String fileOf(BackupSubject subject) {
			String name = Stream
				.of(subject.isProject() ? "" : subject.kind(), subject.name(), subject.owner(), subject.from())
				.filter((part) -> !part.isEmpty())
				.collect(Collectors.joining("."));
			Instant now = this.clock.instant();
			Path file = BackupDownload.fileIn(this.path, name, now);
			return (this.files.add(file) ? file : BackupDownload.fileIn(this.path, name + "." + UUID.randomUUID(), now))
				.toString();
		}

		@Override
		public BackupDownload.Archive store(BackupSubject subject, BackupDownload download, String file) {
			try {
				Files.createDirectories(this.path);
			}
			catch (IOException ex) {
				throw BackupDownload.unwritable(Path.of(file), ex);
			}
			return download.toFile(Path.of(file));
		}

	}

}
