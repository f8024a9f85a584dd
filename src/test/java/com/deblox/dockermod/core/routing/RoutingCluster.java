package com.deblox.dockermod.core.routing;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.images.ImageFixtures;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.provisioning.ContainerCreator;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.provisioning.OverlayPlanners;
import com.deblox.dockermod.core.provisioning.SingleCreate;
import com.deblox.dockermod.core.provisioning.UserOrders;
import com.deblox.dockermod.core.provisioning.VolumeSupply;
import com.deblox.dockermod.server.security.RoleRights;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

/**
 * Three nodes that are members of one cluster, with fake daemons; and this package as the
 * first of them has it.
 */
public final class RoutingCluster {

	public static final NodeName A = new NodeName("a");

	public static final NodeName B = new NodeName("b");

	public static final NodeName C = new NodeName("c");

	public final TestNode nodeA;

	public final TestNode nodeB;

	public final TestNode nodeC;

	public final FakeDocker dockerA;

	public final FakeDocker dockerB;

	public final FakeDocker dockerC;

	public final ShardedMap<ContainerEntry> containers;

	public final ShardedMap<ResourceEntry> resources;

	public final IMap<String, Claim> claimed;

	/** Whether the shared map of the claims is out of reach when a claim is confirmed. */
	public volatile boolean claimsFail;

	public final PlaceClaims places;

	public final ContainerIndex index;

	final RoutingProperties properties;

	public final OperationDeadlines deadlines;

	public final FanOut fanOut;

	final ContainerSearch containerSearch;

	final Resolver resolver;

	final NameClaims names;

	final AccessCheck accessCheck;

	public final ClusterEngine engine;

	public final Placement placement;

	public final ImageCopier copies;

	public final ImageIndex images;

	RoutingCluster(Members members) {
		this.nodeA = members.a;
		this.nodeB = members.b;
		this.nodeC = members.c;
		this.dockerA = new FakeDocker(this.nodeA.engine, A);
		this.dockerB = new FakeDocker(this.nodeB.engine, B);
		this.dockerC = new FakeDocker(this.nodeC.engine, C);
		dockers().forEach(FakeDocker::reset);
		// maps of its own: the events of another test must not reach this one
		this.containers = IndexFixtures.containers("a");
		this.resources = IndexFixtures.resources("a");
		this.claimed = fallible(this.nodeA.hazelcast.getMap(UUID.randomUUID().toString()));
		this.index = IndexFixtures.index(this.containers);
		this.properties = new RoutingProperties(Duration.ofSeconds(30), Duration.ofSeconds(15), 1000);
		this.deadlines = new OperationDeadlines(this.properties);
		this.fanOut = new FanOut(this.nodeA.engines);
		this.containerSearch = new ContainerSearch(this.nodeA.nodes, this.fanOut, this.deadlines);
		this.names = new NameClaims(this.claimed, this.index, this.nodeA.nodes, this.fanOut, this.deadlines);
		this.resolver = new Resolver(this.nodeA.nodes, this.index, this.names, this.containerSearch);
		this.accessCheck = new AccessCheck(this.nodeA.identity, new RoleRights());
		this.engine = new ClusterEngine(this.accessCheck, this.nodeA.nodes, this.nodeA.engines, this.resolver,
				this.names, new ExecLocator(this.nodeA.nodes, this.fanOut, this.deadlines),
				new ListFanOut(this.fanOut, this.index::estimate, FakeCluster.TEMPORARY, FakeCluster.WATCH));
		this.places = new PlaceClaims(this.claimed, this.nodeA.nodes);
		this.placement = new Placement(this.nodeA.nodes, this.resolver, this.fanOut, this.deadlines, this.index,
				IndexFixtures.resourceIndex(this.resources), this.places,
				new PlacementProperties(PlacementProperties.NewProjects.ASKED_NODE,
						PlacementProperties.NewNetworks.LEAST_LOADED, List.of("/mnt/shared"),
						List.of("org.testcontainers", "app=k3d")));
		this.images = ImageFixtures.index();
		// streams go to peers through their web servers, which these nodes lack
		this.copies = new ImageCopier((node) -> dockers().stream()
			.filter((docker) -> docker.node().equals(node))
			.findFirst()
			.orElseThrow()
			.engine(), this.deadlines::pull, (pull) -> pull);
	}

	public ContainerCreator creator() {
		return creator(this.images);
	}

	public ContainerCreator creator(ImageIndex images) {
		return creator(images, this.nodeA.nodes);
	}

	/** Returns a creator that sees the given nodes when it looks for an image. */
	public ContainerCreator creator(ImageIndex images, Nodes nodes) {
		return new ContainerCreator(this.accessCheck, this.placement, this.deadlines,
				new ImageSupply.Sources(images, nodes, this.fanOut, this.deadlines, this.copies),
				new NetworkSupply(this.fanOut::askNames, networkUse(), this.deadlines::quick, OverlayPlanners.idle()),
				new SingleCreate(this.fanOut, this.names, this.index, this.deadlines,
						new VolumeSupply(IndexFixtures.resourceIndex(this.resources), this.fanOut, this.deadlines)),
				(order) -> new UserOrders.Prepared(order, List.of()));
	}

	@SuppressWarnings("unchecked")
	private IMap<String, Claim> fallible(IMap<String, Claim> map) {
		return (IMap<String, Claim>) Proxy.newProxyInstance(IMap.class.getClassLoader(), new Class<?>[] { IMap.class },
				(proxy, method, arguments) -> {
					if (this.claimsFail && method.getName().equals("set")) {
						throw new HazelcastException("no member answers");
					}
					try {
						return method.invoke(map, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	public NetworkUse networkUse() {
		return new SharedNetworkUse(this.claimed, this.index, IndexFixtures.resourceIndex(this.resources),
				(node) -> true, (node) -> !this.nodeA.nodes.isLost(node));
	}

	public List<FakeDocker> dockers() {
		return List.of(this.dockerA, this.dockerB, this.dockerC);
	}

	/** All that the daemons were asked, in no particular order. */
	public List<String> asked() {
		return dockers().stream().map(FakeDocker::asked).flatMap(List::stream).toList();
	}

	public int made() {
		return (int) Stream.of(this.dockerA, this.dockerB, this.dockerC)
			.mapToLong((docker) -> docker.specs.size())
			.sum();
	}

	public static ObjectNode spec(String image) {
		return JsonNodeFactory.instance.objectNode().put("Image", image);
	}

	public static CreateOrder order(@Nullable String name, @Nullable Integer instances) {
		return new CreateOrder(spec("alpine"), name, instances, PullPolicy.MISSING, null, null, Requests.ORIGIN);
	}

	/** The members themselves, which the tests share. */
	static final class Members implements AutoCloseable {

		private static final HazelcastConfigCustomizer[] ON_THE_WIRE = { IndexFixtures.onTheWire(),
				ImageFixtures.onTheWire(), new RoutingConfiguration().nameClaimSerializer() };

		private final TestNode a = TestNode.start("a", null, ON_THE_WIRE);

		private final TestNode b = TestNode.start("b", this.a, ON_THE_WIRE);

		private final TestNode c = TestNode.start("c", this.a, ON_THE_WIRE);

		@Override
		public void close() {
			this.c.close();
			this.b.close();
			this.a.close();
		}

	}

}
