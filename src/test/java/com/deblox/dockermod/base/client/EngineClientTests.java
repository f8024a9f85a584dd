package com.deblox.dockermod.base.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class EngineClientTests {

	private final List<String> changes = new ArrayList<>();

	private long seconds;

	@Test
	void stopWhenTheDaemonNoticesTheExitLateWaitsForIt() {
		stop(() -> Map.of("Running", this.seconds < 30));
		assertThat(this.seconds).isEqualTo(30);
	}

	@Test
	void stopWhenSomebodyStartsTheContainerAgainReturns() {
		stop(() -> Map.of("Running", true, "StartedAt", "2027-01-01T00:00:0" + this.seconds + "Z"));
		assertThat(this.seconds).isOne();
	}

	@Test
	void stopWhenTheDaemonNeverNoticesTheExitFails() {
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> stop(() -> Map.of("Running", true)))
			.withMessageStartingWith("Docker shows db as running");
	}

	@Test
	void renameWhenTheContainerWaitsForItsRestartStopsItMeanwhile() {
		refusingRename(404, true).rename("1", "old");
		assertThat(this.changes).containsExactly("rename", "stop", "rename", "start");
	}

	@Test
	void renameWhenTheRefusalHasAnotherCauseStopsNothing() {
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> refusingRename(500, false).rename("1", "old"));
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> refusingRename(409, true).rename("1", "old"));
		assertThat(this.changes).containsExactly("rename", "rename");
	}

	/** A daemon that renames its running container only after a stop. */
	private EngineClient refusingRename(int status, boolean isRestarting) {
		NodeName node = new NodeName("a");
		return new EngineClient((request) -> {
			String operation = request.path().toString().replaceAll("\\?.*", "").replaceAll(".*/", "");
			if (!operation.equals("json")) {
				this.changes.add(operation);
			}
			if (operation.equals("rename") && !this.changes.contains("stop")) {
				throw new DaemonError(status, "refused");
			}
			return EngineResponse.json(node,
					Map.of("Id", "1", "Name", "/db", "State", Map.of("Running", true, "Restarting", isRestarting)));
		}, RequestContext.ofNode(), (time) -> this.seconds += time.toSeconds());
	}

	private void stop(Supplier<Map<String, Object>> state) {
		EngineClient client = new EngineClient(
				(request) -> EngineResponse.json(new NodeName("a"),
						Map.of("Id", "1", "Name", "/db", "State", state.get())),
				RequestContext.ofNode(), (time) -> this.seconds += time.toSeconds());
		client.stop(client.inspect("db"));
	}

}
