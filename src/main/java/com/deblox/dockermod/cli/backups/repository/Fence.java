package com.deblox.dockermod.cli.backups.repository;

import java.util.List;

import com.deblox.dockermod.base.archive.BackupSubject;

/**
 * A snapshot whose tags say that the cluster has replaced some data of a host. That host
 * can run on apart, with the cluster's id and the repository's password. The fence lists
 * the backups that its data had, so no clock decides which ones are later.
 */
public record Fence(StoredBackup snapshot) {

	/** Older versions do not list snapshots with this tag. */
	public static final String TAG = "dockermod-fence";

	/** Names a daemon whose data a backup has, and that of a fence. */
	public static final String DAEMON = "daemon";

	public static final String LOST = "lost";

	public static final String COVERS = "covers";

	/** Covers all subjects. */
	public static final String ALL = "all";

	public static final String KEPT = "kept";

	/** No other host had the name, so it identifies the backups that name no daemon. */
	public static final String BY_NAME = "by-name";

	/** Names a loss whose host was back in the cluster when the snapshot was made. */
	public static final String RETURNED = "returned";

	/** Names a daemon of the cluster that has replaced all data of the host. */
	public static final String HEIR = "heir";

	/** Leaves out the host, which a subject names only while another has its name. */
	public static String keyOf(BackupSubject subject) {
		return String.join("/", subject.kind(), subject.owner(), subject.name());
	}

	public String daemon() {
		return this.snapshot.value(DAEMON);
	}

	public String host() {
		return this.snapshot.host();
	}

	/** Tells the losses of one daemon apart. */
	public long lost() {
		return Long.parseLong("0" + this.snapshot.value(LOST));
	}

	public String loss() {
		return daemon() + "@" + lost();
	}

	public List<String> covered() {
		return this.snapshot.values(COVERS);
	}

	/** Whether another cluster with the same id has taken the place of the host's. */
	public boolean coversAll() {
		return this.snapshot.tags().contains(StoredBackup.tag(COVERS, ALL));
	}

	/** Tells a run behind this fence what to do. */
	public String explain() {
		return coversAll()
				? "Another cluster with the same id, as after 'dockermod cluster restore', has taken over the repository, so the backups of this one do not count: switch these hosts off. If the other cluster was only an exercise, run 'dockermod backups run --reclaim' here"
				: "The cluster has replaced " + host()
						+ ", which runs apart from it, so the backups of its old data do not count: switch that host off, or let it rejoin. If it is to go on as a cluster of its own, set up another repository";
	}

	/** Whether a backup can be of the data, from before or after its replacement. */
	public boolean concerns(StoredBackup backup) {
		List<String> daemons = backup.values(DAEMON);
		boolean isOfHost = daemons.isEmpty()
				? this.snapshot.tags().contains(BY_NAME)
						&& (backup.host().equals(host()) || backup.subject().equals(StoredBackup.CLUSTER))
				: daemons.contains(daemon());
		return isOfHost
				&& (coversAll() || this.snapshot.tags().contains(StoredBackup.tag(COVERS, keyOf(backup.subject()))));
	}

	/**
	 * Whether a backup has the data from after its replacement.
	 * @param others show on which machine an older version has saved the cluster's part
	 */
	public boolean excludes(StoredBackup backup, List<StoredBackup> others) {
		if (!concerns(backup) || this.snapshot.tags().contains(StoredBackup.tag(KEPT, backup.key()))
				|| backup.values(RETURNED).contains(loss())) {
			return false;
		}
		return !backup.values(DAEMON).isEmpty() || !backup.subject().equals(StoredBackup.CLUSTER)
				|| backup.writer().equals(host())
				|| others.stream()
					.anyMatch((one) -> one.host().equals(host()) && one.writer().equals(backup.writer())
							&& !one.subject().equals(StoredBackup.CLUSTER) && excludes(one, List.of()));
	}

}
