package com.deblox.dockermod.core.events;

import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;

/**
 * Selects events.
 *
 * @param kinds the kinds, or an empty set for all
 * @param node the node, or {@code null} for all
 * @param container the container, or {@code null} for all events: its name, its id, or
 * the first 12 or more characters of the id. The node's name and a slash may precede it
 * @param caller the subscriber: it gets the events of the containers that it may see, and
 * those of nodes
 */
public record EventFilter(Set<EventKind> kinds, @Nullable NodeName node, @Nullable String container, Caller caller) {

	public EventFilter {
		kinds = Set.copyOf(kinds);
	}

	boolean matches(ClusterEvent event) {
		return event.data().isVisibleTo(this.caller) && matchesNode(event.node())
				&& (this.kinds.isEmpty() || this.kinds.contains(event.kind()))
				&& (this.container == null || matchesContainer(this.container, event));
	}

	boolean matchesNode(NodeName node) {
		return this.node == null || this.node.equals(node);
	}

	private static boolean matchesContainer(String container, ClusterEvent event) {
		String reference = DockerFormat.withoutSlash(container);
		int slash = reference.indexOf('/');
		if (slash >= 0 && !reference.substring(0, slash).equals(event.node().value())) {
			return false;
		}
		String name = reference.substring(slash + 1);
		EventData data = event.data();
		return name.equals(data.name()) || name.equals(data.oldName()) || (data.containerId() != null
				&& name.length() >= DockerFormat.SHORT_ID && data.containerId().startsWith(name));
	}

}
