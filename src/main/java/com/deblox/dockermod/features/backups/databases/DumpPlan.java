package com.deblox.dockermod.features.backups.databases;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MountReport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A running container whose labels ask for a dump, and the {@link DatabasePaths} that the
 * dump replaces. The backup copies all its other files.
 *
 * @param command prints the dump
 * @param settings the tree of PostgreSQL's data directory, whose configuration files no
 * dump has, or {@code null}
 */
public record DumpPlan(ContainerDetails container, String command, List<Replaced> replaced, @Nullable String settings,
		SavedDump dump) {

	/**
	 * Reads the labels of a container.
	 * @param reports the mounts of all containers of the backup
	 * @return {@code null} if the backup takes the container's files
	 */
	static @Nullable DumpPlan of(ContainerDetails container, DataHost self, List<MountReport> reports) {
		String command = Database.commandOf(Labels.DUMP, container, self);
		if (command.isEmpty()) {
			return null;
		}
		String load = Database.commandOf(Labels.LOAD, container, self);
		if (load.isEmpty()) {
			throw DataHost.refusal(container.name() + " has the label " + Labels.DUMP
					+ ", and no restore could load that dump: add the label " + Labels.LOAD);
		}
		checkEnded(container, command, self);
		String label = Database.commandOf(Labels.DUMP_REPLACES, container, self);
		DatabasePaths paths = DatabasePaths.of(container, self.client().findImageOf(container), label);
		List<Replaced> replaced = paths.all()
			.stream()
			.filter((path) -> !label.isEmpty() || hasFiles(container, path, self))
			.map((path) -> locate(container, path, reports))
			.toList();
		return new DumpPlan(container, command, replaced,
				(paths.postgres() != null) ? locate(container, paths.postgres(), reports).tree() : null,
				new SavedDump(container.name(), load, replaced.stream().map(Replaced::tree).toList(),
						(label.isEmpty() && replaced.isEmpty()) ? findCopied(container, self, reports) : List.of(),
						replaced.isEmpty() ? "" : Objects.toString(paths.postgres(), "")));
	}

	static boolean canRunIn(ContainerDetails container) {
		return container.hasProcess() && !container.isPaused() && !Project.isOneOff(container);
	}

	/**
	 * Finds the saved mounts that can have the database, as {@code --leave} names them.
	 */
	private static List<String> findCopied(ContainerDetails container, DataHost self, List<MountReport> reports) {
		Map<String, String> trees = new TreeMap<>();
		container.mounts()
			.filter((mount) -> DatabasePaths.isStorage(mount) && !FileVolume.isName(mount.name()))
			.forEach(
					(mount) -> copyOf(container, mount, reports).ifPresent((tree) -> trees.put(sourceOf(mount), tree)));
		DiskSurvey survey = trees.isEmpty() ? DiskSurvey.EMPTY
				: DiskSurvey.of(self, new DiskSurvey.Question(List.copyOf(trees.keySet()), 0));
		trees.keySet().removeIf((source) -> !DatabasePaths.canHaveDatabase(source, survey.get(source)));
		return trees.values()
			.stream()
			.map((tree) -> Objects.toString(MovedFolder.pathOfTree(tree), tree.substring(tree.indexOf('/') + 1)))
			.toList();
	}

	static Optional<String> copyOf(ContainerDetails container, MountPoint mount, List<MountReport> reports) {
		return reports.stream()
			.filter((report) -> report.container().equals(container.name())
					&& report.path().equals(mount.destination()))
			.flatMap((report) -> Stream.ofNullable(report.copy()))
			.findFirst();
	}

	/** A container can use a server's image only to dump the database of another. */
	private static boolean hasFiles(ContainerDetails container, String path, DataHost self) {
		String source = sourceOf(DatabasePaths.mountOf(container, path).orElseThrow());
		return DiskSurvey.of(self, new DiskSurvey.Question(List.of(source), 0)).get(source).hasContent();
	}

	private static String sourceOf(MountPoint mount) {
		return mount.isBind() ? MovedFolder.pathOf(mount) : mount.name();
	}

	static Replaced locate(ContainerDetails container, String path, List<MountReport> reports) {
		MountPoint mount = DatabasePaths.mountOf(container, path).orElseThrow();
		String source = sourceOf(mount);
		String rest = path.substring(mount.destination().length());
		checkAlone(container, source + rest, reports);
		String tree = copyOf(container, mount, reports)
			.orElse(mount.isBind() ? new MovedFolder(source, false).tree() : HostVolumes.tree(source));
		return new Replaced(path, mount.destination(),
				UnixPaths.clean(tree + "/" + subpathOf(container, mount) + rest));
	}

	/**
	 * Refuses to pile up dumps that hang. Docker cannot end an exec, and a database takes
	 * a killed process of its container for a crash.
	 */
	static void checkEnded(ContainerDetails container, String command, DataHost self) {
		List<String> words = DumpCommands.words(command);
		for (String id : DockerFormat.texts(container.json().path("ExecIDs"))) {
			JsonNode exec = self.client().executeIfFound("GET", DockerPath.of("exec", id, "json"));
			if (exec != null && exec.path("Running").asBoolean(false)
					&& exec.at("/ProcessConfig/entrypoint").asString("").equals(words.getFirst())
					&& DockerFormat.texts(exec.at("/ProcessConfig/arguments")).equals(words.subList(1, words.size()))) {
				throw DataHost.refusal("An earlier dump still runs in " + container.name() + ", as 'docker top "
						+ container.name() + "' shows: wait for its end, or end its session in the database");
			}
		}
	}

	/** Refuses to leave out a folder in which the backup knows of other files. */
	private static void checkAlone(ContainerDetails container, String source, List<MountReport> reports) {
		Stream
			.concat(reports.stream().map(MountReport::source),
					Stream.of(container.label(Labels.PROJECT + ".working_dir") + "/"))
			.filter((other) -> other.startsWith(source + "/"))
			.findFirst()
			.ifPresent((other) -> {
				throw DataHost.refusal("The dump of " + container.name() + " would replace all of " + source
						+ ", which has " + other + ", too: give the database a folder of its own");
			});
	}

	private static String subpathOf(ContainerDetails container, MountPoint mount) {
		return container.settings()
			.mounts()
			.stream()
			.filter((asked) -> UnixPaths.clean(asked.target()).equals(mount.destination()))
			.map(MountRequest::subpath)
			.findFirst()
			.orElse("");
	}

	/** Adds the reason why the copy of a mount is empty, or lacks a part. */
	public MountReport explain(MountReport report) {
		List<String> paths = this.replaced.stream()
			.filter((one) -> report.container().equals(this.container.name()) && one.mount().equals(report.path()))
			.map(Replaced::path)
			.toList();
		return paths.isEmpty() ? report : report.with(paths.contains(report.path()) ? "the dump replaces it"
				: "only " + String.join(", ", paths) + ", which the dump replaces", null);
	}

	/**
	 * A folder or a file that the dump replaces.
	 *
	 * @param path its path in the container
	 * @param mount the path of its mount there
	 * @param tree its path in the archive
	 */
	public record Replaced(String path, String mount, String tree) {

		Replaced resolve(String name) {
			return new Replaced(this.path + "/" + name, this.mount, this.tree + "/" + name);
		}

		/** Returns the argument with which {@code copy.sh} leaves it out. */
		public String argument() {
			return (this.path.equals(this.mount) ? "=" : "%") + this.tree;
		}

	}

}
