package com.deblox.dockermod.cluster.membership;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.docker.DescribedEngine;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.discovery.ClusterProperties;
import com.deblox.dockermod.cluster.discovery.GuardedJoin;
import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import com.deblox.dockermod.cluster.discovery.KnownMembers;
import com.deblox.dockermod.cluster.discovery.MemberNetwork;
import com.deblox.dockermod.cluster.discovery.MemberProperties;
import com.deblox.dockermod.cluster.peer.PeerExecutor;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.cluster.transport.MemberConnections;
import com.deblox.dockermod.cluster.transport.RefusedConnections;
import com.deblox.dockermod.cluster.transport.StreamPort;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.serialization.compact.CompactSerializer;

/**
 * A Hazelcast member with the settings of a node, on loopback, for measurements of the
 * shared maps. Its maps count their operations.
 */
public final class LoopbackMember implements AutoCloseable {

	private final NodeName self;

	private final HazelcastInstance hazelcast;

	private final MirroredMap<NodeRecord> records;

	private final HostNotices notices;

	private LoopbackMember(NodeName self, HazelcastInstance hazelcast) {
		this.self = self;
		this.hazelcast = hazelcast;
		this.records = new MirroredMap<>(hazelcast, "nodes");
		this.notices = new HostNotices(self, hazelcast, Clock.systemUTC());
	}

	/**
	 * Starts a member.
	 * @param port the port of the member
	 * @param ports the ports of all members
	 * @param serializer the serializer for the values of the measured map
	 */
	public static LoopbackMember join(NodeName self, int port, List<Integer> ports, CompactSerializer<?> serializer) {
		Config config = new Config();
		config.setProperty("hazelcast.logging.type", "none");
		// the name must differ from those of other clusters on this machine
		ClusterProperties properties = new ClusterProperties("bench-" + ports.getFirst(), Duration.ofMinutes(10), true);
		ClusterSecret secret = new ClusterSecret(null);
		new HazelcastSettings(self, properties, secret,
				new MemberNetwork(MemberProperties.NONE, List::of, new KnownMembers(null, Clock.systemUTC())))
			.customize(config);
		new MembershipConfiguration().clusterSerializers().customize(config);
		PeerExecutor.configure(config);
		TestTasks.configure(config);
		ShardFixtures.onTheWire().customize(config);
		config.getSerializationConfig().getCompactSerializationConfig().addSerializer(serializer);
		config.getMapConfigs().values().forEach((MapConfig map) -> map.setStatisticsEnabled(true));
		config.getAdvancedNetworkConfig().setMemberEndpointConfig(endpoint(port));
		config.getAdvancedNetworkConfig()
			.getJoin()
			.getTcpIpConfig()
			.setMembers(ports.stream().map((other) -> "127.0.0.1:" + other).toList());
		DeadlineWatch watch = new DeadlineWatch();
		RefusedConnections refused = new RefusedConnections();
		return new LoopbackMember(self,
				new GuardedJoin(new MemberConnections(secret, watch, refused, Clock.systemUTC())).start(config,
						new StreamPort(secret, watch, refused)));
	}

	private static ServerSocketEndpointConfig endpoint(int port) {
		ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig().setPort(port)
			.setPortAutoIncrement(false)
			.setReuseAddress(true);
		endpoint.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		return endpoint;
	}

	public int members() {
		return this.hazelcast.getCluster().getMembers().size();
	}

	public HazelcastInstance hazelcast() {
		return this.hazelcast;
	}

	public HostNotices notices() {
		return this.notices;
	}

	public IdentityGuard identity(Nodes nodes) {
		return new IdentityGuard(nodes, new DescribedEngine(this.self.value()).monitor(Clock.systemUTC()),
				new HostFile(new DurableFile(null), Clock.systemUTC()), this.notices);
	}

	/**
	 * Publishes the record of this node, and creates the view of all nodes. Call this
	 * when all members have joined.
	 */
	public Nodes nodes() {
		this.records.put(this.self.value(),
				new NodeRecord(this.self, this.hazelcast.getCluster().getLocalMember().getUuid(), "127.0.0.1:8080",
						Map.of(), true, Instant.EPOCH, null, null, "", TrackingStatus.NONE, false, "", null, null));
		Nodes nodes = new Nodes(this.self, this.records, new MirroredMap<>(this.hazelcast, "pool"),
				Duration.ofMinutes(10), Clock.systemUTC());
		nodes.setMembers(this.hazelcast.getCluster().getMembers());
		return nodes;
	}

	@Override
	public void close() {
		this.hazelcast.getLifecycleService().terminate();
	}

}
