package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.features.helpers.DataHost;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class TargetCopyTests {

	private static final NodeName NODE = new NodeName("node2");

	@ParameterizedTest
	@CsvSource({ "created, '', false", "created, shim, false", "created, shim program, true", "exited, shim, true",
			"running, '', true" })
	void recoverKeepsTheCopyOnlyIfItHasRun(String state, String killed, boolean keeps) {
		AtomicReference<String> shown = new AtomicReference<>(state);
		Engine daemon = (request) -> switch (request.operation().name()) {
			case "GET /containers/json" -> EngineResponse.json(NODE,
					List.of(Map.of("Id", "1", "Names", List.of("/shop-db-1"), "State", shown.get())));
			case "POST /exec/{id}/start" -> {
				shown.set(killed.isEmpty() ? state : "exited");
				yield EngineResponse.of(NODE, 200, Map.of(), Requests.bytes(killed.replace(' ', '\n')));
			}
			default -> EngineResponse.json(NODE, Map.of("Id", "helper", "ExitCode", 0));
		};
		DataHost host = new DataHost(NODE, new EngineClient(daemon, RequestContext.ofNode(), (time) -> {
		}), () -> {
		});
		MoveJournal journal = JsonMapper.shared().readValue(MoveJournalTests.STORED, MoveJournal.class);
		assertThat(new TargetCopy(host, journal).recover()).isEqualTo(keeps);
	}

}
