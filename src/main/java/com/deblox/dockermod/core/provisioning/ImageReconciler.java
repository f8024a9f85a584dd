package com.deblox.dockermod.core.provisioning;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.images.ImageIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies newer images to this host, one at a time: those whose tags stand for older
 * images here, and, if clients build here, those that were created on other hosts.
 * Thread-safe.
 */
public final class ImageReconciler implements AutoCloseable {

	/** The maximum number of images that a build waits for. */
	private static final int MOST = 100;

	private static final Duration INTERVAL = Duration.ofSeconds(10);

	/**
	 * People often run what they have built. The new container's copy of the image is
	 * then the only one.
	 */
	private static final Duration DELAY = Duration.ofSeconds(2);

	/**
	 * The longest backoff: a disk can stay full for long. A container or a build gets its
	 * image at once.
	 */
	private static final Duration MAX_PAUSE = Duration.ofHours(1);

	private static final Logger logger = LoggerFactory.getLogger(ImageReconciler.class);

	private final NodeName self;

	private final ImageIndex index;

	private final ImageCopier copies;

	private final BooleanSupplier isReceiving;

	private final LongSupplier nanoTime;

	private final BackgroundTask task = BackgroundTask.of("image-reconciler", this::settle)
		.every(INTERVAL)
		.onPlatformThread()
		.onFailure((ex) -> logger.warn("Copying images to this host failed, and is tried again: {}", ex.toString()));

	/** The copies that failed, by tag. */
	private final Map<String, Failure> failures = new ConcurrentHashMap<>();

	/** Whether clients build on this host, so that it gets new images at once. */
	private volatile boolean hasBuilds;

	/**
	 * Creates the reconciler; {@link #start()} schedules it.
	 * @param isReceiving whether clients are pulling or loading images on this host
	 * @param nanoTime a clock like {@link System#nanoTime()}
	 */
	ImageReconciler(NodeName self, ImageIndex index, ImageCopier copies, BooleanSupplier isReceiving,
			LongSupplier nanoTime) {
		this.self = self;
		this.index = index;
		this.copies = copies;
		this.isReceiving = isReceiving;
		this.nanoTime = nanoTime;
	}

	void start() {
		this.task.startIdle();
		reconcileSoon();
	}

	/** Requests a reconciliation; does not block. */
	void reconcileSoon() {
		this.task.wakeAfter(DELAY);
	}

	private void settle() {
		// an image that is being pulled on all hosts need not be copied, too
		if (!this.isReceiving.getAsBoolean()) {
			wanted(true).stream().filter((tag) -> !hasFailed(tag)).forEach(this::copy);
		}
	}

	/** From now on, this host also gets the images that were created on other hosts. */
	void expectBuilds() {
		this.hasBuilds = true;
	}

	/**
	 * Finds the tags whose newest images this host should get.
	 * @param isNew whether to leave out the images that this host had and removed. They
	 * must not come back because another node removes them later
	 */
	List<String> wanted(boolean isNew) {
		List<String> tags = new ArrayList<>(this.index.outdated(this.self));
		if (this.hasBuilds) {
			tags.addAll(this.index.missing(this.self, MOST, isNew));
		}
		return tags;
	}

	/**
	 * Whether the last copy of an image failed a short time ago. This says nothing about
	 * a newer image, and nothing if only the connection to its source was lost.
	 */
	boolean hasFailed(String tag) {
		Failure failure = this.failures.get(tag);
		return failure != null && failure.isRecent(this.nanoTime.getAsLong())
				&& failure.changed() == this.index.lastChange(tag)
				&& this.index.holders(tag).contains(failure.source());
	}

	/** Whether another host has the newest image of a tag, and this one lacks it. */
	boolean isWanted(String tag) {
		List<NodeName> holders = this.index.holders(tag);
		return !holders.isEmpty() && !holders.contains(this.self);
	}

	/**
	 * Copies the newest image of a tag to this host.
	 * @return the error, or {@code null} if there is none
	 */
	@Nullable EngineException copy(String tag) {
		List<NodeName> sources = new ArrayList<>(this.index.holders(tag));
		if (sources.isEmpty() || sources.contains(this.self)) {
			return null;
		}
		// several hosts that need the image should not all ask the same one
		Collections.shuffle(sources);
		NodeName source = sources.getFirst();
		long changed = this.index.lastChange(tag);
		EngineException reason = this.copies.copy(tag, source, this.self, RequestContext.ofNode()).failure();
		if (reason == null && this.index.isOutdated(tag, this.self) && this.index.lastChange(tag) == changed) {
			reason = ImageCopier.notRecognized(tag, this.self);
		}
		if (reason == null) {
			this.failures.remove(tag);
			logger.info("This host got the image {} from {}", tag, source);
		}
		else if (reason.errorCode() != ErrorCode.BUSY) {
			this.failures.compute(tag, (key, last) -> Failure.after(last, source, changed, this.nanoTime.getAsLong()));
			logger.info("{}. This node tries it again", reason.getMessage());
		}
		return reason;
	}

	@Override
	public void close() {
		this.task.close();
	}

	/**
	 * A failed copy.
	 *
	 * @param source the node that should have provided the image
	 * @param changed the last change of the tag before the copy
	 * @param time its time, by {@link System#nanoTime()}
	 * @param pause the time until the next attempt
	 */
	private record Failure(NodeName source, long changed, long time, Duration pause) {

		/** Several threads can wait for the same copy: its failure counts once. */
		static Failure after(@Nullable Failure last, NodeName source, long changed, long now) {
			if (last == null || last.changed != changed) {
				return new Failure(source, changed, now, INTERVAL);
			}
			if (last.isRecent(now)) {
				return new Failure(source, changed, last.time, last.pause);
			}
			Duration pause = last.pause.multipliedBy(2);
			return new Failure(source, changed, now, (pause.compareTo(MAX_PAUSE) < 0) ? pause : MAX_PAUSE);
		}

		boolean isRecent(long now) {
			return now - this.time < this.pause.toNanos();
		}

	}

}
