package com.deblox.dockermod.features.files;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Lists, reads and writes the files of a container or a volume of this host. The requests
 * that this filter sends pass the other filters, so users reach only their own containers
 * and volumes.
 */
public final class FilesFilter implements EngineFilter {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final int OK = 200;

	private static final int NO_CONTENT = 204;

	private static final String TYPE = "Content-Type";

	private final NodeName self;

	private final VolumeHelpers helpers;

	private final Uploads uploads;

	private final PermitPool listings = new PermitPool(null, "Too many requests list folders on this host", 16, 2);

	FilesFilter(NodeName self, VolumeHelpers helpers, Uploads uploads) {
		this.self = self;
		this.helpers = helpers;
		this.uploads = uploads;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.isBelow("files") && operation.rule().equals("between nodes");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (!request.caller().may(request.operation())) {
			throw new EngineException(ErrorCode.FORBIDDEN, this.self,
					"A viewer may not use files: ask an administrator");
		}
		String path = FileTree.clean(Objects.requireNonNullElse(request.path().parameter("path"), "/"));
		if (!request.isRead()) {
			this.uploads.write(request, path, () -> open(request, next));
			return EngineResponse.of(this.self, NO_CONTENT, Map.of(), new byte[0]);
		}
		if (request.operation().name().equals("GET /files/list")) {
			return list(request, path, next);
		}
		FileTree tree = open(request, next);
		try {
			return download(tree, tree.get(path));
		}
		catch (RuntimeException ex) {
			tree.close();
			throw ex;
		}
	}

	/**
	 * A listing stays in memory until the client has read it, so it holds its permit
	 * until then.
	 */
	private EngineResponse list(EngineRequest request, String path, Engine next) {
		PermitPool.Permit permit = this.listings.acquire(request.caller(), request.deadline().remaining(PATIENCE));
		try (FileTree tree = open(request, next)) {
			byte[] json = FolderListing.of(tree, path);
			return new EngineResponse(this.self, OK,
					Map.of(TYPE, List.of("application/json"), "Content-Length", List.of(String.valueOf(json.length))),
					new ByteArrayInputStream(json), permit::close);
		}
		catch (RuntimeException ex) {
			permit.close();
			throw ex;
		}
	}

	private FileTree open(EngineRequest request, Engine next) {
		String volume = request.path().parameter("volume");
		if (volume == null) {
			return new FileTree(next, request.context(), Objects.requireNonNull(request.path().parameter("container")),
					"", () -> {
					});
		}
		// a user finds only the user's own volumes
		JsonNode found = FileTree.json(next.execute(EngineRequest.of("GET", DockerPath.of("volumes", volume),
				request.context(), Deadline.in(FileTree.TIME))));
		return this.helpers.open(new VolumeDetails(found).exactName(), request.isRead(), request.context());
	}

	private EngineResponse download(FileTree tree, FileTree.Stat stat) {
		if (!stat.isFolder() && !stat.isFile()) {
			throw new EngineException(ErrorCode.CONFLICT, this.self,
					stat.path() + " is a device, a pipe or a socket: choose a file or a folder");
		}
		EngineResponse archive = tree.read(stat.path());
		archive.whenClosed(tree::close);
		if (stat.isFolder()) {
			return new EngineResponse(this.self, OK, Map.of(TYPE, List.of("application/x-tar")), archive.body(),
					archive::close);
		}
		long size = FileTree.first(archive).getSize();
		return new EngineResponse(this.self, OK,
				Map.of(TYPE, List.of("application/octet-stream"), "Content-Length", List.of(String.valueOf(size))),
				new FileContent(archive.body(), size), archive::close);
	}

	/** The bytes of one file in an archive. */
	private static final class FileContent extends ProducedStream {

		private static final int PIECE = 64 * 1024;

		private final InputStream tar;

		private long left;

		FileContent(InputStream tar, long size) {
			this.tar = tar;
			this.left = size;
		}

		@Override
		protected byte @Nullable [] next() throws IOException {
			byte[] piece = new byte[(int) Math.min(this.left, PIECE)];
			if (this.tar.readNBytes(piece, 0, piece.length) < piece.length) {
				throw new EOFException("The file is cut off");
			}
			this.left -= piece.length;
			return (piece.length > 0) ? piece : null;
		}

	}

}
