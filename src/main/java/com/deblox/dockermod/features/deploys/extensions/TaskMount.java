package com.deblox.dockermod.features.deploys.extensions;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.helpers.HostPaths;

/**
 * A folder of the host or an external volume to which a task can write. Backups and moves
 * find such data only through containers, so a deploy stores these. Other versions read
 * these names.
 *
 * @param source the path of the folder, or the name of the volume
 * @param scheduled whether the task is a job
 * @param left whether a label leaves it out of backups
 */
public record TaskMount(String service, String source, boolean scheduled, boolean left) {

	public static List<TaskMount> allOf(ComposeModel model) {
		return model.tasks()
			.entrySet()
			.stream()
			.flatMap((task) -> allOf(task.getValue().service(task.getKey()), task.getValue()))
			.toList();
	}

	private static Stream<TaskMount> allOf(ComposeService task, ComposeModel model) {
		List<String> left = UnixPaths.split(task.label(Labels.BACKUP_LEAVE));
		return task.mounts()
			.filter((mount) -> mount.hasSource() && !mount.isReadOnly()
					&& (mount.isBind() || !model.volume(mount.source()).isCreatedByCompose()))
			.map((mount) -> new TaskMount(task.name(), HostPaths.dataOf(mount, model.volume(mount.source())),
					task.isScheduled(), left.contains(mount.destination())))
			.filter((one) -> !one.source().isEmpty() && !FileVolume.isName(one.source()));
	}

	/** Returns the part of a message that names the data and its user. */
	public String describe() {
		return this.source + ", which only the " + (this.scheduled ? "scheduled service " : "task ") + this.service
				+ " mounts";
	}

}
