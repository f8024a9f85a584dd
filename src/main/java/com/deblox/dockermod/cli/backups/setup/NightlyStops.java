package com.deblox.dockermod.cli.backups.setup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

/** Tells a setup which containers would stop each night, and which backups would fail. */
record NightlyStops(NightlyClient client, BackupOutput output) {

	void print(boolean hourly) {
		try {
			Map<String, List<String>> bySubject = new LinkedHashMap<>();
			this.client.present()
				.forEach((one) -> bySubject.put(one.kind() + " " + one.fullName(), findStopped(one).toList()));
			bySubject.values().removeIf(List::isEmpty);
			if (hourly) {
				bySubject.keySet()
					.forEach((name) -> this.output
						.say("The " + name + " has data that is saved only at night, because its copy needs a stop."));
			}
			List<String> stopped = bySubject.values().stream().flatMap(List::stream).distinct().toList();
			this.output.say(stopped.isEmpty() ? "The setup has found no container that stops for the backup."
					: "These containers stop each night while their data is saved: " + String.join(", ", stopped)
							+ ". To avoid that, set the label " + Labels.BACKUP
							+ " to live for files such as uploads, or to postgres, mariadb, mysql, redis or sqlite:PATH for a database.");
		}
		catch (CommandException ex) {
			this.output.warning("It is not known which containers stop for the backup. " + ex.getMessage());
		}
	}

	private Stream<String> findStopped(BackupSubject subject) {
		try {
			JsonNode preview = this.client.previewStops(subject);
			CliJson.texts(preview, "errors").forEach((error) -> this.output.warning(subject.fullName() + ": " + error));
			CliJson.texts(preview, "notes").forEach((note) -> this.output.warning(subject.fullName() + ": " + note));
			return preview.path("nodes").valueStream().flatMap((node) -> CliJson.texts(node, "stopped").stream());
		}
		catch (CommandException ex) {
			this.output.warning(
					subject.fullName() + " could not be saved now, and may stop at night, too. " + ex.getMessage());
			return Stream.empty();
		}
	}

}
