package com.deblox.dockermod.cli.backups.runs;

import java.time.Clock;
import java.util.List;

import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.repository.Expiry;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;

/** Gives up the oldest hourly backups when the disk of the repository gets full. */
record SpareHours(Repository repository, BackupOutput output, Clock clock) {

	private static final int MOST_ROUNDS = 20;

	/** Nothing tells what a backup would free, so each round removes the older half. */
	void makeRoom() {
		for (int round = 0; round < MOST_ROUNDS && this.repository.disks().areTight(); round++) {
			List<StoredBackup> spare = find();
			if (!giveUp(spare.subList(0, Math.ceilDiv(spare.size(), 2)))) {
				return;
			}
		}
	}

	/** Returns whether there were any. */
	boolean giveUpAll() {
		return giveUp(find());
	}

	private List<StoredBackup> find() {
		return Expiry.spareHours(this.repository.backups(), this.clock.instant());
	}

	private boolean giveUp(List<StoredBackup> oldest) {
		if (oldest.isEmpty()) {
			return false;
		}
		this.output.warning("The disk of " + this.repository + " is nearly full, so the hourly backups up to "
				+ oldest.getLast().shownTime() + " are removed, except for the last one of each project.");
		this.repository.forget(oldest.stream());
		this.repository.prune();
		return true;
	}

}
