package com.deblox.dockermod.features.backups.restore;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.backups.databases.Database;
import com.deblox.dockermod.features.backups.databases.DatabasePaths;
import com.deblox.dockermod.features.backups.databases.DumpCommands;
import com.deblox.dockermod.features.backups.settings.BackupProperties;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.backups.unpacked.UnpackedArchive;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;

/** Loads the dumps of an unpacked backup. */
public record DumpLoader(BackupProperties properties) {

	/**
	 * Feeds a dump to the client's command, or to that of the container's label. Returns
	 * whether the container must restart.
	 */
	boolean load(RestoreRun run, SavedDump dump, String id, DataHost host) {
		ContainerDetails container = host.client().inspect(id);
		String service = container.label(Labels.SERVICE);
		String command = run.options().loads().getOrDefault(service, Database.commandOf(Labels.LOAD, container, host));
		String remedy = " with --load " + service + "=COMMAND";
		if (command.isEmpty()) {
			throw DataHost.refusal("The compose files give " + container.name() + " no label " + Labels.LOAD
					+ ": name the command" + remedy);
		}
		HelperCommand.Limit limit = this.properties.dumpLimit();
		try (HelperCommand pieces = run.unpacked().openPieces(dump.tree()).within(limit)) {
			new HelperCommand(host, id, true, DumpCommands.words(command),
					"The load of the dump into " + container.name())
				.within(limit)
				.feed(pieces, (bytes) -> {
				});
		}
		catch (EngineException ex) {
			throw (ex.errorCode() != ErrorCode.CONFLICT) ? ex
					: DataHost.refusal(ex.getMessage() + DumpCommands.overlap(dump).map("\n"::concat).orElse("")
							+ "\nIf the command is wrong, correct it" + remedy + ".");
		}
		return restoreSettings(run.unpacked(), dump, container, host);
	}

	/**
	 * Gives PostgreSQL its configuration files after the load, which their rules could
	 * forbid. It reads them at its next start.
	 */
	private static boolean restoreSettings(UnpackedArchive unpacked, SavedDump dump, ContainerDetails container,
			DataHost host) {
		String folder = DatabasePaths.postgresOf(container).orElse(null);
		if (folder != null && unpacked.hasFiles(dump.settingsTree())) {
			try (HelperCommand files = unpacked.openPieces(dump.settingsTree())) {
				host.client().upload(container.id(), folder, files);
			}
			return true;
		}
		// MySQL reads its persisted settings at the next start, and forgets those of the
		// load
		return Database.of(container, host).isPresent();
	}

}
