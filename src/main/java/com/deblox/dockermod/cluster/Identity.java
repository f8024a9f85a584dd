package com.deblox.dockermod.cluster;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import com.deblox.dockermod.discovery.HazelcastSettings;
import com.deblox.dockermod.docker.DaemonInfo;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.ErrorCode;
import com.deblox.dockermod.engine.NodeName;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that no other node has this node's name or daemon. Of two such nodes, only the
 * older member serves.
 */
public final class Identity {

	private static final Logger logger = LoggerFactory.getLogger(Identity.class);

	private final NodeName self;

	private final Supplier<@Nullable DaemonInfo> engine;

	private final HazelcastInstance hazelcast;

	private final MirroredMap<NodeRecord> records;

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private volatile @Nullable String conflict;

	Identity(NodeName self, Supplier<@Nullable DaemonInfo> engine, HazelcastInstance hazelcast,
			MirroredMap<NodeRecord> records) {
		this.self = self;
		this.engine = engine;
		this.hazelcast = hazelcast;
		this.records = records;
	}

	/**
	 * Refuses a request if an older node has this node's name or daemon.
	 * @throws EngineException if there is such a node
	 */
	public void check() {
		String conflict = this.conflict;
		if (conflict != null) {
			throw new EngineException(ErrorCode.IDENTITY_CONFLICT, this.self, conflict);
		}
	}

	/**
	 * Adds a listener for the end of a conflict, during which this node wrote nothing.
	 * @param listener runs on any thread, and must not block
	 */
	public void onServingAgain(Runnable listener) {
		this.listeners.add(listener);
	}

	/**
	 * Whether this node may serve, by the last comparison with the members.
	 * @return whether it may
	 */
	public boolean isServing() {
		return this.conflict == null;
	}

	@Nullable String conflict() {
		return this.conflict;
	}

	/**
	 * Compares this node with the members again. This needs no network.
	 * @return whether this node may serve
	 */
	public boolean verify() {
		DaemonInfo engine = this.engine.get();
		String found = findConflict((engine != null) ? engine.id() : null);
		if (found != null && !found.equals(this.conflict)) {
			logger.error(found);
		}
		boolean isOver = found == null && this.conflict != null;
		this.conflict = found;
		if (isOver) {
			logger.info("{} serves again, because the conflicting node has left", this.self);
			this.listeners.forEach(Runnable::run);
		}
		return found == null;
	}

	private @Nullable String findConflict(@Nullable String engineId) {
		UUID self = this.hazelcast.getCluster().getLocalMember().getUuid();
		// every node gets the same order from Hazelcast: the oldest member comes first
		for (Member member : this.hazelcast.getCluster().getMembers()) {
			if (member.getUuid().equals(self)) {
				return null;
			}
			String name = member.getAttribute(HazelcastSettings.NODE_NAME);
			if (this.self.value().equals(name)) {
				return "This node does not serve: its name, " + this.self + ", is that of the node at "
						+ addressOf(member)
						+ ", which was here first. Give one of them another name with dockermod.node.name";
			}
			NodeRecord other = (name != null) ? this.records.get(name) : null;
			if (engineId != null && other != null && other.member().equals(member.getUuid())
					&& engineId.equals(other.engineId())) {
				return "This node does not serve: its Docker engine (id " + engineId + ") is that of " + other.name()
						+ " at " + addressOf(member)
						+ ", which was here first. One Docker engine can have one node only; "
						+ "if these are two engines, one was cloned: remove its key (/etc/docker/key.json or "
						+ "/var/lib/docker/engine-id) and restart it";
			}
		}
		return null;
	}

	private static String addressOf(Member member) {
		return member.getAddress().getHost() + ":" + member.getAddress().getPort();
	}

}
