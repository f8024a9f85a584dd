package com.deblox.dockermod.features.deploys;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectStore;

/**
 * Saves the files of a deploy, and gives the former ones back after a failure.
 */
record DeployedFiles(ProjectFiles files, ProjectStore store, FileVolumes volumes, ProjectContainers containers,
		DeployHistory history) {

	/** Reads what {@link #save} would replace, for the journal. */
	Deploy.FormerFiles describe(DeployRun run) {
		SentFiles sent = run.order().sent();
		boolean writes = run.order().draft().onHost() && this.files.isHome(run.project());
		if (sent != null) {
			return new Deploy.FormerFiles(false, this.store.find(run.project()),
					writes ? sent.replaced(run.model()) : Map.of());
		}
		DeployPlanner.Goal goal = run.draft().goal();
		Map<String, String> mounted = new TreeMap<>(this.files.readOnHost(run.draft().layout().folder(), goal.files()
			.keySet()
			.stream()
			.filter((name) -> writes && goal.versions().values().stream().anyMatch((used) -> used.containsKey(name)))
			.toList(), run.context()));
		mounted.entrySet().removeAll(goal.files().entrySet());
		return new Deploy.FormerFiles(true, null, mounted);
	}

	void save(DeployRun run) {
		ComposeModel model = run.model();
		SentFiles sent = run.order().sent();
		this.volumes.fill(run.project(),
				model.files().stream().filter((file) -> file.isPortable() || this.files.isHome(run.project())).toList(),
				run.context());
		this.files
			.save(run.project(), run.draft().layout(), run.order().draft(), mounted(run), model::isSecret,
					(sent != null) ? sent.left(model) : Set.of(), run.context())
			.forEach(run.progress()::print);
	}

	/** Records that the containers have the new files. */
	void confirm(DeployRun run) {
		this.files.confirm(run.project(), run.order().draft(), mounted(run));
	}

	/**
	 * Returns the mounted files that the cluster must keep for other hosts. These include
	 * earlier versions, which containers still mount after a failed run or in an inactive
	 * profile.
	 */
	private List<MountedFile> mounted(DeployRun run) {
		ComposeModel model = run.model();
		List<MountedFile> earlier = this.files.mounted(run.project())
			.stream()
			.filter((file) -> !model.files().contains(file))
			.toList();
		Predicate<MountedFile> isInUse = earlier.isEmpty() ? (file) -> false
				: this.containers.mounts(run.project(), run.context());
		return Stream.concat(model.files().stream().filter(MountedFile::isPortable), earlier.stream().filter(isInUse))
			.toList();
	}

	/**
	 * Gives the former files back, unless the journal says that they are.
	 * @param retired the old containers that will start again
	 * @return {@code false} if a part is left to the home, because it lies in its folder
	 */
	boolean rollBack(Deploy deploy, List<ContainerDetails> retired, RequestContext context, RunOutput progress) {
		Deploy.Journal journal = Objects.requireNonNull(deploy.journal());
		if (journal.files() == null && journal.node() != null) {
			return true;
		}
		Deploy.FormerFiles former = Objects.requireNonNullElse(journal.files(),
				new Deploy.FormerFiles(true, null, Map.of()));
		if (!former.applied() && this.history.lastNumber(deploy.project()) == deploy.number()) {
			this.store.revert(deploy.project(), deploy.files(), former.stored());
		}
		if (!deploy.layout().hasFilesOnHost() || !deploy.runner().equals(deploy.project().node())) {
			return true;
		}
		if (!this.files.isHome(deploy.project())) {
			return false;
		}
		if (!former.applied()) {
			this.files.restore(deploy.layout(), deploy.files(), former.onHost(), context);
		}
		Map<String, String> texts = findEdited(deploy, retired);
		texts.putAll(former.onHost());
		Map<String, String> failed = new TreeMap<>(deploy.files());
		failed.keySet().retainAll(texts.keySet());
		this.files.reject(deploy.layout(), failed, texts, context).forEach(progress::print);
		return true;
	}

	/**
	 * Whether a container of the home has started, as after a reboot, while it mounted
	 * new files.
	 */
	boolean hasReadNewFiles(Deploy deploy, ContainerDetails container) {
		Deploy.FormerFiles former = Objects.requireNonNull(deploy.journal()).files();
		return former != null && this.files.isHome(deploy.project())
				&& deploy.versions()
					.getOrDefault(container.label(Labels.SERVICE), Map.of())
					.keySet()
					.stream()
					.anyMatch(former.onHost()::containsKey)
				&& Instant.parse(container.startedAt()).toEpochMilli() >= deploy.began();
	}

	/**
	 * Returns the former texts of the files that were edited in the folder on the host,
	 * and that old containers mount.
	 */
	private Map<String, String> findEdited(Deploy deploy, List<ContainerDetails> retired) {
		Map<String, String> last = this.history.of(deploy.project())
			.stream()
			.filter((other) -> other.number() < deploy.number())
			.findFirst()
			.map(Deploy::files)
			.orElse(Map.of());
		Map<String, String> changed = new TreeMap<>(deploy.files());
		changed.keySet()
			.removeIf(
					(name) -> retired.stream()
						.noneMatch((one) -> deploy.versions()
							.getOrDefault(one.label(Labels.SERVICE), Map.of())
							.containsKey(name)));
		changed.entrySet().removeAll(last.entrySet());
		// the last deploy may just not have sent a file, so it counts as new only in a
		// read-only folder, of which a deploy sends all files
		changed.keySet()
			.removeIf((name) -> !last.containsKey(name) && (!last.containsKey(DeployOptions.FILE) || retired.stream()
				.flatMap(ContainerView::mounts)
				.noneMatch((mount) -> !mount.isWritable()
						&& (deploy.layout().folder() + "/" + name).startsWith(mount.source() + "/"))));
		changed.replaceAll((name, text) -> last.getOrDefault(name, ""));
		return changed;
	}

}
