package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.core.recreation.ChangedFiles;
import com.deblox.dockermod.core.recreation.ContainerFiles;
import com.deblox.dockermod.features.helpers.DataHost;

/**
 * Copies the {@link ChangedFiles} of a container to the target, one by one. Docker's API
 * cannot delete a file, so a file of the image that the container has deleted reappears
 * in the copy.
 * <p>
 * The copy rounds file times to seconds, and keeps the owners and modes of folders.
 */
final class WrittenFiles {

	private WrittenFiles() {
	}

	static void check(DataHost source, ContainerDetails container, Consumer<String> warn) {
		String name = container.name();
		ChangedFiles changes = ChangedFiles.of(container, source.client());
		changes.removed()
			.ifPresent((path) -> warn
				.accept(name + " gets back the files that it has removed from its image, such as " + path + "."));
		container.mounts()
			.filter((mount) -> mount.isWritable() && FileVolume.isName(mount.name()))
			.forEach((mount) -> warn.accept(name + " gets " + mount.destination()
					+ " from the files of its project, without the changes that it has written there."));
		int count = changes.trees().size();
		if (changes.isCut() || count > ChangedFiles.MOST) {
			throw tooMany(container, changes.isCut() ? "too many" : Integer.toString(count));
		}
	}

	private static RuntimeException tooMany(ContainerDetails container, String count) {
		return DataHost.refusal(
				container.name() + " has changed " + count + " files and folders outside its volumes, and a move takes "
						+ ChangedFiles.MOST + ": create the container again, or give these files a volume");
	}

	/** Copies the files of a stopped container into its copy. */
	static void copy(DataHost source, ContainerDetails container, DataHost target, String copy) {
		if (container.hostConfig().path("ReadonlyRootfs").asBoolean()) {
			return;
		}
		String id = container.id();
		ContainerFiles files = new ContainerFiles(source.client());
		ChangedFiles changes = ChangedFiles.of(container, source.client());
		if (changes.isCut()) {
			throw tooMany(container, "too many");
		}
		List<String> folders = new ArrayList<>(changes.folders());
		changes.trees().forEach((path, isNew) -> {
			// Skip the contents of an image's folder, which are unchanged and can be
			// large.
			if (isNew || files.size(id, path) >= 0) {
				files.copy(id, path, target.client(), copy);
			}
			else {
				folders.add(path);
			}
		});
		files.copyFolders(id, folders, target.client(), copy);
	}

}
