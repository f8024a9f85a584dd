package com.deblox.dockermod.recreation;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

import com.deblox.dockermod.engine.DockerPath;
import com.deblox.dockermod.engine.EngineResponse;
import com.deblox.dockermod.engine.Labels;
import com.deblox.dockermod.engine.NodeResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The files that compose copied into a container before its start: its configs and
 * secrets. No setting of the container names them. Only copied files have a time in whole
 * seconds, so they can be told from those that the container wrote.
 */
public final class CopiedFiles {

	/**
	 * Limits the time for a container with many changed files. Those in the highest
	 * folders come first, because that is where people put configs and secrets.
	 */
	private static final int MOST = 1_000;

	private static final int LONGEST = 4 * 1024 * 1024;

	private static final String STAT = "X-Docker-Container-Path-Stat";

	/** Of the daemon's list of changes. */
	private static final int REMOVED = 2;

	/** The first bit of Go's file modes. */
	private static final long FOLDER = 1L << 31;

	private static final int HEADER = 512;

	private static final int NAME = 100;

	private static final int TIME = 136;

	private static final int CHECKSUM = 148;

	private static final int CHECKSUM_LENGTH = 8;

	private static final int TYPE = 156;

	private final Containers containers;

	public CopiedFiles(Containers containers) {
		this.containers = containers;
	}

	/**
	 * Finds the files.
	 * @param container an inspected container
	 * @return their paths
	 */
	public List<String> find(JsonNode container) {
		if (!container.path("Config").path("Labels").has(Labels.PROJECT)) {
			return List.of();
		}
		String id = Containers.idOf(container);
		Instant created = createdOf(container);
		return this.containers.changes(id)
			.valueStream()
			.filter((change) -> change.path("Kind").asInt() != REMOVED)
			.map((change) -> change.path("Path").asString(""))
			.sorted(Comparator.comparingLong((path) -> path.chars().filter((character) -> character == '/').count()))
			.limit(MOST)
			.filter((path) -> isCopied(id, path, created))
			.toList();
	}

	private static Instant createdOf(JsonNode container) {
		return OffsetDateTime.parse(container.path("Created").asString("")).toInstant();
	}

	/**
	 * Tells whether a container has a path that is no folder.
	 * @param id the container
	 * @param path the path
	 * @return {@code true} for a file or a link
	 */
	public boolean isFile(String id, String path) {
		return statOfFile(id, path) != null;
	}

	/**
	 * Follows the symbolic links in a path.
	 * @param id the container
	 * @param path the path
	 * @return the path as the daemon's list of changes has it
	 */
	public String resolve(String id, String path) {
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
		try (EngineResponse response = this.containers.open("HEAD", archive(id, path))) {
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
	 * Copies files into a new container. They get its time, so that they count as copied
	 * there, too.
	 * @param id the old container
	 * @param paths its files
	 * @param target the containers of the host of the new one
	 * @param to the new container
	 */
	public void copy(String id, List<String> paths, Containers target, String to) {
		new CopiedFiles(target).write(to, paths, (path) -> read(id, path));
	}

	/**
	 * Measures a file.
	 * @param id the container
	 * @param path the path
	 * @return its bytes, or -1 for a folder or a missing file
	 */
	public long size(String id, String path) {
		JsonNode file = statOfFile(id, path);
		return (file != null) ? file.path("size").asLong() : -1;
	}

	/**
	 * Reads a file.
	 * @param id the container
	 * @param path the path
	 * @return a tar archive with the file
	 */
	public byte[] read(String id, String path) {
		try (EngineResponse response = this.containers.open("GET", archive(id, path))) {
			if (response.isError()) {
				throw new DaemonError(NodeResponse.Answered.of(response));
			}
			return response.takeBody();
		}
	}

	/**
	 * Writes files into a new container, as {@link #copy} does.
	 * @param id the container
	 * @param paths the paths
	 * @param archives gets the archive of a path, as {@link #read} returned it
	 */
	public void write(String id, Collection<String> paths, Function<String, byte[]> archives) {
		Instant created = paths.isEmpty() ? Instant.EPOCH : createdOf(this.containers.inspect(id));
		for (String path : paths) {
			byte[] archive = archives.apply(path);
			boolean hasPath = rename(archive, path.substring(1), created);
			this.containers.upload(id, hasPath ? "/" : path.substring(0, path.lastIndexOf('/') + 1), archive);
		}
	}

	/**
	 * Gives the only file of an archive its whole path, so that the daemon creates the
	 * folders, and a new time.
	 * @return {@code false} if the archive is not so simple
	 */
	static boolean rename(byte[] archive, String path, Instant time) {
		byte[] name = path.getBytes(StandardCharsets.UTF_8);
		boolean isFile = archive.length > HEADER && (archive[TYPE] == '0' || archive[TYPE] == 0);
		if (name.length >= NAME || !isFile) {
			return false;
		}
		Arrays.fill(archive, 0, NAME, (byte) 0);
		System.arraycopy(name, 0, archive, 0, name.length);
		byte[] seconds = String.format("%011o\0", time.getEpochSecond()).getBytes(StandardCharsets.US_ASCII);
		System.arraycopy(seconds, 0, archive, TIME, seconds.length);
		Arrays.fill(archive, CHECKSUM, CHECKSUM + CHECKSUM_LENGTH, (byte) ' ');
		int sum = 0;
		for (int i = 0; i < HEADER; i++) {
			sum += archive[i] & 0xff;
		}
		byte[] checksum = String.format("%06o\0 ", sum).getBytes(StandardCharsets.US_ASCII);
		System.arraycopy(checksum, 0, archive, CHECKSUM, CHECKSUM_LENGTH);
		return true;
	}

}
