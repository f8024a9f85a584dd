package com.deblox.dockermod.core.provisioning;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.core.networks.OverlayProperties;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.core.routing.NetworkUse;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.routing.PlaceClaims;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides whether a new network spans hosts, and chooses its subnet and the slice of each
 * host. Each host sets up the rest itself. Thread-safe.
 */
public final class OverlayPlanner {

	private static final Logger logger = LoggerFactory.getLogger(OverlayPlanner.class);

	/** The lock for the choice of a subnet. No network has this name. */
	private static final String LOCK = " overlay";

	/** Longer than a deploy takes to reach its last service. */
	private static final Duration RESERVATION = Duration.ofHours(1);

	private final Hosts hosts;

	private final ResourceIndex resources;

	private final NetworkUse use;

	private final PlaceClaims claims;

	private final OverlayProperties properties;

	/** Whether the settings spread the compose project of a network. */
	private final BiPredicate<JsonNode, Caller> isSpread;

	private final Set<String> warnings = ConcurrentHashMap.newKeySet();

	OverlayPlanner(Hosts hosts, ResourceIndex resources, NetworkUse use, PlaceClaims claims,
			OverlayProperties properties, BiPredicate<JsonNode, Caller> isSpread) {
		this.hosts = hosts;
		this.resources = resources;
		this.use = use;
		this.claims = claims;
		this.properties = properties;
		this.isSpread = isSpread;
	}

	/**
	 * Creates a network on its first host, as an overlay if it should be one.
	 * @param spec the spec with the labels of the cluster, which this method changes
	 * @param node the first host
	 * @param create sends the spec to that host
	 * @throws EngineException if the client asked for an overlay that cannot be one
	 */
	public EngineResponse create(ObjectNode spec, NodeName node, RequestContext context,
			Supplier<EngineResponse> create) {
		String label = new NetworkDetails(spec).label(Labels.PLACEMENT);
		if (label.isEmpty() ? !this.isSpread.test(spec, context.caller()) : !label.equals(Labels.SPREAD)) {
			return create.get();
		}
		OverlaySpec chosen;
		try {
			chosen = OverlaySpec.of(spec, label.isEmpty() ? OverlayProperties.LENGTH : Overlay.LONGEST_PREFIX);
		}
		catch (EngineException ex) {
			if (!label.isEmpty()) {
				throw ex;
			}
			// the setting must not break a project that works on one host
			return withWarning(create.get(), ex.getMessage());
		}
		return this.use.createLocked(LOCK, () -> create(spec, chosen, node, context, create));
	}

	private EngineResponse create(ObjectNode spec, OverlaySpec chosen, NodeName node, RequestContext context,
			Supplier<EngineResponse> create) {
		Map<NodeName, OverlayHost> hosts = this.hosts.askAll(node, context);
		String rights = Objects.requireNonNull(hosts.get(node)).rights();
		if (!rights.isEmpty()) {
			String warning = "Networks of " + node + " cannot be spread, because " + rights;
			if (this.warnings.add(warning)) {
				logger.warn(warning);
			}
			return withWarning(create.get(), warning);
		}
		plan(new NetworkDetails(spec), chosen, hosts.values()).writeLabels(spec);
		return create.get();
	}

	/**
	 * Plans an overlay that is new, or replaces the network of its name, and creates
	 * nothing.
	 * @param node the first host
	 * @return the overlay, or {@code null} if the network would stay on that host
	 * @throws EngineException if the create would be refused
	 */
	public @Nullable Overlay preview(ObjectNode spec, NodeName node, RequestContext context) {
		OverlaySpec chosen = OverlaySpec.of(spec, Overlay.LONGEST_PREFIX);
		Map<NodeName, OverlayHost> hosts = this.hosts.askAll(node, context);
		OverlayHost first = Objects.requireNonNull(hosts.get(node));
		if (!first.rights().isEmpty()) {
			return null;
		}
		String name = new NetworkDetails(spec).exactName();
		ObjectNode withId = spec.deepCopy();
		withId.withObjectProperty("Labels").put(Labels.NETWORK_ID, Sha256.hex(name));
		Overlay overlay = plan(new NetworkDetails(withId), chosen, hosts.values());
		String reason = first.without(this.hosts.subnetsOf(name, node, context)).refuse(overlay);
		if (reason != null) {
			throw new EngineException(ErrorCode.CONFLICT, node, node + " cannot have it, because " + reason);
		}
		return overlay;
	}

