package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.util.List;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

/** The released answers of {@code /host/move/*} that the calling node parses. */
class ReleasedMoveAnswersTests {

	private static final NodeName NODE = new NodeName("node1");

	private final LocalMoves moves = mock();

	private final ToolContainers toolContainers = mock();

	private final FakeEngine released = new FakeEngine("node1");

	@Test
	void listKeepsTheStatusOfAMoveInEachPhase() throws IOException {
		Cluster cluster = mock();
		when(cluster.executeOn(any(), any()))
			.then((call) -> List.of(NodeResponse.Answered.of(this.released.execute(call.getArgument(1)))));
		when(cluster.execute(any())).then((call) -> this.released.execute(call.getArgument(0)));
		Moves caller = new Moves(cluster, mock(), mock());
		for (Sample sample : Released.samples("move-list")) {
			MoveStatus status = status(MoveJournal.Phase.valueOf(sample.text("phase")));
			ObjectNode running = status.toJson();
			status.end();
			when(this.moves.list()).thenReturn(List.of(running, status.toJson()));
			sample.assertWritten(answer("list"));

			this.released.answers(200, sample.written());
			JsonNode listed = caller.list(null, Requests.ORIGIN).path("moves");
			assertThat(listed.valueStream().map(Moves::isRunning)).as(sample.origin()).containsExactly(true, false);
			caller.cancel(status.id(), Requests.ORIGIN);
			assertThat(this.released.asked.getLast().node()).isEqualTo(NODE);
			sample.assertKept("cancel", JsonMapper.shared().readTree(this.released.asked.getLast().body()).toString());
		}
	}

	@Test
	void toolsNameTheImageOfTheHelpers() throws IOException {
		when(this.toolContainers.tools()).thenReturn("sha256:c0ffee");
		DataHost host = new DataHost(NODE, new EngineClient(this.released, Requests.ORIGIN), () -> {
		});
		for (Sample sample : Released.samples("move-tools")) {
			sample.assertWritten(answer("tools"));

			this.released.answers(200, sample.written());
			// The other node has built the image, so the PATH must fit its layout.
			sample.assertKept("helper", HelperContainer.idleContainer(host).retain("Image", "Env").toString());
		}
	}

	private String answer(String verb) {
		MoveFilter filter = new MoveFilter(NODE, mock(),
				() -> new MoveFilter.Services(this.moves, this.toolContainers, mock()));
		return Requests.text(filter.execute(Requests.post("host", "move", verb), new FakeEngine("node1")));
	}

	private static MoveStatus status(MoveJournal.Phase phase) {
		MoveJournal.Subject subject = new MoveJournal.Subject("project", "shop", "shop", "ann",
				Released.CLOCK.instant().toString());
		MoveStatus status = new MoveStatus(new MoveJournal("0123456789abcdef0123456789abcdef-fedcba9876543210", subject,
				"node2", List.of(), List.of(), List.of(), new MoveJournal.Places(List.of(), List.of(), List.of())),
				NODE);
		status.enter(phase);
		status.beginPass(5_000_000_000L);
		status.waitFor("the-reason");
		status.warn("the-warning");
		status.fail("the-error");
		status.kept(List.of("the-volume"));
		return status;
	}

}
