package com.deblox.dockermod.cli.backups;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.ProcessText;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;

/**
 * One run of restic, as the stream of its output. That stream ends with an exception if
 * restic has failed, and closing it kills restic.
 */
final class Restic extends BulkStream {

	/** A storage that hangs must not keep the next night's run from starting. */
	static final Duration LIMIT = Duration.ofHours(20);

	private static final int LAST_LINES = 4;

	private final String verb;

	private final Process process;

	private final CompletableFuture<String> errors;

	private volatile @Nullable Duration exceeded;

	Restic(NightlySettings settings, CliEnvironment environment, List<String> arguments, Duration limit)
			throws IOException {
		Path program = environment.program("restic");
		if (program == null) {
			throw new IOException("restic is not installed: run 'apt install restic'");
		}
		ProcessBuilder builder = new ProcessBuilder(
				Stream.concat(Stream.of(program.toString(), "--quiet"), arguments.stream()).toList());
		ProcessText.setVariables(builder, environment.env());
		// the shell can have these for another repository
		builder.environment().keySet().removeIf((name) -> name.matches("RESTIC_(PASSWORD|REPOSITORY|PROGRESS).*"));
		builder.environment().putAll(settings.variables());
		this.verb = arguments.getFirst();
		this.process = builder.start();
		this.errors = CompletableFuture.supplyAsync(this::lastErrors, Thread::startVirtualThread);
		this.process.onExit().orTimeout(limit.toSeconds(), TimeUnit.SECONDS).whenComplete((ended, timeout) -> {
			this.exceeded = (timeout != null) ? limit : null;
			kill();
		});
	}

	private String lastErrors() {
		Deque<String> last = new ArrayDeque<>();
		try (BufferedReader lines = this.process.errorReader(StandardCharsets.UTF_8)) {
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				// after some errors, restic prints its stack
				if (!line.matches("\\s*|\t.*|(github\\.com/|main\\.|runtime\\.|golang\\.org/)\\S+")
						&& last.add(line.strip()) && last.size() > LAST_LINES) {
					last.remove();
				}
			}
		}
		catch (IOException ex) {
			last.add(ex.toString());
		}
		return CliJson.printable(String.join("; ", last));
	}

	OutputStream input() {
		return this.process.getOutputStream();
	}

	/** Ends the input, and returns the whole output. */
	String finish() throws IOException {
		try {
			input().close();
		}
		catch (IOException ex) {
			// restic has ended early, and its own error says more
			readAllBytes();
			throw ex;
		}
		return new String(readAllBytes(), StandardCharsets.UTF_8);
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		int read = this.process.getInputStream().read(bytes, offset, length);
		if (read < 0 && this.process.onExit().join().exitValue() != 0) {
			Duration limit = this.exceeded;
			if (limit != null) {
				throw new IOException("'restic " + this.verb + "' has not ended within " + limit.toMinutes()
						+ " minutes: check the storage and its connection");
			}
			throw new IOException("'restic " + this.verb + "' has failed with status " + this.process.exitValue() + ": "
					+ this.errors.completeOnTimeout("", 5, TimeUnit.SECONDS).join());
		}
		return read;
	}

	private void kill() {
		if (this.process.isAlive()) {
			Stream.concat(Stream.of(this.process.toHandle()), this.process.descendants())
				.forEach(ProcessHandle::destroyForcibly);
		}
	}

	@Override
	public void close() {
		kill();
		this.process.onExit().completeOnTimeout(this.process, 10, TimeUnit.SECONDS).join();
	}

}
