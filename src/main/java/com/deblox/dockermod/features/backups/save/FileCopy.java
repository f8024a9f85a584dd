package com.deblox.dockermod.features.backups.save;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.docker.FileIdentity;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the volumes and folders of a host, and judges the files that have changed
 * meanwhile.
 */
record FileCopy(HelperContainer helper, DataWriters writers, BackupMode mode, Downtime downtime) {

	HostBackup.Copy start(BackupPlan plan, BackupManifest manifest, @Nullable String output) {
		this.downtime.begin();
		List<ContainerDetails> before = this.writers.find();
		return new HostBackup.Copy(this.helper.open(plan.arguments(), "backup", manifest.json().toPrettyString(),
				Objects.requireNonNullElse(FileIdentity.check(output), "")), () -> check(plan, before));
	}

	private PartResult check(BackupPlan plan, List<ContainerDetails> before) {
		List<String> errors = new ArrayList<>(ask("faults", List.of()));
		if (this.mode != BackupMode.LIVE) {
			for (ContainerDetails writer : this.writers.findActiveSince(before)) {
				String remedy = remedyFor(writer);
				ask("changed_in", this.writers.treesOf(writer, plan.reports())).forEach((files) -> errors
					.add(writer.name() + " ran while these files changed, so their copies may be unusable: " + files
							+ ". " + remedy + ", or set the label " + Labels.BACKUP + "=" + Labels.BACKUP_LIVE
							+ " if it keeps no database there."));
			}
		}
		List<String> notes = new ArrayList<>(plan.notes());
		notes.addAll(ask("changes", List.of()));
		this.downtime.describeLimit().ifPresent(notes::add);
		return new PartResult(errors, notes, List.of());
	}

	private String remedyFor(ContainerDetails writer) {
		if (!this.downtime.includes(writer)) {
			return "Repeat the backup after its end";
		}
		if (this.downtime.describeLimit().isEmpty()) {
			throw DataHost.refusal("Somebody started " + writer.name()
					+ " during the backup, so the copy may not open: repeat the backup");
		}
		return "Use a faster storage, raise dockermod.backups.stop-time";
	}

	private List<String> ask(String command, List<String> trees) {
		String text = this.helper.open(trees, command).text();
		return text.isEmpty() ? List.of() : List.of(text);
	}

}
