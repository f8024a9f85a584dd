package com.deblox.dockermod.features.backups.save;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.features.backups.databases.BackupLabels;
import com.deblox.dockermod.features.backups.databases.DatabaseCopy;
import com.deblox.dockermod.features.backups.databases.DatabasePlans;
import com.deblox.dockermod.features.backups.databases.DumpPlan;
import com.deblox.dockermod.features.backups.databases.Fallbacks;
import com.deblox.dockermod.features.backups.databases.ForeignDatabases;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.Projects;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.RemapCheck;
import com.deblox.dockermod.features.moves.FolderSelector;
import com.deblox.dockermod.features.moves.MountReport;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MoveSelection;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import org.jspecify.annotations.Nullable;

/**
 * The data that one host adds to a backup.
 * <p>
 * If the containers only read a folder, the backup takes it from just one host. If they
 * mount a symbolic link inside a folder, it takes both the link and its target.
 *
 * @param choice the selector that has chosen the folders
 * @param survey the disk state of the folders
 * @param errors the data that the backup cannot have
 * @param reports each mount of each container
 * @param dumps the containers that print their data, and keep running
 * @param copies the databases whose files are copied while they run
 * @param unsaved the ids of the containers that keep running even without a dump or a
 * copy, such as those whose labels the backup cannot follow
 * @param notes why some databases cannot be saved while they run
 */
