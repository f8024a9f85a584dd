package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.time.Instant;

import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import org.jspecify.annotations.Nullable;

/**
 * How current a node's containers are in the index of the cluster. The node publishes
 * this value, which stays equal as long as the node compares its containers on time. So
 * tracking costs no traffic.
 *
 * @param interval the time between two comparisons of all containers with the index
 * @param current whether the node compares them on time
 * @param last the time of the last comparison; {@code null} while {@code current}, or if
 * there was none
 * @param listTime the time that the daemon has lately needed to list all containers; zero
 * if it is short
 */
public record TrackingStatus(Duration interval, boolean current, @Nullable Instant last, Duration listTime) {

	/** A comparison that is late by no more than this still counts as on time. */
	public static final Duration LATE = Duration.ofSeconds(4);

	/** The value of a node that has not compared yet. */
	static final TrackingStatus NONE = new TrackingStatus(Duration.ZERO, false, null);

	/**
	 * The greatest age of a node's record: the node renews it each second, and the other
	 * nodes notice a silent node.
	 */
	private static final Duration RECORD_AGE = Duration.ofSeconds(1).plus(HazelcastSettings.SILENCE);

	public TrackingStatus(Duration interval, boolean current, @Nullable Instant last) {
		this(interval, current, last, Duration.ZERO);
	}

	/** The value for the node's record. It leaves out what changes all the time. */
	TrackingStatus published(boolean engineUp) {
		return (this.current && engineUp) ? new TrackingStatus(this.interval, true, null, this.listTime)
				: new TrackingStatus(this.interval, false, this.last, this.listTime);
	}

	/**
	 * Returns a time at which the index was certainly current. The index may be newer,
	 * because the node also publishes each change at once.
	 * @param seen a time at which the node was certainly a member
	 * @return the time, or {@code null} if the index has nothing of this node
	 */
	@Nullable Instant asOf(Instant seen) {
		return this.current ? seen.minus(this.interval).minus(LATE).minus(RECORD_AGE) : this.last;
	}

}
