package com.deblox.dockermod.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.server.security.ClusterSecret;
import org.springframework.util.function.ThrowingConsumer;
import org.springframework.util.function.ThrowingFunction;
import org.springframework.util.function.ThrowingSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The samples and lists that released commits have written. The README in their folder
 * describes them.
 */
public final class Released {

	/** The secret of the cluster in all samples. */
	public static final ClusterSecret SECRET = new ClusterSecret("the secret of the released samples");

	/** The time in all samples. */
	public static final Clock CLOCK = Clock.fixed(Instant.parse("2026-01-02T03:04:05Z"), ZoneOffset.UTC);

	private static final Path FOLDER = Path.of("src/test/resources/released");

	private static final Path NEXT = FOLDER.resolve("next");

	private Released() {
	}

	/** Returns the commit of the latest release. */
	public static String latest() throws IOException {
		return Files.readString(FOLDER.resolve("latest")).strip();
	}

	/** Returns the file of this name from each release that has one, and at least one. */
	public static List<Path> files(String name) throws IOException {
		try (Stream<Path> releases = Files.list(FOLDER)) {
			List<Path> files = releases.map((release) -> release.resolve(name)).filter(Files::exists).sorted().toList();
			assertThat(files).as("%s/*/%s", FOLDER, name)
				.isNotEmpty()
				.allSatisfy((file) -> assertThat(file).isNotEmptyFile());
			return files;
		}
	}

	public static List<Sample> samples(String format) throws IOException {
		List<Sample> samples = new ArrayList<>();
		for (Path file : files(format + ".jsonl")) {
			List<String> lines = Files.readAllLines(file);
			for (int i = 0; i < lines.size(); i++) {
				samples.add(new Sample(file + ":" + (i + 1),
						JsonMapper.shared().readValue(lines.get(i), ObjectNode.class), file.startsWith(NEXT), null));
			}
		}
		return Recording.of(format, samples);
	}

	/** Writes a whole file of a release, only while it is being recorded. */
	public static void pin(String name, ThrowingConsumer<Path> writer) {
		Path file = Recording.file(name);
		if (file != null) {
			writer.accept(file);
		}
	}

	/** Asserts that today's list has each entry of the released ones. */
	public static void assertListed(String list, Stream<String> today) throws IOException {
		assertListed(list, today, (entry) -> true);
	}

	/**
	 * Like {@link #assertListed(String, Stream)}, for a list with entries that nobody
	 * relies on.
	 * @param isPromised selects the entries that a release adds to the earlier ones
	 */
	static void assertListed(String list, Stream<String> today, Predicate<String> isPromised) throws IOException {
		Set<String> entries = today.collect(Collectors.toSet());
		Set<String> promised = new TreeSet<>(entries.stream().filter(isPromised).toList());
		for (Path file : files(list + ".txt")) {
			promised.addAll(Files.readAllLines(file));
			assertThat(Files.readAllLines(file).stream().filter((entry) -> !entries.contains(entry)))
				.as("These entries of %s are gone: keep them beside their successors", file)
				.isEmpty();
		}
		pin(list + ".txt", (file) -> Files.write(file, promised));
	}

	/** Asserts that today's code computes the same names or digests as the releases. */
	public static void assertDerived(String kind, Function<String, Object> function) throws IOException {
		List<Sample> samples = samples("derived").stream()
			.filter((sample) -> sample.text("kind").equals(kind))
			.toList();
		assertThat(samples).as(kind).isNotEmpty();
		samples.forEach((sample) -> sample.assertWritten(function.apply(sample.text("from")).toString()));
	}

	/** Reads each sample, compares its values, and writes it again. */
	public static <T> void assertFormat(String format, ThrowingFunction<String, T> reader,
			ThrowingFunction<T, String> writer) throws IOException {
		for (Sample sample : samples(format)) {
			sample.assertWritten(writer.apply(sample.read(reader)));
		}
	}

	/** Like {@link #assertFormat}, for a record that the product binds to JSON. */
	public static <T> void assertRecord(String format, Class<T> type) throws IOException {
		assertFormat(format, (text) -> JsonMapper.shared().readValue(text, type),
				JsonMapper.shared()::writeValueAsString);
	}

	/** Like {@link #assertFormat}, for a part of the JSON of a Docker object. */
	public static <T> void assertLabels(String format, ThrowingFunction<JsonNode, T> reader,
			BiConsumer<T, ObjectNode> writer) throws IOException {
		for (Sample sample : samples(format)) {
			ObjectNode spec = JsonMapper.shared().createObjectNode();
			writer.accept(sample.read((text) -> reader.apply(JsonMapper.shared().readTree(text))), spec);
			sample.assertWritten(spec.toString());
		}
	}

	/** Like {@link #assertFormat}, for a reader and a writer that use the given file. */
	public static <T> void assertFile(String format, Path file, ThrowingSupplier<T> reader, ThrowingConsumer<T> writer)
			throws IOException {
		for (Sample sample : samples(format)) {
			Files.writeString(file, sample.written());
			T value = sample.read((text) -> reader.get());
			Files.delete(file);
			writer.accept(value);
			sample.assertWritten(Files.readString(file));
		}
	}

}
