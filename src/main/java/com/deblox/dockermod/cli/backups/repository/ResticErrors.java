package com.deblox.dockermod.cli.backups.repository;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Reads the error output of one restic. Since 0.18, restic repeats almost each request
 * that fails for 15 minutes, and names the cause only there. Thread-safe.
 */
final class ResticErrors {

	private static final int LAST_LINES = 4;

	private static final Pattern RETRY = Pattern.compile("(\\S+) returned error, retrying after \\S+: (.*)");

	private static final Pattern RECOVERY = Pattern.compile("\\S+ operation successful after \\d+ retries");

	/** After some errors, restic prints its stack. */
	private static final Pattern NOISE = Pattern
		.compile("\\s*|\t.*|(github\\.com/|main\\.|runtime\\.|golang\\.org/)\\S+");

	private final Deque<String> last = new ArrayDeque<>();

	private boolean failsToOpen;

	/** Returns the storage's error if the line says that restic tries again. */
	synchronized @Nullable String add(String line) {
		Matcher retry = RETRY.matcher(line.strip());
		if (retry.matches()) {
			this.failsToOpen = retry.group(1).contains("<config/");
			return keep(retry.group(2));
		}
		if (RECOVERY.matcher(line.strip()).matches()) {
			this.failsToOpen = false;
		}
		else if (!NOISE.matcher(line).matches()) {
			messageOf(line).lines().forEach(this::keep);
		}
		return null;
	}

	/** With --json, restic writes its last error as an object. */
	private static String messageOf(String line) {
		try {
			return line.startsWith("{") ? CliJson.read(line).path("message").asString(line) : line;
		}
		catch (JacksonException ex) {
			return line;
		}
	}

	private String keep(String error) {
		String text = CliJson.printable(error.strip());
		if (!text.isEmpty() && !text.equals(this.last.peekLast()) && this.last.add(text)
				&& this.last.size() > LAST_LINES) {
			this.last.remove();
		}
		return text;
	}

	/** Whether restic still repeats its first request. */
	synchronized boolean failsToOpen() {
		return this.failsToOpen;
	}

	/** Returns the last errors, or an empty string. */
	@Override
	public synchronized String toString() {
		return String.join("; ", this.last);
	}

}