	/**
	 * Keeps the slices of some fixed addresses from further hosts, until containers have
	 * these addresses. The network need not exist yet.
	 * @param spec the spec of the network, which has no subnet if the node chooses one
	 */
	public void reserve(ObjectNode spec, Collection<String> addresses, NodeName node, RequestContext context) {
		NetworkDetails network = new NetworkDetails(spec);
		List<Overlay> layouts = new ArrayList<>(this.resources.overlays(network.exactName()).values());
		for (NetworkDetails.Range config : network.ranges()) {
			Subnet range = Subnet.parse(config.json().path("IPRange").asString(config.subnet()));
			if (range != null) {
				layouts.add(new Overlay("", range, range, "", 0, false, 0));
			}
		}
		layouts.stream()
			.flatMap((layout) -> addresses.stream().map(layout::sliceOf).filter(Objects::nonNull))
			.map((slice) -> reservation(network.exactName(), slice))
			.distinct()
			.forEach((name) -> {
				this.claims.claim(PlaceClaims.Kind.SLICE, name, node, context);
				this.claims.extend(PlaceClaims.Kind.SLICE, name, RESERVATION);
			});
	}

	private static String reservation(String network, Subnet slice) {
		return network + "/" + slice;
	}

	List<NodeName> hostsUp() {
		return this.hosts.nodes().up();
	}

	private static EngineResponse withWarning(EngineResponse response, String warning) {
		return response.isError() ? response
				: response.withBody(JsonMapper.shared()
					.writeValueAsBytes(
							((ObjectNode) JsonMapper.shared().readTree(response.readBody())).put("Warning", warning)));
	}

	private Overlay plan(NetworkDetails spec, OverlaySpec chosen, Collection<OverlayHost> hosts) {
		// the index also has the networks of lost hosts
		List<NetworkDefinition> networks = this.resources.networks()
			.stream()
			.map(ResourceEntry::network)
			.filter(Objects::nonNull)
			.toList();
		String id = spec.label(Labels.NETWORK_ID);
		Set<Integer> numbers = networks.stream()
			.map(NetworkDefinition::id)
			.filter(DockerFormat::isId)
			.map(Overlay::number)
			.collect(Collectors.toSet());
		while (numbers.contains(Overlay.number(id))) {
			id = Sha256.hex(id);
		}
		Subnet subnet = chosen.subnet();
		if (subnet == null) {
			List<Subnet> taken = new ArrayList<>(this.hosts.addresses());
			hosts.forEach((host) -> taken.addAll(host.subnets()));
			networks.forEach((network) -> taken.addAll(Subnet.of(network.json())));
			subnet = findSubnet(this.properties.ranges(),
					(chosen.length() > 0) ? chosen.length() : OverlayProperties.LENGTH, taken, Overlay.number(id));
		}
		String subnet6 = (chosen.subnet6().isEmpty() && spec.hasIpv6()) ? "::/64" : chosen.subnet6();
		if (subnet6.startsWith("::/")) {
			subnet6 = "fd" + id.substring(0, 2) + ":" + id.substring(2, 6) + ":" + id.substring(6, 10) + subnet6;
		}
		boolean encrypted = this.properties.encrypted();
		int mtu = hosts.stream().mapToInt(OverlayHost::mtu).min().orElseThrow() - Overlay.VXLAN_BYTES
				- (encrypted ? Overlay.WIREGUARD_BYTES : 0);
		return new Overlay(id, subnet, Objects.requireNonNullElse(chosen.range(), subnet), subnet6, 0, encrypted,
				spec.options().has(Overlay.MTU) ? 0 : mtu);
	}

	/**
	 * Chooses a free subnet.
	 * @param random any number, so that the two sides of a split seldom choose the same
	 */
	static Subnet findSubnet(List<Subnet> ranges, int length, List<Subnet> taken, int random) {
		List<Subnet> free = ranges.stream()
			.flatMap((range) -> range.divide(length))
			.filter((subnet) -> taken.stream().noneMatch(subnet::overlaps))
			.limit(4096)
			.toList();
		if (free.isEmpty()) {
			String fix = taken.stream()
				.filter((subnet) -> ranges.stream().allMatch(subnet::contains))
				.findFirst()
				.map((subnet) -> "one of them is " + subnet
						+ ", so set dockermod.overlay.subnets to a range outside it on all nodes")
				.orElse("remove networks with 'docker network prune', or set dockermod.overlay.subnets");
			throw new EngineException(ErrorCode.CONFLICT, null,
					"Networks and routes of the hosts use all of " + ranges + ": " + fix);
		}
		return free.get(random % free.size());
	}

