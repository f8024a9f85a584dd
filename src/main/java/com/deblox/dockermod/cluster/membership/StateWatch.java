package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.base.tasks.BackgroundTask;

/**
 * Writes the state that this node owes to its disk, and reports a notice while it cannot.
 */
final class StateWatch implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofSeconds(5);

	private final NodeName self;

	private final StateFiles files;

	private final HostNotices notices;

	private final BackgroundTask task = BackgroundTask.of("state-watch", this::run).every(INTERVAL);

	StateWatch(NodeName self, StateFiles files, HostNotices notices) {
		this.self = self;
		this.files = files;
		this.notices = notices;
		this.task.start();
	}

	private void run() {
		SortedMap<Path, IOException> failures = this.files.writeOwed();
		if (failures.isEmpty()) {
			this.notices.clear(HostNotice.Kind.STATE_UNSAVED);
			return;
		}
		IOException first = failures.firstEntry().getValue();
		this.notices.set(HostNotice.Kind.STATE_UNSAVED,
				this.self + " cannot write " + HostNotices.list(failures.keySet().stream().map(Path::toString).toList())
						+ " (" + reason(first) + ")",
				FullDisk.remedy(first) + ". The node then writes them by itself, unless it stops first");
	}

	/** Leaves out the name of the temporary file. */
	private static String reason(IOException failure) {
		String reason = (failure instanceof FileSystemException file) ? file.getReason() : failure.getMessage();
		return Objects.requireNonNullElse(reason, failure.getClass().getSimpleName());
	}

	/** The disk may have got room since the last run. */
	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
		this.files.writeOwed();
	}

}
