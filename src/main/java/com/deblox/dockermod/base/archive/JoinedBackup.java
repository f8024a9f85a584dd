package com.deblox.dockermod.base.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Supplier;

import com.deblox.dockermod.base.bytes.ProducedStream;
import org.jspecify.annotations.Nullable;

/**
 * A partial backup with its deferred data from an earlier, complete one, as one archive
 * with checksums of its own. It ends with an exception if either is damaged. For one
 * reader.
 */
public final class JoinedBackup extends ProducedStream {

	private final BackupChecksums checksums = new BackupChecksums();

	private final Supplier<Optional<InputStream>> earlier;

	private volatile InputStream source;

	private BackupFiles files;

	private @Nullable DeferredData deferred;

	private boolean isOver;

	/**
	 * Begins with the partial backup.
	 * @param earlier opens the complete one if there is any, once the partial one is read
	 */
	public JoinedBackup(InputStream partial, Supplier<Optional<InputStream>> earlier) {
		this.source = partial;
		this.earlier = earlier;
		this.files = new BackupFiles(partial, (name, hardLink) -> true);
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		if (this.isOver) {
			return null;
		}
		byte[] piece = this.files.next();
		if (piece != null) {
			return this.checksums.pass(piece);
		}
		if (this.deferred != null) {
			return end(this.deferred.join(this.files.manifest()));
		}
		DeferredData wanted = new DeferredData(this.files.manifest());
		InputStream rest = this.earlier.get().orElse(null);
		if (rest == null) {
			return end(wanted.join(BackupManifest.empty()));
		}
		this.source.close();
		this.source = rest;
		this.deferred = wanted;
		this.files = new BackupFiles(rest, wanted::takes);
		return new byte[0];
	}

	private byte[] end(BackupManifest manifest) {
		this.isOver = true;
		return this.checksums.end(manifest.json());
	}

	@Override
	public void close() throws IOException {
		this.source.close();
	}

}
