package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.helpers.HelperCommand;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;

/**
 * Runs the dumps of a host, one after another, and returns them as the files of a tar
 * archive. A header needs the size of its file, so each dump becomes a folder of pieces,
 * and no host needs room for the whole.
 */
final class DumpFiles {

	private static final int PIECE = 1024 * 1024;

	private static final int PRIVATE = 0b110_000_000;

	private final Iterator<DumpPlan> plans;

	private final BackupFilter.Services services;

	private @Nullable DumpPlan plan;

	private volatile @Nullable HelperCommand output;

	private volatile boolean isClosed;

	private long pieces;

	DumpFiles(List<DumpPlan> plans, BackupFilter.Services services) {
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
				TarArchiveEntry file = TarHeaders.file(
						String.format(Locale.ROOT, "%s/%09d", current.dump().tree(), ++this.pieces), piece.length,
						PRIVATE, 0, 0, Instant.now().getEpochSecond());
				byte[] header = TarHeaders.of(file);
				return ByteBuffer.allocate(header.length + piece.length + TarHeaders.padding(file))
					.put(header)
					.put(piece)
					.array();
			}
			if (this.pieces == 0) {
				throw new IOException(title(current) + " has printed nothing: let the command in its label "
						+ Labels.DUMP + " write to standard output");
			}
			Objects.requireNonNull(this.output).close();
			this.plan = null;
		}
		return null;
	}

	private DumpPlan start(DumpPlan next, Runnable onAbort) {
		HelperCommand command = new HelperCommand(this.services.self(), next.container().id(), false,
				Dump.words(next.command()), title(next))
			.within(this.services.properties().dumpTime());
		command.onAbort(onAbort);
		this.output = command;
		if (this.isClosed) {
			command.close();
		}
		this.plan = next;
		this.pieces = 0;
		return next;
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
