package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

import com.deblox.dockermod.base.docker.BackupChecksums;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the dumps of a host, one after another, and returns them as the files of a tar
 * archive. A header needs the size of its file, so each dump becomes a folder of pieces,
 * and no host needs room for the whole.
 */
final class DumpFiles {

	private static final int PIECE = 1024 * 1024;

	private final HelperContainer helper;

	private final Iterator<DumpPlan> plans;

	private final BackupFilter.Services services;

	private @Nullable DumpPlan plan;

	private volatile @Nullable HelperCommand output;

	private volatile boolean isClosed;

	private long pieces;

	/** Whether the output has the settings, which follow the dump. */
	private boolean isAtSettings;

	DumpFiles(List<DumpPlan> plans, HelperContainer helper, BackupFilter.Services services) {
		this.helper = helper;
		this.plans = plans.iterator();
		this.services = services;
	}

	/**
	 * Returns the next file with its header, or {@code null} after the last one.
	 * @param onAbort runs if a command exceeds its time
	 */
	byte @Nullable [] next(Runnable onAbort) throws IOException {
		while (this.plan != null || this.plans.hasNext()) {
			DumpPlan current = (this.plan != null) ? this.plan : start(this.plans.next(), onAbort);
			byte[] piece = read(current);
			if (piece.length > 0) {
				return BackupChecksums.file(String.format(Locale.ROOT, "%s/%09d",
						this.isAtSettings ? current.dump().settingsTree() : current.dump().tree(), ++this.pieces),
						piece);
			}
			if (this.pieces == 0 && !this.isAtSettings) {
				throw new IOException(title(current) + " has printed nothing: let the command in its label "
						+ Labels.DUMP + " write to standard output");
			}
			Objects.requireNonNull(this.output).close();
			String settings = this.isAtSettings ? null : current.settings();
			this.isAtSettings = settings != null;
			if (settings != null) {
				follow(this.helper.open(List.of(settings), "settings"), onAbort);
			}
			else {
				this.plan = null;
			}
		}
		return null;
	}

	private DumpPlan start(DumpPlan next, Runnable onAbort) {
		follow(new HelperCommand(this.services.self(), next.container().id(), false, Dump.words(next.command()),
				title(next)), onAbort);
		this.plan = next;
		return next;
	}

	private void follow(HelperCommand command, Runnable onAbort) {
		command.within(this.services.properties().dumpLimit()).onAbort(onAbort);
		this.output = command;
		if (this.isClosed) {
			command.close();
		}
		this.pieces = 0;
	}

	private byte[] read(DumpPlan current) throws IOException {
		try {
			return Objects.requireNonNull(this.output).readNBytes(PIECE);
		}
		catch (IOException ex) {
			// without its cause, which can quote a secret
			throw new IOException(this.services.secrets()
				.concealer(current.container().owner(), current.container().label(Labels.PROJECT))
				.apply(String.valueOf(ex.getMessage())));
		}
	}

	private static String title(DumpPlan plan) {
		return "The dump of " + plan.container().name();
	}

	/** Ends the reading of the current dump. Any thread may call it. */
	void close() {
		this.isClosed = true;
		HelperCommand command = this.output;
		if (command != null) {
			command.close();
		}
	}

}
