package com.deblox.dockermod.core.recreation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.IdMapping;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.docker.TarReader;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.linux.UnixPaths;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Reads and writes single files of the containers of one host, through the Docker API.
 */
public final class ContainerFiles {

	/**
	 * Limits the time for a container with many changed files. Those in the highest
	 * folders come first, because that is where people put configs and secrets.
	 */
	private static final int MOST = 1_000;

	private static final int LONGEST = 4 * 1024 * 1024;

	private static final String STAT = "X-Docker-Container-Path-Stat";

	/** The directory bit of Go's file modes. */
	private static final long FOLDER = 1L << 31;

	private static final int OPEN_FOLDER = 0b111_101_101;

	private final EngineClient client;

	private final SingletonSupplier<IdMapping> ids;

	public ContainerFiles(EngineClient client) {
		this.client = client;
		this.ids = SingletonSupplier.of(() -> IdMapping.of(client.daemonSettings()));
	}

	/**
	 * Finds the files that a client seems to have copied into an inspected container:
	 * only those have a modification time in whole seconds.
	 */
	List<String> findCopied(ContainerDetails container, ChangedFiles changes) {
		String id = container.id();
		Instant created = container.created();
		return changes.highest().limit(MOST).filter((path) -> isCopied(id, path, created)).toList();
	}

	/** Follows the symbolic links in a path, as the daemon's list of changes does. */
	String resolve(String id, String path) {
		String resolved = "";
		for (String name : path.substring(1).split("/", -1)) {
			String target = stat(id, resolved + "/" + name).path("linkTarget").asString("");
			resolved = target.isEmpty() ? resolved + "/" + name : target;
		}
		return resolved;
	}

	private @Nullable JsonNode statOfFile(String id, String path) {
		JsonNode file = stat(id, path);
		return (file.isObject() && (file.path("mode").asLong() & FOLDER) == 0) ? file : null;
	}

	private JsonNode stat(String id, String path) {
		try (EngineResponse response = this.client.open("HEAD", archive(id, path), null)) {
			String stat = response.header(STAT);
			return (response.isError() || stat == null) ? JsonNodeFactory.instance.missingNode()
					: JsonMapper.shared().readTree(Base64.getDecoder().decode(stat));
		}
	}

	private boolean isCopied(String id, String path, Instant created) {
		JsonNode file = statOfFile(id, path);
		if (file == null) {
			return false;
		}
		try {
			Instant changed = OffsetDateTime.parse(file.path("mtime").asString("")).toInstant();
			return file.path("size").asLong() < LONGEST && changed.truncatedTo(ChronoUnit.SECONDS).equals(changed)
					&& !changed.isBefore(created.minusSeconds(1));
		}
		catch (DateTimeParseException ex) {
			return false;
		}
	}

	private static DockerPath archive(String id, String path) {
		return DockerPath.of("containers", id, "archive").with("path", path);
	}

	/**
	 * Returns the size of a container's file in bytes, or -1 for a folder or a missing
	 * file.
	 */
	public long size(String id, String path) {
		JsonNode file = statOfFile(id, path);
		return (file != null) ? file.path("size").asLong() : -1;
	}

	/**
	 * Returns a tar archive with a file, or {@code null} if it is missing.
	 * @param length the most bytes to read; a longer archive is cut off
	 */
	byte @Nullable [] read(String id, String path, int length) {
		try (EngineResponse response = this.client.download(id, path)) {
			return (response != null) ? withContainerIds(response).readNBytes(length) : null;
		}
		catch (IOException ex) {
			throw brokeOff(path);
		}
	}

	private InputStream withContainerIds(EngineResponse archive) {
		return this.ids.obtain().toContainer(archive.body());
	}

	private static DaemonError brokeOff(String path) {
		return new DaemonError(ErrorCode.CONFLICT.status(),
				"The daemon broke off the archive of " + path + ": try again");
	}

	/** Returns a tar archive with a folder alone, or {@code null} if it is missing. */
	byte @Nullable [] readFolder(String id, String path) {
		TarArchiveEntry folder = folder(id, path, path.substring(path.lastIndexOf('/') + 1));
		return (folder != null) ? archiveOf(List.of(folder)) : null;
	}

