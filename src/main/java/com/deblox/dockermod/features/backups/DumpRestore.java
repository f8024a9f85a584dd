package com.deblox.dockermod.features.backups;

import java.util.List;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import tools.jackson.databind.JsonNode;

/** Loads the dumps of an unpacked backup. */
record DumpRestore(RestoreOrder order) {

	static List<SavedDump> of(JsonNode manifest) {
		List<SavedDump> dumps = manifest.path(BackupTrailer.DUMPS)
			.valueStream()
			.map((dump) -> new SavedDump(dump.path("container").asString(""), dump.path("load").asString(""),
					DockerFormat.texts(dump.path("replaces")), DockerFormat.texts(dump.path("copied")),
					dump.path("settings").asString("")))
			.toList();
		dumps.forEach((dump) -> HostRestore.checkName("container", dump.container()));
		return dumps;
	}

	static String unloaded(SavedDump dump, String reason) {
		return "The database of " + dump.container() + " is not restored. It is in a dump, and " + reason
				+ ". To load it by hand, " + DumpCommands.byHand(dump);
	}

	/**
	 * Feeds a dump to the client's command, or to that of the container's label. Returns
	 * whether the container must restart.
	 */
	boolean load(SavedDump dump, String id, DataHost host) {
		ContainerDetails container = host.client().inspect(id);
		String service = container.label(Labels.SERVICE);
		String command = this.order.choice()
			.loads()
			.getOrDefault(service, Database.commandOf(Labels.LOAD, container, host));
		String remedy = " with --load " + service + "=COMMAND";
		if (command.isEmpty()) {
			throw DataHost.refusal("The compose files give " + container.name() + " no label " + Labels.LOAD
					+ ": name the command" + remedy);
		}
		HelperCommand.Limit limit = this.order.services().properties().dumpLimit();
		try (HelperCommand pieces = this.order.unpacked().open(List.of(dump.tree()), "dump").within(limit)) {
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
		return restoreSettings(dump, container, host);
	}

	/**
	 * Gives PostgreSQL its configuration files after the load, which their rules could
	 * forbid. It reads them at its next start.
	 */
	private boolean restoreSettings(SavedDump dump, ContainerDetails container, DataHost host) {
		String folder = DatabasePaths.postgresOf(container).orElse(null);
		List<String> tree = List.of(dump.settingsTree());
		if (folder != null && this.order.unpacked().open(tree, "empty").text().isBlank()) {
			try (HelperCommand files = this.order.unpacked().open(tree, "dump")) {
				host.client().upload(container.id(), folder, files);
			}
			return true;
		}
		// MySQL reads its persisted settings at the next start, and forgets those of the
		// load
		return Database.of(container, host).isPresent();
	}

}
