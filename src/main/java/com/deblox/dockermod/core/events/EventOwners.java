package com.deblox.dockermod.core.events;

import java.util.LinkedHashMap;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.ContainerOwners;

/**
 * Adds the verified owners of containers to their events. It remembers them, since a
 * removed container still has events. For one thread, which may have to wait for the
 * daemon.
 */
final class EventOwners {

	/** Limits the memory: the containers without recent events are evicted first. */
	private static final int MOST = 10_000;

	private final ContainerOwners owners;

	private final Map<String, String> known = new LinkedHashMap<>(16, 0.75f, true) {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
			return size() > MOST;
		}

	};

	EventOwners(ContainerOwners owners) {
		this.owners = owners;
	}

	/** Looks up only containers with the owner label, so most events cost nothing. */
	EventData addTo(EventData event) {
		String id = event.containerId();
		if (id == null || !event.labels().containsKey(Caller.OWNER)) {
			return event;
		}
		String owner = this.known.get(id);
		if (owner == null) {
			owner = this.owners.ownerOf(id);
		}
		if (owner == null) {
			return event;
		}
		if (event.kind() == EventKind.CONTAINER_REMOVED) {
			this.known.remove(id);
		}
		else {
			this.known.put(id, owner);
		}
		return event.withOwner(owner);
	}

}
