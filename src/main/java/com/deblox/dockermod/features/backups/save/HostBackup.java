package com.deblox.dockermod.features.backups.save;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * The tar archive with this host's part of a backup. After an error, the stream ends with
 * a {@linkplain BackupTrailer#note note}. It then also throws, unless the archive is
 * still usable.
 */
public final class HostBackup extends ProducedStream {

	private static final Logger logger = LoggerFactory.getLogger(HostBackup.class);

	private final String subject;

	private final DumpFiles dumps;

	/** Lets the copy begin, so that no container is stopped during a dump. */
	private final CompletableFuture<Boolean> dumped = new CompletableFuture<>();

	private final CompletableFuture<Copy> copy;

	/** Removes the helper, starts the stopped containers, and returns their errors. */
	private final Supplier<List<String>> end;

	private @Nullable IOException failure;

	private volatile boolean isOver;

	HostBackup(String subject, DumpFiles dumps, Supplier<Copy> begin, Function<Boolean, List<String>> end) {
		this.subject = subject;
		this.dumps = dumps;
		// Stop the containers in the background, because that can take long. close()
		// waits for it, so that a late stop cannot undo the restart.
		this.copy = this.dumped.thenApplyAsync((done) -> begin.get(), Thread::startVirtualThread);
		// Only the client of a whole archive learns the result of the check.
		this.end = SingletonSupplier.of(() -> end.apply(this.isOver));
		// Start the containers again if the client stops reading.
		this.copy.thenAccept((copy) -> copy.tar().onAbort(this::release));
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		if (this.failure != null) {
			throw this.failure;
		}
		if (this.isOver) {
			return null;
		}
		try {
			byte[] dump = this.dumped.isDone() ? null : this.dumps.next(this::release);
			if (dump != null) {
				return dump;
			}
			this.dumped.complete(true);
			Copy copy = this.copy.get();
			byte[] piece = copy.tar().next();
			if (piece != null) {
				return piece;
			}
			PartResult result = copy.check().get();
			this.isOver = true;
			return result.withProblems(this.end.get()).toLine();
		}
		catch (IOException | EngineException | DaemonError ex) {
			release();
			return fail(ex);
		}
		catch (ExecutionException ex) {
			release();
			return fail((ex.getCause() != null) ? ex.getCause() : ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return fail(EngineException.stopping());
		}
	}

	private byte[] fail(Throwable cause) {
		String reason = String.valueOf(cause.getMessage());
		// File names in the reason could forge lines of the log.
		logger.warn("The backup of {} failed: {}", this.subject, DockerFormat.oneLine(reason));
		this.failure = new IOException(reason, cause);
		return BackupTrailer.note(reason);
	}

	/** Ends the backup on another thread, so that the caller does not block. */
	@Override
	public void close() {
		Thread.ofVirtual().name("backup-end").start(this::release);
	}

	private void release() {
		this.dumped.completeExceptionally(DataHost.refusal("The backup was given up during its dumps: repeat it"));
		this.dumps.close();
		Copy copy = this.copy.exceptionally((failure) -> null).join();
		if (copy != null) {
			copy.tar().close();
		}
		logger.debug("The backup of {} has ended. The errors of its containers: {}", this.subject, this.end.get());
	}

	/**
	 * A copy in progress.
	 *
	 * @param tar the archive
	 * @param check returns the faults of single files
	 */
	record Copy(HelperCommand tar, Supplier<PartResult> check) {
	}

}