	private @Nullable TarArchiveEntry folder(String id, String path, String name) {
		try (EngineResponse response = this.client.download(id, path)) {
			TarArchiveEntry first = (response != null) ? new TarReader(withContainerIds(response)).next() : null;
			return (first == null || !first.isDirectory()) ? null : TarHeaders.folder(name, first.getMode(),
					first.getLongUserId(), first.getLongGroupId(), TarHeaders.modified(first));
		}
		catch (IOException ex) {
			throw brokeOff(path);
		}
	}

	private static byte[] archiveOf(List<TarArchiveEntry> folders) {
		ByteArrayOutputStream archive = new ByteArrayOutputStream();
		folders.forEach((folder) -> archive.writeBytes(TarHeaders.of(folder)));
		archive.writeBytes(new byte[TarHeaders.END]);
		return archive.toByteArray();
	}

	/**
	 * Gives some folders of another container their owners and modes.
	 * @param id the container that has the folders
	 * @param paths the folders
	 * @param target the client of the other one's host
	 * @param to the other container
	 */
	public void copyFolders(String id, List<String> paths, EngineClient target, String to) {
		List<TarArchiveEntry> folders = paths.stream()
			.sorted()
			.map((path) -> folder(id, path, path.substring(1)))
			.filter(Objects::nonNull)
			.toList();
		if (!folders.isEmpty()) {
			target.upload(to, "/", new ByteArrayInputStream(archiveOf(folders)));
		}
	}

	/**
	 * Copies a file or a whole folder into another container, as a stream.
	 * @param id the container that has it
	 * @param path its path. A missing one is no error: the daemon lists some files that
	 * it only mounts
	 * @param target the client of the other one's host
	 * @param to the other container
	 */
	public void copy(String id, String path, EngineClient target, String to) {
		try (EngineResponse archive = this.client.download(id, path)) {
			if (archive != null) {
				target.upload(to, UnixPaths.parent(path), withContainerIds(archive));
			}
		}
	}

	/** A new image can lack a folder that the old one had. */
	public void ensureFolder(String id, String path) {
		if (!path.equals("/") && !stat(id, path).isObject()) {
			this.client.upload(id, "/", new ByteArrayInputStream(
					archiveOf(List.of(TarHeaders.folder(path.substring(1), OPEN_FOLDER, 0, 0, 0)))));
		}
	}

	/**
	 * Writes files into a new container. They get its creation time, so that a node
	 * without its record finds them.
	 * @param archives the archives by their paths, a folder before its files
	 */
	void write(String id, SortedMap<String, byte[]> archives) {
		Instant created = archives.isEmpty() ? Instant.EPOCH : this.client.inspect(id).created();
		archives.forEach((path, stored) -> {
			byte[] archive = stored.clone();
			String folder = rename(archive, path.substring(1), created) ? "/" : UnixPaths.parent(path);
			ensureFolder(id, folder);
			this.client.upload(id, folder, new ByteArrayInputStream(archive));
		});
	}

	/**
	 * Gives the only file of an archive its whole path, so that the daemon creates the
	 * folders, and a new time.
	 * @return {@code false} if the archive is not so simple
	 */
	static boolean rename(byte[] archive, String path, Instant time) {
		if (path.getBytes(StandardCharsets.UTF_8).length >= TarConstants.NAMELEN
				|| archive.length <= TarHeaders.BLOCK) {
			return false;
		}
		try {
			TarArchiveEntry file = TarHeaders.parse(Arrays.copyOf(archive, TarHeaders.BLOCK));
			if (file.getLinkFlag() != TarConstants.LF_NORMAL && file.getLinkFlag() != TarConstants.LF_OLDNORM) {
				return false;
			}
			file.setName(path);
			file.setModTime(FileTime.from(time));
			System.arraycopy(TarHeaders.format(file), 0, archive, 0, TarHeaders.BLOCK);
			return true;
		}
		catch (IOException ex) {
			// the daemon says what is wrong with it
			return false;
		}
	}

}
