package com.deblox.dockermod.features.deploys.oneoffs;

import java.time.Instant;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.docker.DaemonEvent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class EndingTests {

	@ParameterizedTest
	@CsvSource({ ",0,0,SUCCEEDED", "28,0,0,SUCCEEDED", ",0,,SUCCEEDED", "15,0,0,FAILED", ",3,3,FAILED", ",,3,FAILED",
			",,0,UNKNOWN", ",,,UNKNOWN" })
	void judgeReportsASuccessOnlyIfItHasSeenOne(@Nullable String signal, @Nullable String died,
			@Nullable Integer inspected, RunRecord.State state) {
		Ending ending = Ending.UNSEEN;
		if (signal != null) {
			ending = ending.after(new DaemonEvent("container", "kill", "1", Map.of("signal", signal), Instant.EPOCH));
		}
		if (died != null) {
			ending = ending.after(new DaemonEvent("container", "die", "1", Map.of("exitCode", died), Instant.EPOCH));
		}
		ContainerDetails container = (inspected == null) ? null
				: new ContainerDetails(JsonMapper.shared()
					.valueToTree(Map.of("State",
							Map.of("Status", "exited", "ExitCode", inspected, "FinishedAt", "2026-01-01T00:00:00Z"))));
		assertThat(ending.judge(container, Instant.EPOCH).state()).isEqualTo(state);
	}

}
