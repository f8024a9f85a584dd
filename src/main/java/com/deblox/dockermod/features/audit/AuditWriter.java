package com.deblox.dockermod.features.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.server.observability.AuditRecord;
import com.deblox.dockermod.server.observability.AuditSink;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.observability.SubjectIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes the records from the threads of the requests, and stores them on a thread of its
 * own. If the disk is full or slow, it drops records and counts them: no request waits.
 * Thread-safe.
 */
final class AuditWriter implements AuditSink, AutoCloseable {

	/** The most records of one series that wait for the disk. */
	static final int MOST_OF_SERIES = 2048;

	private static final int MOST = 4 * MOST_OF_SERIES;

	/** The most lines in memory at once. */
	private static final int BATCH = 500;

	/** The index learns within this time which name a daemon has chosen. */
	private static final Duration NAMING = Duration.ofSeconds(1);

	private static final Duration NAMING_INTERVAL = Duration.ofMillis(20);

	private static final Duration CLOSING = Duration.ofSeconds(2);

	private static final Logger logger = LoggerFactory.getLogger(AuditWriter.class);

	private final AuditFolder folder;

	private final Supplier<SubjectIndex> index;

	private final Map<String, Integer> waiting = new HashMap<>();

	private final List<Waiting> queue = new ArrayList<>();

	private final Thread thread = Thread.ofPlatform().daemon().name("audit-writer").unstarted(this::run);

	private long accepted;

	private long finished;

	private @Nullable DroppedRecords loss;

	private boolean closed;

	AuditWriter(AuditFolder folder, Supplier<SubjectIndex> index) {
		this.folder = folder;
		this.index = index;
	}

	Path folder() {
		return this.folder.path();
	}

	void start() {
		this.thread.start();
	}

	@Override
	public void add(AuditRecord record) {
		String series = AuditSeries.of(record);
		synchronized (this) {
			if (this.accepted - this.finished >= MOST || this.waiting.getOrDefault(series, 0) >= MOST_OF_SERIES) {
				lose(record.time(), "the disk was too slow");
				return;
			}
			this.waiting.merge(series, 1, Integer::sum);
			this.queue.add(new Waiting(series, record, System.nanoTime()));
			this.accepted++;
			notifyAll();
		}
	}

	/** Waits for the records that came before, and returns the number that still wait. */
	synchronized long flush(Duration timeout) throws InterruptedException {
		long wanted = this.accepted;
		Deadline deadline = Deadline.in(timeout);
		while (this.finished < wanted && !deadline.isExpired()) {
			wait(deadline.remaining().toMillis() + 1);
		}
		return Math.max(0, wanted - this.finished);
	}

	/** The dropped records of which the files have no note yet, or {@code null}. */
	synchronized @Nullable DroppedRecords loss() {
		return this.loss;
	}

	private synchronized void lose(Instant time, String reason) {
		if (this.loss == null) {
			logger.warn("This node cannot store its audit records in {}, because {}. The log still has them",
					this.folder.path(), reason);
		}
		this.loss = new DroppedRecords(1, time, time, reason).plus(this.loss);
	}

	private void run() {
		try {
			open();
			for (List<Waiting> batch = take(); !batch.isEmpty(); batch = take()) {
				Map<String, List<Waiting>> bySeries = batch.stream().collect(Collectors.groupingBy(Waiting::series));
				boolean isStored = true;
				for (Map.Entry<String, List<Waiting>> series : bySeries.entrySet()) {
					isStored &= store(series.getKey(), series.getValue());
				}
				if (isStored) {
					storeLoss();
				}
				finish(batch);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void open() {
		try {
			this.folder.open();
		}
		catch (IOException ex) {
			logger.warn("This node cannot store its audit records in {}: {}. Give it the right to write there, "
					+ "or set dockermod.audit.folder", this.folder.path(), ex.toString());
		}
	}

	/** Returns an empty list once the writer is closed and the queue is empty. */
	private synchronized List<Waiting> take() throws InterruptedException {
		while (this.queue.isEmpty() && !this.closed) {
			wait();
		}
		List<Waiting> batch = List.copyOf(this.queue);
		this.queue.clear();
		return batch;
	}

	private synchronized void finish(List<Waiting> batch) {
		batch.forEach((each) -> this.waiting.computeIfPresent(each.series(), (series, n) -> (n > 1) ? n - 1 : null));
		this.finished += batch.size();
		notifyAll();
	}

	private boolean store(String series, List<Waiting> records) throws InterruptedException {
		List<AuditFolder.Line> lines = new ArrayList<>();
		int stored = 0;
		try {
			for (int i = 0; i < records.size(); i++) {
				AuditRecord record = records.get(i).record();
				Iterator<ObjectNode> parts = RecordJson.of(record, named(records.get(i))).iterator();
				while (parts.hasNext()) {
					lines.add(new AuditFolder.Line(record.time().toEpochMilli(), parts.next().toString()));
					if (lines.size() == BATCH) {
						this.folder.append(series, lines);
						lines.clear();
						stored = i;
					}
				}
			}
			this.folder.append(series, lines);
			return true;
		}
		catch (IOException | RuntimeException ex) {
			records.subList(stored, records.size())
				.forEach((each) -> lose(each.record().time(), "it could not write (" + ex.getMessage() + ")"));
			return false;
		}
	}

	/** Adds the names of new containers, which the index did not have yet. */
	private List<Subject> named(Waiting waiting) throws InterruptedException {
		List<Subject> subjects = new ArrayList<>(waiting.record().subjects());
		for (int i = 0; i < subjects.size(); i++) {
			while (waiting.record().status() / 100 == 2 && isNameless(subjects.get(i))) {
				for (Subject found : this.index.get().find(Subject.Kind.CONTAINER, subjects.get(i).id(), Caller.NODE)) {
					subjects.set(i, found);
				}
				if (!isNameless(subjects.get(i)) || !mayWait(waiting)) {
					break;
				}
				Thread.sleep(NAMING_INTERVAL);
			}
		}
		return subjects;
	}

	private static boolean isNameless(Subject subject) {
		return subject.kind() == Subject.Kind.CONTAINER && subject.name().isEmpty() && DockerFormat.isId(subject.id());
	}

	private synchronized boolean mayWait(Waiting waiting) {
		return System.nanoTime() - waiting.since() < NAMING.toNanos() && !this.closed
				&& this.accepted - this.finished < MOST_OF_SERIES / 4;
	}

	private void storeLoss() {
		DroppedRecords known = loss();
		if (known == null) {
			return;
		}
		try {
			this.folder.append(AuditSeries.LOSSES,
					List.of(new AuditFolder.Line(known.last().toEpochMilli(), known.toJson().toString())));
			logger.info("This node stores its audit records again. It has lost {}", known.count());
			synchronized (this) {
				this.loss = Objects.requireNonNull(this.loss).minus(known);
			}
		}
		catch (IOException ex) {
			logger.debug("The note on the lost audit records waits for the next record", ex);
		}
	}

	@Override
	public void close() {
		synchronized (this) {
			this.closed = true;
			notifyAll();
		}
		try {
			// the thread also writes without a record: when it opens the folder
			this.thread.join(CLOSING.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * A record that waits for the disk.
	 *
	 * @param since its arrival, in the time of {@link System#nanoTime()}
	 */
	private record Waiting(String series, AuditRecord record, long since) {
	}

}
