package com.deblox.dockermod.features.ingress.requests;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Tells from the requests of the last 90 seconds whether a site fails its visitors. One
 * broken path beside working ones does not count, nor a scanner, nor a handful of
 * requests, nor a short burst. Not thread-safe.
 */
final class SiteHealth {

	private static final long WINDOW_SECONDS = 90;

	private static final long SLICE_SECONDS = 5;

	/** The first and the last failure are at least so many seconds apart. */
	private static final long SHORTEST = 30;

	private static final int FEWEST_FAILURES = 10;

	private static final int MOST_KNOWN_PATHS = 500;

	private final String root;

	/** The hashes of the paths that have worked last. */
	private final SequencedSet<Integer> knownPaths = new LinkedHashSet<>();

	/** By their first second since 1970. */
	private final NavigableMap<Long, Slice> slices = new TreeMap<>();

	private int lastStatus;

	private AccessLog.@Nullable Outage outage;

	/** The address is the site's domain with its path prefix. */
	SiteHealth(String address) {
		this.root = address.substring((address + "/").indexOf('/'));
	}

	void add(LoggedRequest request, long now) {
		// the proxy answers itself with a redirect, a refusal, or for a site without a
		// ready replica, which is a problem of its own
		if (request.replica().isEmpty() || (request.status() >= 400 && !request.hasFailed())) {
			return;
		}
		Slice slice = this.slices.computeIfAbsent(now - now % SLICE_SECONDS, (start) -> new Slice());
		int path = request.path().hashCode();
		if (request.hasFailed()) {
			boolean isRoot = request.path().equals(this.root) || request.path().equals(this.root + "/");
			slice.addFailure(request, isRoot, this.knownPaths.contains(path));
			this.lastStatus = request.status();
			return;
		}
		slice.answered++;
		this.knownPaths.addLast(path);
		if (this.knownPaths.size() > MOST_KNOWN_PATHS) {
			this.knownPaths.removeFirst();
		}
	}

	/** An outage ends only when requests succeed again, not when the visitors give up. */
	AccessLog.@Nullable Outage outage(long now) {
		this.slices.headMap(now - WINDOW_SECONDS).clear();
		long answered = this.slices.values().stream().mapToLong((slice) -> slice.answered).sum();
		long failed = this.slices.values().stream().mapToLong((slice) -> slice.failed).sum()
				+ distinct((slice) -> slice.strangers);
		if (failed < answered) {
			this.outage = null;
		}
		else if (this.outage == null && failed >= FEWEST_FAILURES && lasts() && (answered == 0 || isBeyondOnePath())) {
			this.outage = new AccessLog.Outage(Instant.ofEpochSecond(now), this.lastStatus,
					Math.round(100f * failed / (failed + answered)));
		}
		return this.outage;
	}

	private boolean lasts() {
		LongSummaryStatistics times = this.slices.entrySet()
			.stream()
			.filter((slice) -> !slice.getValue().failedPaths.isEmpty())
			.mapToLong(Map.Entry::getKey)
			.summaryStatistics();
		return times.getMax() - times.getMin() >= SHORTEST;
	}

	private boolean isBeyondOnePath() {
		return this.slices.values().stream().anyMatch((slice) -> slice.hasFailedRoot)
				|| distinct((slice) -> slice.failedPaths) > 1;
	}

	private long distinct(Function<Slice, Set<String>> part) {
		return this.slices.values().stream().map(part).flatMap(Set::stream).distinct().count();
	}

	/** The requests of some seconds. */
	private static final class Slice {

		private static final int MOST = 50;

		/** The visitors who got an error at a path that has never worked. */
		private final Set<String> strangers = new HashSet<>();

		private final Set<String> failedPaths = new HashSet<>();

		private long answered;

		private long failed;

		private boolean hasFailedRoot;

		void addFailure(LoggedRequest request, boolean isRoot, boolean hasWorked) {
			this.hasFailedRoot |= isRoot;
			if (isRoot || hasWorked) {
				this.failed++;
			}
			else if (this.strangers.size() < MOST) {
				this.strangers.add(request.visitor());
			}
			if (this.failedPaths.size() < 2) {
				this.failedPaths.add(request.path());
			}
		}

	}

}
