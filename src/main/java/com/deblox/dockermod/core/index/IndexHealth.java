package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.time.Instant;
import java.util.function.Supplier;

import com.deblox.dockermod.cluster.membership.TrackingStatus;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports whether the index of this node's containers is up to date. It does not affect
 * liveness and readiness: a stale index only costs time.
 */
final class IndexHealth implements HealthIndicator {

	/** The number of tracking intervals that may pass without a reconciliation. */
	private static final int MAX_INTERVALS = 6;

	private final Supplier<TrackingStatus> tracking;

	private final Clock clock;

	IndexHealth(Supplier<TrackingStatus> tracking, Clock clock) {
		this.tracking = tracking;
		this.clock = clock;
	}

	@Override
	public Health health() {
		TrackingStatus status = this.tracking.get();
		Instant compared = status.last();
		boolean fresh = compared != null
				&& compared.plus(status.interval().multipliedBy(MAX_INTERVALS)).isAfter(this.clock.instant());
		Health.Builder health = fresh ? Health.up() : Health.down();
		return health.withDetail("compared", (compared != null) ? compared.toString() : "never").build();
	}

}
