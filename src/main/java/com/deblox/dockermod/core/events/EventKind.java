package com.deblox.dockermod.core.events;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The kinds of events.
 */
public enum EventKind {

	CONTAINER_CREATED, CONTAINER_STARTED, CONTAINER_PAUSED, CONTAINER_UNPAUSED,

	CONTAINER_DIED,

	CONTAINER_REMOVED,

	CONTAINER_RENAMED,

	/** The result of a container's health check has changed. */
	CONTAINER_HEALTH,

	/**
	 * A container with a failover policy has arrived from another host. Each node detects
	 * this itself, so no node sends it.
	 */
	CONTAINER_RESCHEDULED,

	/** The node was not known before. */
	NODE_JOINED,

	/** The node left without notice. */
	NODE_LOST,

	/** The node was stopped. */
	NODE_LEFT,

	/** The node returned after it was lost or stopped. */
	NODE_BACK,

	NODE_REGISTERED,

	/** The node was removed from the pool, or, if it was lost, forgotten. */
	NODE_UNREGISTERED,

	NODE_DRAINING, NODE_UNDRAINED,

	/** The node's daemon does not answer. */
	ENGINE_DOWN,

	/** The node's daemon answers again. */
	ENGINE_UP;

	private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

	/**
	 * Returns the name in the API, for example {@code container-started}.
	 */
	public String label() {
		return this.label;
	}

	/**
	 * Finds a kind by its name in the API, or returns {@code null}.
	 */
	public static @Nullable EventKind of(String label) {
		for (EventKind kind : values()) {
			if (kind.label.equals(label)) {
				return kind;
			}
		}
		return null;
	}

	/**
	 * Returns the names of all kinds, separated by commas, for error messages.
	 */
	public static String labels() {
		return Arrays.stream(values()).map(EventKind::label).collect(Collectors.joining(", "));
	}

}
