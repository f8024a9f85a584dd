package com.deblox.dockermod.features.files;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.IdMapping;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.docker.TarReader;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.linux.UnixPaths;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The files of a container or a volume, through the operations of {@code docker cp}. A
 * daemon locks the container while it sends an archive.
 *
 * @param container the container, or the helper of a volume
 * @param root the folder of the container that counts as {@code /}; empty for all of it
 * @param release runs on close; does not block
 */
record FileTree(Engine engine, RequestContext context, String container, String root,
		Runnable release) implements AutoCloseable {

	/** The time for one answer of the daemon. */
	static final Duration TIME = Duration.ofSeconds(20);

	private static final int NOT_FOUND = 404;

	/** Returns an absolute path without dots, which cannot lead above the root. */
	static String clean(String path) {
		if (path.indexOf('\0') >= 0) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The path has a null character: remove it");
		}
		return UnixPaths.clean("/" + path);
	}

	/** Describes a file or folder, and follows links. */
	Stat get(String path) {
		Stat stat = find(path);
		if (stat == null) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"There is no file or folder " + path + ": check the path");
		}
		return stat;
	}

	/** As {@link #get}, but returns {@code null} if nothing has this path. */
	@Nullable Stat find(String path) {
		JsonNode stat = stat(path);
		String target = (stat != null) ? stat.path("linkTarget").asString("") : "";
		String real = path;
		if (!target.isEmpty()) {
			// the daemon has followed all links on the way
			if (!(target + "/").startsWith(this.root + "/")) {
				throw new EngineException(ErrorCode.CONFLICT, null, path + " is a link to " + target
						+ ", outside this volume or folder: open it in a container or on the host");
			}
			real = clean(target.substring(this.root.length()));
			stat = stat(real);
		}
		return (stat != null) ? new Stat(real, stat.path("mode").asLong(0), stat.path("size").asLong(0)) : null;
	}

	/** Whether a path exists, or may exist behind a link that leads out of the tree. */
	boolean has(String path) {
		for (String part = path; !part.equals("/"); part = UnixPaths.parent(part)) {
			JsonNode stat = stat(part);
			if (stat != null) {
				return part.equals(path) || !stat.path("linkTarget").asString("").isEmpty();
			}
		}
		return path.equals("/");
	}

	/** Removes a name in the way that {@link StagedFile} explains. */
	void remove(String path) {
		String name = path.substring(path.lastIndexOf('/') + 1);
		try {
			write(get(UnixPaths.parent(path)).path(),
					TarHeaders.archive(TarHeaders.hardLink(name, name, TarHeaders.file(name, 0, 0, 0, 0, 0)),
							InputStream.nullInputStream()),
					Deadline.in(TIME));
		}
		catch (EngineException ex) {
			if (stat(path) != null) {
				throw ex;
			}
		}
	}

	private @Nullable JsonNode stat(String path) {
		try (EngineResponse response = this.engine.execute(request("HEAD", path))) {
			String stat = response.header("X-Docker-Container-Path-Stat");
			if (stat != null) {
				return JsonMapper.shared().readTree(Base64.getDecoder().decode(stat));
			}
			if (response.status() != NOT_FOUND) {
				// only the answer to a GET has the reason
				read(path).close();
			}
			return null;
		}
	}

	/** Returns the archive of a file or folder. The caller closes it. */
	EngineResponse read(String path) {
		return checked(this.engine.execute(request("GET", path).withStreaming(StreamOptions.ANSWER)));
	}

	IdMapping ids() {
		return IdMapping.of(EngineClient.ofNode(this.engine, TIME).daemonSettings());
	}

	/** Unpacks an archive in a folder. */
	void write(String folder, InputStream archive, Deadline deadline) {
		write(folder, archive, deadline, true);
	}

	/** Replaces whatever has a path, also a folder, with an empty file. */
	void truncate(String path) {
		write("/", TarHeaders.archive(TarHeaders.file(path.substring(1), 0, 0, 0, 0, 0), InputStream.nullInputStream()),
				Deadline.in(TIME), false);
	}

	private void write(String folder, InputStream archive, Deadline deadline, boolean keepsFolders) {
		EngineRequest put = request("PUT", folder);
		checked(this.engine.execute(put.withPath(put.path().with("noOverwriteDirNonDir", keepsFolders ? 1 : 0))
			.withDeadline(deadline)
			.withHeader("Content-Type", "application/x-tar")
			.withStreaming(StreamOptions.of(archive)))).close();
	}

	private EngineRequest request(String method, String path) {
		return EngineRequest.of(method,
				DockerPath.of("containers", this.container, "archive").with("path", this.root + path), this.context,
				Deadline.in(TIME));
	}

	@Override
	public void close() {
		this.release.run();
	}

	/** Reads the header of the first file in an archive. Closes it after a failure. */
	static TarArchiveEntry first(EngineResponse archive) {
		Future<?> limit = closeAfter(TIME, archive);
		try {
			TarArchiveEntry entry = new TarReader(archive.body()).next();
			if (entry == null) {
				throw new EOFException("The archive is empty");
			}
			return entry;
		}
		catch (IOException ex) {
			archive.close();
			throw EngineException.brokeOff(archive.node(), ex);
		}
		finally {
			limit.cancel(false);
		}
	}

	/**
	 * Closes a stream after a time, because it has no deadline of its own. Cancelling the
	 * result keeps it open.
	 */
	static Future<?> closeAfter(Duration time, EngineResponse stream) {
		CompletableFuture<Boolean> isOver = new CompletableFuture<>();
		isOver.completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS)
			.thenRunAsync(stream::close, Thread::startVirtualThread);
		return isOver;
	}

	static JsonNode json(EngineResponse response) {
		return JsonMapper.shared().readTree(checked(response).takeBody());
	}

	private static EngineResponse checked(EngineResponse response) {
		if (response.isError()) {
			throw refusal(NodeResponse.Answered.of(response));
		}
		return response;
	}

	static EngineException refusal(NodeResponse.Answered answer) {
		return new EngineException((answer.status() == NOT_FOUND) ? ErrorCode.NOT_FOUND : ErrorCode.CONFLICT,
				answer.node(), "The Docker engine of " + answer.node() + " refuses this: " + answer.errorMessage(),
				new DaemonError(answer));
	}

	/**
	 * A file or folder.
	 *
	 * @param path its path, after a link was followed
	 * @param mode its mode as Go's {@code os.FileMode}
	 * @param size the bytes of a file
	 */
	record Stat(String path, long mode, long size) {

		private static final long FOLDER = 1L << 31;

		/** The bits of folders, links, devices, pipes, sockets and irregular files. */
		private static final long TYPES = 0x8F280000L;

		boolean isFolder() {
			return (this.mode & FOLDER) != 0;
		}

		boolean isFile() {
			return (this.mode & TYPES) == 0;
		}

		String type() {
			return isFolder() ? "folder" : (isFile() ? "file" : "other");
		}

	}

}
