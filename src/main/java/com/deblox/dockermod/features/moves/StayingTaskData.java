package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.extensions.TaskMount;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * Finds the data of a project's tasks that its move leaves behind, because no container
 * mounts it.
 *
 * @param isShared whether all hosts share a folder
 */
record StayingTaskData(List<TaskMount> mounts, Predicate<String> isShared) {

	/** Returns the values of {@code --leave} that name none of this data. */
	List<String> withoutOwn(List<String> left) {
		return left.stream()
			.filter((value) -> this.mounts.stream()
				.noneMatch((mount) -> UnixPaths.isIn(mount.source(), List.of(value))))
			.toList();
	}

	/**
	 * Refuses to part a job from its data, because nobody watches its next run.
	 * @return a warning for the data of each other task
	 */
	List<String> check(MoveSelection selection, List<MovedFolder> copied, DataHost source) {
		List<String> covered = Stream
			.of(selection.order().leave().stream(), copied.stream().map(MovedFolder::path),
					selection.volumes().stream().map(DockerObject::name))
			.flatMap((names) -> names)
			.toList();
		List<TaskMount> staying = this.mounts.stream()
			.filter((mount) -> !UnixPaths.isIn(mount.source(), covered) && isOfHost(mount.source(), source))
			.toList();
		staying.stream().filter(TaskMount::scheduled).findFirst().ifPresent((mount) -> {
			throw DataHost.refusal("The move would not take " + mount.describe()
					+ ": use a volume of the project, or bring that data to the other host yourself, and add --leave "
					+ mount.source());
		});
		return staying.stream().map((mount) -> "The move does not take " + mount.describe() + ".").toList();
	}

	private boolean isOfHost(String data, DataHost source) {
		if (data.startsWith("/")) {
			return !this.isShared.test(data);
		}
		VolumeDetails volume = source.client().findVolume(data);
		return volume != null && !HostVolumes.isShared(volume);
	}

}
