package com.deblox.dockermod.cluster.replication;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Membership;
import com.deblox.dockermod.cluster.membership.TaskHandlers;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.core.HazelcastInstance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the {@link DurableMap}s of this node, and maintains them: restores lost entries,
 * removes expired ones, and rewrites their files.
 */
public final class DurableMaps implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(DurableMaps.class);

	private final HazelcastInstance hazelcast;

	private final TaskHandlers handlers;

	private final Membership membership;

	private final StateFiles files;

	private final ClusterSecret secret;

	private final List<DurableMap<?>> opened = new CopyOnWriteArrayList<>();

	/** Nothing reports a new secret, and the files must not depend on the old one. */
	private final BackgroundTask task = BackgroundTask.of("durable-maps", this::tidy)
		.every(Duration.ofMinutes(1))
		.onFailure((ex) -> logger.debug("Expired entries stay a minute longer: {}", ex.toString()))
		.startIdle();

	DurableMaps(HazelcastInstance hazelcast, TaskHandlers handlers, Membership membership, StateFiles files,
			ClusterSecret secret) {
		this.hazelcast = hazelcast;
		this.handlers = handlers;
		this.membership = membership;
		this.files = files;
		this.secret = secret;
	}

	/**
	 * Opens a map. Blocks.
	 * @param name the name of the shared map, and of the file
	 */
	public <V extends DurableMap.Value> DurableMap<V> open(String name, Class<V> type) {
		DurableMap<V> map = new DurableMap<>(this.hazelcast, this.handlers, name, file(name), type);
		this.opened.add(map);
		this.membership.maintain(map.mirror(), (value) -> false, map::restore);
		map.restore();
		return map;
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

}
