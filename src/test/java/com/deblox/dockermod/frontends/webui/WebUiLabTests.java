package com.deblox.dockermod.frontends.webui;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A browser uses the web UI. The files in {@code src/test/resources/clients/page} say
 * what it must find.
 */
class WebUiLabTests extends LabTests {

	private static final Path TESTS = Path.of("src", "test", "resources", "clients", "page");

	private static final Path MODULES = Path.of("target", "clients", "page", "node_modules");

	@Test
	void listShowsAndChangesTheContainersOfAllHosts() {
		run("list");
	}

	@Test
	void pageGuardsItsSessionAndKeepsToEachRole() {
		run("safety");
	}

	@ParameterizedTest
	@ValueSource(strings = { "compose", "failures", "people", "history", "streams", "create", "objects", "everyone",
			"updates", "moves", "crowd", "balancer", "privacy", "as-written", "access", "switch", "services",
			"restores", "remedies", "registry" })
	@Tag("release-variants")
	void pageKeepsItsPromises(String file) {
		assumeTrue(!List.of("compose", "services", "restores").contains(file) || Lab.hasLandlock());
		run(file);
	}

	private static void run(String file) {
		String nodes = lab.nodes().stream().map(LabNode::uri).collect(Collectors.joining(" "));
		Docker tests = Docker.other(lab.socket("node1"), "env", "NODE_PATH=" + MODULES.toAbsolutePath(),
				"TOKEN=" + lab.token(), "NODES=" + nodes, "LAB=" + lab.folder(), "REGISTRY=" + lab.registry(),
				"CLONE=" + Path.of("").toAbsolutePath(), "node", "--test",
				TESTS.resolve(file + ".test.mjs").toString());
		assertThat(tests.exit()).as(tests.output()).isZero();
	}

}
