package com.deblox.dockermod.features.logs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.streams.ContainerSelection;
import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.JsonLines;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The logs of several containers for one client, merged by time.
 */
final class MergedLogs implements JsonLines {

	/**
	 * A browser's WebSocket has no backpressure, so the web UI gets new lines in batches.
	 */
	private static final long MILLIS_BETWEEN_MESSAGES = 50;

	private final LogMerger merger;

	/** The logs that are being read, by the references of their containers. */
	private final Map<String, ContainerLog> logs = new ConcurrentHashMap<>();

	private final ExecutorService threads = Executors
		.newThreadPerTaskExecutor(Thread.ofVirtual().name("log").factory());

	/** The lines that come before those of any log. */
	private final StringBuilder preamble = new StringBuilder();

	private final LogQuery query;

	private final ContainerLog.Source source;

	private final boolean toWebUi;

	private final int count;

	private final Runnable closed;

	/**
	 * Creates the lines without any log. Add those before the first {@link #next()}.
	 * @param toWebUi whether the client is the web UI, which skips lines when there are
	 * too many. Any other client gets all, as fast as it reads
	 * @param count the number of logs that will be read at the same time
	 * @param closed runs when the client needs no more logs, perhaps more than once
	 */
	MergedLogs(LogQuery query, ContainerLog.Source source, boolean toWebUi, int count, Runnable closed) {
		this.merger = new LogMerger(LogMerger.Patience.USUAL, query.search() != null);
		this.query = query;
		this.source = source;
		this.toWebUi = toWebUi;
		this.count = count;
		this.closed = closed;
	}

	void tell(JsonLine line) {
		this.preamble.append(line.line());
	}

	/**
	 * Adds the log of a container that exists.
	 * @param isChanging whether a replacement may yet start, or {@code null} if the
	 * client reads no replaced containers
	 */
	void add(StreamedContainer container, @Nullable BooleanSupplier isChanging) {
		if (isChanging != null) {
			tell(added("present", container));
		}
		LogFeed feed = this.merger.add(container, this.toWebUi, this.count);
		ContainerLog log = open(container, this.query, feed);
		start(() -> log.readPresent(isChanging), feed::end);
	}

	/** Adds kept logs that follow each other in time. */
	void addKept(List<StreamedContainer> series) {
		series.forEach((container) -> tell(added("replaced", container)));
		LogFeed feed = this.merger.add(null, false, this.count);
		start(() -> {
			for (StreamedContainer container : series) {
				open(container, this.query, feed).readKept();
				this.logs.remove(container.reference());
				feed.nextLog();
			}
		}, feed::end);
	}

	/** Runs a task that calls {@link #addStarted}, until the client leaves. */
	void watch(BackgroundTask.Work task) {
		this.merger.expectMore();
		start(task, this.merger::close);
	}

	/**
	 * Adds a container that has started after the request, unless its log is being read.
	 */
	void addStarted(StreamedContainer container, LogQuery query, BooleanSupplier isChanging,
			Supplier<PermitPool.Permit> permits) throws InterruptedException {
		if (this.logs.containsKey(container.reference())) {
			return;
		}
		LogFeed feed = this.merger.add(container, this.toWebUi, ContainerSelection.MOST);
		feed.tell(added("present", container).line());
		try {
			PermitPool.Permit permit = permits.get();
			ContainerLog log = open(container, query, feed);
			start(() -> log.readPresent(isChanging), () -> {
				this.logs.remove(container.reference());
				permit.close();
				feed.end();
			});
		}
		catch (EngineException ex) {
			feed.tell(
					new JsonLine().with("notice", "The log of " + container.name() + " is left out. " + ex.getMessage())
						.line());
			feed.end();
		}
	}

	private static JsonLine added(String kind, StreamedContainer container) {
		return new JsonLine().with("added", kind).with(container);
	}

	private ContainerLog open(StreamedContainer container, LogQuery query, LogFeed feed) {
		ContainerLog log = new ContainerLog(container, query, feed, this.source);
		this.logs.put(container.reference(), log);
		if (this.threads.isShutdown()) {
			log.close();
		}
		return log;
	}

	private void start(BackgroundTask.Work work, Runnable end) {
		try {
			this.threads.execute(() -> {
				try {
					work.run();
				}
				catch (InterruptedException ex) {
					// the client has disconnected
					Thread.currentThread().interrupt();
				}
				finally {
					end.run();
				}
			});
		}
		catch (RejectedExecutionException ex) {
			end.run();
		}
	}

	@Override
	public @Nullable String next() throws InterruptedException {
		if (!this.preamble.isEmpty()) {
			String lines = this.preamble.toString();
			this.preamble.setLength(0);
			return lines;
		}
		if (this.toWebUi && this.merger.isLive()) {
			Thread.sleep(MILLIS_BETWEEN_MESSAGES);
		}
		return this.merger.next();
	}

	@Override
	public void received(JsonNode message) {
		throw BadRequests.badRequest("A log takes no messages: connect again with other parameters");
	}

	@Override
	public void close() {
		this.merger.close();
		this.threads.shutdown();
		this.logs.values().forEach(ContainerLog::close);
		this.threads.shutdownNow();
		this.closed.run();
	}

}
