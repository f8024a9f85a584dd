package com.deblox.dockermod.core.events;

import java.time.Instant;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;

/**
 * The kind and the details of an event.
 *
 * @param time the time, for containers by the daemon's clock
 * @param containerId the container's full id, or {@code null} if the event is not about a
 * container. Then the following fields are empty, too
 * @param name the container's current name, without a slash
 * @param image the image's name at the container's creation
 * @param labels the container's labels, up to a total size
 * @param exitCode the exit code of a container that died
 * @param health the result of the health check, as Docker names it, if it has changed
 * @param oldName the former name of a renamed container
 * @param owner the verified owner of the container, or {@code null} if it belongs to the
 * administrators
 * @param relocation where a rescheduled container came from, and why
 */
public record EventData(EventKind kind, Instant time, @Nullable String containerId, @Nullable String name,
		@Nullable String image, Map<String, String> labels, @Nullable Integer exitCode, @Nullable String health,
		@Nullable String oldName, @Nullable String owner, @Nullable Relocation relocation) {

	public EventData(EventKind kind, Instant time, @Nullable String containerId, @Nullable String name,
			@Nullable String image, Map<String, String> labels, @Nullable Integer exitCode, @Nullable String health,
			@Nullable String oldName, @Nullable String owner) {
		this(kind, time, containerId, name, image, labels, exitCode, health, oldName, owner, null);
	}

	static EventData of(RelocatedContainer container) {
		Relocation relocation = container.relocation();
		return new EventData(EventKind.CONTAINER_RESCHEDULED, Instant.ofEpochMilli(relocation.time()), container.id(),
				container.name(), container.image(), DaemonEvents.labels(container.labels()), null, null, null,
				container.owner(), relocation);
	}

	static EventData of(EventKind kind, Instant time) {
		return new EventData(kind, time, null, null, null, Map.of(), null, null, null, null);
	}

	EventData withOwner(@Nullable String owner) {
		return new EventData(this.kind, this.time, this.containerId, this.name, this.image, this.labels, this.exitCode,
				this.health, this.oldName, owner, this.relocation);
	}

	/** Events of nodes are visible to everybody. */
	boolean isVisibleTo(Caller caller) {
		return this.containerId == null || caller.sees(this.owner, this.labels.get(Labels.PROJECT));
	}

}
