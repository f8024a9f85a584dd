package com.deblox.dockermod.features.filesnapshots;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the snapshots of the cluster, and fetches the blobs that this node lacks.
 * Thread-safe.
 */
public final class Snapshots {

	/** The most ids in one request. */
	public static final int MOST_IDS = 2000;

	/** The nodes that keep a snapshot, apart from those that have used it. */
	private static final int KEEPERS = 2;

	/** The most ids in {@link #listed}. */
	private static final int MOST_LISTED = 50_000;

	private static final int LARGEST_BLOB = 64 * 1024 * 1024;

	private static final Duration SILENCE = Duration.ofSeconds(30);

	private static final Duration COPY_TIME = Duration.ofMinutes(10);

	private static final Logger logger = LoggerFactory.getLogger(Snapshots.class);

	private final BlobStore blobs;

	/** Resolved lazily: the cluster uses filters that use this class. */
	private final Supplier<Cluster> cluster;

	/** The blobs of the snapshots in use, so that {@link #tidy} reads each index once. */
	private final Map<SnapshotId, List<String>> listed = new ConcurrentHashMap<>();

	Snapshots(BlobStore blobs, Supplier<Cluster> cluster) {
		this.blobs = blobs;
		this.cluster = cluster;
	}

	public Snapshot index(SnapshotId snapshot) {
		try {
			Snapshot index = JsonMapper.shared().readValue(read(snapshot, snapshot.index()), Snapshot.class);
			if (index != null) {
				return index;
			}
		}
		catch (JacksonException ex) {
			logger.debug("A snapshot is malformed: {}", ex.getOriginalMessage());
		}
		throw BadRequests.badRequest(
				"A snapshot of " + snapshot.project() + " is malformed: send the files with 'dockermod deploy'");
	}

	/** Returns {@code null} if no available node has the index. */
	public @Nullable Snapshot findIndex(SnapshotId snapshot) {
		return fetch(snapshot, List.of(snapshot.index())) ? index(snapshot) : null;
	}

	/**
	 * Returns the entries of a snapshot by their paths below a root, in its order. They
	 * are for one thread.
	 */
	public Map<String, TreeFile> open(SnapshotId snapshot, String root) {
		Snapshot index = index(snapshot);
		return new ChunkReader(index, (id) -> read(snapshot, id)).files(root);
	}

	/** Brings a whole snapshot to this node, and returns the ids of its blobs. */
	public List<String> provide(SnapshotId snapshot) {
		List<String> ids = blobsOf(snapshot);
		if (!fetch(snapshot, ids)) {
			throw lacking(snapshot);
		}
		return ids;
	}

	private List<String> blobsOf(SnapshotId snapshot) {
		return Stream.concat(Stream.of(snapshot.index()), index(snapshot).chunks().stream().map(Snapshot.Chunk::id))
			.distinct()
			.toList();
	}

	public byte[] read(SnapshotId snapshot, String id) {
		byte[] blob = this.blobs.read(snapshot.owner(), id);
		if (blob == null && fetch(snapshot, List.of(id))) {
			blob = this.blobs.read(snapshot.owner(), id);
		}
		if (blob == null) {
			throw lacking(snapshot);
		}
		return blob;
	}

	private static EngineException lacking(SnapshotId snapshot) {
		return new EngineException(ErrorCode.CONFLICT, null,
				"No available node has all mounted files of this version of " + snapshot.project()
						+ ": bring the lost hosts back, or deploy the project from its folder");
	}

	/** Stores the blobs of a backup. */
	public void store(String owner, InputStream archive) throws IOException {
		this.blobs.store(owner, archive, LARGEST_BLOB, Long.MAX_VALUE);
	}

	private boolean fetch(SnapshotId snapshot, List<String> ids) {
		List<String> missing = this.blobs.missing(snapshot.owner(), ids);
		for (Iterator<NodeName> nodes = others(snapshot).iterator(); !missing.isEmpty() && nodes.hasNext();) {
			fetchFrom(nodes.next(), snapshot.owner(), missing);
			missing = this.blobs.missing(snapshot.owner(), missing);
		}
		return missing.isEmpty();
	}

