package com.deblox.dockermod.core.events;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;

/**
 * Translates the events of this host's daemon, and passes them to the publisher. Runs on
 * the daemon's threads, and never blocks.
 */
final class DaemonEvents implements EventListener, DaemonListener {

	/** An event has only as many labels as fit into this number of characters. */
	static final int MAX_LABELS = 16 * 1024;

	private static final Map<String, EventKind> KINDS = Map.of("create", EventKind.CONTAINER_CREATED, "start",
			EventKind.CONTAINER_STARTED, "pause", EventKind.CONTAINER_PAUSED, "unpause", EventKind.CONTAINER_UNPAUSED,
			"die", EventKind.CONTAINER_DIED, "destroy", EventKind.CONTAINER_REMOVED, "rename",
			EventKind.CONTAINER_RENAMED);

	/** The result of the health check follows this prefix in the action. */
	private static final String HEALTH = "health_status: ";

	/** The daemon mixes these attributes with the labels. */
	private static final Set<String> NO_LABELS = Set.of("name", "image", "exitCode", "execDuration", "oldName");

	private final EventPublisher publisher;

	private final Clock clock;

	private volatile boolean down;

	DaemonEvents(EventPublisher publisher, Clock clock) {
		this.publisher = publisher;
		this.clock = clock;
	}

	@Override
	public void subscribed() {
		// the daemon subscription calls missed() if there is a gap
	}

	@Override
	public void missed() {
		this.publisher.markGap();
	}

	@Override
	public void event(DaemonEvent event) {
		String health = event.action().startsWith(HEALTH) ? event.action().substring(HEALTH.length()) : null;
		EventKind kind = !event.type().equals("container") ? null
				: (health != null) ? EventKind.CONTAINER_HEALTH : KINDS.get(event.action());
		if (kind != null) {
			Map<String, String> attributes = event.attributes();
			this.publisher.publish(new EventData(kind, event.time(), event.actorId(), name(attributes.get("name")),
					attributes.get("image"), labels(attributes),
					(kind == EventKind.CONTAINER_DIED) ? number(attributes.get("exitCode")) : null, health,
					(kind == EventKind.CONTAINER_RENAMED) ? name(attributes.get("oldName")) : null, null));
		}
	}

	@Override
	public void broken(String why) {
		// after the next subscription, missed() follows if there is a gap
	}

	@Override
	public void engineUp(DaemonInfo info) {
		if (this.down) {
			this.down = false;
			this.publisher.publish(now(EventKind.ENGINE_UP));
		}
	}

	@Override
	public void engineDown(String why) {
		this.down = true;
		this.publisher.publish(now(EventKind.ENGINE_DOWN));
	}

	private EventData now(EventKind kind) {
		return EventData.of(kind, this.clock.instant().truncatedTo(ChronoUnit.MILLIS));
	}

	private static @Nullable String name(@Nullable String name) {
		return (name != null) ? DockerFormat.withoutSlash(name) : null;
	}

	private static @Nullable Integer number(@Nullable String text) {
		try {
			return (text != null) ? Integer.valueOf(text) : null;
		}
		catch (NumberFormatException ex) {
			return null;
		}
	}

	static Map<String, String> labels(Map<String, String> attributes) {
		Map<String, String> labels = new LinkedHashMap<>();
		int room = MAX_LABELS;
		for (Map.Entry<String, String> label : attributes.entrySet()) {
			int size = label.getKey().length() + label.getValue().length();
			if (!NO_LABELS.contains(label.getKey()) && size <= room) {
				labels.put(label.getKey(), label.getValue());
				room -= size;
			}
		}
		return labels;
	}

}
