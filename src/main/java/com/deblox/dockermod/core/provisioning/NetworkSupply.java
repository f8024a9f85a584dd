package com.deblox.dockermod.core.provisioning;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.routing.NetworkUse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates networks of the cluster on the nodes whose containers need them. A node gets a
 * network with the same id, and with the same addresses if they are free there.
 *
 * @param ask sends one request to several nodes
 * @param use knows the networks of all nodes
 * @param quick creates the deadline for each query
 * @param overlays chooses the addresses of networks that span hosts
 */
public record NetworkSupply(BiFunction<List<NodeName>, EngineRequest, List<NodeResponse>> ask, NetworkUse use,
		Supplier<Deadline> quick, OverlayPlanner overlays) {

	/** Creating a network includes the daemon's firewall setup. */
	private static final Duration CREATE_TIME = Duration.ofSeconds(15);

	private static final List<String> COPIED_FIELDS = List.of("Name", "Driver", "EnableIPv4", "EnableIPv6", "Internal",
			"Attachable", "Options", "Labels", "IPAM");

	/**
	 * Creates a new network.
	 * @param spec the spec with the labels of the cluster, which this method can change
	 * @param node the first host
	 * @param create sends the spec to the first host
	 * @return the response of the first host
	 */
	public EngineResponse createFirst(ObjectNode spec, NodeName node, RequestContext context,
			Supplier<EngineResponse> create) {
		EngineResponse response = this.overlays.create(spec, node, context, create);
		NetworkDetails network = new NetworkDetails(spec);
		if (!response.isError() && network.hasLabel(Labels.ON_ALL_HOSTS) && context.caller().isAdmin()
				&& Overlay.of(spec) != null) {
			JsonNode inspected = askOne(node, inspect(network.exactName(), context)).json();
			for (NodeName other : this.overlays.hostsUp()) {
				try {
					ensure(network.exactName(), other, Objects.requireNonNullElse(inspected, spec), context);
				}
				catch (EngineException ex) {
					// the doctor names each host that cannot have the network
				}
			}
		}
		return response;
	}

	/**
	 * Creates a network on a node that lacks it.
	 * @param inspected the network as another node shows it
	 * @throws EngineException if the daemon cannot create the network, or another owner
	 * has its name there
	 */
	public void ensure(String name, NodeName node, JsonNode inspected, RequestContext context) {
		NodeResponse response = askOne(node, inspect(name, context));
		if (response instanceof NodeResponse.Failed failed) {
			throw failed.failure();
		}
		if (isMissing(response, name)) {
			create(name, node, inspected, context);
			return;
		}
		JsonNode there = response.json();
		if (there != null && !Provenance.ownerOfResource(there).equals(Provenance.ownerOfResource(inspected))) {
			throw new EngineException(ErrorCode.CONFLICT, node,
					node + " has a network " + name + " of another owner: remove that one");
		}
	}

	ForOrder forOrder(CreateOrder order, Nodes nodes) {
		return new ForOrder(order, nodes);
	}

	/**
	 * A node that does not answer counts as having it: the create then reports the error.
	 */
	private boolean isOn(NodeName node, String name, RequestContext context) {
		return !isMissing(askOne(node, inspect(name, context)), name);
	}

	/** A daemon that lacks the network {@code db} shows one whose id starts with that. */
	private boolean isMissing(NodeResponse inspected, String name) {
		JsonNode shown = inspected.json();
		return inspected.status() == 404 || (shown != null && name.matches("[0-9a-f]+")
				&& !new NetworkDetails(shown).exactName().equals(name) && !this.use.holders(name).isEmpty());
	}

	private void create(String name, NodeName node, JsonNode inspected, RequestContext context) {
		String reason = "";
		for (ObjectNode spec : specs(inspected, node, context)) {
			EngineRequest create = EngineRequest
				// the user may use the network: inspecting it has succeeded
				.of("POST", DockerPath.of("networks", "create"), context.privileged(), Deadline.in(CREATE_TIME))
				.withBody(spec.toString().getBytes(StandardCharsets.UTF_8));
			switch (askOne(node, create)) {
				case NodeResponse.Failed failed -> throw failed.failure();
				case NodeResponse.Answered created when !created.isError() -> {
					return;
				}
				case NodeResponse.Answered refused -> {
					if (refused.status() == 409 && isOn(node, name, context)) {
						// another request created it at the same moment
						return;
					}
					reason = refused.errorMessage();
				}
			}
		}
		throw new EngineException(ErrorCode.CONFLICT, node,
				"The network " + name + " is not on " + node + ", and cannot be made there: " + reason);
	}

	private List<ObjectNode> specs(JsonNode inspected, NodeName node, RequestContext context) {
		List<ObjectNode> specs = specs(inspected);
		Overlay overlay = Overlay.of(inspected);
		if (overlay == null) {
			return specs;
		}
		this.overlays.chooseSlice(specs.getFirst(), overlay, node, context);
		return List.of(specs.getFirst());
	}

	/**
	 * Returns the specs to try: the same network, and then one without its addresses,
	 * which can be in use on the other node.
	 */
	static List<ObjectNode> specs(JsonNode inspected) {
		ObjectNode same = JsonNodeFactory.instance.objectNode();
		for (String field : COPIED_FIELDS) {
			if (inspected.has(field)) {
				same.set(field, inspected.get(field).deepCopy());
			}
		}
		same.put("CheckDuplicate", true);
		ObjectNode withoutAddresses = same.deepCopy();
		withoutAddresses.remove("IPAM");
		return List.of(same, withoutAddresses);
	}

	private NodeResponse askOne(NodeName node, EngineRequest request) {
		return this.ask.apply(List.of(node), request).getFirst();
	}

	private EngineRequest inspect(String name, RequestContext context) {
		return EngineRequest.of("GET", DockerPath.of("networks", name), context, this.quick.get());
	}

	/**
	 * Provides the networks of one order. Each node is checked at most once, and only if
	 * the order names a network.
	 */
	final class ForOrder {

		private final CreateOrder order;

		private final Set<String> names;

		private final Nodes nodes;

		private final SingleFlight<NodeName, Boolean> checked = new SingleFlight<>();

		private ForOrder(CreateOrder order, Nodes nodes) {
			this.order = order;
			this.names = order.networks();
			this.nodes = nodes;
		}

		/**
		 * Waits until the node has the networks. Throws if its daemon cannot create one.
		 */
		void ensure(NodeName node) {
			if (!this.names.isEmpty()) {
				this.checked.get(node, () -> {
					this.names.forEach((name) -> ensure(name, node));
					return true;
				});
			}
		}

		/** Warns of each network whose containers a client's rule puts out of reach. */
		List<String> findSeparate(NodeName node) {
			return this.names.stream().flatMap((name) -> {
				NetworkDefinition definition = NetworkSupply.this.use.definition(name, this.order.caller());
				Set<NodeName> users = (definition != null && definition.overlay() == null
						&& !definition.isBoundToHost()) ? NetworkSupply.this.use.users(name) : Set.of();
				return (users.isEmpty() || users.contains(node)) ? Stream.empty() : Stream
					.of("The container is on " + node + ", and reaches none of the containers of the network " + name
							+ " on " + users.stream().map(NodeName::value).sorted().collect(Collectors.joining(", "))
							+ ". To connect hosts, create the network with --label " + Labels.PLACEMENT + "=spread.");
			}).toList();
		}

		/** The daemon refuses the create of the container if no node has the network. */
		private void ensure(String name, NodeName node) {
			RequestContext context = this.order.context();
			if (isOn(node, name, context)) {
				return;
			}
			NetworkDefinition definition = NetworkSupply.this.use.definition(name, context.caller());
			if (definition != null) {
				create(name, node, definition.json(), context);
				return;
			}
			// one that was created directly at the daemon
			List<NodeName> others = this.nodes.up().stream().filter((other) -> !other.equals(node)).toList();
			for (NodeResponse response : NetworkSupply.this.ask.apply(others, inspect(name, context))) {
				JsonNode inspected = response.json();
				if (inspected != null) {
					create(name, node, inspected, context);
					return;
				}
			}
		}

	}

}
