package com.deblox.dockermod.cli.backups.recovery;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.output.Table;

/**
 * The table with which the restore of a cluster or of a host ends.
 */
final class RecoveryTable {

	private final Map<BackupSubject, Row> rows = new LinkedHashMap<>();

	void put(BackupSubject subject, Row row) {
		this.rows.put(subject, row);
	}

	void setHost(BackupSubject subject, String host) {
		this.rows.computeIfPresent(subject, (same, row) -> new Row(row.time(), host, row.result(), row.message()));
	}

	boolean hasFailed(BackupSubject subject) {
		Row row = this.rows.get(subject);
		return row != null && !row.result().isFine();
	}

	boolean has(StoredBackup backup, Result... results) {
		Row row = this.rows.get(backup.subject());
		return row != null && List.of(results).contains(row.result());
	}

	/** Whether the data of a backup is in the cluster, or would be after a dry run. */
	boolean hasDataOf(StoredBackup backup) {
		return has(backup, Result.RESTORED, Result.EARLIER, Result.STOPPED, Result.DATA_ONLY, Result.INCOMPLETE,
				Result.PLANNED, Result.PLANNED_DATA, Result.PLANNED_INCOMPLETE);
	}

	void print(BackupOutput output) {
		Table table = new Table("KIND", "NAME", "BACKUP", "NODE", "RESULT");
		this.rows.forEach((subject, row) -> {
			table.row(subject.kind(), subject.fullName(), row.time(), row.host(), row.result().text);
			if (!row.message().isEmpty()) {
				output.err()
					.printNow((row.result().isFine() ? "Note: " : "Error: ") + subject.fullName() + ": "
							+ row.message().strip());
			}
		});
		if (!this.rows.isEmpty()) {
			table.print(output.out());
		}
	}

	int status() {
		return this.rows.values().stream().allMatch((row) -> row.result().isFine()) ? ExitStatus.SUCCESS
				: ExitStatus.PARTIAL;
	}

	/** The time of a backup, its new host, and what has become of it. */
	record Row(String time, String host, Result result, String message) {
	}

	/** The words of the last column. */
	enum Result {

		RESTORED("restored"), EARLIER("restored earlier"), STOPPED("restored, stopped"), LEFT_OUT("left out"),
		DATA_ONLY("data only"), INCOMPLETE("incomplete"), FAILED("failed"), EXISTS("exists"),
		NOT_STARTED("not started"), NO_BACKUP("no backup"), PLANNED("would be restored"),
		PLANNED_DATA("would be data only"), PLANNED_INCOMPLETE("would be incomplete"), WOULD_FAIL("would fail"),
		ELSEWHERE("newer on another host"), STARTED("started"), PLANNED_START("would be started");

		private final String text;

		Result(String text) {
			this.text = text;
		}

		boolean isFine() {
			return List.of(RESTORED, EARLIER, STOPPED, LEFT_OUT, PLANNED, STARTED, PLANNED_START).contains(this);
		}

	}

}
