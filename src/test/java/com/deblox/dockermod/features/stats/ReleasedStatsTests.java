package com.deblox.dockermod.features.stats;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The released requests and answers of {@code /host/stats}. */
class ReleasedStatsTests {

	private static final NodeName NODE = new NodeName("node1");

	private static final StreamedContainer CONTAINER = new StreamedContainer(NODE, "web", "c0ffee");

	private final FakeEngine daemon = new FakeEngine("node1");

	/** All samples share it, because its first load takes two seconds. */
	private final StatsFilter filter = new StatsFilter(this.daemon, NODE);

	@Slow
	@Test
	@Timeout(120)
	void statsKeepTheirParametersAndLines() throws IOException {
		for (Sample sample : Released.samples("host-stats")) {
			try (EngineResponse response = answer(sample)) {
				BufferedReader lines = new BufferedReader(
						new InputStreamReader(response.body(), StandardCharsets.UTF_8));
				sample.assertSimilar("written", Objects.requireNonNull(lines.readLine()),
						sample.text("varying").split(" ", -1));
			}
			FakeEngine released = new FakeEngine("node1");
			List<String> shown = new ArrayList<>();
			boolean isLoad = sample.json().required("load").asBoolean();
			NodeStats.Wanted wanted = new NodeStats.Wanted(isLoad ? Map.of() : Map.of(CONTAINER.id(), CONTAINER),
					isLoad);
			released.answers(200, sample.written());
			new NodeStats(NODE, wanted, released, Requests.ORIGIN, (key, line) -> shown.add(line)).run();
			sample.assertKept("path", released.asked.getFirst().path().toString());
			sample.assertKept("shown", String.join("", shown));

		}
	}

	private EngineResponse answer(Sample sample) {
		this.daemon.answers(200, sample.text("daemon"));
		return this.filter.execute(Requests.request("GET", DockerPath.parse(sample.text("path"))), this.daemon);
	}

}
