package com.deblox.dockermod.cluster.membership;

import java.time.Clock;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.discovery.ClusterProperties;
import com.deblox.dockermod.cluster.discovery.GuardedJoin;
import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import com.deblox.dockermod.cluster.discovery.KnownMembers;
import com.deblox.dockermod.cluster.discovery.MemberNetwork;
import com.deblox.dockermod.cluster.discovery.MemberProperties;
import com.deblox.dockermod.cluster.peer.PeerExecutor;
import com.deblox.dockermod.cluster.transport.MemberConnections;
import com.deblox.dockermod.cluster.transport.RefusedConnections;
import com.deblox.dockermod.cluster.transport.StreamPort;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.SerializationService;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts Hazelcast members like those of nodes, on free ports of loopback.
 */
public final class TestMembers {

	public static final ClusterSecret SECRET = new ClusterSecret("what the nodes of the tests share");

	/** The option for a whole node that stays alone. */
	public static final String ANY_PORT = "--spring.hazelcast.config=file:src/test/resources/any-port.yaml";

	static final DeadlineWatch WATCH = new DeadlineWatch();

	private TestMembers() {
	}

	/**
	 * Starts a member.
	 * @param name the name of its node
	 * @param seed a member to join, or {@code null} to be the first
	 * @param customizers the configuration of other packages
	 */
	public static HazelcastInstance start(String name, @Nullable HazelcastInstance seed,
			HazelcastConfigCustomizer... customizers) {
		return start(name, seed, SECRET, customizers);
	}

	public static HazelcastInstance start(String name, @Nullable HazelcastInstance seed, ClusterSecret secret,
			HazelcastConfigCustomizer... customizers) {
		return start(name, 0, portOf(seed), secret, customizers);
	}

	public static List<Integer> portOf(@Nullable HazelcastInstance seed) {
		return (seed != null) ? List.of(seed.getCluster().getLocalMember().getAddress().getPort()) : List.of();
	}

	/**
	 * Starts a member.
	 * @param name the name of its node
	 * @param port its port, or 0 for any
	 * @param known the ports at which it searches for members
	 * @param customizers the configuration of other packages
	 */
	public static HazelcastInstance start(String name, int port, List<Integer> known, ClusterSecret secret,
			HazelcastConfigCustomizer... customizers) {
		return start(new GuardedJoin(connections(secret)), config(name, port, known, secret, customizers), secret);
	}

	public static HazelcastInstance start(GuardedJoin join, Config config, ClusterSecret secret) {
		StreamPort streams = new StreamPort(secret, WATCH, new RefusedConnections());
		HazelcastInstance member = join.start(config, streams);
		member.getUserContext().put(StreamPort.class.getName(), streams);
		return member;
	}

	public static MemberConnections connections(ClusterSecret secret) {
		return new MemberConnections(secret, WATCH, new RefusedConnections(), Clock.systemUTC());
	}

	public static Config config(String name, int port, List<Integer> known, ClusterSecret secret,
			HazelcastConfigCustomizer... customizers) {
		Config config = new Config();
		config.setProperty("hazelcast.wait.seconds.before.join", "0");
		config.setProperty("hazelcast.partition.count", "11");
		// the others still call a member that has left, and must reach no member of
		// another test
		config.getNetworkConfig()
			.setPort((port != 0) ? port : TestPorts.reserve())
			.getInterfaces()
			.setEnabled(true)
			.addInterface("127.0.0.1");
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getMulticastConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true);
		known.forEach((other) -> join.getTcpIpConfig().addMember("127.0.0.1:" + other));
		new HazelcastSettings(new NodeName(name), new ClusterProperties("tests", Duration.ofMinutes(10), true), secret,
				new MemberNetwork(MemberProperties.NONE, HostAddress::ofThisHost,
						new KnownMembers(null, Clock.systemUTC())))
			.customize(config);
		new MembershipConfiguration().clusterSerializers().customize(config);
		PeerExecutor.configure(config);
		TestTasks.configure(config);
		for (HazelcastConfigCustomizer customizer : customizers) {
			customizer.customize(config);
		}
		return config;
	}

	/**
	 * Sends an object through the member's serialization, and returns what another member
	 * would read.
	 */
	@SuppressWarnings("unchecked")
	public static <T> T copy(HazelcastInstance hazelcast, T value) {
		SerializationService service = ((HazelcastInstanceProxy) hazelcast).getSerializationService();
		Object copy = service.toObject(service.toData(value));
		assertThat(copy).isNotSameAs(value);
		return (T) copy;
	}

}
