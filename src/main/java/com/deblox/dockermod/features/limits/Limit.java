package com.deblox.dockermod.features.limits;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

import com.deblox.dockermod.base.formats.DockerSize;

/**
 * The settings that limit an owner. Memory counts in bytes, and CPUs in billionths, as in
 * Docker's API.
 */
enum Limit {

	/** The containers, also the stopped ones. */
	CONTAINERS("containers", "remove a container"),

	/** The sum of the memory limits of the running containers. */
	MEMORY("memory", "stop a container, or give containers less with --memory (compose: mem_limit)"),

	/** The sum of the CPU limits of the running containers. */
	PROCESSORS("processors", "stop a container, or give containers less with --cpus (compose: cpus)"),

	NETWORKS("networks", "remove a network ('docker network prune' removes the unused ones)"),

	/** The named volumes. */
	VOLUMES("volumes", "remove a volume"),

	/** The published ports of the running containers. */
	PORTS("ports", "stop a container, or publish fewer ports"),

	/** The default memory limit of a container. */
	CONTAINER_MEMORY("container-memory", ""),

	/** The default CPU limit of a container. */
	CONTAINER_PROCESSORS("container-processors", ""),

	/** The size of the logs of each container. */
	LOG_SIZE("log-size", "");

	/** The limits for the sum of all that an owner has. */
	static final List<Limit> SUMS = List.of(CONTAINERS, MEMORY, PROCESSORS, NETWORKS, VOLUMES, PORTS);

	/** One CPU, in the unit of {@code NanoCpus}. */
	static final long PROCESSOR = 1_000_000_000;

	/** Docker refuses less memory, and a smaller log is of no use. */
	private static final long LEAST_SIZE = 6 << 20;

	private final String key;

	private final String remedy;

	Limit(String key, String remedy) {
		this.key = key;
		this.remedy = remedy;
	}

	/** Returns the last part of the name of its setting. */
	String key() {
		return this.key;
	}

	/** Returns what a user can do to use less. */
	String remedy() {
		return this.remedy;
	}

	private boolean isSize() {
		return this == MEMORY || this == CONTAINER_MEMORY || this == LOG_SIZE;
	}

	private boolean isCpus() {
		return this == PROCESSORS || this == CONTAINER_PROCESSORS;
	}

	/** Parses an amount, and returns -1 if the text is invalid. */
	long parse(String text) {
		if (isSize()) {
			long size = DockerSize.parse(text);
			return (size >= LEAST_SIZE) ? size : -1;
		}
		if (isCpus()) {
			long amount = text.matches("\\d{1,6}(\\.\\d{1,2})?") ? new BigDecimal(text).movePointRight(9).longValue()
					: 0;
			return (amount > 0) ? amount : -1;
		}
		return text.matches("\\d{1,9}") ? Long.parseLong(text) : -1;
	}

	/** Describes the allowed values of the setting, for an error. */
	String allowed() {
		return isSize() ? "a size of 6m or more, as in 512m or 8g"
				: isCpus() ? "a number of CPUs, as in 0.5 or 8" : "a whole number";
	}

	/** Formats an amount for display. */
	String show(long amount) {
		if (isSize()) {
			return (amount < 1L << 30) ? decimal(amount, 1L << 20) + " MiB" : decimal(amount, 1L << 30) + " GiB";
		}
		return decimal(amount, isCpus() ? PROCESSOR : 1);
	}

	private static String decimal(long amount, long unit) {
		return BigDecimal.valueOf(amount)
			.divide(BigDecimal.valueOf(unit), 2, RoundingMode.HALF_UP)
			.stripTrailingZeros()
			.toPlainString();
	}

}
