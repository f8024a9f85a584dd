package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.docker.BackupTrailer;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.MovedFolder;
import tools.jackson.databind.JsonNode;

/**
 * Loads the dumps of an unpacked backup. A command loads a dump only into storage that
 * this restore has created or found empty, because a restore overwrites nothing.
 *
 * @param unpacked the helper that has the backup
 * @param dumps those to load
 */
record DumpRestore(HelperContainer unpacked, List<Dump> dumps, BackupFilter.Services services) {

	static List<Dump> of(JsonNode manifest) {
		List<Dump> dumps = manifest.path(BackupTrailer.DUMPS)
			.valueStream()
			.map((dump) -> new Dump(dump.path("container").asString(""), dump.path("load").asString(""),
					DockerFormat.texts(dump.path("replaces")), DockerFormat.texts(dump.path("copied")),
					dump.path("settings").asString("")))
			.toList();
		dumps.forEach((dump) -> HostRestore.checkName("container", dump.container()));
		return dumps;
	}

	/**
	 * Chooses the dumps that a restore loads, and changes nothing.
	 * @param written the trees of the volumes and folders that it creates
	 * @param errors gets the dumps that stay unloaded
	 */
	static DumpRestore plan(HelperContainer unpacked, JsonNode manifest, ProjectRestore project,
			RestoreSelection choice, List<String> written, Consumer<String> errors) {
		List<Dump> dumps = new ArrayList<>();
		for (Dump dump : of(manifest)) {
			String reason = (project.containerOf(dump) == null || project.project() == null)
					? "the archive cannot start its container"
					: !choice.starts() ? "only --start loads it"
							: dump.replaces().stream().allMatch((tree) -> isNew(tree, written, choice)) ? null
									: "its storage is left out or shared, and can have data";
			if (reason == null) {
				dumps.add(dump.leaving(choice.leave()));
			}
			else {
				errors.accept("The database of " + dump.container() + " is not restored. It is in a dump, and " + reason
						+ ". To load it by hand, " + dump.byHand());
			}
		}
		List<String> folders = dumps.stream()
			.flatMap((dump) -> dump.replaces().stream())
			.flatMap((tree) -> Stream.ofNullable(MovedFolder.pathOfTree(tree)))
			.toList();
		if (!folders.isEmpty()) {
			project.services()
				.toolContainers()
				.survey(new DiskSurvey.Question(folders, 0))
				.entries()
				.forEach((path, there) -> {
					if (there.hasContent()) {
						throw DataHost.refusal("Nothing was restored, because " + path + " on " + unpacked.host().name()
								+ " has files, over which the dump would be loaded: move them away");
					}
				});
		}
		return new DumpRestore(unpacked, dumps, project.services());
	}

	private static boolean isNew(String tree, List<String> written, RestoreSelection choice) {
		String path = MovedFolder.pathOfTree(tree);
		return UnixPaths.isIn(tree, written) && (path == null || !UnixPaths.isIn(path, choice.leave()));
	}

	Stream<String> overlaps() {
		return this.dumps.stream().flatMap((dump) -> dump.overlap().stream());
	}

	/** Feeds a dump to the command that the container's own label names. */
	void load(Dump dump, String id, DataHost host) {
		ContainerDetails container = host.client().inspect(id);
		String command = Dump.commandOf(Labels.LOAD, container, host);
		if (command.isEmpty()) {
			throw DataHost.refusal("The compose files give " + container.name() + " no label " + Labels.LOAD);
		}
		if (this.services.restoreCheck().foldersElsewhere(container, host.name()).findAny().isPresent()) {
			throw DataHost.refusal(container.name() + " has started on " + host.name()
					+ ", where its folders can have data: name that node after the file");
		}
		HelperCommand.Limit limit = this.services.properties().dumpLimit();
		try (HelperCommand pieces = this.unpacked.open(List.of(dump.tree()), "dump").within(limit)) {
			new HelperCommand(host, id, true, Dump.words(command), "The load of the dump into " + container.name())
				.within(limit)
				.feed(pieces, (bytes) -> {
				});
		}
		restoreSettings(dump, container, host);
	}

	/**
	 * Gives PostgreSQL its configuration files after the load, which their rules could
	 * forbid. It reads them when the deploy of the whole project starts it again.
	 */
	private void restoreSettings(Dump dump, ContainerDetails container, DataHost host) {
		String folder = DatabasePaths.postgresOf(container).orElse(null);
		List<String> tree = List.of(dump.settingsTree());
		if (folder != null && this.unpacked.open(tree, "empty").text().isBlank()) {
			try (HelperCommand files = this.unpacked.open(tree, "dump")) {
				host.client().upload(container.id(), folder, files);
			}
			host.client().stop(container);
		}
		else if (Database.of(container, host).isPresent()) {
			// MySQL reads its persisted settings at the next start, and forgets those of
			// the load
			host.client().stop(container);
		}
	}

}
