package com.deblox.dockermod.cluster.membership;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * What a node must remember of the others when all nodes stop. Its JSON is on the disks
 * of nodes: other versions read these names.
 *
 * @param pool the state that administrators gave each node, by its name
 * @param hosts the other nodes, lost ones included
 */
public record KnownHosts(Map<String, State> pool, List<Host> hosts) {

	public static final KnownHosts NONE = new KnownHosts(Map.of(), List.of());

	/**
	 * A {@link PoolEntry}.
	 *
	 * @param changed in milliseconds since 1970
	 */
	public record State(boolean registered, boolean draining, @Nullable UUID forgotten, long changed) {

		static State of(PoolEntry entry) {
			return new State(entry.registered(), entry.draining(), entry.forgotten(), entry.changed().toEpochMilli());
		}

		PoolEntry entry() {
			return new PoolEntry(this.registered, this.draining, this.forgotten, Instant.ofEpochMilli(this.changed));
		}

	}

	/** The lasting part of a {@link NodeRecord}. */
	public record Host(String name, String address, Map<String, String> labels, String version,
			@Nullable DaemonInfo engine, @Nullable Instant lostSince) {

		static Host of(NodeRecord node) {
			return new Host(node.name().value(), node.address(), node.labels(), node.version(), node.engine(),
					node.lostSince());
		}

		NodeRecord asLostNode() {
			NodeName node = new NodeName(this.name);
			return new NodeRecord(node, NodeRecord.rememberedMember(node), this.address, this.labels, false,
					Instant.EPOCH, this.lostSince, this.engine, this.version, TrackingStatus.NONE, false, "", null,
					null);
		}

	}

}