	private void fetchFrom(NodeName node, String owner, List<String> ids) {
		for (List<String> some : ids.stream().gather(Gatherers.windowFixed(MOST_IDS)).toList()) {
			try (EngineResponse archive = send(node, "get", owner, json(some), Deadline.whileActive(SILENCE))) {
				store(owner, archive.body());
			}
			catch (IOException | EngineException ex) {
				if (ex instanceof EngineException own && this.blobs.self().equals(own.node())) {
					throw own;
				}
				logger.debug("{} gives no blobs: {}", node, ex.getMessage());
				return;
			}
		}
	}

	/**
	 * Returns when this node and another one have the snapshots of a project on their
	 * disks.
	 * @return {@code false} if the cluster has other nodes, and none of them is available
	 */
	public boolean secure(List<SnapshotId> snapshots) {
		snapshots.forEach(this::provide);
		EngineException failure = null;
		for (NodeName node : others(snapshots.getFirst()).toList()) {
			try {
				send(node, "keep", "", json(snapshots), Deadline.in(COPY_TIME)).close();
				return true;
			}
			catch (EngineException ex) {
				failure = ex;
			}
		}
		if (failure != null) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The mounted files need a copy on a second node: " + failure.getMessage(), failure);
		}
		return this.cluster.get().nodes().size() == 1;
	}

	/**
	 * Fetches the snapshots that this node must keep, as after the loss of a host, and
	 * deletes the blobs that none of them has.
	 */
	public void tidy(Set<SnapshotId> inUse) {
		this.listed.keySet().retainAll(inUse);
		Set<Path> needed = new HashSet<>();
		boolean isKnown = true;
		for (SnapshotId snapshot : inUse) {
			boolean isKeeper = ranked(snapshot).limit(KEEPERS).anyMatch(this.blobs.self()::equals);
			List<String> ids = List.of();
			try {
				if (isKeeper ? fetch(snapshot, List.of(snapshot.index()))
						: Files.exists(this.blobs.pathOf(snapshot.owner(), snapshot.index()))) {
					ids = list(snapshot);
					fetch(snapshot,
							ids.stream()
								.filter((id) -> isKeeper && !Files.exists(this.blobs.pathOf(snapshot.owner(), id)))
								.toList());
				}
			}
			catch (EngineException ex) {
				isKnown &= ex.errorCode() == ErrorCode.BAD_REQUEST || !ids.isEmpty()
						|| !Files.exists(this.blobs.pathOf(snapshot.owner(), snapshot.index()));
				logger.warn("This node has no copy of the mounted files of {}: {}", snapshot.project(),
						ex.getMessage());
			}
			ids.stream()
				.map((id) -> this.blobs.pathOf(snapshot.owner(), id))
				.filter(Files::exists)
				.forEach(needed::add);
		}
		if (isKnown) {
			this.blobs.retain(needed);
		}
	}

	private List<String> list(SnapshotId snapshot) {
		List<String> ids = this.listed.get(snapshot);
		if (ids == null) {
			ids = blobsOf(snapshot);
			if (ids.size() + this.listed.values().stream().mapToInt(List::size).sum() <= MOST_LISTED) {
				this.listed.put(snapshot, ids);
			}
		}
		return ids;
	}

	private Stream<NodeName> others(SnapshotId snapshot) {
		return ranked(snapshot).filter((node) -> !node.equals(this.blobs.self()));
	}

	/**
	 * Orders the nodes by rendezvous hashing, so all agree on the keepers, and a new node
	 * changes few of them.
	 */
	private Stream<NodeName> ranked(SnapshotId snapshot) {
		return this.cluster.get()
			.nodes()
			.stream()
			.filter((node) -> node.state() == NodeState.UP)
			.map(Node::name)
			.sorted(Comparator
				.comparing((node) -> Sha256.hex(snapshot.owner() + "/" + snapshot.project() + "/" + node)));
	}

	private static InputStream json(Object value) {
		return new ByteArrayInputStream(JsonMapper.shared().writeValueAsBytes(value));
	}

	/** Sends a verb of the {@link SnapshotFilter}, with the rights of this node. */
	public EngineResponse send(NodeName node, String verb, String owner, InputStream body, Deadline deadline) {
		return NodeCalls.send(this.cluster.get(), node,
				EngineRequest
					.of("POST", DockerPath.of("host", "snapshots", verb).with("owner", owner), RequestContext.ofNode(),
							deadline)
					.withStreaming(StreamOptions.of(body)));
	}

}
