package com.deblox.dockermod.cli.backups.repository;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;

/**
 * A snapshot in the repository. It has one file, and tags such as {@code name=shop} that
 * describe it.
 */
public record StoredBackup(String id, Instant time, String file, List<String> tags) {

	/** Marks the snapshots that the run may forget. */
	static final String OURS = "dockermod";

	/**
	 * An hourly snapshot has this tag in the place of {@link #OURS}, so neither restic's
	 * policy nor an older version takes it for a nightly one.
	 */
	static final String HOURLY = "dockermod-hourly";

	public static final String COMPLETE = "result=complete";

	public static final String INCOMPLETE = "result=incomplete";

	/** The result of a backup behind a {@link Fence}, which only its id chooses. */
	static final String REPLACED = "result=replaced";

	/**
	 * Marks an hourly backup that lacks only its {@link #DEFERRED} data. Its result is
	 * {@link #INCOMPLETE}, so an older version never takes it for a complete one.
	 */
	public static final String PARTIAL = "partial";

	/**
	 * Marks an incomplete backup whose only fault is that the files of a mount were
	 * deleted. It has what the project last ran on, so a recovery takes it.
	 */
	public static final String EMPTIED = "emptied";

	/** Names a volume or a path that a backup leaves to the last complete one. */
	public static final String DEFERRED = "deferred";

	/** The archive has the compose files. */
	public static final String STARTS = "starts";

	/** Marks the cluster's part of a night in which all backups were complete. */
	public static final String ALL = "all-complete";

	/** The result of a try whose copy has run. */
	public static final String WORKED = "worked";

	/** The result of a try that could only compare the checksums. */
	public static final String VERIFIED = "verified";

	public static final String FAILED = "failed";

	public static final BackupSubject CLUSTER = new BackupSubject("cluster", "cluster", "", "");

	private static final Duration CLOCK_SKEW = Duration.ofMinutes(30);

	public static StoredBackup of(JsonNode snapshot) {
		return new StoredBackup(CliJson.text(snapshot, "id"),
				OffsetDateTime.parse(CliJson.text(snapshot, "time")).toInstant(), snapshot.at("/paths/0").asString(""),
				Stream
					.concat(CliJson.texts(snapshot, "tags").stream(),
							Stream.of(tag("writer", CliJson.text(snapshot, "hostname"))))
					.toList());
	}

	/** Each file has its own history, so no two subjects may get the same name. */
	public static String fileOf(BackupSubject subject) {
		return subject.equals(CLUSTER) ? "cluster.json"
				: (subject.isProject() ? "" : subject.kind() + "=") + encode(subject.name())
						+ (subject.owner().isEmpty() ? "" : "~" + encode(subject.owner()))
						+ (subject.from().isEmpty() ? "" : "@" + encode(subject.from())) + ".tar";
	}

	public static String tag(String name, Object value) {
		return name + "=" + encode(value.toString());
	}

	private static String encode(String text) {
		return URLEncoder.encode(text, StandardCharsets.UTF_8);
	}

	public List<String> values(String name) {
		return this.tags.stream()
			.filter((tag) -> tag.startsWith(name + "="))
			.map((tag) -> URLDecoder.decode(tag.substring(name.length() + 1), StandardCharsets.UTF_8))
			.toList();
	}

	public String value(String name) {
		return values(name).stream().findFirst().orElse("");
	}

	public BackupSubject subject() {
		return new BackupSubject(value("kind"), value("name"), value("owner"), value("from"));
	}

	/** Returns the host that made the first part of its archive. */
	public String host() {
		return value("host");
	}

	/** Returns the name of the machine on which restic has made it. */
	String writer() {
		return value("writer");
	}

	public long size() {
		return Long.parseLong("0" + value("size"));
	}

	/** Returns how long the backup took, or zero if its run has not noted that. */
	public Duration duration() {
		return Duration.ofSeconds(Long.parseLong("0" + value("seconds")));
	}

	/** Without a result, its run has died or is not over, and the file can be cut off. */
	public boolean hasResult() {
		return !value("result").isEmpty();
	}

	public boolean isHourly() {
		return this.tags.contains(HOURLY);
	}

	public boolean isComplete() {
		return this.tags.contains(COMPLETE);
	}

	public boolean isPartial() {
		return this.tags.contains(PARTIAL) && this.tags.contains(INCOMPLETE);
	}

	public boolean isEmptied() {
		return this.tags.contains(EMPTIED) && this.tags.contains(INCOMPLETE);
	}

	/** Whether its restore lacks nothing, with the deferred data of another backup. */
	public boolean isWhole() {
		return isComplete() || isPartial();
	}

	/** Whether a recovery chooses it by its time. */
	public boolean counts() {
		return isWhole() || isEmptied();
	}

