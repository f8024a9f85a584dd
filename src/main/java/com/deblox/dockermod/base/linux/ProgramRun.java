package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The result of a program that has run to its end.
 *
 * @param succeeded whether it exited with status 0
 * @param timedOut whether it, or its output, had not ended at its time limit
 * @param output its standard output
 * @param errors the end of its standard error
 */
public record ProgramRun(boolean succeeded, boolean timedOut, @SuppressWarnings("ArrayRecordComponent") byte[] output,
		String errors) {

	static final int MOST_OUTPUT = 64 * 1024 * 1024;

	static final int MOST_ERRORS = 256 * 1024;

	/** A process that the program has left behind can keep its pipes open. */
	private static final Duration LAST_WORDS = Duration.ofSeconds(2);

	/**
	 * Runs a program, and kills it with its children at the time limit. An interrupt does
	 * not end the wait, so that no change of the host stays half done.
	 * @param input its standard input
	 * @throws IOException if it cannot start, or its output is too long
	 */
	public static ProgramRun of(ProcessBuilder program, String input, Duration limit) throws IOException {
		Process process = program.start();
		long start = System.nanoTime();
		AtomicReference<byte[]> errors = new AtomicReference<>(new byte[0]);
		ProgramPipes.feed(process, input);
		CompletableFuture<byte[]> out = ProgramPipes.readStart(process.getInputStream(), MOST_OUTPUT + 1);
		CompletableFuture<byte[]> err = ProgramPipes.readEnd(process.getErrorStream(), MOST_ERRORS, errors::set);
		boolean killed = CompletableFuture
			.supplyAsync(() -> killAfter(limit, process), Thread.ofPlatform().daemon()::start)
			.join();
		Duration left = killed ? Duration.ZERO : limit.minusNanos(System.nanoTime() - start);
		Optional<byte[]> output = await(out, left.plus(LAST_WORDS));
		await(err, LAST_WORDS);
		if (output.isPresent() && output.get().length > MOST_OUTPUT) {
			throw new IOException("the program printed more than " + (MOST_OUTPUT >> 20) + " MB");
		}
		boolean timedOut = killed || output.isEmpty();
		return new ProgramRun(!timedOut && process.exitValue() == 0, timedOut, output.orElse(new byte[0]),
				new String(errors.get(), StandardCharsets.UTF_8));
	}

	/** Returns nothing if the pipe is still open after this time. */
	private static Optional<byte[]> await(CompletableFuture<byte[]> pipe, Duration time) throws IOException {
		try {
			return pipe.thenApply(Optional::of)
				.completeOnTimeout(Optional.empty(), time.toMillis(), TimeUnit.MILLISECONDS)
				.join();
		}
		catch (CompletionException ex) {
			throw new IOException("the program's output broke off", ex);
		}
	}

	private static boolean killAfter(Duration limit, Process process) {
		try {
			if (process.waitFor(limit)) {
				return false;
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		Stream.concat(Stream.of(process.toHandle()), process.descendants()).forEach(ProcessHandle::destroyForcibly);
		return true;
	}

	/** Returns the standard output as text. */
	public String text() {
		return new String(this.output, StandardCharsets.UTF_8);
	}

}
