package com.deblox.dockermod.features.problems;

import java.io.File;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.cluster.membership.DiskSpace;
import org.jspecify.annotations.Nullable;

/**
 * Measures the free space of this host's daemon. One thread calls {@link #run()}, one
 * {@link #explain}, and any thread the rest.
 */
final class DiskWatch implements DaemonListener, Runnable {

	/** A large disk is not nearly full while it has this many bytes free. */
	private static final long PLENTY = 20L << 30;

	/** A measurement can hang, for example on a network file system. */
	private static final Duration VALID = Duration.ofMinutes(1);

	/** The daemon reads all its folders to tell what takes the room. */
	private static final Duration USAGE_VALID = Duration.ofMinutes(30);

	private final DataRoot root;

	private final Clock clock;

	private volatile boolean isNewDaemon;

	private @Nullable Path file;

	private volatile @Nullable DiskSpace disk;

	private volatile Instant measured = Instant.EPOCH;

	private volatile String usage = "";

	private Instant nextUsage = Instant.MIN;

	DiskWatch(DataRoot root, Clock clock) {
		this.root = root;
		this.clock = clock;
	}

	@Nullable DiskSpace disk() {
		DiskSpace disk = this.disk;
		return (disk != null && this.measured.plus(VALID).isAfter(this.clock.instant()))
				? new DiskSpace(disk.free(), disk.total(), disk.fullSince(), this.usage) : null;
	}

	/**
	 * Finds out what takes the room, if the disk is nearly full. That can take minutes.
	 */
	void explain(DiskConsumers consumers) {
		DiskSpace disk = this.disk;
		Instant now = this.clock.instant();
		if (disk == null || disk.fullSince() == null) {
			this.usage = "";
			this.nextUsage = Instant.MIN;
		}
		else if (now.isAfter(this.nextUsage)) {
			// the time for another attempt if the daemon fails
			this.nextUsage = now.plus(USAGE_VALID.dividedBy(3));
			this.usage = consumers.describe();
			this.nextUsage = now.plus(USAGE_VALID);
		}
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.isNewDaemon = true;
	}

	@Override
	public void engineDown(String reason) {
		// a full disk can be the cause, so the measurements continue
	}

	@Override
	public void run() {
		if (this.isNewDaemon) {
			this.file = this.root.find();
			this.isNewDaemon = false;
		}
		if (this.file == null) {
			this.disk = null;
			return;
		}
		File file = this.file.toFile();
		this.disk = next(this.disk, file.getUsableSpace(), file.getTotalSpace(), this.clock.instant());
		this.measured = this.clock.instant();
	}

	/** Ignores small changes, because each new value goes to all nodes. */
	static @Nullable DiskSpace next(@Nullable DiskSpace before, long free, long total, Instant now) {
		if (total == 0) {
			return null;
		}
		long little = Math.min(total / 10, PLENTY);
		Instant since = (before != null) ? before.fullSince() : null;
		// hysteresis: the problem ends at a higher threshold than it starts, so that it
		// does not flap
		boolean isFull = free < ((since != null) ? little + little / 5 : little);
		if (before != null && isFull == (since != null) && Math.abs(free - before.free()) <= free / 100) {
			return before;
		}
		return new DiskSpace(free, total, isFull ? Objects.requireNonNullElse(since, now) : null);
	}

}
