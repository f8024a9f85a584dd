package com.deblox.dockermod.features.projectfiles;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the copies of snapshots and secrets that this host no longer needs. The next copy
 * in a volume removes them, and this class removes a secret also if none follows.
 * Thread-safe.
 */
final class UnusedCopies implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(UnusedCopies.class);

	/**
	 * A helper must not keep the volume from a removal or a move that follows the deploy
	 * at once.
	 */
	private static final Duration DELAY = Duration.ofSeconds(30);

	private static final int MOST_WAITING = 10_000;

	private final Queue<MountedFile> secrets = new LinkedBlockingQueue<>(MOST_WAITING);

	private final ProjectStore store;

	private final VolumeWriter writer;

	private final EngineClient daemon;

	private final BackgroundTask task = BackgroundTask.of("unused-secrets", this::removeSecrets)
		.retryAfter(DELAY)
		.onFailure((ex) -> logger.debug("An old secret stays in its volume for now: {}", ex.toString()))
		.startIdle();

	UnusedCopies(ProjectStore store, VolumeWriter writer, DockerEngine daemon) {
		this.store = store;
		this.writer = writer;
		this.daemon = EngineClient.ofNode(daemon, Duration.ofSeconds(30));
		store.onUnmountedSecret((file) -> {
			if (this.secrets.offer(file)) {
				this.task.wakeAfter(DELAY);
			}
		});
	}

	/** Whether neither the project nor any container of this host needs a copy. */
	boolean contains(String owner, String volume, String subpath) {
		return this.store.findMounted(owner, volume).stream().noneMatch((file) -> file.subpath().equals(subpath))
				&& this.daemon.list("volume", volume)
					.stream()
					.flatMap((row) -> Stream.ofNullable(this.daemon.find(row.id())))
					.noneMatch((container) -> mounts(container.settings().mounts(), subpath));
	}

	static boolean mounts(List<MountRequest> mounts, String subpath) {
		return mounts.stream().anyMatch((mount) -> UnixPaths.isIn(mount.subpath(), List.of(subpath)));
	}

	private void removeSecrets() {
		for (MountedFile file = this.secrets.poll(); file != null; file = this.secrets.poll()) {
			VolumeDetails volume = this.daemon.findVolume(file.volume());
			if (volume != null && volume.owner().equals(file.owner())
					&& contains(file.owner(), file.volume(), file.subpath())) {
				this.writer.remove(file);
			}
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

}
