package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tags of this node's daemon in the map that all nodes share. A file has a copy: no
 * daemon knows the time of a tag, and the map is lost if all nodes stop. For one thread
 * at a time, except for {@link #await()}.
 */
final class OwnTags {

	private static final Logger logger = LoggerFactory.getLogger(OwnTags.class);

	private final NodeName self;

	private final ShardedMap<ImageTag> map;

	private final DurableFile file;

	/** The entries from before this node restarted, by tag. */
	private final Map<String, ImageTag> stored = new HashMap<>();

	/** The lines that this process wrote last, or tried to write. */
	private List<String> written = List.of();

	/**
	 * Reads the file.
	 */
	OwnTags(NodeName self, ShardedMap<ImageTag> map, DurableFile file) {
		this.self = self;
		this.map = map;
		this.file = file;
		try {
			file.read().stream().map(this::parse).forEach((entry) -> this.stored.put(entry.tag(), entry));
		}
		catch (IOException | ArrayIndexOutOfBoundsException | NumberFormatException ex) {
			logger.warn("This node cannot read the times of its tags from {}, and takes them from the other nodes: {}",
					file, ex.toString());
		}
	}

	private ImageTag parse(String line) {
		String[] fields = line.split(" ", -1);
		return new ImageTag(fields[0], this.self, fields[1], fields[2], Boolean.parseBoolean(fields[3]),
				Long.parseLong(fields[4]), Boolean.parseBoolean(fields[5]),
				// files of older versions end here
				fields.length > 6 && Boolean.parseBoolean(fields[6]));
	}

	private static String line(ImageTag entry) {
		return String.join(" ", entry.tag(), entry.content(), entry.id(), String.valueOf(entry.isLocal()),
				String.valueOf(entry.changed()), String.valueOf(entry.isPushed()), String.valueOf(entry.isAssumed()));
	}

	/**
	 * Returns what is known of a tag from before this process started, or {@code null}.
	 */
	@Nullable ImageTag former(String tag) {
		ImageTag shared = this.map.get(ImageTag.prefix(tag) + this.self);
		return (shared != null) ? shared : this.stored.get(tag);
	}

	/**
	 * Writes the differences.
	 * @param entries all tags of the daemon
	 */
	void write(Collection<ImageTag> entries) {
		Map<String, ImageTag> actual = new HashMap<>();
		entries.forEach((entry) -> actual.put(entry.key(), entry));
		this.map.replace(actual, this.map.ownKeys());
		List<String> lines = entries.stream().map(OwnTags::line).sorted().toList();
		if (!lines.equals(this.written)) {
			this.written = lines;
			store(lines);
		}
	}

	private void store(List<String> lines) {
		try {
			this.file.write(lines);
		}
		catch (IOException ex) {
			logger.warn("This node cannot write the times of its tags to {}. If all nodes stop at once, they "
					+ "may not know the newest image of a tag: {}", this.file, ex.toString());
		}
	}

	/** Waits until all nodes see the differences. */
	void await() {
		this.map.awaitPeers();
	}

}
