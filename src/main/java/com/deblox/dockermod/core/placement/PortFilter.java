package com.deblox.dockermod.core.placement;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.settings.Ranges;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Prefers nodes where no running container has a port that the order publishes: it
 * excludes the others, but never the only node. There, the daemon decides when the
 * container starts, because the port can be free by then. Each node gets at most one
 * container of such an order. It queries the daemons only for orders with fixed ports.
 */
public final class PortFilter implements PlacementFilter {

	/** Limits the length of a URL. */
	private static final int MOST_FILTERED = 100;

	private final Set<HostPort> ports;

	private final DaemonQueries daemons;

	private final Set<NodeName> reserved = ConcurrentHashMap.newKeySet();

	private boolean hasChoice;

	private Map<NodeName, List<JsonNode>> running = Map.of();

	PortFilter(CreateOrder order, DaemonQueries daemons) {
		this.ports = HostPort.fixed(order.spec());
		this.daemons = daemons;
	}

	@Override
	public String name() {
		return "port";
	}

	@Override
	public void prepare(List<Node> nodes) {
		this.hasChoice = !this.ports.isEmpty() && nodes.size() > 1;
		if (this.hasChoice) {
			this.running = this.daemons.runningContainers(nodes, filters());
		}
	}

	/** Without a filter, each create would read all containers of the cluster. */
	private @Nullable String filters() {
		if (this.ports.size() > MOST_FILTERED || !this.ports.stream().allMatch(HostPort::isValid)) {
			return null;
		}
		return JsonMapper.shared()
			.writeValueAsString(
					Map.of("publish", this.ports.stream().map((port) -> port.port() + "/" + port.protocol()).toList()));
	}

	@Override
	public @Nullable String refuse(Node node) {
		if (!this.hasChoice) {
			return null;
		}
		HostPort ofProxy = findOfProxy(this.ports);
		if (ofProxy != null && this.daemons.index()
			.byName(Provenance.INGRESS)
			.stream()
			.anyMatch((proxy) -> proxy.node().equals(node.name()) && proxy.owner() == null)) {
			return "port " + ofProxy + " is taken by the proxy of this ingress host: use the label " + Labels.DOMAIN;
		}
		List<JsonNode> containers = this.running.get(node.name());
		if (containers == null) {
			return "whether port " + this.ports.iterator().next() + " is taken is not known: it did not answer";
		}
		for (JsonNode container : containers) {
			HostPort taken = conflict(this.ports, container);
			if (taken != null) {
				return "port " + taken + " is taken"
						+ (this.daemons.isOfCaller(container) ? " by " + nameOf(container) : "");
			}
		}
		return null;
	}

	@Override
	public @Nullable String reserve(NodeName node) {
		return (this.ports.isEmpty() || this.reserved.add(node)) ? null
				: "port " + this.ports.iterator().next() + " is taken by another container of this order";
	}

	/**
	 * Returns a port that a listed container has and a create spec needs, or {@code
	 * null}.
	 */
	public static @Nullable String findTaken(JsonNode spec, JsonNode container) {
		Set<HostPort> ports = HostPort.fixed(spec);
		HostPort taken = new ContainerSummary(container).name().equals(Provenance.INGRESS) ? findOfProxy(ports)
				: conflict(ports, container);
		return (taken != null) ? taken.toString() : null;
	}

	/** Returns a port of a create spec that an ingress host needs, or {@code null}. */
	public static @Nullable String findIngressPort(JsonNode spec) {
		HostPort port = findOfProxy(HostPort.fixed(spec));
		return (port != null) ? port.toString() : null;
	}

	/** The proxy of an ingress host is in the host's network, and publishes nothing. */
	private static @Nullable HostPort findOfProxy(Set<HostPort> ports) {
		return ports.stream()
			.filter((port) -> Provenance.INGRESS_PORTS.contains(port.port()) && port.protocol().equals("tcp"))
			.findFirst()
			.orElse(null);
	}

	private static @Nullable HostPort conflict(Set<HostPort> ports, JsonNode container) {
		for (ContainerSummary.Port published : new ContainerSummary(container).ports()) {
			HostPort other = new HostPort(published.ip(), published.publicPort(),
					published.json().path("Type").asString("tcp"));
			for (HostPort port : ports) {
				if (port.conflictsWith(other)) {
					return port;
				}
			}
		}
		return null;
	}

	private static String nameOf(JsonNode container) {
		ContainerSummary row = new ContainerSummary(container);
		return row.firstName().isEmpty() ? row.id() : row.firstName();
	}

	/**
	 * A port of a host. An empty address means all addresses of the host.
	 */
	record HostPort(String address, int port, String protocol) {

		private static final Set<String> ALL_OF_A_FAMILY = Set.of("0.0.0.0", "::");

		/**
		 * Returns the ports that a spec fixes. The daemon chooses the port itself for a
		 * range or no port, and publishes nothing for the network of the host or of
		 * another container.
		 */
		static Set<HostPort> fixed(JsonNode spec) {
			Set<HostPort> ports = new LinkedHashSet<>();
			HostConfig hostConfig = new CreateRequest(spec).settings();
			String network = hostConfig.networkMode();
			if (network.equals("host") || network.equals("none") || network.startsWith("container:")) {
				return ports;
			}
			for (Map.Entry<String, JsonNode> bindings : hostConfig.portBindings().properties()) {
				int slash = bindings.getKey().indexOf('/');
				String protocol = (slash < 0) ? "tcp" : bindings.getKey().substring(slash + 1);
				for (JsonNode item : bindings.getValue()) {
					HostConfig.PortBinding binding = new HostConfig.PortBinding(item);
					if (binding.hostPort().matches("0*[1-9][0-9]{0,4}")) {
						ports.add(new HostPort(binding.hostIp(), Integer.parseInt(binding.hostPort()), protocol));
					}
				}
			}
			return ports;
		}

		/** A daemon refuses a filter with any other port. */
		boolean isValid() {
			return this.port <= Ranges.MAX_PORT && Set.of("tcp", "udp", "sctp").contains(this.protocol);
		}

		boolean conflictsWith(HostPort other) {
			return this.port == other.port && this.protocol.equals(other.protocol)
					&& (covers(other.address) || other.covers(this.address));
		}

		private boolean covers(String address) {
			if (this.address.isEmpty() || this.address.equals(address)) {
				return true;
			}
			return ALL_OF_A_FAMILY.contains(this.address) && this.address.contains(":") == address.contains(":");
		}

		@Override
		public String toString() {
			String text = this.port + "/" + this.protocol;
			return this.address.isEmpty() ? text : text + " of " + this.address;
		}

	}

}
