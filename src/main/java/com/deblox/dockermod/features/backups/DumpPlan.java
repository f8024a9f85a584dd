package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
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
import com.deblox.dockermod.features.moves.MoveSelection;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A running container whose labels ask for a dump, and the mounts that the dump replaces.
 * Unless a label names these, they are those where the image declares a volume, and the
 * volumes that no other container mounts.
 *
 * @param command prints the dump
 * @param mounts the paths of the replaced mounts in the container
 */
record DumpPlan(ContainerDetails container, String command, List<String> mounts, Dump dump) {

	/**
	 * Reads the labels of a container.
	 * @param reports the mounts of all containers of the backup
	 * @return {@code null} if the backup takes the container's files
	 */
	static @Nullable DumpPlan of(ContainerDetails container, DataHost self, MoveSelection selection,
			List<MountReport> reports, DiskSurvey survey) {
		String command = (container.hasProcess() && !container.isPaused() && !Project.isOneOff(container))
				? Dump.commandOf(Labels.DUMP, container, self) : "";
		if (command.isEmpty()) {
			return null;
		}
		String load = Dump.commandOf(Labels.LOAD, container, self);
		if (load.isEmpty()) {
			throw DataHost.refusal(container.name() + " has the label " + Labels.DUMP
					+ ", and no restore could load that dump: add the label " + Labels.LOAD);
		}
		checkEnded(container, command, self);
		List<String> paths = new ArrayList<>();
		List<String> trees = new ArrayList<>();
		for (MountPoint mount : choose(container, self, selection, survey)) {
			String source = mount.isBind() ? MovedFolder.pathOf(mount) : mount.name();
			checkAlone(container, source, reports);
			String tree = reports.stream()
				.filter((report) -> report.container().equals(container.name())
						&& report.path().equals(mount.destination()))
				.flatMap((report) -> Stream.ofNullable(report.copy()))
				.findFirst()
				.orElse(mount.isBind() ? new MovedFolder(source, false).tree() : HostVolumes.tree(source));
			paths.add(mount.destination());
			trees.add(UnixPaths.clean(tree + "/" + subpathOf(container, mount)));
		}
		return new DumpPlan(container, command, paths, new Dump(container.name(), load, trees));
	}

	private static List<MountPoint> choose(ContainerDetails container, DataHost self, MoveSelection selection,
			DiskSurvey survey) {
		List<MountPoint> written = container.mounts()
			.filter((mount) -> mount.isWritable() && (mount.isVolume() || mount.isBind()))
			.toList();
		String label = Dump.commandOf(Labels.DUMP_REPLACES, container, self);
		if (!label.isEmpty()) {
			return Stream.of(label.split(","))
				.filter((path) -> !path.equals("none"))
				.map((path) -> UnixPaths.clean(path.strip()))
				.map((path) -> written.stream()
					.filter((mount) -> mount.destination().equals(path))
					.findFirst()
					.orElseThrow(() -> DataHost.refusal("The label " + Labels.DUMP_REPLACES + " of " + container.name()
							+ " names " + BadRequests.shown(path) + ", where it has no writable mount: name one of "
							+ written.stream().map(MountPoint::destination).toList())))
				.toList();
		}
		List<String> declared = self.client()
			.findImageOf(container)
			.volumePaths()
			.stream()
			.map(UnixPaths::clean)
			.toList();
		List<MountPoint> folders = written.stream()
			.filter((mount) -> !mount.name().endsWith("_" + FileVolumes.WRITTEN) && !FileVolume.isName(mount.name()))
			.filter((mount) -> mount.isVolume() || survey.get(MovedFolder.pathOf(mount)).folder()
					|| !survey.get(MovedFolder.pathOf(mount)).exists())
			.toList();
		List<MountPoint> chosen = folders.stream()
			.filter((mount) -> UnixPaths.isIn(mount.destination(), declared) || (mount.isVolume()
					&& Stream.<ContainerView>concat(selection.containers().stream(), selection.others().stream())
						.noneMatch((other) -> !other.id().equals(container.id())
								&& other.volumes().anyMatch(mount.name()::equals))))
			.toList();
		if (chosen.isEmpty() && !folders.isEmpty()) {
			throw DataHost.refusal("The node cannot tell which mount has the database of " + container.name()
					+ ", and would copy its files while it runs: set its label " + Labels.DUMP_REPLACES + " to one of "
					+ folders.stream().map(MountPoint::destination).toList() + ", or to none");
		}
		return chosen;
	}

	/**
	 * Refuses to pile up dumps that hang. Docker cannot end an exec, and a database takes
	 * a killed process of its container for a crash.
	 */
	private static void checkEnded(ContainerDetails container, String command, DataHost self) {
		List<String> words = Dump.words(command);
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

	/** Adds the reason why the copy of a mount is empty. */
	MountReport explain(MountReport report) {
		return (report.container().equals(this.container.name()) && this.mounts.contains(report.path()))
				? new MountReport(report.dockerInstance(), report.container(), report.service(), report.path(),
						report.type(), report.source(), report.copy(), "the dump replaces it")
				: report;
	}

}
