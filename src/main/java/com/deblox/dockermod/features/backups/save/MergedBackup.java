package com.deblox.dockermod.features.backups.save;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import com.deblox.dockermod.base.archive.BackupChecksums;
import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.SavedMount;
import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Joins the archives of several hosts, and adds the checksums. It holds their manifests
 * back, and writes a merged one after the last host has succeeded. So an archive with a
 * manifest is complete.
 */
public final class MergedBackup extends ProducedStream {

	private static final int PIECE = 64 * 1024;

	private final BackupChecksums checksums = new BackupChecksums();

	private final Iterator<Supplier<EngineResponse>> hosts;

	private final @Nullable InputStream blobs;

	private final BackupManifest accounts;

	private final List<String> errors;

	private final Listener listener;

	private final @Nullable Hold reservation;

	/** Ends the reservation if the client stops reading, as the hosts end their holds. */
	private final BackgroundTask idle = BackgroundTask.of("backup-idle", this::release).startIdle();

	private volatile EngineResponse part;

	private volatile boolean isClosed;

	private BackupTrailer end = new BackupTrailer();

	private @Nullable BackupManifest manifest;

	private @Nullable EngineException failure;

	private boolean hasAllParts;

	private volatile boolean isOver;

	private final AtomicBoolean isReported = new AtomicBoolean();

	/**
	 * Opens the archive of the first host.
	 * @param blobs the files that follow those of the hosts, so that no container is
	 * stopped for them
	 * @param accounts the fields of the manifest that come from the plans of the hosts
	 * @param errors the data that the backup is known to lack
	 * @param listener learns how the stream ends
	 * @param reservation is closed before the last bytes, or after a failure
	 */
	public MergedBackup(List<Supplier<EngineResponse>> hosts, @Nullable InputStream blobs, BackupManifest accounts,
			List<String> errors, Listener listener, @Nullable Hold reservation) {
		this.hosts = hosts.iterator();
		this.accounts = accounts;
		this.blobs = blobs;
		this.errors = new ArrayList<>(errors);
		this.listener = listener;
		this.reservation = reservation;
		try {
			this.part = this.hosts.next().get();
		}
		catch (RuntimeException ex) {
			release();
			throw ex;
		}
	}

	private void release() {
		if (this.reservation != null) {
			this.reservation.close();
		}
		this.idle.closeWithoutInterrupt();
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		if (this.failure != null) {
			throw new IOException(this.failure.getMessage(), this.failure);
		}
		try {
			if (this.isOver && this.isReported.compareAndSet(false, true)) {
				this.listener.ended(Objects.requireNonNull(this.manifest));
			}
			return this.isOver ? null : nextPiece();
		}
		catch (EngineException ex) {
			this.failure = ex;
			release();
			report(ex);
			return BackupTrailer.note(String.valueOf(ex.getMessage()));
		}
	}

	private byte[] nextPiece() {
		if (this.hasAllParts) {
			return nextOfEnd();
		}
		this.idle.postpone(HelperCommand.SILENCE);
		if (this.end.readFrom(this.part.body()).length > 0) {
			return pass(this.end.takeOlder());
		}
		ByteArrayOutputStream rest = new ByteArrayOutputStream();
		endPart(rest);
		return rest.toByteArray();
	}

	private byte[] pass(byte[] piece) {
		try {
			return this.checksums.pass(piece);
		}
		catch (IOException ex) {
			throw malformed(String.valueOf(ex.getMessage()));
		}
	}

	private EngineException malformed(String reason) {
		return new EngineException(ErrorCode.ENGINE_BROKE_OFF, this.part.node(),
				"The archive of " + this.part.node() + " would not open, because " + reason + ": repeat the backup");
	}

	private void endPart(ByteArrayOutputStream rest) {
		this.part.close();
		BackupTrailer.Parts parts = this.end.parts();
		ObjectNode own = parts.manifest();
		String note = parts.note();
		if (own == null) {
			throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, this.part.node(), (note != null) ? note
					: this.part.node() + " broke the archive off: check that its node runs, and repeat the backup");
		}
		if (note != null) {
			PartResult result = PartResult.parse(note);
			this.errors.addAll(result.errors());
			result.notes().forEach(this.accounts::addNote);
			result.problems().forEach(this.listener.showsProblems() ? this.accounts::addProblem : this.errors::add);
		}
		rest.writeBytes(pass(parts.data()));
		if (!this.checksums.isBetweenFiles()) {
			throw malformed("its last file is cut off");
		}
		merge(new BackupManifest(own));
		if (this.hosts.hasNext()) {
			if (this.isClosed) {
				throw EngineException.stopping();
			}
			this.end = new BackupTrailer();
			this.part = this.hosts.next().get();
			if (this.isClosed) {
				this.part.close();
			}
		}
		else {
			this.hasAllParts = true;
			release();
		}
	}

	private byte[] nextOfEnd() {
		try {
			byte[] piece = (this.blobs != null) ? this.blobs.readNBytes(PIECE) : new byte[0];
			this.isOver = piece.length == 0;
			return !this.isOver ? pass(piece) : end(Objects.requireNonNull(this.manifest));
		}
		catch (IOException ex) {
			throw DataHost.refusal(String.valueOf(ex.getMessage()));
		}
	}

	private void merge(BackupManifest own) {
		BackupManifest merged = this.manifest;
		own.errors().stream().filter((error) -> !this.errors.contains(error)).forEach(this.errors::add);
		if (merged == null) {
			this.manifest = own;
			return;
		}
		merged.addPart(own);
	}

	private byte[] end(BackupManifest manifest) {
		manifest.finish(this.accounts);
		checkMounts(manifest);
		manifest.setErrors(this.errors);
		if (!this.listener.deferred().isEmpty()) {
			manifest.defer(this.listener.deferred());
		}
		return this.checksums.end(manifest.json());
	}

	/**
	 * Reports the mounts whose data the archive lacks. Each host plans again before it
	 * packs, and may have lost a volume or a folder since the first plan.
	 */
	private void checkMounts(BackupManifest manifest) {
		List<String> trees = new ArrayList<>(MovedFolder.treesOf(manifest.folders()));
		manifest.volumes().forEach((volume) -> trees.add(HostVolumes.tree(volume.name())));
		for (SavedMount mount : manifest.mounts()) {
			if (!mount.copy().isEmpty() && !UnixPaths.isIn(mount.copy(), trees)) {
				manifest.dropCopy(mount, "it was gone when the backup began");
				this.errors.add("The backup lacks " + mount.source() + ", which " + mount.container()
						+ " mounts: repeat the backup.");
			}
		}
	}

	@Override
	public void close() {
		this.isClosed = true;
		this.idle.wake();
		if (!this.isOver) {
			report(new EngineException(ErrorCode.ENGINE_BROKE_OFF, null,
					"The connection to the client ended before the archive did"));
		}
		this.part.close();
		try {
			if (this.blobs != null) {
				this.blobs.close();
			}
		}
		catch (IOException ex) {
			// nobody reads the rest
		}
	}

	private void report(EngineException failure) {
		if (this.isReported.compareAndSet(false, true)) {
			this.listener.failed(failure);
		}
	}

	/** Learns how an archive ends, once its stream has started. */
	public interface Listener {

		void failed(EngineException failure);

		/** Whether its client would notice the problems in the manifest. */
		default boolean showsProblems() {
			return false;
		}

		/** Returns what its client has left out, and will take from an earlier backup. */
		default List<String> deferred() {
			return List.of();
		}

		/** The reader has taken all bytes. The manifest can still name missing data. */
		default void ended(BackupManifest manifest) {
		}

	}

}
