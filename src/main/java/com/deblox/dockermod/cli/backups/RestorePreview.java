package com.deblox.dockermod.cli.backups;

import java.util.List;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The dry run of a restore for an older node, which cannot make one itself. It compares
 * only the manifest with the cluster's volumes.
 */
record RestorePreview(Invocation command, boolean withFolders, boolean starts, @Nullable String copy,
		List<String> leave) {

	/**
	 * Answers as a newer node would.
	 * @param node the node for the volumes, or {@code null} for the one that answers
	 */
	JsonNode of(BackupManifest manifest, @Nullable String node) {
		DryRun dryRun = new DryRun(this.command);
		dryRun.checkAdministration("restore a backup");
		JsonNode state = dryRun.node((node != null) ? node
				: CliJson.text(this.command.node().get(DockerPath.of("cluster", "me")), "dockerInstance"));
		DryRun.checkUp(state, "it cannot restore anything");
		if (this.starts && !manifest.hasProject()) {
			throw new CommandException(ExitStatus.FAILED,
					"The archive names no compose files: restore it with --folders in place of --start, and run 'docker compose up -d'");
		}
		String target = CliJson.text(state, "dockerInstance");
		ObjectNode result = JsonNodeFactory.instance.objectNode().put("dockerInstance", target).put("started", false);
		result.putArray("folders");
		ArrayNode warnings = result.putArray("warnings")
			.add("A node has an older version of DockerMod, so only the restore itself checks the files, secrets and services.");
		BackupInput.errorsOf(manifest).forEach((error) -> warnings.add("The backup had this error: " + error));
		if (this.copy == null) {
			addData(manifest, result, warnings);
		}
		return result;
	}

	private void addData(BackupManifest manifest, ObjectNode result, ArrayNode warnings) {
		List<String> left = this.leave.stream().map(UnixPaths::clean).toList();
		for (String value : left) {
			if (!manifest.matches(value)) {
				throw new CommandException(ExitStatus.FAILED,
						"--leave " + value + " matches nothing in the archive: correct it, or remove it");
			}
		}
		List<String> volumes = manifest.volumes()
			.stream()
			.map(SavedVolume::name)
			.filter((name) -> !left.contains(name))
			.toList();
		checkFree(volumes);
		volumes.forEach(result.putArray("volumes")::add);
		manifest.folders()
			.stream()
			.filter((path) -> !UnixPaths.isIn(path, left))
			.forEach(this.withFolders ? result.putArray("folders")::add
					: (path) -> warnings.add("Without --folders, " + path + " would not be restored."));
		manifest.dumps()
			.stream()
			.map(SavedDump::container)
			.forEach(this.starts ? result.putArray("loaded")::add
					: (name) -> warnings.add("Without --start, " + name + " would not load its dump."));
	}

	private void checkFree(List<String> volumes) {
		for (String name : new ClusterObjects(this.command.node()).volumes()) {
			if (volumes.contains(name)) {
				throw new CommandException(ExitStatus.FAILED,
						"The volume " + name + " exists: remove it, or leave it out (--leave " + name + ")");
			}
		}
	}

}
