package com.deblox.dockermod.cluster;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries of a shared map again on another node. Returns whether that node has a
 * copy of the map.
 */
final class MirrorUpdate implements Callable<Boolean>, HazelcastInstanceAware {

	final String map;

	final Set<String> keys;

	private @Nullable HazelcastInstance hazelcast;

	MirrorUpdate(String map, Set<String> keys) {
		this.map = map;
		this.keys = keys;
	}

	/** Lets other nodes update this node's copy of a map. */
	static void accept(HazelcastInstance hazelcast, String map, WriteBarrier.Reader reader) {
		hazelcast.getUserContext().put(contextKey(map), reader);
	}

	private static String contextKey(String map) {
		return MirroredMap.class.getName() + "/" + map;
	}

	@Override
	public Boolean call() {
		HazelcastInstance hazelcast = this.hazelcast;
		if (hazelcast != null
				&& hazelcast.getUserContext().get(contextKey(this.map)) instanceof WriteBarrier.Reader reader) {
			reader.read(this.keys);
			return true;
		}
		return false;
	}

	@Override
	public void setHazelcastInstance(HazelcastInstance hazelcast) {
		this.hazelcast = hazelcast;
	}

	/** The format between nodes: other versions read these names. */
	static final class Serializer implements CompactSerializer<MirrorUpdate> {

		@Override
		public MirrorUpdate read(CompactReader reader) {
			return new MirrorUpdate(CompactFields.text(reader, "map"), Set.copyOf(CompactFields.list(reader, "keys")));
		}

		@Override
		public void write(CompactWriter writer, MirrorUpdate update) {
			writer.writeString("map", update.map);
			CompactFields.list(writer, "keys", List.copyOf(update.keys));
		}

		@Override
		public String getTypeName() {
			return "dockermod.mirror-update";
		}

		@Override
		public Class<MirrorUpdate> getCompactClass() {
			return MirrorUpdate.class;
		}

	}

}
