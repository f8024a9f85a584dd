package com.deblox.dockermod.lab;

import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Ends what tests leave behind when they unregister a host, or give it another disk. */
public final class LabLosses {

	private LabLosses() {
	}

	/** Waits until the hosts that are back have retired what was replaced. */
	public static void awaitReturns() {
		LabTests.await(120)
			.untilAsserted(() -> assertThat(parts().findValuesAsString("state")).doesNotContain("returning"));
	}

	static void giveUp() {
		awaitReturns();
		parts().valueStream()
			.filter((part) -> part.path("state").asString().equals("awaited") || !part.path("data").isEmpty())
			.forEach(LabLosses::forget);
		for (JsonNode problem : LabTests.node1.send("GET", "/cluster/problems").json().path("problems")) {
			if (problem.path("kind").asString().equals("data-set-aside")) {
				Pattern.compile("the volume ([\\w./-]+)")
					.matcher(problem.path("reason").asString())
					.results()
					.forEach((volume) -> LabTests.lab.docker("node1", "volume", "rm", volume.group(1)));
				forget(problem);
			}
		}
	}

	private static void forget(JsonNode part) {
		if (!part.path("project").asString("").isEmpty()) {
			LabTests.node1.send("POST", "/cluster/backups/forget",
					Http.JSON.createObjectNode()
						.put("project", part.path("project").asString())
						.put("owner", part.path("owner").asString(""))
						.toString());
		}
	}

	private static JsonNode parts() {
		return LabTests.node1.send("GET", "/cluster/losses").json().path("parts");
	}

}
