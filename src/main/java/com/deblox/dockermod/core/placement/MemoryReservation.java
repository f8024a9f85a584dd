package com.deblox.dockermod.core.placement;

import java.math.BigDecimal;
import java.math.RoundingMode;

import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.docker.DaemonInfo;
import org.jspecify.annotations.Nullable;

/**
 * An amount of memory in bytes: reserved by a container, or available on a node. A limit
 * reserves nothing, because people limit each container to more than it uses.
 */
record MemoryReservation(long memory) {

	static final MemoryReservation NONE = new MemoryReservation(0);

	private static final long MEBIBYTE = 1024 * 1024;

	/** Reads the {@code HostConfig} of a container. */
	static MemoryReservation of(HostConfig hostConfig) {
		return new MemoryReservation(Math.max(0, hostConfig.json().path("MemoryReservation").asLong(0)));
	}

	/** Returns all memory of an engine. */
	static MemoryReservation of(DaemonInfo engine) {
		return new MemoryReservation(engine.memory());
	}

	boolean isNone() {
		return equals(NONE);
	}

	MemoryReservation plus(MemoryReservation other) {
		return new MemoryReservation(this.memory + other.memory);
	}

	MemoryReservation minus(MemoryReservation other) {
		return new MemoryReservation(this.memory - other.memory);
	}

	/**
	 * Explains why this does not fit on a node.
	 * @param free the free part of the node
	 * @param total all memory of the node
	 * @return the reason, or {@code null} if this fits
	 */
	@Nullable String shortage(MemoryReservation free, MemoryReservation total) {
		return (this.memory <= free.memory || isNone()) ? null
				: "the container reserves " + mebibytes(this.memory, RoundingMode.UP) + " MiB of memory, and "
						+ mebibytes(free.memory, RoundingMode.DOWN) + " of the node's "
						+ mebibytes(total.memory, RoundingMode.DOWN) + " MiB are free";
	}

	private static String mebibytes(long bytes, RoundingMode rounding) {
		return BigDecimal.valueOf(Math.max(0, bytes)).divide(BigDecimal.valueOf(MEBIBYTE), 0, rounding).toPlainString();
	}

}
