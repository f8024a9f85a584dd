package com.deblox.dockermod.cluster.membership;

import java.util.List;

import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Steps for the tests of cloned, renamed and restored hosts.
 */
final class HostLab {

	static final String SERVICE = "image: busybox, command: sleep 100000, stop_signal: SIGKILL";

	private HostLab() {
	}

	/** Runs a container with a failover policy, and returns its id. */
	static String runWithPolicy(String name, String host) {
		return OverlayLab.docker("run -d --stop-signal KILL --name " + name
				+ " -e reschedule:on-node-failure-or-split -e constraint:node==~" + host + " busybox sleep 100000");
	}

	/** Waits for a problem, and returns its summary and its reason. */
	static String awaitProblem(LabNode node, String kind) {
		LabTests.await(60).ignoreExceptions().until(() -> !problems(node, kind).isEmpty());
		JsonNode problem = problems(node, kind).getFirst();
		return problem.path("summary").asString() + ": " + problem.path("reason").asString();
	}

	static List<JsonNode> problems(LabNode node, String kind) {
		return node.send("GET", "/cluster/problems")
			.json()
			.path("problems")
			.valueStream()
			.filter((problem) -> problem.path("kind").asString().equals(kind))
			.toList();
	}

	static String doctor(LabNode node) {
		return node.send("GET", "/cluster/doctor").json().path("findings").toString();
	}

	static void awaitRefusal(LabNode node, String... words) {
		LabTests.await(60)
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(node.action("list-nodes").error()).contains(words));
	}

	/**
	 * Returns the hosts on which the cluster lists the container with a failover policy.
	 */
	static List<String> hostsWithPolicy(LabNode node) {
		return node.send("GET", "/cluster/restarts").json().findValuesAsString("dockerInstance");
	}

}
