package com.deblox.dockermod.cli.backups.runs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.backups.archives.BackupContents;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Chooses what one hourly run saves, and remembers what it has left out. */
final class HourlyChoice {

	private final NightlyClient client;

	private final boolean isLive;

	private final BackupOutput output;

	private final List<BackupSubject> left = new ArrayList<>();

	private final List<String> missed = new ArrayList<>();

	private final Map<BackupSubject, List<String>> deferred = new HashMap<>();

	HourlyChoice(NightlyClient client, boolean isLive, BackupOutput output) {
		this.client = client;
		this.isLive = isLive;
		this.output = output;
	}

	/**
	 * Decides just before a subject's backup.
	 * @param list the cluster's subjects, with the busy ones
	 * @param before the snapshots of earlier runs, the oldest first
	 */
	boolean takes(BackupSubject subject, JsonNode list, List<StoredBackup> before) {
		if (this.client.awaited().contains(subject)) {
			// a new, empty project of that name must not become its latest backup
			return miss(subject, "waits for its restore");
		}
		if (BackupSubject.allOf(list.path("changing")).contains(subject)) {
			return miss(subject, "is busy, and waits for the next hour");
		}
		JsonNode preview;
		try {
			preview = this.isLive ? MissingNode.getInstance() : previewStops(subject);
		}
		catch (CommandException ex) {
			return miss(subject, "cannot be saved now (" + ex.getMessage() + ")");
		}
		CliJson.texts(preview, "notes").forEach((note) -> this.output.warning(subject.fullName() + ": " + note));
		boolean needsStop = preview.path("nodes").valueStream().anyMatch((node) -> node.path("stops").asBoolean(false));
		if (needsStop && !defers(subject, preview.path("split"))) {
			return false;
		}
		// the time of a complete backup says nothing about that of a part
		boolean isSlow = !needsStop && before.reversed()
			.stream()
			.filter((one) -> one.subject().equals(subject) && one.isComplete())
			.limit(1)
			.anyMatch((one) -> one.duration().compareTo(Repository.HOURLY_LIMIT) > 0);
		return !isSlow || miss(subject, "is saved only at night, because its last backup took more than "
				+ Repository.HOURLY_LIMIT.toMinutes() + " minutes");
	}

	private JsonNode previewStops(BackupSubject subject) {
		try {
			return this.client.previewStops(subject);
		}
		catch (CommandException ex) {
			// the refusal can concern only the stop
			return DryRun.preview(this.client.node(),
					DockerPath.of("cluster", "backups", "preview").with("empty", true), subject.toOrder());
		}
	}

	/** Decides on a subject that needs a stop. A node of the release sends no split. */
	private boolean defers(BackupSubject subject, JsonNode split) {
		List<String> sources = CliJson.texts(split, "deferred");
		String reason = " is saved only at night, because its copy needs a stop (see the label " + Labels.BACKUP + ").";
		if (!subject.isProject() || sources.isEmpty() || !split.path("hasRest").asBoolean(false)) {
			this.left.add(subject);
			this.output.say(subject.fullName() + reason);
			return false;
		}
		String obstacle = CliJson.text(split, "obstacle");
		if (!obstacle.isEmpty()) {
			return miss(subject, "is saved only at night, because " + obstacle + ": set the label " + Labels.BACKUP
					+ " on the services that write to " + String.join(", ", sources));
		}
		this.deferred.put(subject, sources);
		this.output.say("Of " + subject.fullName() + ", the data of " + String.join(", ", sources) + reason);
		return true;
	}

	/** Returns the volumes and paths that the backup of a chosen subject leaves out. */
	List<String> deferred(BackupSubject subject) {
		return this.deferred.getOrDefault(subject, List.of());
	}

	private boolean miss(BackupSubject subject, String reason) {
		this.left.add(subject);
		this.output.warning(subject.fullName() + " " + reason + ".");
		if (subject.owner().isEmpty()) {
			this.missed.add(subject.fullName() + " " + reason);
		}
		return false;
	}

	/** Returns why the hour lacks subjects of the administrators that need no stop. */
	List<String> missed() {
		return this.missed;
	}

	/**
	 * Returns what a restore of the cluster must take from earlier runs. A volume in the
	 * archive of another subject has none of its own.
	 */
	Stream<BackupSubject> left(List<StoredBackup> before) {
		return this.left.stream()
			.filter((subject) -> !subject.kind().equals("volume") || before.reversed()
				.stream()
				.filter((one) -> one.isComplete() && one.subject().from().equals(subject.from())
						&& new BackupContents(one).volumes().contains(subject.name()))
				.limit(1)
				.allMatch((one) -> one.subject().equals(subject) || !this.left.contains(one.subject())));
	}

}
