package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.UnixPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * A temporary folder, the only one that compose can read. It is in memory where the host
 * allows that, because the files of a project hold secrets.
 */
public final class Workspace implements AutoCloseable {

	private static final Path MEMORY = Path.of("/dev/shm");

	private final Path root;

	/** Matches the absolute paths that {@link #redirect} has named. */
	private @Nullable Pattern absolute;

	public Workspace() throws IOException {
		this.root = (Files.isWritable(MEMORY) ? Files.createTempDirectory(MEMORY, "dockermod-")
				: Files.createTempDirectory("dockermod-"))
			.toRealPath();
	}

	Path root() {
		return this.root;
	}

	public Path socket() {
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

	/**
	 * Lets compose find the files that a project names by absolute paths. In all texts
	 * from now on, such a path leads into the workspace, and so does a folder above it
	 * that a variable completes.
	 */
	void redirect(Collection<String> paths) {
		String any = paths.stream()
			.filter((path) -> path.startsWith("/"))
			.flatMap((path) -> Stream.iterate(path, (part) -> !part.equals("/"), UnixPaths::parent))
			.map(Pattern::quote)
			.collect(Collectors.joining("|"));
		this.absolute = any.isEmpty() ? null
				: Pattern.compile("(?m)(?<=[\\s\"'=\\[,]|:-)(" + any + ")(?=/?([\\s\"'\\],}]|$)|/[\\w.-]*\\$)");
	}

	String redirected(String text) {
		return (this.absolute == null) ? text
				: this.absolute.matcher(text).replaceAll((path) -> Matcher.quoteReplacement(inside(path.group())));
	}

	void write(String folder, Map<String, String> files) throws IOException {
		for (Map.Entry<String, String> each : files.entrySet()) {
			Path file = Path.of(inside(UnixPaths.resolve(folder, each.getKey())));
			Files.createDirectories(Objects.requireNonNull(file.getParent()));
			Files.write(file, redirected(each.getValue()).getBytes(StandardCharsets.UTF_8));
		}
	}

	@Override
	public void close() throws IOException {
		FileSystemUtils.deleteRecursively(this.root);
	}

}
