package com.deblox.dockermod.features.filesnapshots;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Finds the contents of a snapshot's files in its chunks. It keeps one chunk in memory.
 * For one thread.
 */
final class ChunkReader {

	private final Snapshot index;

	private final Function<String, byte[]> blobs;

	/** The chunks by their positions among all contents. */
	private final NavigableMap<Long, Snapshot.Chunk> chunks = new TreeMap<>();

	private long start = -1;

	private byte[] bytes = {};

	ChunkReader(Snapshot index, Function<String, byte[]> blobs) {
		this.index = index;
		this.blobs = blobs;
		long position = 0;
		for (Snapshot.Chunk chunk : index.chunks()) {
			this.chunks.put(position, chunk);
			position += chunk.size();
		}
	}

	Map<String, TreeFile> files(String root) {
		Map<String, TreeFile> files = new LinkedHashMap<>();
		long position = 0;
		for (Snapshot.Entry entry : this.index.entries()) {
			long first = position;
			files.put(root + entry.name(), new TreeFile(entry, (at) -> read(first + at, entry.size() - at)));
			position += entry.size();
		}
		return files;
	}

	private byte[] read(long position, long most) {
		Map.Entry<Long, Snapshot.Chunk> chunk = Objects.requireNonNull(this.chunks.floorEntry(position));
		if (chunk.getKey() != this.start) {
			this.bytes = this.blobs.apply(chunk.getValue().id());
			this.start = chunk.getKey();
		}
		if (this.bytes.length != chunk.getValue().size()) {
			throw BadRequests
				.badRequest("A snapshot has a chunk of the wrong size: send the files with 'dockermod deploy'");
		}
		int from = (int) (position - this.start);
		return Arrays.copyOfRange(this.bytes, from, (int) Math.min(this.bytes.length, from + most));
	}

}
