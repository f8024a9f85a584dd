package com.deblox.dockermod.cluster.membership;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import com.deblox.dockermod.base.bytes.Sha256;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;

/**
 * Repairs the {@link MirroredMap}s of this node when events may have been lost. One
 * member reads the maps again, and sends a digest of each to all. The others read only a
 * map whose copy has another digest. One thread calls the methods that block.
 */
final class MirroredMaps {

	private static final int DIGEST_BYTES = 8;

	private final ValueBytes values;

	/** Each message is one text: the name and the digest of each map, in lines. */
	private final ITopic<String> topic;

	private final List<Maintained> maps = new CopyOnWriteArrayList<>();

	private final Set<Maintained> stale = ConcurrentHashMap.newKeySet();

	MirroredMaps(HazelcastInstance hazelcast) {
		this.values = new ValueBytes(hazelcast);
		this.topic = hazelcast.getTopic("mirror-digests");
	}

	void add(MirroredMap<?> map, Runnable repair) {
		this.maps.add(new Maintained(map, repair));
	}

	/** The listener gets the digests of other members, on Hazelcast's threads. */
	void onDigests(Consumer<String> listener) {
		this.topic.addMessageListener((message) -> {
			if (message.getPublishingMember() == null || !message.getPublishingMember().localMember()) {
				listener.accept(message.getMessageObject());
			}
		});
	}

	void publishDigests() {
		this.topic.publish(String.join("\n", this.maps.stream().map(this::digest).toList()));
	}

	/** Returns whether a copy differs, or the other member does not have its map. */
	boolean compare(String digests) {
		List<String> theirs = digests.lines().toList();
		this.maps.stream().filter((map) -> !theirs.contains(digest(map))).forEach(this.stale::add);
		return !this.stale.isEmpty();
	}

	void distrustAll() {
		this.stale.addAll(this.maps);
	}

	/** Reads the maps again whose copies can be wrong. Blocks. */
	void repair() {
		List<Maintained> due = new ArrayList<>(this.maps);
		due.retainAll(this.stale);
		for (Maintained map : due) {
			this.stale.remove(map);
			try {
				map.repair().run();
			}
			catch (RuntimeException ex) {
				this.stale.add(map);
				throw ex;
			}
		}
	}

	private String digest(Maintained maintained) {
		MessageDigest digest = Sha256.newDigest();
		maintained.map().all().forEach((key, value) -> {
			digest.update(key.getBytes(StandardCharsets.UTF_8));
			digest.update(this.values.of(value));
		});
		return maintained.map().shared().getName() + " " + HexFormat.of().formatHex(digest.digest(), 0, DIGEST_BYTES);
	}

	/**
	 * A map, and the work that restores its lost entries and reads it again.
	 */
	private record Maintained(MirroredMap<?> map, Runnable repair) {

	}

}
