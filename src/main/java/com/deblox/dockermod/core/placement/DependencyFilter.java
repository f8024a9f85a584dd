package com.deblox.dockermod.core.placement;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.routing.Resolver;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a container on the node of the containers that it depends on: those whose
 * network, processes, memory or volumes it shares, or that it is linked to.
 */
final class DependencyFilter implements PlacementFilter {

	private static final String CONTAINER = "container:";

	private final HostConfig hostConfig;

	private final Resolver resolver;

	private final DaemonQueries daemons;

	private final Map<String, NodeName> locations = new LinkedHashMap<>();

	private final boolean spansHosts;

	/**
	 * Takes the dependencies from the order's {@code HostConfig}.
	 * @param spansHosts whether links reach other hosts, since all networks do
	 */
	DependencyFilter(CreateOrder order, Resolver resolver, DaemonQueries daemons, boolean spansHosts) {
		this.spansHosts = spansHosts;
		this.hostConfig = order.request().settings();
		this.resolver = resolver;
		this.daemons = daemons;
	}

	/** Differs from the name of the class: it is a label value in the metrics. */
	@Override
	public String name() {
		return "container";
	}

	@Override
	public void prepare(List<Node> nodes) {
		for (String reference : references()) {
			NodeName node = locate(reference);
			if (node != null) {
				this.locations.put(reference, node);
			}
		}
	}

	@Override
	public @Nullable String refuse(Node node) {
		for (Map.Entry<String, NodeName> location : this.locations.entrySet()) {
			if (!location.getValue().equals(node.name())) {
				return "the container " + location.getKey() + ", which it shares something with, is on "
						+ location.getValue();
			}
		}
		return null;
	}

	private Set<String> references() {
		Set<String> references = new LinkedHashSet<>();
		for (String field : new String[] { "NetworkMode", "IpcMode", "PidMode" }) {
			String mode = this.hostConfig.json().path(field).asString("");
			if (mode.startsWith(CONTAINER)) {
				references.add(mode.substring(CONTAINER.length()));
			}
		}
		for (String source : this.hostConfig.volumesFrom()) {
			references.add(source.replaceFirst(":[^:]*$", ""));
		}
		for (String link : this.spansHosts ? List.<String>of() : this.hostConfig.links()) {
			references.add(link.replaceFirst("^/", "").replaceFirst(":[^:]*$", ""));
		}
		references.remove("");
		return references;
	}

	/** An unknown container excludes no node: the daemon then refuses the create. */
	private @Nullable NodeName locate(String reference) {
		try {
			DockerPath.of("containers", reference, "json");
		}
		catch (EngineException ex) {
			return null;
		}
		Resolver.Location location = this.resolver.findInIndex(reference, this.daemons.order().caller());
		if (location == null || (!location.isCertain() && this.daemons.lacks(location))) {
			location = this.resolver.findOnNodes(reference, this.daemons.order().context());
		}
		return (location != null) ? location.node() : null;
	}

}
