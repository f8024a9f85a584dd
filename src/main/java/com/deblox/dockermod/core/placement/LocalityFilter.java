package com.deblox.dockermod.core.placement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.routing.PlaceClaims;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a container where it belongs: on the node of the container that it replaces, or
 * else beside the other containers in its networks, and at its compose project or its
 * folders. The node stays the only candidate even if it is lost or full: the container
 * would be useless elsewhere.
 */
final class LocalityFilter implements PlacementFilter {

	private final CreateOrder order;

	private final List<Node> chosen;

	private final List<Node> allowed;

	private final Index index;

	private final @Nullable ContainerEntry replaced;

	private final @Nullable NodeName home;

	private final Set<String> paths;

	private final Set<String> networks;

	private final boolean keepsNewNetworks;

	/** The container must meet all of them. */
	private final List<Location> locations = new ArrayList<>();

	/**
	 * Takes the results of the earlier filters.
	 * @param chosen the nodes that the rules of the client allow: only they can separate
	 * the container from its folders
	 * @param allowed those of them that have what the container shares, also lost ones
	 * @param replaced the container whose files the order needs, or {@code null}
	 * @param home the home of the order's compose project, or {@code null}
	 * @param networks the networks that tie the container to a node
	 */
	LocalityFilter(CreateOrder order, List<Node> chosen, List<Node> allowed, Index index,
			PlacementProperties properties, @Nullable ContainerEntry replaced, @Nullable NodeName home,
			Set<String> networks) {
		this.order = order;
		this.chosen = chosen;
		this.allowed = allowed;
		this.index = index;
		this.replaced = replaced;
		this.home = home;
		// a request of the JSON API or the message bus is meant for any host, and so are
		// its folders
		this.paths = (order.asked() == null) ? Set.of()
				: order.hostPaths().stream().filter((path) -> !properties.isShared(path)).collect(Collectors.toSet());
		// the project decides where its own networks are
		this.networks = (home == null) ? networks : networks.stream()
			.filter((name) -> index.resources().networks(name).stream().noneMatch((entry) -> isOfProject(entry, order)))
			.collect(Collectors.toCollection(LinkedHashSet::new));
		this.keepsNewNetworks = properties.newNetworks() == PlacementProperties.NewNetworks.ASKED_NODE;
	}

	private static boolean isOfProject(ResourceEntry entry, CreateOrder order) {
		NetworkDefinition network = entry.network();
		return (network == null) ? entry.project().equals(order.project())
				: new NetworkDetails(network.json()).label(Labels.PROJECT).equals(ComposeProject.name(order.project()));
	}

	/** Names the rule that decided, once there is one. */
	@Override
	public String name() {
		return this.locations.isEmpty() ? "network" : this.locations.getFirst().rule();
	}

	@Override
	public void prepare(List<Node> nodes) {
		if (add(ofReplaced(), this.allowed)) {
			return;
		}
		boolean isAtHome = add(ofProject(), this.allowed);
		// only the client's own rules can separate it from the others in a network
		this.networks.forEach((network) -> add(ofNetwork(network), this.chosen));
		if (!isAtHome) {
			add(ofPaths(), this.chosen);
		}
		if (this.locations.isEmpty()) {
			add(ofNewNetwork(), this.allowed);
		}
	}

	private boolean add(@Nullable Location found, List<Node> possible) {
		return found != null && possible.stream().anyMatch((node) -> found.nodes().contains(node.name()))
				&& this.locations.add(found);
	}

	@Override
	public @Nullable String refuse(Node node) {
		for (Location location : this.locations) {
			if (!location.nodes().contains(node.name())) {
				return location.reason();
			}
		}
		return null;
	}

	/** A container that nothing ties to a host may be replaced anywhere. */
	private @Nullable Location ofReplaced() {
		return (this.replaced == null) ? null : new Location("replaced", Set.of(this.replaced.node()),
				"it replaces a container of " + this.replaced.node() + ", where its files or its project are");
	}

