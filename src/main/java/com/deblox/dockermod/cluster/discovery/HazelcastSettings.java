package com.deblox.dockermod.cluster.discovery;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.hazelcast.SlowHeartbeats;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MergePolicyConfig;
import com.hazelcast.spi.merge.DiscardMergePolicy;

import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

/**
 * Configures Hazelcast for a node, after {@code hazelcast.yaml} has configured discovery.
 */
public final class HazelcastSettings implements HazelcastConfigCustomizer {

	/** The member attribute with the node's name. */
	public static final String NODE_NAME = "dockermod.node";

	/** The member attribute with the port at which a node accepts streams. */
	public static final String STREAM_PORT = "dockermod.streams";

	/** The member attribute with the node's capabilities, separated by commas. */
	public static final String CAPABILITIES = "dockermod.capabilities";

	/**
	 * The longest time without a heartbeat before a member is lost. After a network
	 * outage of a few seconds, TCP retransmits 6.2 s after its first attempt, and the
	 * last heartbeat can be 2 s older than that.
	 */
	public static final Duration SILENCE = Duration.ofSeconds(9);

	/** The most backups that a map has. */
	static final int BACKUPS = 2;

	/** {@link SlowHeartbeats} replaces this interval in a large cluster. */
	static final int HEARTBEAT_SECONDS = 2;

	private static final Map<String, String> PROPERTIES = Map.ofEntries(
			// for hung processes: a killed one closes its connection
			Map.entry("hazelcast.heartbeat.interval.seconds", Integer.toString(HEARTBEAT_SECONDS)),
			Map.entry("hazelcast.max.no.heartbeat.seconds", Long.toString(SILENCE.toSeconds())),
			Map.entry("hazelcast.heartbeat.failuredetector.type", "deadline"),
			// the oldest member removes one of two members that lose only each other
			Map.entry("hazelcast.partial.member.disconnection.resolution.heartbeat.count", "2"),
			// after a pause of many members, several claim to be the oldest, and wait
			// this long for each other. It is also the number of their attempts: with
			// fewer than 25, they would drop a member that is only a heartbeat late
			Map.entry("hazelcast.mastership.claim.timeout.seconds", "30"),
			// the two parts of a split cluster merge within seconds
			Map.entry("hazelcast.merge.first.run.delay.seconds", "3"),
			Map.entry("hazelcast.merge.next.run.delay.seconds", "3"),
			// by default Hazelcast tries two more ports at each address, 5 s each
			Map.entry("hazelcast.tcp.join.port.try.count", "1"),
			// MemberList remembers members that left, and tries all at the same time
			Map.entry("hazelcast.tcp.join.previously.joined.member.address.retention.seconds", "0"),
			Map.entry("hazelcast.socket.connect.timeout.seconds", "1"),
			Map.entry("hazelcast.wait.seconds.before.join", "1"),
			// members report their running calls to each other four times in this time
			Map.entry("hazelcast.operation.call.timeout.millis", "20000"),
			// a network split can lose the last message of a migration, and its partition
			// stays locked until this timeout
			Map.entry("hazelcast.partition.migration.timeout", "10"),
			// the thread that reads a response handles it: it only wakes another thread
			Map.entry("hazelcast.operation.response.thread.count", "0"),
			// each heartbeat would wake two threads. The general threads also take urgent
			// work first
			Map.entry("hazelcast.operation.priority.generic.thread.count", "0"),
			Map.entry("hazelcast.operation.generic.thread.count", "3"),
			// the time for moving data to other members before this one stops
			Map.entry("hazelcast.graceful.shutdown.max.wait", "3"),
			// the comparison of backups. A write also finds a backup that has missed one.
			// The nodes restore the maps from their copies, and claims expire within
			// minutes
			Map.entry("hazelcast.partition.backup.sync.interval", "300"),
			// a timer that wakes an idle node for nothing
			Map.entry("hazelcast.health.monitoring.level", "OFF"),
			// listen at the chosen address only
			Map.entry("hazelcast.socket.bind.any", "false"), Map.entry("hazelcast.socket.server.bind.any", "false"),
			Map.entry("hazelcast.phone.home.enabled", "false"), Map.entry("hazelcast.logging.type", "slf4j"),
			// the application context shuts Hazelcast down
			Map.entry("hazelcast.shutdownhook.enabled", "false"));

	private final NodeName self;

	private final ClusterProperties properties;

	private final ClusterSecret secret;

	private final MemberNetwork network;

	public HazelcastSettings(NodeName self, ClusterProperties properties, ClusterSecret secret, MemberNetwork network) {
		this.self = self;
		this.properties = properties;
		this.secret = secret;
		this.network = network;
	}

	@Override
	public void customize(Config config) {
		String cluster = this.properties.clusterAddress();
		// with a unique name, no other node joins
		config.setClusterName(this.properties.join() ? cluster : cluster + "-" + UUID.randomUUID());
		config.setInstanceName(null);
		config.getMemberAttributeConfig().setAttribute(NODE_NAME, this.self.value());
		PROPERTIES.forEach((name, value) -> {
			if (config.getProperty(name) == null) {
				config.setProperty(name, value);
			}
		});
		config.getJetConfig().setEnabled(false);
		// no node uses CRDT counters
		config.getCRDTReplicationConfig().setReplicationPeriodMillis(Integer.MAX_VALUE);
		config.getMetricsConfig().setEnabled(false);
		config.getManagementCenterConfig()
			.setScriptingEnabled(false)
			.setConsoleEnabled(false)
			.setDataAccessEnabled(false);
		config.addMapConfig(map("*", BACKUPS));
		// this map is large, and each node restores its part after a loss
		config.addMapConfig(map("containers", 1));
		serialization(config);
		this.network.configure(config, this.secret.isSet() && this.properties.join());
	}

	private static MapConfig map(String name, int backups) {
		return new MapConfig(name).setBackupCount(backups)
			.setStatisticsEnabled(false)
			.setMergePolicyConfig(new MergePolicyConfig().setPolicy(DiscardMergePolicy.class.getName()));
	}

	/**
	 * Only exceptions use Java's serialization. Each package adds its own serializers.
	 */
	private static void serialization(Config config) {
		JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
		filter.getWhitelist()
			.addPrefixes("com.hazelcast.", "java.lang.", "java.util.concurrent.", "java.util.Collections$",
					"[Ljava.lang.");
		config.getSerializationConfig().setJavaSerializationFilterConfig(filter);
	}

}
