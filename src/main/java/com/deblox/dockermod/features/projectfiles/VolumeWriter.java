package com.deblox.dockermod.features.projectfiles;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.features.files.HostFolders;

/**
 * Writes mounted files into the volumes of this host. Thread-safe.
 */
final class VolumeWriter {

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private final HostFolders folders;

	private final Clock clock;

	/**
	 * Serializes the writes, because compose creates many containers at once. A second
	 * write would replace a file that the first container has mounted, and a host allows
	 * only a few helper containers.
	 */
	private final Lock turn = new ReentrantLock(true);

	VolumeWriter(HostFolders folders, Clock clock) {
		this.folders = folders;
		this.clock = clock;
	}

	/**
	 * Writes only the files that a volume lacks, because a container may have changed the
	 * others.
	 */
	void write(String volume, Collection<MountedFile> files, RequestContext context) {
		awaitTurn(volume);
		try (HostFolders.Folder folder = this.folders.openVolume(volume, context.privileged())) {
			for (MountedFile file : files) {
				byte[] bytes = file.text().getBytes(StandardCharsets.UTF_8);
				folder.add(TarHeaders.file(file.path(), bytes.length, file.mode(), file.user(), file.group(),
						this.clock.instant().getEpochSecond()), bytes);
			}
		}
		finally {
			this.turn.unlock();
		}
	}

	private void awaitTurn(String volume) {
		try {
			if (!this.turn.tryLock(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new EngineException(ErrorCode.BUSY, null,
						"This host is too busy to write the files of " + volume + ": try it again later");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
	}

}
