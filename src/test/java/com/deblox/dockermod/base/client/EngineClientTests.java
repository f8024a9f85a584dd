package com.deblox.dockermod.base.client;

import java.util.Map;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class EngineClientTests {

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

	private void stop(Supplier<Map<String, Object>> state) {
		EngineClient client = new EngineClient(
				(request) -> EngineResponse.json(new NodeName("a"),
						Map.of("Id", "1", "Name", "/db", "State", state.get())),
				RequestContext.ofNode(), (time) -> this.seconds += time.toSeconds());
		client.stop(client.inspect("db"));
	}

}
