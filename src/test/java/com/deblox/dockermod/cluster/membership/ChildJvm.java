package com.deblox.dockermod.cluster.membership;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.awaitility.Awaitility.await;

/**
 * Runs a class with a main method in a process of its own.
 *
 * @param output the lines that it printed
 */
record ChildJvm(List<String> output) {

	/** On a busy machine, a whole node needs more than a minute to start. */
	private static final int SECONDS = 300;

	/** Runs it until it exits, and returns its output. */
	static ChildJvm run(Class<?> main, String... arguments) {
		return runUntil(null, main, arguments);
	}

	/**
	 * Runs it until it has printed a certain text, then stops it.
	 * @param last that text, or {@code null} to wait until it exits
	 * @return its output
	 */
	static ChildJvm runUntil(@Nullable String last, Class<?> main, String... arguments) {
		try {
			Path folder = Files.createTempDirectory("child");
			Path file = folder.resolve("output");
			List<String> command = new ArrayList<>(
					List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
							"-XX:TieredStopAtLevel=1", "-cp", classPath(main, folder), main.getName()));
			command.addAll(Arrays.asList(arguments));
			Process process = new ProcessBuilder(command).redirectOutput(file.toFile())
				.redirectError(ProcessBuilder.Redirect.DISCARD)
				.start();
			try {
				if (last != null) {
					await().atMost(SECONDS, TimeUnit.SECONDS)
						.until(() -> !process.isAlive() || Files.readString(file).contains(last));
					process.destroy();
				}
				await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> !process.isAlive());
				return new ChildJvm(Files.readAllLines(file));
			}
			finally {
				process.destroyForcibly();
				FileSystemUtils.deleteRecursively(folder);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Without what the tests have set for their own logs. */
	private static String classPath(Class<?> main, Path folder) throws IOException {
		String name = main.getName().replace('.', '/') + ".class";
		Path copy = folder.resolve(name);
		Files.createDirectories(copy.getParent());
		try (InputStream in = main.getClassLoader().getResourceAsStream(name)) {
			Files.copy(Objects.requireNonNull(in), copy);
		}
		String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
		return folder + File.pathSeparator
				+ Arrays.stream(path.split(File.pathSeparator, -1))
					.filter((entry) -> !entry.replaceAll("[/\\\\]$", "").endsWith("test-classes"))
					.collect(Collectors.joining(File.pathSeparator));
	}

	/** Returns the first line of each message of one logger, in the text format. */
	List<String> linesWith(String logger) {
		return this.output.stream().filter((line) -> line.contains("] " + logger + " ")).toList();
	}

	List<JsonNode> json() {
		return this.output.stream().map(JsonMapper.shared()::readTree).toList();
	}

}
