package com.deblox.dockermod.features.deploys;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;

/**
 * Saves the files of a deploy, and gives the former ones back after a failure.
 */
record DeployedFiles(ProjectFiles files, ProjectStore store, FileVolumes volumes, ProjectContainers containers,
		DeployHistory history, DeploySnapshots snapshots, FolderMounts folder) {

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	/** Reads what {@link #save} would replace, for the journal. */
	Deploy.FormerFiles describe(DeployPlan plan, RequestContext context) {
		SentFiles sent = plan.order().sent();
		boolean writes = plan.order().savesInFolder() && this.files.isHome(plan.project());
		if (sent != null) {
			return new Deploy.FormerFiles(false, this.store.find(plan.project()),
					writes ? sent.replaced(plan.model()) : Map.of());
		}
		Goal goal = plan.goal();
		Map<String, String> mounted = new TreeMap<>(this.files.readOnHost(plan.layout().folder(), goal.files()
			.keySet()
			.stream()
			.filter((name) -> writes && goal.versions().values().stream().anyMatch((used) -> used.containsKey(name)))
			.toList(), context));
		mounted.entrySet().removeAll(goal.files().entrySet());
		return new Deploy.FormerFiles(true, null, mounted);
	}

	/** Returns a name for the kept copies that no other deploy has. */
	private static String nameOf(Deploy deploy) {
		return TIME.format(Instant.ofEpochMilli(deploy.began())) + "-"
				+ Sha256.hex(Objects.requireNonNull(deploy.journal()).id()).substring(0, 8);
	}

	void save(DeployPlan plan, Deploy deploy, RequestContext context, Consumer<String> output) {
		save(plan, nameOf(deploy), context, output);
	}

	/** Saves the files of a run that has no journal. */
	void save(DeployPlan plan, RequestContext context, Consumer<String> output) {
		save(plan, TIME.format(Instant.ofEpochMilli(this.history.now())) + "-" + RequestId.random().spanId(), context,
				output);
	}

	private void save(DeployPlan plan, String change, RequestContext context, Consumer<String> output) {
		ComposeModel model = plan.model();
		SentFiles sent = plan.order().sent();
		this.snapshots.secure(plan, output);
		this.folder.save(plan, change).forEach(output);
		this.volumes.fill(plan.project(),
				model.files()
					.stream()
					.filter((file) -> file.isPortable() || this.files.isHome(plan.project()))
					.toList(),
				context);
		this.files
			.save(plan.project(), plan.layout(), plan.order().draft(), mounted(plan, context), model::isSecret,
					(sent != null) ? sent.left(model) : Set.of(), change, context)
			.forEach(output);
	}

	/** Records that the containers have the new files. */
	void confirm(DeployPlan plan, RequestContext context) {
		this.files.confirm(plan.project(), plan.order().draft(), mounted(plan, context));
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
	boolean rollBack(Deploy deploy, List<ContainerDetails> containers, RequestContext context, RunOutput progress) {
		Deploy.Journal journal = Objects.requireNonNull(deploy.journal());
		if (journal.files() == null && journal.node() != null) {
			return true;
		}
		Deploy.FormerFiles former = Objects.requireNonNullElse(journal.files(),
				new Deploy.FormerFiles(true, null, Map.of()));
		if (!former.applied() && this.history.lastNumber(deploy.project()) == deploy.number()) {
			this.store.revert(deploy.project(), deploy.files(), former.stored());
		}
		if (!deploy.layout().hasFilesOnHost() || !deploy.runner().equals(deploy.project().node())
				|| isOverwritten(deploy)) {
			return true;
		}
		if (!this.files.isHome(deploy.project())) {
			return false;
		}
		Map<String, String> last = this.history.of(deploy.project())
			.stream()
			.filter((other) -> other.number() < deploy.number())
			.findFirst()
			.map(Deploy::files)
			.orElse(Map.of());
		List<ContainerDetails> old = findReached(journal, containers);
		Map<String, String> failed = new TreeMap<>(deploy.files());
		failed.keySet().removeIf((name) -> !former.onHost().containsKey(name) && !isEdited(name, deploy, last, old));
		Map<String, String> texts = new HashMap<>(last);
		texts.putAll(former.onHost());
		this.files.rollBack(deploy.layout(), failed, texts, nameOf(deploy), context).forEach(progress::print);
		if (!former.applied()) {
			((deploy.rollbackTo() == null && DeployOptions.of(deploy.files()).cameFromOwnFolder())
					? this.folder.revert(deploy, last, old, containers, nameOf(deploy))
					: this.folder.undo(deploy, nameOf(deploy), context))
				.forEach(progress::print);
		}
		return true;
	}

	/** Whether a later deploy has written the folder, perhaps with the same texts. */
	private boolean isOverwritten(Deploy deploy) {
		StoredProject stored = this.store.find(deploy.project());
		return stored != null && stored.inFolder() == null
				&& this.history.of(deploy.project()).stream().anyMatch((later) -> later.number() > deploy.number());
	}

	/**
	 * Whether a container of the home has started, as after a reboot, while it mounted
	 * new files.
	 */
	boolean hasReadNewFiles(Deploy deploy, ContainerDetails container) {
		Deploy.FormerFiles former = Objects.requireNonNull(deploy.journal()).files();
		return former != null && this.files.isHome(deploy.project())
				&& (deploy.versions()
					.getOrDefault(container.label(Labels.SERVICE), Map.of())
					.keySet()
					.stream()
					.anyMatch(former.onHost()::containsKey) || mountsNewSnapshot(deploy, former.stored(), container))
				&& Instant.parse(container.startedAt()).toEpochMilli() >= deploy.began();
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

	/** Whether old containers mount a file that has changed since the last deploy. */
	private static boolean isEdited(String name, Deploy deploy, Map<String, String> last, List<ContainerDetails> old) {
		if (old.stream()
			.noneMatch(
					(one) -> deploy.versions().getOrDefault(one.label(Labels.SERVICE), Map.of()).containsKey(name))) {
			return false;
		}
		if (last.containsKey(name)) {
			return !last.get(name).equals(deploy.files().get(name));
		}
		// a file counts as new only in a folder that the last deploy has read on the host
		return DeployOptions.of(last).cameFromOwnFolder() && DeployOptions.of(deploy.files()).cameFromOwnFolder()
				&& deploy.rollbackTo() == null && !DeployOptions.of(last).isInSnapshot(name)
				&& !UnixPaths.isIn(name, DeployOptions.of(last).unsent().keySet())
				&& old.stream()
					.flatMap(ContainerView::mounts)
					.anyMatch((mount) -> !mount.isWritable()
							&& (deploy.layout().folder() + "/" + name).startsWith(mount.source() + "/"));
	}

}
