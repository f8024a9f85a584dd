package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The released journals and messages of moves. */
class ReleasedMovesTests {

	@Test
	void journalKeepsItsNameAndLabelInEachPhase() throws IOException {
		Released.assertLabels("move-journal",
				(row) -> Objects.requireNonNull(MoveJournal.read(new ContainerSummary(row))), (entry, row) -> {
					FakeEngine daemon = new FakeEngine("node1");
					daemon.answers(200, "{\"Id\":\"c0ffee\"}");
					entry.journal()
						.write(new DataHost(new NodeName("node1"), new EngineClient(daemon, Requests.ORIGIN), () -> {
						}), entry.phase());
					EngineRequest create = daemon.asked.stream()
						.filter((request) -> request.path().segments().contains("create"))
						.findFirst()
						.orElseThrow();
					row.putArray("Names").add("/" + create.path().parameter("name"));
					row.set("Labels", JsonMapper.shared().readTree(create.body()).path("Labels"));
				});
	}

	@Test
	void messagesKeepTheirFields() throws IOException {
		Released.assertRecord("move-question", DiskSurvey.Question.class);
		Released.assertRecord("move-survey", DiskSurvey.class);
	}

	@Test
	void orderHasExactlyTheReleasedFields() throws IOException {
		for (Sample sample : Released.samples("move-order")) {
			MoveOrder order = sample.read((text) -> MoveOrder.read(JsonMapper.shared().readTree(text)));
			sample.pin("written", order::toJson);
			// Released nodes refuse an order with an unknown field.
			assertThat(order.toJson()).as(sample.origin()).isEqualTo(sample.json().required("written"));
		}
	}

}
