package com.deblox.dockermod.features.backups.records;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How the last backups of a subject have ended. Its JSON is a stored format.
 *
 * @param changed the end of the last backup, in milliseconds since 1970
 * @param completed the end of the last complete one, or 0 if there was none
 * @param error why the last backup is not complete, or an empty string
 * @param daemon the id of a daemon that has containers of the project, or {@code null}
 * after their removal
 * @param nightly only in the records of the kind of {@link BackupSubject#CLUSTER}
 * @param setup only in the record of a host that makes backups, which older nodes pass on
 * unread
 * @param data only in the record of a project on one host, which they pass on, too
 * @param mounts only in the records of {@link MountMemory}, which they pass on, too
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupRecord(BackupSubject subject, long changed, long completed, String error, @Nullable String daemon,
		@Nullable Restore restore, @Nullable Nightly nightly, @Nullable Setup setup, @Nullable Data data,
		@Nullable List<MountFacts> mounts) implements DurableMap.Value {

	private static final int LONGEST_TEXT = 1000;

	public BackupRecord(BackupSubject subject, long changed, long completed, String error, @Nullable String daemon,
			@Nullable Restore restore, @Nullable Nightly nightly) {
		this(subject, changed, completed, error, daemon, restore, nightly, null, null, null);
	}

	public static BackupRecord ofSetup(BackupSubject host, long used, @Nullable Setup setup) {
		return new BackupRecord(host, 0, used, "", null, null, null, setup, null, null);
	}

	static BackupRecord ofData(BackupSubject key, @Nullable Data data) {
		return new BackupRecord(key, 0, 0, "", null, null, null, null, data, null);
	}

	static BackupRecord ofMounts(BackupSubject key, List<MountFacts> mounts) {
		return new BackupRecord(key, 0, 0, "", null, null, null, null, null, mounts);
	}

	BackupRecord on(@Nullable String daemon) {
		return new BackupRecord(this.subject, this.changed, this.completed, this.error, daemon, this.restore,
				this.nightly);
	}

	public BackupRecord with(Nightly nightly) {
		return new BackupRecord(this.subject, this.changed, this.completed, this.error, this.daemon, this.restore,
				nightly);
	}

	@Override
	public String key() {
		return this.subject.key();
	}

	/** Returns the record after a further backup. */
	public BackupRecord ended(long now, String error, @Nullable String daemon) {

		return new BackupRecord(this.subject, this.changed, error.isEmpty() ? now : this.completed, shortened(error),
				daemon, this.restore, this.nightly);
	}

	public BackupRecord withoutError() {
		return new BackupRecord(this.subject, this.changed, this.completed, "", this.daemon, this.restore,
				this.nightly);
	}

	/** Returns the record after a restore. */
	public BackupRecord restored(long now, boolean worked, String error, String untried) {
		return new BackupRecord(this.subject, this.changed, this.completed, this.error, this.daemon,
				new Restore(now, worked ? now : (this.restore != null) ? this.restore.worked() : 0, shortened(error),
						shortened(untried)),
				this.nightly);
	}

	private static String shortened(String text) {
		return text.substring(0, Math.min(text.length(), LONGEST_TEXT));
	}

	/**
	 * The last restore from the repository, for real or as a try.
	 *
	 * @param worked the end of the last one that has worked, or 0
	 * @param error why it has failed, or an empty string
	 * @param untried what it has left out and why, or an empty string
	 */
	public record Restore(long ended, long worked, String error, String untried) {
	}

	/**
	 * The nightly backup.
	 *
	 * @param cluster a random id, which marks the snapshots of this cluster
	 * @param expected whether a night without a backup is a problem
	 * @param copies the copies of tries that are not removed yet
	 * @param successors the node that has taken the place of each host in a restore of
	 * the cluster
	 * @param recovery the last restore of the cluster
	 * @param separate whether the successors and the recovery are only copies of records
	 * of their own
	 */
	public record Nightly(String cluster, boolean expected, List<Copy> copies, Map<String, String> successors,
			@Nullable Recovery recovery, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean separate) {

		public static Nightly blank(String cluster) {
			return new Nightly(cluster, false, List.of(), Map.of(), null, true);
		}

		public Nightly expecting(boolean expected) {
			return new Nightly(this.cluster, expected, this.copies, this.successors, this.recovery, true);
		}

		public Nightly withCopies(List<Copy> copies) {
			return new Nightly(this.cluster, this.expected, copies, this.successors, this.recovery, true);
		}

		public Nightly withSuccessors(Map<String, String> successors) {
			return new Nightly(this.cluster, this.expected, this.copies, successors, this.recovery, true);
		}

		public Nightly withRecovery(@Nullable Recovery recovery) {
			return new Nightly(this.cluster, this.expected, this.copies, this.successors, recovery, true);
		}

	}

	/**
	 * A restore of the cluster.
	 *
	 * @param at the time up to which it takes the backups
	 * @param awaited what it has yet to bring back
	 */
	public record Recovery(String at, List<BackupSubject> awaited) {
	}

	/**
	 * The backups that one host makes.
	 *
	 * @param storage the node whose host has the repository, or an empty string
	 * @param since when the host first reported that storage
	 * @param hour the end of its last hourly run without an error, or else the time of
	 * the setup; 0 without hourly backups
	 * @param error why its last hourly run was not complete, or an empty string
	 * @param saved the time of each project's last complete backup in the repository, by
	 * the key of its subject. A later partial one counts, and is also under the
	 * {@link BackupSubject#partialKey()}
	 * @param daemon tells the host from a new installation under its name; {@code null}
	 * if an older node has written the record
	 * @param live whether its nights stop no container, or {@code null} until a command
	 * has told that
	 * @param folder the real path of its repository, if that is a folder
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Setup(String storage, long since, long hour, String error, Map<String, Long> saved,
			@Nullable String daemon, @Nullable Boolean live, @Nullable String folder) {

		public Setup {
			error = shortened(error);
			saved = Objects.requireNonNullElse(saved, Map.of());
		}

	}

	/**
	 * The data of a project on one host.
	 *
	 * @param since when the project first had some there
	 * @param present whether it still has
	 */
	public record Data(long since, boolean present) {
	}

	/** The project as which a nightly run tries one backup. */
	public record Copy(String name, String owner, String node) {
	}

}