	/**
	 * Gives the spec of an overlay the slice of another host. It leaves out slices in
	 * which a container has a fixed address, and takes a reserved one last. Before that
	 * comes the slice of a former host whose addresses a proxy can still use, because the
	 * new host does not know which service had them.
	 */
	void chooseSlice(ObjectNode spec, Overlay overlay, NodeName node, RequestContext context) {
		String name = new NetworkDetails(spec).exactName();
		Map<NodeName, Overlay> copies = this.resources.overlays(name);
		copies.entrySet().removeIf((copy) -> copy.getKey().equals(node) || !copy.getValue().id().equals(overlay.id()));
		List<OverlayHost> holders = this.hosts.askHolders(copies.keySet(), overlay, context);
		List<String> fixed = holders.stream().flatMap((host) -> host.fixed().stream()).toList();
		Set<Subnet> lookedUp = holders.stream()
			.flatMap((host) -> Stream.ofNullable(host.lookedUp()).flatMap(List::stream))
			.flatMap((address) -> Stream.ofNullable(overlay.sliceOf(address)))
			.collect(Collectors.toSet());
		List<Overlay> free = slicesInOrder(overlay.slices(), this.hosts.rank(node)).stream()
			.map(overlay::withSlice)
			.filter((own) -> !copies.containsValue(own) && !own.equals(overlay)
					&& fixed.stream().noneMatch(own.addresses()::contains))
			.sorted(Comparator.comparing((own) -> lookedUp.contains(own.addresses())))
			.toList();
		for (boolean takesReserved : List.of(false, true)) {
			for (Overlay own : free) {
				if ((takesReserved
						|| this.claims.find(PlaceClaims.Kind.SLICE, reservation(name, own.addresses())) == null)
						&& this.claims.claim(PlaceClaims.Kind.SLICE, overlay.id() + "/" + own.slice(), node, context)
							.equals(node)) {
					own.writeLabels(spec);
					return;
				}
			}
		}
		throw new EngineException(ErrorCode.CONFLICT, node, "The network " + name + " has addresses for "
				+ overlay.slices() + " hosts, and none are left for " + node + ": create it with a larger subnet");
	}

	/**
	 * The first host has the slice 0, and people choose low addresses, so the others
	 * start at the top. Each starts at its own offset, even on two sides of a split.
	 */
	static List<Integer> slicesInOrder(int slices, int rank) {
		return IntStream.range(0, slices - 1).mapToObj((i) -> slices - 1 - (rank + i) % (slices - 1)).toList();
	}

	/**
	 * Asks the hosts of the cluster about overlays.
	 */
	record Hosts(Nodes nodes, FanOut fanOut, OperationDeadlines deadlines) {

		/** Returns the hosts that answer. The first host must answer. */
		Map<NodeName, OverlayHost> askAll(NodeName first, RequestContext context) {
			EngineRequest request = EngineRequest.of("GET", OverlayHost.PATH, context.privileged(),
					this.deadlines.quick().skippable());
			List<EngineRequest> requests = new ArrayList<>(
					List.of(request.withDeadline(this.deadlines.create()).withNode(first)));
			this.nodes.up()
				.stream()
				.filter((node) -> !node.equals(first))
				.map(request::withNode)
				.forEach(requests::add);
			Map<NodeName, OverlayHost> hosts = new HashMap<>();
			for (NodeResponse response : this.fanOut.askEach(requests)) {
				OverlayHost host = OverlayHost.of(response);
				if (host != null) {
					hosts.put(response.node(), host);
				}
				else if (first.equals(response.node())) {
					throw (response instanceof NodeResponse.Failed failed) ? failed.failure()
							: new EngineException(ErrorCode.INTERNAL, first, response.errorMessage());
				}
			}
			return hosts;
		}

		List<OverlayHost> askHolders(Set<NodeName> holders, Overlay overlay, RequestContext context) {
			return this.fanOut
				.askNames(List.copyOf(holders),
						EngineRequest.of("GET", OverlayHost.PATH.with(OverlayHost.NETWORKS, overlay.id()),
								context.privileged(), this.deadlines.quick().skippable()))
				.stream()
				.map(OverlayHost::of)
				.filter(Objects::nonNull)
				.toList();
		}

		/** Returns the subnets of a host's network, or none if it lacks that network. */
		List<Subnet> subnetsOf(String network, NodeName node, RequestContext context) {
			JsonNode inspected = this.fanOut
				.askOne(node,
						EngineRequest.of("GET", DockerPath.of("networks", network), context.privileged(),
								this.deadlines.create()))
				.json();
			return (inspected != null) ? Subnet.of(inspected) : List.of();
		}

		List<Subnet> addresses() {
			return this.nodes.allKnown()
				.stream()
				.map((node) -> Subnet.parse(node.host()))
				.filter(Objects::nonNull)
				.toList();
		}

		/** Returns the position of a node among all nodes by name, lost ones included. */
		int rank(NodeName node) {
			return (int) this.nodes.allKnown().stream().filter((other) -> other.name().compareTo(node) < 0).count();
		}

	}

}
