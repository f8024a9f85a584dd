package com.deblox.dockermod.features.logs;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.docker.LogPosition;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;

/** The released requests and answers of {@code /host/search}. */
class ReleasedLogSearchTests {

	private static final NodeName NODE = new NodeName("node1");

	private static final StreamedContainer CONTAINER = new StreamedContainer(NODE, "web", "c0ffee");

	private final FakeEngine daemon = new FakeEngine("node1");

	@Test
	void searchKeepsItsParametersAndLines() throws Exception {
		for (Sample sample : Released.samples("host-search")) {
			LogPosition position = new LogPosition();
			position.set("2026-01-02T03:04:01.000000000Z", 1);
			sample.assertKept("path",
					new LogQuery.Search("err.r", true, 1).addTo(LogSearchFilter.SEARCH, CONTAINER, position)
						.toString());
			List<String> lines = Requests.text(answer(sample)).lines().toList();
			// The number of progress lines depends on the speed of the search.
			sample.assertWritten(lines.stream()
				.filter((line) -> !line.contains("\"searched\""))
				.collect(Collectors.joining("\n", "", "\n" + lines.getLast())));

			ReentrantLock lock = new ReentrantLock();
			LogFeed feed = new LogFeed(lock, lock.newCondition(), CONTAINER, false, 100_000);
			new FoundLines(CONTAINER, position, feed).copy(new ByteArrayInputStream(Requests.bytes(sample.written())),
					true);
			sample.assertKept("shown", takeAll(feed, lock));
			sample.assertKept("progress",
					feed.hits() + " of " + feed.searched() + ", " + position.lines() + " at " + position.timestamp());
		}
	}

	@Test
	void keptLogKeepsItsFields() throws Exception {
		Released.assertRecord("kept-log", KeptLog.class);
	}

	private EngineResponse answer(Sample sample) {
		this.daemon.answers(200, sample.text("daemon"));
		return new LogSearchFilter(NODE).execute(Requests.request("GET", DockerPath.parse(sample.text("path"))),
				this.daemon);
	}

	private static String takeAll(LogFeed feed, ReentrantLock lock) {
		StringBuilder text = new StringBuilder();
		lock.lock();
		try {
			while (feed.hasLine()) {
				feed.take(text, 0);
			}
			return text.toString();
		}
		finally {
			lock.unlock();
		}
	}

}
