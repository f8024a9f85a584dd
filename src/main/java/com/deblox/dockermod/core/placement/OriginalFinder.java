package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the container that a tool recreates, whatever the tool calls the new one. Some
 * tools create it without a name or with a temporary one, before or after they remove the
 * old one, and rename it in the end.
 */
record OriginalFinder(ContainerIndex index) {

	/**
	 * Finds the original of a new container.
	 * @param nodes the nodes that can have the original
	 * @return the original, which can be removed already, or {@code null}
	 */
	@Nullable ContainerEntry find(CreateOrder order, List<Node> nodes, DaemonQueries daemons) {
		boolean isTied = !order.hostPaths().isEmpty() || !order.volumes().isEmpty() || !order.project().isEmpty();
		if (!isTied || order.asked() == null || order.instances() != null) {
			return null;
		}
		ContainerEntry copied = findCopied(order, nodes, daemons);
		return (copied != null) ? copied : findRemoved(order);
	}

	/**
	 * Only a spec that was copied from a container has the label with the id of a
	 * request.
	 */
	private @Nullable ContainerEntry findCopied(CreateOrder order, List<Node> nodes, DaemonQueries daemons) {
		String request = order.request().label(RequestId.LABEL);
		if (request.isEmpty()) {
			return null;
		}
		List<String> label = List.of(RequestId.LABEL + "=" + request);
		List<ContainerEntry> found = daemons
			.get(nodes, DockerPath.of("containers", "json").with("all", "1").withFilter("label", label))
			.stream()
			.map(NodeResponse::json)
			.flatMap((list) -> (list != null) ? list.valueStream() : Stream.<JsonNode>empty())
			.flatMap((container) -> this.index.byId(new ContainerSummary(container).id()).stream())
			.distinct()
			.toList();
		if (found.stream().map(ContainerEntry::id).distinct().count() == 1 && found.size() > 1) {
			// a host and its clone: the tool works on the node that it is connected to
			return found.stream().filter((one) -> one.node().equals(order.asked())).findAny().orElse(null);
		}
		// one request can have created several
		return (found.size() == 1) ? found.getFirst() : null;
	}

	/** Without a name, the files tell which container the new one replaces. */
	private @Nullable ContainerEntry findRemoved(CreateOrder order) {
		if (order.name() != null) {
			return null;
		}
		Set<String> files = order.files();
		return this.index.removals()
			.find((container) -> container.files() != null && files.equals(Set.copyOf(container.files()))
					&& container.project().equals(order.project()) && order.caller().owns(container.owner()));
	}

	/** Ensures that a removed container has only one replacement. */
	void settle(CreateOrder order) {
		ContainerEntry removed = (order.asked() != null) ? findRemoved(order) : null;
		if (removed != null) {
			this.index.removals().replaced(removed);
		}
	}

}
