package com.deblox.dockermod.cli.containers;

import java.util.List;

import com.deblox.dockermod.base.docker.BackupTrailer;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.DryRun;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod restore --dry-run}: reads the archive here, and shows what a node
 * would create from it.
 */
record RestorePreview(DockerModCommand command, boolean withFolders, boolean starts, @Nullable String copy,
		List<String> leave) {

	/**
	 * Checks a backup against the cluster.
	 * @param node the node for the volumes, or {@code null} for the one that answers
	 */
	void print(JsonNode manifest, @Nullable String node) {
		DryRun dryRun = new DryRun(this.command);
		dryRun.checkAdministration("restore a backup");
		JsonNode state = dryRun.node((node != null) ? node
				: text(this.command.node().get(DockerPath.of("cluster", "me")), "dockerInstance"));
		DryRun.checkUp(state, "it cannot restore anything");
		if (this.copy != null && manifest.has("project")) {
			dryRun.say(text(state, "dockerInstance") + " would start a copy of "
					+ text(manifest.path("project"), "name") + " as " + this.copy
					+ " if it can be kept apart from the original, which only the restore checks.");
			return;
		}
		List<String> left = this.leave.stream().map(UnixPaths::clean).toList();
		for (String value : left) {
			if (!BackupTrailer.matches(manifest, value)) {
				throw new CommandException(ExitStatus.FAILED,
						"--leave " + value + " matches nothing in the archive: correct it, or remove it");
			}
		}
		List<String> volumes = manifest.path("volumes")
			.valueStream()
			.map((volume) -> text(volume, "Name"))
			.filter((name) -> !this.leave.contains(name))
			.toList();
		checkFree(volumes);
		if (this.starts && !manifest.has("project")) {
			throw new CommandException(ExitStatus.FAILED,
					"The archive names no compose files: restore it with --folders in place of --start, and run 'docker compose up -d'");
		}
		BackupInput.errorsOf(manifest)
			.forEach((error) -> this.command.err().printNow("Warning: The backup had this error: " + error));
		String target = text(state, "dockerInstance");
		dryRun.say(target + (volumes.isEmpty() ? " would get no volume."
				: " would get these volumes: " + String.join(", ", volumes)));
		List<String> folders = CliJson.texts(manifest, "folders")
			.stream()
			.filter((path) -> !UnixPaths.isIn(path, left))
			.toList();
		if (!folders.isEmpty()) {
			dryRun.say((this.withFolders
					? target + " would get these folders if no file there differs, which only the restore checks: "
					: "Without --folders, these folders would not be restored: ") + String.join(", ", folders));
		}
		manifest.path(BackupTrailer.DUMPS)
			.forEach((dump) -> dryRun.say((this.starts ? target + " would load the dump of "
					: "Without --start, no command would load the dump of ") + text(dump, "container") + "."));
		if (this.starts) {
			dryRun.say(target + " would start the project " + text(manifest.path("project"), "name")
					+ " from these files: " + String.join(", ", manifest.at("/project/files").propertyNames()));
		}
	}

	private void checkFree(List<String> volumes) {
		for (JsonNode existing : this.command.node().get(DockerPath.of("volumes")).path("Volumes")) {
			// a name that several hosts have can be listed as node/name
			String name = text(existing, "Name").replaceFirst(".*/", "");
			if (volumes.contains(name)) {
				throw new CommandException(ExitStatus.FAILED, "The volume " + name
						+ " exists, and a restore replaces nothing: remove it, or leave it out (--leave " + name + ")");
			}
		}
	}

}
