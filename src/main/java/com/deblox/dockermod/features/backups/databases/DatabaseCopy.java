package com.deblox.dockermod.features.backups.databases;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MountReport;

/**
 * A physical copy of a running {@link Database}. The archive has it in the place of the
 * open files, so a restore needs no load.
 *
 * @param place a server's data directory, or one of SQLite's files
 * @param open what the copy replaces: that place, with the folder of PostgreSQL's log if
 * that is elsewhere, or only some files in the folder of Redis
 */
public record DatabaseCopy(ContainerDetails container, Database database, DumpPlan.Replaced place,
		List<DumpPlan.Replaced> open) {

	/**
	 * Plans the copies of a container.
	 * @param files the names in the data directory that a copy replaces, or none for all
	 * @param left the paths of the host that the backup leaves out
	 */
	static List<DatabaseCopy> of(ContainerDetails container, Database database, List<String> files, DataHost self,
			List<MountReport> reports, List<String> left) {
		if (database.kind() != Database.Kind.SQLITE) {
			DumpPlan.checkEnded(container, commandOf(database, container), self);
		}
		List<DumpPlan.Replaced> log = locate(container, DatabasePaths.variable(container.config(), DatabasePaths.WAL)
			.filter((path) -> database.kind() == Database.Kind.POSTGRES), reports).toList();
		return locateSaved(container, database, reports, left).stream()
			.map((place) -> new DatabaseCopy(container, database, place,
					files.isEmpty() ? Stream.concat(Stream.of(place), log.stream()).toList()
							: files.stream().map(place::resolve).toList()))
			.toList();
	}

	/** Finds the paths of a database that the backup has. */
	static List<DumpPlan.Replaced> locateSaved(ContainerDetails container, Database database, List<MountReport> reports,
			List<String> left) {
		return locate(container, database.paths().stream(), reports)
			.filter((place) -> !UnixPaths.isIn(Objects.toString(MovedFolder.pathOfTree(place.tree()), ""), left))
			.toList();
	}

	private static String commandOf(Database database, ContainerDetails container) {
		return "memory_limit=" + container.hostConfig().path("Memory").asLong(0) + "\n" + database.saveCommand();
	}

	private static Stream<DumpPlan.Replaced> locate(ContainerDetails container, Stream<String> paths,
			List<MountReport> reports) {
		return paths
			.filter((path) -> DatabasePaths.mountOf(container, path)
				.flatMap((mount) -> DumpPlan.copyOf(container, mount, reports))
				.isPresent())
			.map((path) -> DumpPlan.locate(container, path, reports));
	}

	public Stream<DumpPlan.Replaced> replaced() {
		return this.open.stream();
	}

	public MountReport explain(MountReport report) {
		return (report.container().equals(this.container.name()) && report.path().equals(this.place.mount()))
				? report.with(null, this.database.kind().word()) : report;
	}

	/**
	 * Tells copies apart. Several servers of Redis can keep their files in one folder.
	 */
	public String source() {
		return this.place.tree() + (this.database.isRedis() ? " " + this.container.id() : "");
	}

	public String title() {
		return "The copy of the database of " + this.container.name();
	}

	/**
	 * Starts the command that prints the copy as a tar archive.
	 * @param helper the helper of the backup
	 * @param mounts the mounts of that helper
	 */
	public HelperCommand start(HelperContainer helper, String work, List<HelperContainer.Mount> mounts) {
		List<String> tree = List.of(this.place.tree());
		helper.open(tree, "direct").text();
		if (this.database.kind() != Database.Kind.SQLITE) {
			return new HelperCommand(helper.host(), this.container.id(), false,
					DumpCommands.words(commandOf(this.database, this.container)), title(),
					this.database.variablesFor(this.container));
		}
		// Few images have sqlite3. Even a reader writes to the index of the journal.
		HelperContainer.Mount mount = mounts.stream()
			.filter((one) -> UnixPaths.isIn(this.place.tree(), List.of(one.tree())))
			.findFirst()
			.orElseThrow();
		HelperContainer.of(helper.host(), work, "sqlite").close();
		return HelperContainer
			.startConfined(helper.host(), work, "sqlite", new HelperContainer.Mount(mount.source(), mount.tree(), true))
			.open(tree, "sqlite");
	}

}