	public List<String> deferred() {
		return values(DEFERRED);
	}

	/**
	 * Finds the backup with the deferred data, or with the files that were deleted since.
	 */
	public Optional<StoredBackup> findBase(List<StoredBackup> backups) {
		return (deferred().isEmpty() && !isEmptied()) ? Optional.empty()
				: backups.stream()
					.filter((one) -> one.isComplete() && one.file.equals(this.file) && one.time.isBefore(this.time))
					.max(Comparator.comparing(StoredBackup::time));
	}

	public boolean isReplaced() {
		return this.tags.contains(REPLACED);
	}

	StoredBackup asReplaced() {
		return new StoredBackup(this.id, this.time, this.file, withResultReplaced(this.tags));
	}

	public static List<String> withResultReplaced(List<String> tags) {
		return tags.stream().map((tag) -> tag.startsWith("result=") ? REPLACED : tag).toList();
	}

	/** Identifies it whatever its tags are. The oldest versions set no mark. */
	public String key() {
		return value("upload").isEmpty() ? this.id : value("upload");
	}

	/** Returns the result of its try, or an empty string. */
	public String tried() {
		return value("try");
	}

	/** Returns the tag that only this snapshot has. Its id changes with its tags. */
	public String mark() {
		return tag("upload", value("upload"));
	}

	public boolean starts() {
		return this.tags.contains(STARTS);
	}

	/** Ignores case and outer spaces, as all times of the command do. */
	private static String normalize(String at) {
		return at.strip().toLowerCase(Locale.ROOT);
	}

	public boolean hasId(String at) {
		return isId(at) && this.id.startsWith(normalize(at));
	}

	public static boolean isLatest(String at) {
		return normalize(at).equals("latest");
	}

	public static boolean isId(String at) {
		return normalize(at).matches("[0-9a-f]{8}|[0-9a-f]{64}");
	}

	/** Names its subject and its size in a sentence. */
	public String describe() {
		return "the " + subject().kind() + " " + subject().fullName() + " (" + TextFormat.memory(size()) + ")";
	}

	public String shortId() {
		return this.id.substring(0, 8);
	}

	public String shownTime() {
		return this.time.truncatedTo(ChronoUnit.SECONDS).toString();
	}

	/**
	 * Chooses among the backups of one subject. Only its id chooses one that does not
	 * count.
	 * @param text {@code latest}, an id, or the latest time. A day counts to its end
	 */
	public static Optional<StoredBackup> choose(List<StoredBackup> backups, String text, Clock clock) {
		String at = normalize(text);
		if (isId(at)) {
			return backups.stream().filter((one) -> one.hasId(at)).findFirst();
		}
		double limit = limitOf(text, clock);
		Optional<StoredBackup> chosen = backups.stream()
			.filter((one) -> one.counts() && (double) one.time().getEpochSecond() <= limit)
			.max(Comparator.comparing(StoredBackup::time));
		chosen.filter((one) -> at.equals("latest") && one.time().isAfter(clock.instant().plus(CLOCK_SKEW)))
			.ifPresent((one) -> {
				throw new CommandException(ExitStatus.FAILED, "The last backup of " + one.subject().fullName()
						+ " has the time " + one.shownTime()
						+ ", which lies in the future: correct this host's clock, or take the last backup up to now with --at now");
			});
		return chosen;
	}

	private static double limitOf(String text, Clock clock) {
		String at = normalize(text);
		return at.equals("latest") ? Double.MAX_VALUE : Double.parseDouble(TextFormat.epochSeconds("--at", text, clock))
				+ (at.matches("today|yesterday|\\d{4}-\\d\\d-\\d\\d") ? Duration.ofDays(1).toSeconds() - 1.0 : 0);
	}

	/** Names the newest backup that {@link #choose} has passed over for this one. */
	public Optional<String> describeNewer(List<StoredBackup> backups, String at, Clock clock) {
		if (isId(at)) {
			return Optional.empty();
		}
		double limit = limitOf(at, clock);
		return backups.stream()
			.filter((one) -> one.subject().equals(subject()) && !one.isWhole() && one.time().isAfter(this.time)
					&& (double) one.time().getEpochSecond() <= limit)
			.max(Comparator.comparing((StoredBackup one) -> !one.isReplaced()).thenComparing(StoredBackup::time))
			.map((one) -> "The backup of " + subject().fullName() + " from " + shownTime()
					+ " is not the newest: that from " + one.shownTime()
					+ (one.isReplaced() ? " is of data that the cluster has replaced" : " is incomplete")
					+ ". To take it anyway, run 'dockermod backups restore " + subject().name() + " --at "
					+ one.shortId()
					+ (one.starts() ? " --replace'." : " --folders' once the present data is out of its way."));
	}

}
