package com.deblox.dockermod.cli.backups.repository;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.ProcessText;
import org.jspecify.annotations.Nullable;

/**
 * One run of restic, as the stream of its output. That stream ends with an exception if
 * restic has failed, and closing it kills restic.
 */
public final class Restic extends BulkStream {

	/** A storage that hangs must not keep the next night's run from starting. */
	static final Duration LIMIT = Duration.ofHours(20);

	private final String verb;

	private final Process process;

	private final ResticErrors errors = new ResticErrors();

	private final CompletableFuture<Void> reader;

	private volatile @Nullable String abandoned;

	/**
	 * Starts restic.
	 * @param storageErrors gets the first error after which restic tries again, in
	 * another thread
	 */
	Restic(NightlySettings settings, CliEnvironment environment, List<String> arguments, Limits limits,
			Consumer<String> storageErrors) throws IOException {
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
		// one virtual thread for each core that waits on a pipe can stall all others
		this.reader = CompletableFuture.runAsync(() -> readErrors(limits, storageErrors),
				Thread.ofPlatform().daemon()::start);
		this.process.onExit().orTimeout(limits.whole().toSeconds(), TimeUnit.SECONDS).whenComplete((ended, timeout) -> {
			if (timeout != null) {
				giveUp("'restic " + this.verb + "' has not ended within " + limits.whole().toMinutes()
						+ " minutes: check the storage and its connection");
			}
		});
	}

	private void readErrors(Limits limits, Consumer<String> storageErrors) {
		boolean isFirst = true;
		try (BufferedReader lines = this.process.errorReader(StandardCharsets.UTF_8)) {
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				String error = this.errors.add(line);
				if (error != null && isFirst) {
					isFirst = false;
					limitOpening(limits.opening());
					storageErrors.accept(error);
				}
			}
		}
		catch (IOException ex) {
			this.errors.add(ex.toString());
		}
	}

	private void limitOpening(Duration limit) {
		this.process.onExit().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).whenComplete((ended, timeout) -> {
			if (timeout != null && this.errors.failsToOpen()) {
				giveUp("restic could not open the repository within " + limit.toSeconds()
						+ " seconds: check its address, and the storage's credentials and certificate");
			}
		});
	}

	private void giveUp(String reason) {
		this.abandoned = reason;
		kill();
	}

	public OutputStream input() {
		return this.process.getOutputStream();
	}

	/** Ends the input, and returns the whole output. */
	public String finish() throws IOException {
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
			this.reader.thenApply((done) -> true).completeOnTimeout(false, 5, TimeUnit.SECONDS).join();
			String reason = this.abandoned;
			String last = this.errors.toString();
			throw new IOException((reason != null) ? reason + (last.isEmpty() ? "" : ". Its last error was: " + last)
					: "'restic " + this.verb + "' has failed with status " + this.process.exitValue() + ": " + last);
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

	/**
	 * How long restic may take.
	 *
	 * @param opening counts from the first error of a storage that restic cannot open
	 */
	record Limits(Duration whole, Duration opening) {
	}

}
