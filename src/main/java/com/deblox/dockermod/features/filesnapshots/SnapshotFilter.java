package com.deblox.dockermod.features.filesnapshots;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.SnapshotLimit;
import com.deblox.dockermod.base.docker.TarStream;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers the requests for the blobs of this node, which only nodes send.
 */
public final class SnapshotFilter implements EngineFilter {

	/** The bytes that an index can take for one file, on average. */
	private static final int ENTRY = 400;

	private final RoleRights rights;

	private final BlobStore blobs;

	private final Snapshots snapshots;

	private final SnapshotProperties properties;

	SnapshotFilter(RoleRights rights, BlobStore blobs, Snapshots snapshots, SnapshotProperties properties) {
		this.rights = rights;
		this.blobs = blobs;
		this.snapshots = snapshots;
		this.properties = properties;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /host/snapshots/{id}");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		this.rights.checkAdministration(request.context(), "use the blobs of a node");
		String owner = Objects.requireNonNullElse(request.path().parameter("owner"), "");
		InputStream body = Objects.requireNonNull(Objects.requireNonNull(request.streaming()).upload());
		SnapshotLimit limit = this.properties.of(owner);
		return new NodeEndpoint(this.blobs.self())
			.verb("missing", () -> Map.of("missing", this.blobs.missing(owner, ids(body)), "limit", limit))
			.verb("put", () -> put(owner, body, limit))
			.verb("get", () -> new EngineResponse(this.blobs.self(), 200, Map.of(),
					TarStream.ofBlobs("", ids(body), (id) -> this.blobs.read(owner, id)), () -> {
					}))
			.verb("keep", () -> {
				Stream.of(JsonMapper.shared().readValue(body.readAllBytes(), SnapshotId[].class))
					.forEach(this.snapshots::provide);
				return Map.of();
			})
			.answer(request);
	}

	private Object put(String owner, InputStream archive, SnapshotLimit limit) {
		try {
			this.blobs.store(owner, archive, Math.max(Snapshot.LARGEST_CHUNK, limit.files() * ENTRY),
					this.properties.quotaOf(owner));
			// the sender may still write the empty blocks at the end
			archive.readNBytes(Snapshot.LARGEST_CHUNK);
			return Map.of();
		}
		catch (IOException ex) {
			throw BadRequests.badRequest("The files of the deploy did not arrive as a whole tar archive ("
					+ ex.getMessage() + "): send them again");
		}
	}

	private static List<String> ids(InputStream body) throws IOException {
		JsonNode json = DockerFormat.readLeniently(body.readNBytes(Snapshots.MOST_IDS * 100));
		if (!json.isArray() || json.size() > Snapshots.MOST_IDS
				|| !json.valueStream().allMatch((id) -> id.isString() && DockerFormat.isId(id.asString()))) {
			throw BadRequests.badRequest("The body is no list of blobs: send a JSON array of at most "
					+ Snapshots.MOST_IDS + " SHA-256 digests");
		}
		return json.valueStream().map(JsonNode::asString).toList();
	}

}
