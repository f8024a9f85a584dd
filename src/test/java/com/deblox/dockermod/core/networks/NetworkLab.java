package com.deblox.dockermod.core.networks;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.lab.Docker;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.LabTests.lab;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The steps of the tests of networks.
 */
final class NetworkLab {

	static final String SLEEPER = "sleeper";

	private NetworkLab() {
	}

	static void run(String node, String network) {
		done("node2", "run", "-d", "--name", SLEEPER, "--network", network, "-e", "constraint:node==" + node, "busybox",
				"sleep", "3600");
	}

	/** All ids that the answers of a node give a network. */
	static Set<String> idsAt(String node, String network) {
		return new TreeSet<>(List.of(done(node, "network", "inspect", "-f", "{{.Id}}", network),
				done(node, "network", "ls", "--no-trunc", "-q", "-f", "name=" + network),
				done(node, "inspect", "-f", "{{range .NetworkSettings.Networks}}{{.NetworkID}}{{end}}", SLEEPER),
				rowOfSleeper(node).path("NetworkSettings")
					.path("Networks")
					.path(network)
					.path("NetworkID")
					.asString("")));
	}

	static String done(String node, String... words) {
		Docker docker = lab.docker(node, words);
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output().strip();
	}

	private static JsonNode rowOfSleeper(String node) {
		return lab.node(node)
			.list()
			.body()
			.valueStream()
			.filter((row) -> row.at("/Names/0").asString().equals("/" + SLEEPER))
			.findFirst()
			.orElseThrow();
	}

}
