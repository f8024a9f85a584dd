package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.linux.UnixPaths;
import org.springframework.util.FileSystemUtils;

/**
 * A temporary folder, the only one that compose can read. It is in memory where the host
 * allows that, because the files of a project hold secrets.
 */
public final class Workspace implements AutoCloseable {

	private static final Path MEMORY = Path.of("/dev/shm");

	private final Path root;

	public Workspace() throws IOException {
		this.root = (Files.isWritable(MEMORY) ? Files.createTempDirectory(MEMORY, "dockermod-")
				: Files.createTempDirectory("dockermod-"))
			.toRealPath();
	}

	Path root() {
		return this.root;
	}

	Path socket() {
		return this.root.resolve("docker.sock");
	}

	/** Maps a path of the host to its place in the workspace. */
	String inside(String path) {
		return this.root.resolve("host") + path;
	}

	/** Maps all paths of the workspace in a text back to those of the host. */
	String outside(String text) {
		return text.replace(inside("/"), "/").replace(inside(""), "/");
	}

	void write(String folder, Map<String, String> files) throws IOException {
		for (Map.Entry<String, String> each : files.entrySet()) {
			Path file = Path.of(inside(UnixPaths.clean(folder + "/" + each.getKey())));
			Files.createDirectories(Objects.requireNonNull(file.getParent()));
			Files.write(file, each.getValue().getBytes(StandardCharsets.UTF_8));
		}
	}

	@Override
	public void close() throws IOException {
		FileSystemUtils.deleteRecursively(this.root);
	}

}
