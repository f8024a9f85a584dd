package com.deblox.dockermod.features.logs;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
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

	private final List<ContainerLog> logs = new ArrayList<>();

	private final boolean toWebUi;

	private final Runnable closed;

	/**
	 * Starts reading the logs.
	 * @param toWebUi whether the client is the web UI, which skips lines when there are
	 * too many. Any other client gets all, as fast as it reads
	 * @param closed runs when the client needs no more logs, perhaps more than once
	 */
	MergedLogs(ContainerSelection selection, LogQuery query, ContainerLog.Source source, boolean toWebUi,
			Runnable closed) {
		this.merger = new LogMerger(LogMerger.Patience.USUAL, query.search() != null);
		this.toWebUi = toWebUi;
		this.closed = closed;
		int count = selection.containers().size();
		LogFeed notices = this.merger.add(null, false, 1);
		for (StreamedContainer container : selection.containers()) {
			this.logs.add(new ContainerLog(container, query, this.merger.add(container, toWebUi, count), source));
		}
		Thread.ofVirtual().name("log-notices").start(() -> tell(selection.failures(), notices));
		this.logs.forEach((log) -> Thread.ofVirtual().name("log").start(log));
	}

	private static void tell(List<EngineException> failures, LogFeed notices) {
		try {
			for (EngineException failure : failures) {
				notices.tell(new JsonLine().with("notice", failure.getMessage()).line());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			notices.end();
		}
	}

	@Override
	public @Nullable String next() throws InterruptedException {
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
		this.logs.forEach(ContainerLog::close);
		this.closed.run();
	}

}
