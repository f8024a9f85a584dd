package com.deblox.dockermod.features.deploys.files;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.history.FormerFiles;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.EditScript;
import com.deblox.dockermod.features.projectfiles.FailedChange;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.projectfiles.FolderChange;
import com.deblox.dockermod.features.projectfiles.FolderUse;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectFolders;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.ProjectTree;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;

/**
 * Saves the files of a deploy, and gives the former ones back after a failure.
 */
public record DeployedFiles(ProjectFiles files, ProjectStore store, FileVolumes volumes, ProjectContainers containers,
		DeployHistory history, Snapshots snapshots, ProjectFolders folders) {

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	/** Reads what {@link #save} would replace, for the journal. */
	public FormerFiles describe(DeployPlan plan, RequestContext context) {
		if (plan.request().origin() == Origin.BACKUP) {
			return new FormerFiles(false, this.store.find(plan.project()), Map.of());
		}
		FolderChange change = plan.request().change(plan.model());
		boolean writes = plan.request().savesInFolder() && this.files.isHome(plan.project());
		boolean isApply = change.origin().isApply();
		if (writes && isApply) {
			List<String> mounted = plan.goal()
				.files()
				.keySet()
				.stream()
				.filter(change.use().texts()::contains)
				.toList();
			change = change.withHost(this.files.readOnHost(plan.layout().folder(), mounted, context));
		}
		return new FormerFiles(isApply, isApply ? null : this.store.find(plan.project()),
				writes ? change.replacedTexts() : Map.of());
	}

	/** Returns a name for the kept copies that no other deploy has. */
	private static String nameOf(Deploy deploy) {
		return TIME.format(Instant.ofEpochMilli(deploy.began())) + "-"
				+ Sha256.hex(Objects.requireNonNull(deploy.journal()).id()).substring(0, 8);
	}

	public void save(DeployPlan plan, Deploy deploy, RequestContext context, Consumer<String> output) {
		String copies = nameOf(deploy);
		ComposeModel model = plan.model();
		FolderChange change = plan.request().change(plan.model());
		secure(plan, output);
		if (plan.request().savesInFolder()) {
			this.folders.swap(plan.project(), change, plan.findings(), copies).forEach(output);
		}
		this.volumes.fill(plan.project(),
				model.files()
					.stream()
					.filter((file) -> file.isPortable() || this.files.isHome(plan.project()))
					.toList(),
				context);
		this.files
			.save(plan.project(), plan.layout(), draftOf(plan, context), mounted(plan, context), change, copies,
					context)
			.forEach(output);
	}

	/**
	 * Gives the snapshots of a run their second copy. An apply in a folder of the host
	 * does not use them.
	 */
	private void secure(DeployPlan plan, Consumer<String> output) {
		List<SnapshotId> all = List.copyOf(plan.request().options().snapshotsOf(plan.project()).values());
		boolean isUnused = plan.request().origin().isApply() && plan.request().savesInFolder();
		if (!all.isEmpty() && !isUnused && !this.snapshots.secure(all)) {
			output.accept("Only one node has the mounted files, until another one is back.");
		}
	}

	/** Records that the containers have the new files. */
	public void confirm(DeployPlan plan, RequestContext context) {
		this.files.confirm(plan.project(), plan.request().draft(), mounted(plan, context));
	}

	/**
	 * Returns the mounted files that the cluster must keep for other hosts. These include
	 * earlier versions, which containers still mount after a failed run or in an inactive
	 * profile.
	 */
	private List<MountedFile> mounted(DeployPlan plan, RequestContext context) {
		ComposeModel model = plan.model();
		List<MountedFile> earlier = this.files.mounted(plan.project())
			.stream()
			.filter((file) -> !model.files().contains(file))
			.toList();
		Predicate<MountedFile> isInUse = earlier.isEmpty() ? (file) -> false
				: this.containers.mounts(plan.project(), context);
		return Stream.concat(model.files().stream().filter(MountedFile::isPortable), earlier.stream().filter(isInUse))
			.toList();
	}

	/**
	 * Gives the former files back, unless the journal says that they are.
	 * @param containers the old and the new containers of the services that are rolled
	 * back
	 * @return {@code false} if a part is left to the home, because it lies in its folder
	 */
	public boolean rollBack(Deploy deploy, List<ContainerDetails> containers, RequestContext context,
			RunOutput progress) {
		Deploy.Journal journal = Objects.requireNonNull(deploy.journal());
		if (journal.files() == null && journal.node() != null) {
			return true;
		}
		FormerFiles former = Objects.requireNonNullElse(journal.files(), FormerFiles.UNKNOWN);
		if (!former.applied() && this.history.lastNumber(deploy.project()) == deploy.number()) {
			this.store.revert(deploy.project(), deploy.files(), former.stored());
		}
		// the folder of a restore comes back with its data
		if (journal.data() != null || !deploy.layout().hasFilesOnHost()
				|| !deploy.runner().equals(deploy.project().node()) || isOverwritten(deploy)) {
			return true;
		}
		if (!this.files.isHome(deploy.project())) {
			return false;
		}
		FailedChange change = describeFailure(deploy, former, findReached(journal, containers), containers);
		this.folders.rollBackTexts(change, nameOf(deploy), context).forEach(progress::print);
		if (!former.applied()) {
			this.folders.rollBackMounts(deploy.project(), change, nameOf(deploy), context).forEach(progress::print);
		}
		return true;
	}

	private FailedChange describeFailure(Deploy deploy, FormerFiles former, List<ContainerDetails> old,
			List<ContainerDetails> all) {
		Map<String, String> last = filesBefore(deploy);
		ProjectTree failed = ProjectTree.of(deploy.files());
		Origin origin = (deploy.rollbackTo() != null) ? Origin.HISTORY : failed.options().cameFromOwnFolder()
				? Origin.OWN_FOLDER : former.applied() ? Origin.OPENED : Origin.OTHER_FOLDER;
		List<String> texts = old.stream()
			.flatMap((one) -> deploy.versions().getOrDefault(one.label(Labels.SERVICE), Map.of()).keySet().stream())
			.toList();
		FolderUse use = new FolderUse(deploy.layout().folder(), sources(old, (mount) -> true),
				sources(all, MountPoint::isWritable), texts);
		return new FailedChange(origin, failed, ProjectTree.of(last), former.onHost(), use,
				sources(old, (mount) -> !mount.isWritable()), scriptOf(deploy));
	}

	/** Uses only what the history keeps of a failed deploy. */
	private static EditScript scriptOf(Deploy deploy) {
		return new EditScript(deploy.layout().folder(),
				TIME.format(Instant.ofEpochMilli(deploy.began())) + "-" + deploy.number());
	}

	/**
	 * Returns lines about the edits that rollbacks have set aside since the last
	 * successful deploy, the oldest first.
	 */
	public List<String> describeSetAside(ProjectId project, RequestContext context) {
		try {
			return this.history.openRollbacks(project)
				.stream()
				.filter((deploy) -> deploy.layout().hasFilesOnHost() && this.files.isHome(project))
				.flatMap((deploy) -> this.folders.describeEdits(project, deploy.number(), scriptOf(deploy), context)
					.stream())
				.toList();
		}
		catch (DaemonError | EngineException ex) {
			return List.of("A rollback may have set edits aside in .dockermod-kept, which the node cannot read: "
					+ ex.getMessage());
		}
	}

	private static List<String> sources(List<ContainerDetails> containers, Predicate<MountPoint> filter) {
		return containers.stream().flatMap(ContainerView::mounts).filter(filter).map(MountPoint::source).toList();
	}

	/** Whether a later deploy has written the folder, perhaps with the same texts. */
	private boolean isOverwritten(Deploy deploy) {
		StoredProject stored = this.store.find(deploy.project());
		return stored != null && stored.inFolder() == null
				&& this.history.of(deploy.project()).stream().anyMatch((later) -> later.number() > deploy.number());
	}

	/**
	 * Whether an old container needs a restart to get its former files.
	 * @param all the containers of the services that are rolled back
	 */
	public boolean seesFailedFiles(Deploy deploy, ContainerDetails container, List<ContainerDetails> all) {
		return hasReadNewFiles(deploy, container) || hasFailedOnEdit(deploy, container, all);
	}

	/**
	 * Whether a container of the home has started, as after a reboot, while it mounted
	 * new files.
	 */
	private boolean hasReadNewFiles(Deploy deploy, ContainerDetails container) {
		FormerFiles former = Objects.requireNonNull(deploy.journal()).files();
		return former != null && this.files.isHome(deploy.project())
				&& (deploy.versions()
					.getOrDefault(container.label(Labels.SERVICE), Map.of())
					.keySet()
					.stream()
					.anyMatch(former.onHost()::containsKey) || mountsNewSnapshot(deploy, former.stored(), container))
				&& Instant.parse(container.startedAt()).toEpochMilli() >= deploy.began();
	}

	/**
	 * Whether an unhealthy container mounts a single file that was edited for this
	 * deploy. It sees an edit in place until its next start, although the folder has the
	 * former file again.
	 */
	private boolean hasFailedOnEdit(Deploy deploy, ContainerDetails container, List<ContainerDetails> all) {
		if (!container.health().equals("unhealthy") || !this.files.isHome(deploy.project())
				|| !DeployOptions.of(deploy.files()).cameFromOwnFolder()) {
			return false;
		}
		List<String> mounted = sources(List.of(container), (mount) -> !mount.isWritable());
		return findReached(Objects.requireNonNull(deploy.journal()), all).stream()
			.anyMatch((one) -> one.id().equals(container.id()))
				&& filesBefore(deploy).entrySet()
					.stream()
					.anyMatch((file) -> !file.getValue()
						.equals(deploy.files().getOrDefault(file.getKey(), file.getValue()))
							&& mounted.contains(UnixPaths.resolve(deploy.layout().folder(), file.getKey())));
	}

	private Map<String, String> filesBefore(Deploy deploy) {
		return this.history.of(deploy.project())
			.stream()
			.filter((other) -> other.number() < deploy.number())
			.findFirst()
			.map(Deploy::files)
			.orElse(Map.of());
	}

	private static boolean mountsNewSnapshot(Deploy deploy, @Nullable StoredProject former,
			ContainerDetails container) {
		if (former == null) {
			return false;
		}
		Map<String, String> changed = new HashMap<>(DeployOptions.of(deploy.files()).snapshots());
		changed.entrySet().removeAll(DeployOptions.of(former.files()).snapshots().entrySet());
		List<String> roots = changed.keySet()
			.stream()
			.map((root) -> UnixPaths.resolve(deploy.layout().folder(), root))
			.toList();
		return container.mounts().anyMatch((mount) -> UnixPaths.isIn(mount.source(), roots));
	}

	/** Returns the old containers of the services that a deploy has begun to replace. */
	private static List<ContainerDetails> findReached(Deploy.Journal journal, List<ContainerDetails> containers) {
		Set<String> services = containers.stream()
			.filter((one) -> journal.hasCreated(one) || journal.findRetired(one).isPresent())
			.map((one) -> one.label(Labels.SERVICE))
			.collect(Collectors.toSet());
		return containers.stream()
			.filter((one) -> !journal.hasCreated(one) && services.contains(one.label(Labels.SERVICE)))
			.toList();
	}

	/** A restore replaces any text, except one that is the data of a service. */
	private ProjectDraft draftOf(DeployPlan plan, RequestContext context) {
		ProjectDraft draft = plan.request().draft();
		if (plan.request().origin() != Origin.BACKUP) {
			return draft;
		}
		StoredProject stored = this.store.find(plan.project());
		Map<String, String> texts = draft.onHost() ? plan.goal().files() : draft.files();
		Map<String, String> current = draft.onHost()
				? this.files.readOnHost(plan.layout().folder(), draft.files().keySet(), context)
				: (stored != null) ? stored.files() : Map.of();
		return new ProjectDraft(texts, ProjectDraft.versionsOf(current), draft.onHost(), draft.recreate(),
				draft.accept());
	}

}
