package com.deblox.dockermod.features.deploys.checks;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.features.deploys.checks.MountedStorage.Kind;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.StoredProject;

/**
 * Asks the daemons whether some {@link MountedStorage} exists. Only administrators may
 * look at the folders of a host, and only on the home. Each instance serves one check.
 */
final class StorageSearch {

	private final DeployPlan plan;

	private final ProjectFiles files;

	private final ProjectContainers containers;

	private final RequestContext context;

	private final List<LostPart.Data> lost;

	private final Map<String, Boolean> volumes = new HashMap<>();

	private final Map<String, Boolean> folders = new HashMap<>();

	private final Set<String> expected = new HashSet<>();

	StorageSearch(DeployPlan plan, ProjectFiles files, ProjectContainers containers, List<LostPart.Data> lost,
			RequestContext context) {
		this.lost = lost;
		this.plan = plan;
		this.files = files;
		this.containers = containers;
		this.context = context;
	}

	/** Announces questions, so that one helper container can look for several folders. */
	void expect(Stream<MountedStorage> storages) {
		storages.filter((storage) -> storage.kind() == Kind.FOLDER)
			.map(MountedStorage::source)
			.forEach(this.expected::add);
	}

	/** Whether a storage is there, or may be where this node cannot look. */
	boolean exists(MountedStorage storage) {
		return isFound(storage) || !storage.device().isEmpty() || isSent(storage)
				|| (storage.kind() == Kind.FOLDER && !seesFolders());
	}

	boolean isFound(MountedStorage storage) {
		return (storage.kind() == Kind.VOLUME) ? hasVolume(storage.source())
				: storage.kind() == Kind.FOLDER && seesFolders() && hasFolder(storage.source());
	}

	/**
	 * Whether it was lost with a host. No deploy starts without it, until an
	 * administrator has given it up.
	 */
	boolean isLostWithHost(String service, MountedStorage storage) {
		return this.lost.stream()
			.anyMatch(
					(data) -> data.source().isEmpty() ? storage.isAnonymousVolume() && data.services().contains(service)
							: UnixPaths.isIn(storage.source(), List.of(data.source())));
	}

	boolean hasVolume(String name) {
		return this.volumes.computeIfAbsent(name, (key) -> this.containers.has("volumes", name, this.context));
	}

	private boolean seesFolders() {
		return this.context.caller().isAdmin() && this.files.isHome(this.plan.project());
	}

	private boolean hasFolder(String path) {
		String parent = UnixPaths.parent(path);
		if (parent.equals("/")) {
			return this.files.hasFolder(path, this.context);
		}
		if (!this.folders.containsKey(path)) {
			List<String> names = Stream.concat(Stream.of(path), this.expected.stream())
				.filter((other) -> UnixPaths.parent(other).equals(parent))
				.map((other) -> other.substring(parent.length() + 1))
				.distinct()
				.toList();
			List<String> missing = this.files.findMissing(parent, names, this.context);
			names.forEach((name) -> this.folders.put(parent + "/" + name, !missing.contains(name)));
		}
		return this.folders.getOrDefault(path, false);
	}

	boolean isInProject(MountedStorage storage) {
		return storage.kind() == Kind.FOLDER && storage.source().startsWith(this.plan.layout().folder() + "/");
	}

	/** Whether this deploy brings a mounted file or folder along. */
	boolean isSent(MountedStorage storage) {
		String folder = this.plan.layout().folder();
		return isAmong(storage, folder, this.plan.request().draft().files())
				|| isAmong(storage, folder, this.plan.request().options().snapshots());
	}

	/** Whether a mount is one of the project's text files, such as a configuration. */
	boolean isText(MountedStorage storage) {
		StoredProject stored = this.files.stored(this.plan.project());
		return isAmong(storage, this.plan.layout().folder(), this.plan.request().draft().files())
				|| (stored != null && isAmong(storage, stored.layout().folder(), stored.files()));
	}

	private static boolean isAmong(MountedStorage storage, String folder, Map<String, ?> sent) {
		return storage.kind() == Kind.FOLDER && sent.containsKey(UnixPaths.relativize(folder, storage.source()));
	}

}
