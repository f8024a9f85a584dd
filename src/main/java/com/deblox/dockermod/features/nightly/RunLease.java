package com.deblox.dockermod.features.nightly;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;

/**
 * Admits one nightly run at a time. The lease expires unless its run renews it, so a
 * crash frees it. In a split, each side has one, and restic's locks protect the
 * repository.
 */
public final class RunLease {

	/** Released nodes use this key, too. */
	private static final String KEY = "job";

	private static final long SECONDS = 60;

	private final HazelcastInstance hazelcast;

	RunLease(HazelcastInstance hazelcast) {
		this.hazelcast = hazelcast;
	}

	/** Takes or renews the lease, and returns whether the holder has it now. */
	boolean acquire(String holder) {
		String present = map().putIfAbsent(KEY, holder, SECONDS, TimeUnit.SECONDS);
		if (holder.equals(present)) {
			map().set(KEY, holder, SECONDS, TimeUnit.SECONDS);
		}
		return present == null || holder.equals(present);
	}

	/** Returns an empty string if the lease is free. */
	String holder() {
		return Objects.requireNonNullElse(map().get(KEY), "");
	}

	void release(String holder) {
		map().remove(KEY, holder);
	}

	private IMap<String, String> map() {
		return this.hazelcast.getMap("nightly-lease");
	}

}
