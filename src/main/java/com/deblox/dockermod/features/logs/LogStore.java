package com.deblox.dockermod.features.logs;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.StringUtils;

/**
 * The logs that this host keeps. Each has two files: {@code ID.json} describes it, and
 * {@code ID.gz} is the daemon's response. Each owner has a space of their own.
 * Thread-safe.
 */
final class LogStore implements AutoCloseable {

	/** Each log counts as at least this part of its owner's space. */
	static final int MOST_OF_OWNER = 2000;

	private static final Logger logger = LoggerFactory.getLogger(LogStore.class);

	private static final long LARGEST_LOG = 32L << 20;

	private static final String DESCRIPTION = ".json";

	private static final String LINES = ".gz";

	private final Map<String, KeptLog> logs = new ConcurrentHashMap<>();

	private final BackgroundTask expiry = BackgroundTask.of("kept-logs", this::expire).every(Duration.ofHours(1));

	private final @Nullable Path folder;

	private final KeptLogProperties settings;

	private final Clock clock;

	/** Without a folder, it keeps nothing. */
	LogStore(@Nullable Path folder, KeptLogProperties settings, Clock clock) {
		this.folder = folder;
		this.settings = settings;
		this.clock = clock;
		if (folder != null && Files.isDirectory(folder)) {
			load(folder);
		}
	}

	LogStore start() {
		this.expiry.start();
		return this;
	}

	private void load(Path folder) {
		try (Stream<Path> listed = Files.list(folder)) {
			List<Path> files = listed.toList();
			for (Path file : files) {
				if (file.toString().endsWith(DESCRIPTION)) {
					loadDescription(file);
				}
			}
			for (Path file : files) {
				// a crash leaves drafts, and lines without a description
				if (!this.logs.containsKey(StringUtils.stripFilenameExtension(String.valueOf(file.getFileName())))) {
					Files.delete(file);
				}
			}
		}
		catch (IOException ex) {
			logger.warn("Some kept logs in {} cannot be read: {}", folder, ex.toString());
		}
	}

	private void loadDescription(Path file) throws IOException {
		try {
			KeptLog log = JsonMapper.shared().readValue(Files.readAllBytes(file), KeptLog.class);
			this.logs.put(log.id(), log);
		}
		catch (JacksonException ex) {
			logger.warn("The kept log {} is damaged: {}", file, ex.getOriginalMessage());
		}
	}

	boolean isEnabled() {
		return this.folder != null && this.settings.maxAge().isPositive();
	}

	/** Returns the most bytes of one log, before compression. */
	long largestLog() {
		return Math.min(LARGEST_LOG, this.settings.maxSize().toBytes() / 4);
	}

	/** Creates a file for {@link #add}, which only this node's user can read. */
	Path createDraft() throws IOException {
		return Files.createTempFile(Files.createDirectories(Objects.requireNonNull(this.folder)), "draft", null);
	}

	/** Adds a log with its lines, and makes room for it among those of its owner. */
	synchronized void add(KeptLog log, Path draft) throws IOException {
		Files.move(draft, fileOf(log, LINES), StandardCopyOption.ATOMIC_MOVE);
		describe(log);
		makeRoom(log.owner());
	}

	/**
	 * Notes that a log is lost, unless an earlier attempt to remove its container has
	 * kept it.
	 */
	synchronized void addLoss(KeptLog log) {
		if (!this.logs.containsKey(log.id())) {
			describe(log);
			makeRoom(log.owner());
		}
	}

	private void describe(KeptLog log) {
		this.logs.put(log.id(), log);
		try {
			new DurableFile(fileOf(log, DESCRIPTION)).write(List.of(JsonMapper.shared().writeValueAsString(log)));
		}
		catch (IOException ex) {
			logger.warn("This node knows the kept log of {} only until it restarts: {}", log.name(), ex.toString());
		}
	}

	private void makeRoom(String owner) {
		Collection<List<KeptLog>> services = this.logs.values()
			.stream()
			.filter((log) -> log.owner().equals(owner))
			.sorted(Comparator.comparingLong(KeptLog::removed))
			.collect(Collectors.groupingBy(
					(log) -> List.of(log.project(), log.project().isEmpty() ? log.name() : log.service()),
					Collectors.<KeptLog, List<KeptLog>>toCollection(ArrayList::new)))
			.values();
		Comparator<List<KeptLog>> largestThenOldest = Comparator.<List<KeptLog>>comparingLong(this::sizeOf)
			.thenComparingLong((service) -> service.isEmpty() ? 0 : -service.getFirst().removed());
		try {
			while (services.stream().mapToLong(this::sizeOf).sum() > this.settings.maxSize().toBytes()) {
				shorten(Collections.max(services, largestThenOldest));
			}
		}
		catch (IOException ex) {
			logger.warn("A kept log cannot be deleted: {}", ex.toString());
		}
	}

	private long sizeOf(List<KeptLog> logs) {
		long least = this.settings.maxSize().toBytes() / MOST_OF_OWNER;
		return logs.stream().mapToLong((log) -> Math.max(least, log.content().bytes())).sum();
	}

	/**
	 * The description of the last deleted log stays, so that readers learn of the loss.
	 */
	private void shorten(List<KeptLog> service) throws IOException {
		if (service.getFirst().content().bytes() == 0) {
			delete(service.removeFirst());
		}
		if (!service.isEmpty()) {
			KeptLog oldest = service.getFirst();
			Files.deleteIfExists(fileOf(oldest, LINES));
			service.set(0, oldest.with(KeptLog.Content.none(oldest.content().last(),
					"the logs of its owner have used up dockermod.kept-logs.max-size")));
			describe(service.getFirst());
		}
	}

	Stream<KeptLog> all() {
		return this.logs.values().stream().filter((log) -> !isExpired(log));
	}

	Optional<KeptLog> find(String id) {
		return Optional.ofNullable(this.logs.get(id)).filter((log) -> !isExpired(log));
	}

	/** Returns the lines as the daemon has sent them. The caller closes the stream. */
	InputStream open(KeptLog log) throws IOException {
		if (log.content().lines() == 0) {
			return InputStream.nullInputStream();
		}
		InputStream file = Files.newInputStream(fileOf(log, LINES));
		try {
			return new GZIPInputStream(new BufferedInputStream(file));
		}
		catch (IOException ex) {
			file.close();
			throw ex;
		}
	}

	/** Returns the number of logs that it has deleted. */
	synchronized int deleteAll(Predicate<KeptLog> isUnwanted) throws IOException {
		List<KeptLog> unwanted = this.logs.values().stream().filter(isUnwanted).toList();
		for (KeptLog log : unwanted) {
			delete(log);
		}
		return unwanted.size();
	}

	private void delete(KeptLog log) throws IOException {
		Files.deleteIfExists(fileOf(log, DESCRIPTION));
		Files.deleteIfExists(fileOf(log, LINES));
		this.logs.remove(log.id());
	}

	void expire() {
		try {
			deleteAll(this::isExpired);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private boolean isExpired(KeptLog log) {
		return this.clock.millis() - log.removed() >= this.settings.maxAge().toMillis();
	}

	private Path fileOf(KeptLog log, String extension) {
		return Objects.requireNonNull(this.folder).resolve(log.id() + extension);
	}

	@Override
	public void close() {
		this.expiry.close();
	}

}