	private @Nullable Location ofProject() {
		return (this.home == null) ? null : new Location("project", Set.of(this.home),
				"its compose project " + ComposeProject.name(this.order.project()) + " is on " + this.home);
	}

	/** A host whose daemon has a network of the name on its own gets no copy. */
	private @Nullable Location ofNetwork(String network) {
		Set<NodeName> users = nodesOf(network);
		if (users.isEmpty()) {
			return null;
		}
		Set<NodeName> nodes = new HashSet<>(users);
		if (this.home != null || this.allowed.stream().map(Node::name).noneMatch(users::contains)) {
			this.index.resources()
				.networks(network)
				.stream()
				.filter((entry) -> entry.network() == null || entry.network().isBoundToHost())
				.forEach((entry) -> nodes.add(entry.node()));
		}
		return new Location("network", nodes,
				"its network " + network + " is in use on "
						+ users.stream().map(NodeName::value).collect(Collectors.joining(", "))
						+ " (to reach its containers from other hosts, create it with --label " + Labels.PLACEMENT
						+ "=spread)");
	}

	private @Nullable Location ofNewNetwork() {
		NodeName asked = this.order.asked();
		return (asked == null || !this.keepsNewNetworks || unusedNetworks().isEmpty()) ? null : new Location("network",
				Set.of(asked), "dockermod.placement.new-networks keeps its network on " + asked);
	}

	private Set<NodeName> nodesOf(String network) {
		return this.index.nodesOfNetwork(network, !this.order.addressIn(network).isEmpty());
	}

	private @Nullable Location ofPaths() {
		NodeName asked = this.order.asked();
		return (asked == null || this.paths.isEmpty()) ? null : new Location("folder", Set.of(asked), "it uses "
				+ this.paths.iterator().next() + " of " + asked
				+ ", the node that you are connected to (to use the path on another node, add constraint:node==NAME)");
	}

	/** Returns the networks that no container uses yet: the first one decides for all. */
	Set<String> unusedNetworks() {
		return this.networks.stream()
			.filter((network) -> this.home == null && nodesOf(network).isEmpty())
			.collect(Collectors.toSet());
	}

	/**
	 * Where containers and networks are.
	 *
	 * @param resources the networks and volumes of all nodes
	 * @param claims the networks that are about to be used
	 * @param known whether the cluster knows a node, even one that has been lost for long
	 * @param listed whether lists contain a node
	 */
	record Index(ContainerIndex containers, ResourceIndex resources, ProjectHomes homes, PlaceClaims claims,
			Predicate<NodeName> known, Predicate<NodeName> listed) {

		Index preview() {
			return new Index(this.containers, this.resources, this.homes, this.claims.preview(), this.known,
					this.listed);
		}

		boolean isKnown(NodeName node) {
			return this.known.test(node);
		}

		/**
		 * Finds the nodes to which a network ties a container.
		 * @param hasAddress whether the container needs a certain address in it: another
		 * host can have given the addresses to another network
		 */
		Set<NodeName> nodesOfNetwork(String network, boolean hasAddress) {
			Set<NodeName> users = new TreeSet<>(this.containers.nodesOfNetwork(network));
			users.removeIf(this.listed.negate());
			if (users.isEmpty()) {
				this.resources.networks(network)
					.stream()
					.filter((entry) -> hasAddress || entry.network() == null || entry.network().isBoundToHost())
					.forEach((entry) -> users.add(entry.node()));
			}
			NodeName claimed = users.isEmpty() ? this.claims.find(PlaceClaims.Kind.NETWORK, network) : null;
			return (claimed != null) ? Set.of(claimed) : users;
		}

	}

	/**
	 * The nodes to which one rule ties the container.
	 *
	 * @param rule the rule that decided, for the metrics
	 * @param reason the reason why it cannot go to others
	 */
	private record Location(String rule, Set<NodeName> nodes, String reason) {
	}

}
