package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.projectfiles.SavedProject;

/**
 * Tells from the index and the compose files that a lost host has no data of a project.
 * In doubt, it has some.
 */
record StatelessHosts(ContainerIndex containers, ResourceIndex resources) {

	/**
	 * Whether a backup needs nothing from a host.
	 * @param saved the volumes and folders that the other hosts save
	 */
	boolean includes(NodeName lost, SavedProject files, ComposeModel model, List<String> saved) {
		String project = new ProjectName(files.owner(), files.name()).key();
		List<ContainerEntry> all = this.containers.byProject(project);
		// the home has the project's folder
		return !all.isEmpty() && all.stream().noneMatch((one) -> one.home().equals(lost))
				&& all.stream()
					.filter((one) -> one.node().equals(lost))
					.allMatch((one) -> isStateless(one, model, saved))
				&& this.resources.volumes()
					.stream()
					.noneMatch((volume) -> volume.node().equals(lost) && volume.project().equals(project)
							&& !FileVolume.isName(volume.name()));
	}

	private static boolean isStateless(ContainerEntry container, ComposeModel model, List<String> saved) {
		ComposeService service = model.service(container.labels().getOrDefault(Labels.SERVICE, ""));
		Set<ReplicaTrait> traits = ReplicaTrait.of(container);
		List<String> mounted = container.files();
		List<String> harmless = service.mounts()
			.filter((mount) -> hasNoData(mount, saved))
			.map((mount) -> UnixPaths.clean(mount.source()))
			.toList();
		return service.exists() && service.label(Labels.DUMP).isEmpty() && traits != null
				&& !traits.contains(ReplicaTrait.ANONYMOUS_VOLUME) && mounted != null
				&& !container.mayHaveFurtherFiles()
				&& mounted.stream().allMatch((source) -> FileVolume.isName(source) || harmless.contains(source));
	}

	/** A backup takes a folder that the containers only read from any one host. */
	private static boolean hasNoData(ComposeMount mount, List<String> saved) {
		String path = UnixPaths.clean(mount.source());
		return mount.isBind() && (HostPaths.isOfKernel(path) || HostPaths.isOfRuntime(path)
				|| (mount.isReadOnly() && (HostPaths.isOfSystem(path) || UnixPaths.isIn(path, saved))));
	}

}
