package com.deblox.dockermod.features.backups.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.placement.PlacementProperties;

/**
 * What a plan tells the user.
 *
 * @param errors why the restore is incomplete
 */
public record RestoreNotes(List<String> warnings, List<String> errors) {

	public RestoreNotes() {
		this(new ArrayList<>(), new ArrayList<>());
	}

	void warn(String text) {
		this.warnings.add(text);
	}

	void fail(String text) {
		this.errors.add(text);
	}

	/** Notes a path of the system that the restore skips, other than the time zone. */
	void keepsOwn(NodeName node, String path, boolean isData) {
		if (PlacementProperties.isTimeZone(path)) {
			return;
		}
		(isData ? this.errors : this.warnings)
			.add(node + " keeps its own " + path + ". To get that of the backup, unpack it with tar."
					+ (isData ? " If you do not need it, add --leave " + path + "." : ""));
	}

	static void reportCopies(List<SavedVolume> volumes, Consumer<String> report) {
		volumes.stream()
			.filter(SavedVolume::isCopy)
			.forEach((volume) -> report.accept("The volume " + volume.name() + " has the files of " + volume.copyOf()
					+ ", which lay on other storage: copy them there if that has lost them."));
	}

}
