package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The result of a program that has run to its end.
 *
 * @param succeeded whether it exited with status 0
 * @param timedOut whether it was killed at its time limit
 * @param output its standard output
 * @param errors its standard error
 */
public record ProgramRun(boolean succeeded, boolean timedOut, @SuppressWarnings("ArrayRecordComponent") byte[] output,
		String errors) {

	/**
	 * Runs a program, and kills it with its children at the time limit. An interrupt does
	 * not end the wait, so that no change of the host stays half done.
	 * @param input its standard input
	 * @throws IOException if it cannot start, or does not take its input
	 */
	public static ProgramRun of(ProcessBuilder program, String input, Duration limit) throws IOException {
		Process process = program.start();
		// the kill also ends the reads below, which can stall all virtual threads
		CompletableFuture<Boolean> killed = CompletableFuture.supplyAsync(() -> killAfter(limit, process),
				Thread.ofPlatform().daemon()::start);
		try (InputStream out = process.getInputStream(); InputStream err = process.getErrorStream()) {
			try (OutputStream in = process.getOutputStream()) {
				in.write(input.getBytes(StandardCharsets.UTF_8));
			}
			byte[] output = out.readAllBytes();
			String errors = new String(err.readAllBytes(), StandardCharsets.UTF_8);
			boolean timedOut = killed.join();
			return new ProgramRun(!timedOut && process.exitValue() == 0, timedOut, output, errors);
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
