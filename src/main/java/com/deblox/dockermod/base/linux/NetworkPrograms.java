package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Runs the programs that change the network of this host.
 */
public final class NetworkPrograms {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private NetworkPrograms() {
	}

	/**
	 * Finds a program, or returns {@code null}. The {@code PATH} of a user often lacks
	 * the sbin folders.
	 */
	public static @Nullable Path find(String program) {
		return Stream.of((System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin:/usr/bin:/bin").split(":", -1))
			.filter((folder) -> folder.startsWith("/"))
			.map((folder) -> Path.of(folder, program))
			.filter(Files::isExecutable)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Runs a program.
	 * @param input the lines for its standard input
	 * @return its output
	 * @throws IOException if it fails, with its message
	 */
	public static String run(List<String> input, String program, String... arguments) throws IOException {
		Path path = find(program);
		if (path == null) {
			throw new IOException("this host lacks the program " + program);
		}
		ProgramRun run = ProgramRun.of(
				new ProcessBuilder(Stream.concat(Stream.of(path.toString()), Stream.of(arguments)).toList()),
				input.stream().map((line) -> line + "\n").collect(Collectors.joining()), TIMEOUT);
		if (run.timedOut()) {
			throw new IOException(program + " did not end within " + TIMEOUT.toSeconds() + " s");
		}
		if (!run.succeeded()) {
			throw new IOException(program + " failed: " + run.errors().strip().replaceAll("\\s+", " "));
		}
		return run.text();
	}

}