public record BackupPlan(MoveSelection selection, List<MovedFolder> folders, FolderSelector choice, DiskSurvey survey,
		List<String> errors, List<MountReport> reports, List<DumpPlan> dumps, List<DatabaseCopy> copies,
		List<String> unsaved, List<String> notes) {

	static BackupPlan of(DataHost self, MoveOrder order, Projects projects, ProjectCatalog files,
			ProjectDirectory directory, Fallbacks fallbacks, List<String> repository) {
		List<String> errors = new ArrayList<>();
		MoveSelection all = MoveSelection.ofBackup(self, order).checkFound(self, directory);
		Map<String, String> foreign = new HashMap<>(new ForeignDatabases(all, self).find());
		// a copy would grow with each backup, and its restore would take the later ones
		// away
		repository.forEach((path) -> foreign.put(path, "it belongs to the repository of the backups"));
		LeftMounts left = LeftMounts.of(all, self.name(), (one) -> BackupLabels.read(Labels.BACKUP_LEAVE, one, self),
				foreign, errors::add);
		MoveSelection selection = left.rest();
		FolderSelector choice = FolderSelector.ofBackup(selection, projects.appliedLayout(order.name(), self.name()));
		choice.keep(() -> files.pathsOf(order.name()));
		DiskSurvey survey = choice.survey(self, List.of(), 0);
		List<MovedFolder> folders = choice.choose(survey, DiskSurvey.EMPTY, null);
		RemapCheck.of(self).checkBackup(selection.containers(), folders);
		errors.addAll(choice.missing());
		List<MountReport> reports = MountReport.list(self.name(), selection,
				volumes(selection)
					.collect(Collectors.toMap(DockerObject::name, (volume) -> HostVolumes.tree(nameInArchive(volume)))),
				choice, errors::add);
		DatabasePlans databases = new DatabasePlans(self, reports, choice.left(), fallbacks);
		all.containers().stream().sorted(Comparator.comparing(DockerObject::name)).forEach(databases::add);
		databases.refused().forEach((one, reason) -> errors.add(describeUnsaved(one, reason)));
		List<DumpPlan> dumps = databases.dumps();
		List<DatabaseCopy> copies = databases.copies();
		List<MountReport> explained = new ArrayList<>(reports);
		dumps.forEach((dump) -> explained.replaceAll(dump::explain));
		copies.forEach((copy) -> explained.replaceAll(copy::explain));
		explained.addAll(left.reports());
		return new BackupPlan(selection, folders, choice, survey, errors, explained, dumps, copies, databases.running(),
				databases.notes());
	}

	private static String describeUnsaved(ContainerDetails database, String reason) {
		return reason + ". The archive has only the open files of " + database.name() + ", which may be unusable.";
	}

	/**
	 * Returns the plan that copies the open files of some databases after all.
	 * @param failures why each dump or copy has failed, by its container
	 */
	BackupPlan after(Map<ContainerDetails, String> failures) {
		List<String> all = new ArrayList<>(this.errors);
		failures.forEach((container, reason) -> all.add(describeUnsaved(container, reason)));
		return new BackupPlan(this.selection, this.folders, this.choice, this.survey, all, this.reports,
				this.dumps.stream().filter((one) -> !failures.containsKey(one.container())).toList(),
				this.copies.stream().filter((one) -> !failures.containsKey(one.container())).toList(), this.unsaved,
				this.notes);
	}

	static EngineException isEmpty(String subject, List<String> errors) {
		return DataHost.refusal((subject + " has no volume and no folder of its host, so a backup would be empty. "
				+ String.join(" ", errors))
			.strip()
			.replaceFirst("\\.$", ""));
	}

	/** Returns the folders of the archive whose content comes from a running database. */
	private List<String> replaced() {
		return openFiles().map(DumpPlan.Replaced::tree).toList();
	}

	private Stream<DumpPlan.Replaced> openFiles() {
		return Stream.concat(this.dumps.stream().flatMap((one) -> one.replaced().stream()),
				this.copies.stream().flatMap(DatabaseCopy::replaced));
	}

	private Stream<VolumeDetails> volumes() {
		return volumes(this.selection);
	}

	/** Returns the volumes to save, without those that stand for a tmpfs or a folder. */
	private static Stream<VolumeDetails> volumes(MoveSelection selection) {
		return selection.volumes()
			.stream()
			.filter((volume) -> !selection.order().leave().contains(volume.name()))
			.filter((volume) -> HostVolumes.hasOwnData(volume)
					|| (VolumeStorage.of(volume.json()).kind() != VolumeStorage.Kind.HOST
							&& !HostVolumes.isFolder(volume)));
	}

	private static String nameInArchive(VolumeDetails volume) {
		return HostVolumes.hasOwnData(volume) ? volume.name() : SavedVolume.nameOfCopy(volume.name());
	}

	public List<HelperContainer.Mount> mounts() {
		return Stream
			.concat(volumes().map((volume) -> new HelperContainer.Mount(volume.name(),
					HostVolumes.tree(nameInArchive(volume)), false)), this.folders.stream().map(MovedFolder::atSource))
			.toList();
	}

	/**
	 * Returns the trees for {@code copy.sh}, and the paths that it excludes.
	 */
	List<String> arguments() {
		// the archive of a project gets each snapshot once, as blobs
		List<String> copies = this.selection.isProject() ? List.of(FileVolume.SECRETS, FileVolume.SNAPSHOTS)
				: List.of(FileVolume.SECRETS);
		return MovedFolder.without(
				Stream
					.concat(Stream.concat(mounts().stream().map(HelperContainer.Mount::tree),
							openFiles().map(DumpPlan.Replaced::argument)),
							volumes().filter(HostVolumes::hasProjectFiles)
								.flatMap((volume) -> copies.stream()
									.map((folder) -> "-" + HostVolumes.tree(nameInArchive(volume)) + "/" + folder)))
					.toList(),
				this.choice.left());
	}

	DataWriters writers(DataHost self) {
		List<String> paths = this.folders.stream().map(MovedFolder::path).toList();
		List<String> volumes = new ArrayList<>(volumes().map(DockerObject::name).toList());
		this.selection.volumes()
			.stream()
			.filter((volume) -> HostVolumes.isFolder(volume)
					&& UnixPaths.isIn(UnixPaths.clean(VolumeStorage.of(volume.json()).folder()), paths)
					&& !UnixPaths.isIn(UnixPaths.clean(VolumeStorage.of(volume.json()).folder()), this.choice.left()))
			.forEach((volume) -> volumes.add(volume.name()));
		volumes.removeIf((name) -> replaced().contains(HostVolumes.tree(name)));
		Stream<String> emptied = replaced().stream().flatMap((tree) -> Stream.ofNullable(MovedFolder.pathOfTree(tree)));
		return new DataWriters(self, volumes, paths, Stream.concat(this.choice.left().stream(), emptied).toList(),
				Stream
					.concat(this.unsaved.stream(),
							Stream
								.concat(this.dumps.stream().map(DumpPlan::container),
										this.copies.stream().map(DatabaseCopy::container))
								.map(ContainerDetails::id))
					.toList());
	}

	List<ContainerDetails> toStop(DataHost self, BackupMode mode) {
		return writers(self).toStop(mode, new Project(this.selection.containers()));
	}

	/** Returns this plan with the errors that it has if only some containers stop. */
	BackupPlan stopping(List<ContainerDetails> toStop, DataHost self) {
		return new BackupPlan(this.selection, this.folders, this.choice, this.survey,
				Stream.concat(this.errors.stream(), writers(self).findOpenDatabases(replaced(), toStop).stream())
					.toList(),
				this.reports, this.dumps, this.copies, this.unsaved, this.notes);
	}

	/** Returns what a backup holds: the subject's project, and what it stops. */
	List<HoldScope> scopes(HoldScopes scopes, List<ContainerDetails> toStop) {
		Stream<HoldScope> subject = this.selection.containers().isEmpty()
				? volumes().flatMap((volume) -> scopes.of(scopes.homes().nodes().self(), volume))
				: scopes.of(this.selection.containers()).stream();
		return Stream.concat(subject.filter((one) -> one.type() == HoldScope.Type.PROJECT), scopes.of(toStop).stream())
			.distinct()
			.toList();
	}

	public BackupManifest manifest(NodeName node) {
		MoveOrder order = this.selection.order();
		BackupManifest manifest = BackupManifest.ofPart(order.kind(), order.name(), node.value(), Instant.now());
		volumes().forEach((volume) -> {
			if (HostVolumes.hasOwnData(volume)) {
				manifest.addVolume(volume.name(), volume.labels());
			}
			else {
				manifest.addCopyOf(volume.name());
			}
		});
		List<String> paths = this.folders.stream().map(MovedFolder::path).toList();
		manifest.addFolders(paths);
		paths.stream().filter(this.choice::isWritten).forEach(manifest::addWrittenFolder);
		this.dumps.forEach((one) -> manifest.addDump(one.dump()));
		externalVolumes().forEach(manifest::addExternalVolume);
		ports().forEach(manifest::addPort);
		manifest.setErrors(this.errors);
		return manifest;
	}

	private Stream<String> externalVolumes() {
		return this.selection.volumes()
			.stream()
			.filter((volume) -> this.selection.isProject()
					&& !volume.label(Labels.PROJECT).equals(this.selection.order().name()))
			.map(DockerObject::name)
			.filter((name) -> !DockerFormat.isId(name) && !FileVolume.isName(name))
			.filter((name) -> this.reports.stream()
				.anyMatch((mount) -> mount.source().equals(name) && !mount.service().isEmpty()));
	}

	private Stream<String> ports() {
		return this.selection.containers()
			.stream()
			.filter(ContainerDetails::isRunningOrRestarting)
			.flatMap((one) -> one.settings().portBindings().propertyStream())
			.flatMap((port) -> port.getValue()
				.findValuesAsString("HostPort")
				.stream()
				.filter((number) -> number.matches("[1-9]\\d*"))
				.map((number) -> number + port.getKey().replaceFirst("^\\d+", "")))
			.distinct();
	}

	Summary summary(DataHost self, Predicate<String> isShared, BackupImages images, ProjectCatalog projects,
			List<ContainerDetails> toStop, List<HoldScope> holds) {
		SavedProject project = this.selection.isProject()
				? projects.filesOf(this.selection.order().name(), this.selection.owner()) : null;
		Map<String, String> sources = new TreeMap<>();
		volumes().forEach((volume) -> sources.put(volume.name(), HostVolumes.hasProjectFiles(volume) ? Summary.READ_ONLY
				: HostVolumes.isShared(volume) ? VolumeStorage.of(volume.json()).toString() : self.name().value()));
		this.folders.stream()
			.map(MovedFolder::path)
			.forEach((path) -> sources.put(path, !this.choice.isWritten(path) ? Summary.READ_ONLY
					: isShared.test(path) ? "shared" : this.survey.get(path).identity()));
		this.dumps.forEach((one) -> sources.put(one.dump().tree(), self.name().value()));
		return new Summary(sources, !this.selection.containers().isEmpty(), !toStop.isEmpty(), this.errors,
				toStop.stream().map(DockerObject::name).toList(), this.reports, this.choice.staying(),
				this.choice.unmatched(self, this.selection)
					.stream()
					.filter((left) -> this.reports.stream()
						.noneMatch((report) -> UnixPaths.isIn(report.source(), List.of(left))))
					.toList(),
				images.describe(this.selection.containers()),
				(project != null) ? project.without(this.selection.order().leave()) : null, holds, this.notes,
				HourlySplit.of(writers(self).writtenBy(toStop), this.reports, changingTrees(),
						this.dumps.stream().map(DumpPlan::dump).toList()));
	}

	/** Returns the trees with data, as opposed to the files of a deploy. */
	private List<String> changingTrees() {
		return Stream.concat(
				volumes().filter((volume) -> !FileVolume.isName(volume.name()))
					.map((volume) -> HostVolumes.tree(nameInArchive(volume))),
				this.reports.stream()
					.flatMap((report) -> Stream.ofNullable(report.copy()))
					.filter((tree) -> Stream.ofNullable(MovedFolder.pathOfTree(tree)).anyMatch(this.choice::isWritten)))
			.toList();
	}

	/**
	 * The plan as another node needs it. Its JSON is the format between nodes.
	 *
	 * @param sources a key for each volume name and folder path. If two hosts report the
	 * same key, the backup needs only one of their copies
	 * @param hasContainers whether the host has containers of the subject
	 * @param stops whether the backup stops containers
	 * @param errors the data that the backup cannot have
	 * @param stopped the names of the containers that it stops
	 * @param mounts each mount of each container
	 * @param staying why each of some paths is not saved
	 * @param unmatched the values of {@code leave} that match nothing on this host
	 * @param containers its containers
	 * @param project its compose files, if this node knows any
	 * @param holds what the backup holds on this host
	 * @param notes why some databases cannot be saved while they run. An older node sends
	 * none
	 * @param split {@code null} if an older node has made the plan
	 */
	public record Summary(Map<String, String> sources, boolean hasContainers, boolean stops, List<String> errors,
			List<String> stopped, List<MountReport> mounts, Map<String, String> staying, List<String> unmatched,
			List<SavedContainer> containers, @Nullable SavedProject project, List<HoldScope> holds,
			@Nullable List<String> notes, @Nullable HourlySplit split) {

		/**
		 * The key of a folder that the containers only read, so any host's copy will do.
		 */
		static final String READ_ONLY = "read-only";

	}

}
