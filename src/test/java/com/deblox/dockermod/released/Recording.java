package com.deblox.dockermod.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The samples of one format while {@code script/pin-release} runs the tests on a release.
 * They start as those of the release before, and the tests replace their outputs. Not
 * thread-safe.
 */
final class Recording {

	private static final @Nullable String FOLDER = System.getProperty("released.record");

	/** Several tests can record different fields of one sample. */
	private static final Map<String, Recording> FORMATS = new HashMap<>();

	private final Path file;

	private final List<Sample> samples = new ArrayList<>();

	/** The origins of the samples that the release has written itself. */
	private final Set<String> written = new HashSet<>();

	private Recording(Path file) {
		this.file = file;
	}

	/** Locates a file of the release, or returns {@code null} in an ordinary run. */
	static @Nullable Path file(String name) {
		return (FOLDER != null) ? Path.of(FOLDER, name) : null;
	}

	/** Returns samples that record, or the given ones in an ordinary run. */
	static List<Sample> of(String format, List<Sample> inputs) {
		Path file = file(format + ".jsonl");
		return (file == null) ? inputs : FORMATS.computeIfAbsent(format, (same) -> {
			Recording recording = new Recording(file);
			inputs.forEach((input) -> recording.samples.add(new Sample(input.origin(), input.json(), true, recording)));
			return recording;
		}).samples;
	}

	/**
	 * Saves a change. A sample never inherits {@code written}, so a test that fails to
	 * record it also fails the check of the result.
	 */
	void save(Sample changed, String field) {
		if (field.equals("written")) {
			this.written.add(changed.origin());
		}
		try {
			Files.write(this.file, this.samples.stream().map(this::line).toList());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String line(Sample sample) {
		return (this.written.contains(sample.origin()) ? sample.json() : sample.json().deepCopy().without("written"))
			.toString();
	}

}
