package com.deblox.dockermod.features.audit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One search in the files of this node. It reads the newest file first, has one file in
 * memory at a time, and ends as soon as the other files are too old.
 */
final class AuditFileSearch {

	/** The node writes no longer file, so the rest of one is corrupt. */
	private static final int LONGEST_FILE = 2 * AuditFolder.FILE_SIZE;

	private static final int MOST_WARNINGS = 20;

	private final NodeName self;

	private final AuditQuery query;

	private final NewestRecords records;

	private final List<String> errors = new ArrayList<>();

	private @Nullable DroppedRecords loss;

	private long damaged;

	AuditFileSearch(NodeName self, AuditQuery query, long mostCharacters) {
		this.self = self;
		this.query = query;
		this.records = new NewestRecords(query.limit(), mostCharacters);
	}

	/** Reports that records are missing, if the search includes their time. */
	void add(@Nullable DroppedRecords loss) {
		if (loss != null && this.query.overlaps(loss.first(), loss.last())) {
			this.loss = loss.plus(this.loss);
		}
	}

	/** Reports that the answer is not complete. */
	void fail(String error) {
		this.errors.add(error);
	}

	/** Returns this node's part of the answer. */
	ObjectNode run(Path folder, Deadline deadline) throws IOException {
		Map<String, List<AuditFile>> all = AuditFile.list(folder);
		List<AuditFile> begin = all.remove(AuditFile.BEGIN);
		List<AuditFile> losses = Objects.requireNonNullElse(all.remove(AuditSeries.LOSSES), List.of());
		if (this.query.who() != null) {
			all.keySet().retainAll(AuditSeries.of(this.query.who()));
		}
		for (AuditFile file : losses) {
			read(file, (time, json, line) -> add(DroppedRecords.read(json)));
		}
		search(all.values().stream().flatMap(List::stream).filter(this::isInTime).toList(), deadline);
		return answer((begin != null) ? Instant.ofEpochMilli(begin.getFirst().begin()) : Instant.now(), all);
	}

	private boolean isInTime(AuditFile file) {
		return this.query.overlaps(Instant.ofEpochMilli(file.begin()), Instant.ofEpochMilli(file.end()));
	}

	private void search(List<AuditFile> files, Deadline deadline) {
		for (AuditFile file : files.stream().sorted(Comparator.comparingLong(AuditFile::end).reversed()).toList()) {
			Instant end = Instant.ofEpochMilli(file.end());
			if (!this.records.wants(end)) {
				return;
			}
			if (deadline.isExpired()) {
				fail(this.self + " had only the time to search its records after " + seconds(end)
						+ ": search a shorter time, or name a user");
				return;
			}
			read(file, (time, json, line) -> {
				if (this.query.overlaps(time, time) && this.query.matches(json)) {
					this.records.add(time, line);
				}
			});
		}
	}

	private void read(AuditFile file, Reader reader) {
		try (InputStream in = Files.newInputStream(file.path())) {
			byte[] bytes = in.readNBytes((int) Math.min(file.size(), LONGEST_FILE));
			new String(bytes, StandardCharsets.UTF_8).lines().forEach((line) -> read(line, reader));
		}
		catch (NoSuchFileException ex) {
			fail(this.self + " has deleted old records during the search: search again");
		}
		catch (IOException ex) {
			fail(this.self + " cannot read " + file.path() + " (" + ex + "): repair or delete this file");
		}
	}

	private void read(String line, Reader reader) {
		try {
			JsonNode json = JsonMapper.shared().readTree(line);
			Instant time = RecordJson.time(json, RecordJson.TIME);
			if (time != null) {
				reader.read(time, json, line);
				return;
			}
		}
		catch (JacksonException ex) {
			// it is counted below
		}
		this.damaged++;
	}

	private ObjectNode answer(Instant begin, Map<String, List<AuditFile>> series) {
		ObjectNode answer = JsonNodeFactory.instance.objectNode().put("since", begin.toString());
		this.records.addTo(answer.putArray("records"));
		Instant leftOut = this.records.leftOut();
		if (leftOut != null) {
			answer.put("leftOut", leftOut.toString());
		}
		if (this.loss != null) {
			fail(this.self + " could not store the records of " + this.loss.count() + " requests between "
					+ seconds(this.loss.first()) + " and " + seconds(this.loss.last()) + ", because "
					+ this.loss.reason() + ": look for them in the log of " + this.self);
		}
		if (!this.errors.isEmpty()) {
			answer.put("error", this.errors.stream().distinct().limit(MOST_WARNINGS).collect(Collectors.joining("; ")));
		}
		warnings(begin, series).forEach(answer.putArray("warnings")::add);
		return answer;
	}

	private List<String> warnings(Instant begin, Map<String, List<AuditFile>> series) {
		List<String> warnings = new ArrayList<>();
		Instant since = this.query.since();
		if (since != null && begin.isAfter(since)) {
			warnings.add(this.self + " has records only since " + seconds(begin));
		}
		List<AuditFile> shortened = series.values()
			.stream()
			.map(List::getFirst)
			.filter((first) -> first.number() > 0
					&& (since == null || Instant.ofEpochMilli(first.begin()).isAfter(since)))
			.sorted(Comparator.comparingLong(AuditFile::begin).reversed())
			.toList();
		for (AuditFile first : shortened.subList(0, Math.min(MOST_WARNINGS, shortened.size()))) {
			warnings.add(this.self + " has " + AuditSeries.describe(first.series()) + " only since "
					+ seconds(Instant.ofEpochMilli(first.begin())) + ": dockermod.audit.max-size limits its files");
		}
		if (shortened.size() > MOST_WARNINGS) {
			warnings.add(this.self + " has also deleted older records of other users");
		}
		if (this.damaged > 0) {
			warnings.add(this.self + " has skipped damaged lines in its files: " + this.damaged);
		}
		return warnings;
	}

	private static Instant seconds(Instant time) {
		return time.truncatedTo(ChronoUnit.SECONDS);
	}

	/**
	 * Receives the lines of a file that are not damaged.
	 */
	@FunctionalInterface
	private interface Reader {

		void read(Instant time, JsonNode json, String line);

	}

}
