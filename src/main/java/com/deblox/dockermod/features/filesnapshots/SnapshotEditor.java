package com.deblox.dockermod.features.filesnapshots;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.Snapshot.Chunk;
import com.deblox.dockermod.base.docker.Snapshot.Entry;
import com.deblox.dockermod.base.docker.SnapshotLimit;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates a snapshot from an uploaded file, for clients that cannot cut and hash files
 * themselves. The blobs stay on this node until a deploy fetches them. Thread-safe.
 */
public final class SnapshotEditor {

	private static final int READABLE = 0b110_100_100;

	private final BlobStore blobs;

	private final Snapshots snapshots;

	private final SnapshotProperties properties;

	SnapshotEditor(BlobStore blobs, Snapshots snapshots, SnapshotProperties properties) {
		this.blobs = blobs;
		this.snapshots = snapshots;
		this.properties = properties;
	}

	/** Returns the id of a snapshot of one file, which everybody may read. */
	public String create(String owner, InputStream content) throws IOException {
		List<Chunk> chunks = new ArrayList<>();
		Entry file = receive(owner, new Entry("", Snapshot.Type.FILE, READABLE, 0, 0, 0, ""), content, chunks);
		return store(owner, new Snapshot(List.of(file), chunks));
	}

	/**
	 * Returns the id of a snapshot in which one file has another content. The file keeps
	 * its mode and its owner.
	 * @param name the name of its entry
	 */
	public String replace(SnapshotId base, String name, InputStream content) throws IOException {
		Snapshot index = this.snapshots.index(base);
		List<Entry> entries = new ArrayList<>(index.entries());
		Entry old = entries.stream()
			.filter((entry) -> entry.name().equals(name) && entry.type() == Snapshot.Type.FILE)
			.findFirst()
			.orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND, null,
					"The snapshot has no file " + BadRequests.shown(name) + ": open the project again"));
		int position = entries.indexOf(old);
		long start = entries.stream().limit(position).mapToLong(Entry::size).sum();
		List<Chunk> chunks = slice(base, index, 0, start);
		entries.set(position, receive(base.owner(), old, content, chunks));
		chunks.addAll(slice(base, index, start + old.size(), index.size()));
		return store(base.owner(), new Snapshot(entries, chunks));
	}

	private Entry receive(String owner, Entry like, InputStream content, List<Chunk> chunks) throws IOException {
		SnapshotLimit limit = this.properties.of(owner);
		MessageDigest digest = Sha256.newDigest();
		List<Chunk> parts = this.blobs.storeParts(owner, new DigestInputStream(content, digest), Snapshot.LARGEST_CHUNK,
				limit.bytes(), this.properties.quotaOf(owner));
		long size = parts.stream().mapToLong(Chunk::size).sum();
		if (size > limit.bytes()) {
			throw new EngineException(ErrorCode.TOO_LARGE, null, "The file is too large, because " + limit.explain());
		}
		chunks.addAll(parts);
		return new Entry(like.name(), like.type(), like.mode(), like.user(), like.group(), size,
				HexFormat.of().formatHex(digest.digest()));
	}

	/**
	 * Returns the chunks of a range of the contents. One that the range cuts is stored
	 * anew.
	 */
	private List<Chunk> slice(SnapshotId base, Snapshot index, long from, long to) throws IOException {
		List<Chunk> chunks = new ArrayList<>();
		long offset = 0;
		for (Chunk chunk : index.chunks()) {
			int first = Math.clamp(from - offset, 0, chunk.size());
			int end = Math.clamp(to - offset, 0, chunk.size());
			if (end - first == chunk.size()) {
				chunks.add(chunk);
			}
			else if (end > first) {
				chunks.add(
						storeBlob(base.owner(), Arrays.copyOfRange(this.snapshots.read(base, chunk.id()), first, end)));
			}
			offset += chunk.size();
		}
		return chunks;
	}

	private String store(String owner, Snapshot index) throws IOException {
		return storeBlob(owner, JsonMapper.shared().writeValueAsBytes(index)).id();
	}

	private Chunk storeBlob(String owner, byte[] blob) throws IOException {
		return this.blobs
			.storeParts(owner, new ByteArrayInputStream(blob), blob.length, blob.length, this.properties.quotaOf(owner))
			.getFirst();
	}

}
