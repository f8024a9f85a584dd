package com.deblox.dockermod.cluster.replication;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.membership.TestTasks;
import com.hazelcast.config.Config;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;

/**
 * A node with one sharded map, and the entries that it has written.
 */
final class ShardHost implements AutoCloseable {

	static final String MAP = "items";

	final Item.Serializer serializer = new Item.Serializer();

	final Map<String, Item> own = new HashMap<>();

	final TestNode node;

	final Shards<Item> shards;

	final ShardedMap<Item> map;

	private final Replication<Item> replication;

	ShardHost(String name, @Nullable ShardHost seed) throws InterruptedException {
		this.node = TestNode.start(name, (seed != null) ? seed.node : null, ShardFixtures.onTheWire(),
				(config) -> configure(config, this.serializer));
		this.shards = new Shards<>(new NodeName(name), Item::node, (now, key, before) -> now);
		this.replication = new Replication<>(
				new ShardChannel(this.node.hazelcast, this.node.handlers, MAP, this.node.notices::members), this.shards,
				this.node.nodes::isForgotten, (delay) -> Duration.ofMillis(50));
		this.node.nodes.addListener(this.replication::nodesChanged);
		this.map = this.replication.start();
		this.map.ownKeys().forEach((key) -> this.own.put(key, Objects.requireNonNull(this.map.get(key))));
	}

	static void configure(Config config, Item.Serializer serializer) {
		config.getSerializationConfig().getCompactSerializationConfig().addSerializer(serializer);
		config.getMapConfig(MAP).setBackupCount(0);
		// a busy machine must not split the cluster
		config.setProperty("hazelcast.max.no.heartbeat.seconds", "60");
		config.setProperty("hazelcast.merge.first.run.delay.seconds", "1");
		config.setProperty("hazelcast.merge.next.run.delay.seconds", "1");
	}

	NodeName name() {
		return this.shards.self;
	}

	/** Writes the entries with these numbers, one after the other. */
	void write(int from, int to, String text) {
		for (int i = from; i < to; i++) {
			Item item = new Item(name(), text);
			this.own.put(key(i), item);
			this.map.replace(Map.of(key(i), item), Set.of());
		}
	}

	void remove(int number) {
		this.own.remove(key(number));
		this.map.remove(key(number));
	}

	String key(int number) {
		return name() + "/" + number;
	}

	IMap<String, Item> shared() {
		return this.node.hazelcast.getMap(MAP);
	}

	/**
	 * From now on, this node accepts no messages. Returns the action that restores it.
	 */
	Runnable deafen() {
		ShardReceiver<?> receiver = Objects.requireNonNull(this.node.handlers.find(ShardReceiver.class, MAP));
		TestTasks.remove(this.node.hazelcast, ShardReceiver.class, MAP);
		return () -> this.node.handlers.register(ShardReceiver.class, MAP, receiver);
	}

	@Override
	public void close() {
		this.replication.close();
		this.node.kill();
	}

}
