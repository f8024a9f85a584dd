package com.deblox.dockermod.cluster.replication;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.ClusterState;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Membership;
import com.deblox.dockermod.cluster.membership.TaskHandlers;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.core.HazelcastInstance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Opens the {@link DurableMap}s of this node, and maintains them: restores lost entries,
 * removes expired ones, and rewrites their files.
 */
public final class DurableMaps implements ClusterState, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(DurableMaps.class);

	private final HazelcastInstance hazelcast;

	private final TaskHandlers handlers;

	private final Membership membership;

	private final StateFiles files;

	private final ClusterSecret secret;

	private final NodeName self;

	private final Clock clock;

	private final List<DurableMap<?>> opened = new CopyOnWriteArrayList<>();

	private final Map<String, BackedUp> backedUp = new ConcurrentHashMap<>();

	/** Nothing reports a new secret, and the files must not depend on the old one. */
	private final BackgroundTask task = BackgroundTask.of("durable-maps", this::tidy)
		.every(Duration.ofMinutes(1))
		.onFailure((ex) -> logger.debug("Expired entries stay a minute longer: {}", ex.toString()))
		.startIdle();

	DurableMaps(HazelcastInstance hazelcast, TaskHandlers handlers, Membership membership, StateFiles files,
			ClusterSecret secret, NodeName self, Clock clock) {
		this.hazelcast = hazelcast;
		this.handlers = handlers;
		this.membership = membership;
		this.files = files;
		this.secret = secret;
		this.self = self;
		this.clock = clock;
	}

	/**
	 * Opens a map. Blocks.
	 * @param name the name of the shared map, and of the file
	 */
	public <V extends DurableMap.Value> DurableMap<V> open(String name, Class<V> type) {
		DurableMap<V> map = new DurableMap<>(this.hazelcast, this.handlers, name, file(name), type, this.self,
				this.clock);
		this.opened.add(map);
		this.membership.maintain(map.mirror(), (value) -> false, map::restore);
		map.restore();
		return map;
	}

	/**
	 * Opens a map that is in the backup of the cluster. Blocks.
	 * @param keys selects the entries that are of use on other hosts
	 */
	public <V extends DurableMap.Value> DurableMap<V> openBackedUp(String name, Class<V> type, Predicate<String> keys) {
		DurableMap<V> map = open(name, type);
		this.backedUp.put(name, new BackedUp(map, keys));
		return map;
	}

	@Override
	public String name() {
		return "maps";
	}

	@Override
	public JsonNode save() {
		ObjectNode saved = JsonNodeFactory.instance.objectNode();
		this.backedUp.forEach((name, one) -> one.map().export(one.keys()).forEach(saved.putArray(name)::add));
		return saved;
	}

	@Override
	public void restore(JsonNode saved, Consumer<String> lacks) {
		saved.forEachEntry((name, values) -> {
			BackedUp one = this.backedUp.get(name);
			if (!values.isEmpty() && (one == null
					|| !one.map().merge(values.valueStream().map((json) -> json.asString("")).toList()))) {
				lacks.accept("This node could not store all entries of " + name
						+ ": give it a state folder with free space, and at least the version that made the backup");
			}
		});
	}

	/**
	 * Locates a file for what each node has in memory anyway, so that no map need send
	 * it.
	 */
	public SealedFile file(String name) {
		return new SealedFile(this.files.inState(name), this.secret);
	}

	private void tidy() {
		this.opened.forEach(DurableMap::reseal);
		this.opened.forEach(DurableMap::removeExpired);
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
		this.opened.forEach(DurableMap::reseal);
	}

	private record BackedUp(DurableMap<?> map, Predicate<String> keys) {
	}

}
