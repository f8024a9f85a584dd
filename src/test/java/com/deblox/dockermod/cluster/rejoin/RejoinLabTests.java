package com.deblox.dockermod.cluster.rejoin;

import java.util.List;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node reaches the others, but cannot join them. The test takes three minutes, because
 * the node waits two before it restarts.
 */
@Tag("release-outages")
class RejoinLabTests extends LabTests {

	@Test
	void nodeWhenItCannotJoinTheLargerPartSaysSoAndRestarts() {
		MoveLab.run("node3", "web", "--stop-signal KILL", "sleep 100000");
		JsonNode started = MoveLab.inspect("node3", "web").at("/State/StartedAt");
		long restarts = restarts();
		breaks("env");
		dropMessagesOfMembers("-I");
		try {
			await(90).ignoreExceptions()
				.untilAsserted(() -> assertThat(node3.send("GET", "/cluster/problems").text()).contains("\"apart\"",
						"reaches a larger part"));
			assertThat(node3.send("GET", "/actuator/prometheus").text())
				.containsPattern("dockermod_apart_seconds\\S* [1-9]");
			await(60).ignoreExceptions()
				.untilAsserted(
						() -> assertThat(node3.send("GET", "/cluster/doctor").text()).contains("has not joined it"));
			await(180).until(() -> restarts() > restarts);
		}
		finally {
			dropMessagesOfMembers("-D");
		}
		await(120).ignoreExceptions().until(() -> node3.stateOf("node1").equals("up"));
		awaitWhole();
		assertThat(restarts()).isEqualTo(restarts + 1);
		assertThat(MoveLab.inspect("node3", "web").at("/State/StartedAt")).isEqualTo(started);
	}

	/**
	 * Connections to Hazelcast's port still open, because their first packets are short.
	 */
	private static void dropMessagesOfMembers(String verb) {
		for (String side : List.of("--sport", "--dport")) {
			Lab.execute(List.of("nsenter", "-t", String.valueOf(lab.enginePid("node3")), "-n", "iptables", verb,
					"INPUT", "-p", "tcp", side, "5701", "-m", "length", "--length", "81:65535", "-j", "DROP"));
		}
	}

	private static long restarts() {
		return lab.run("logs", "node3", "-n+1").lines().filter((line) -> line.contains("This node restarts")).count();
	}

}
