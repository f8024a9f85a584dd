package com.deblox.dockermod.features.failover;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FailoverCheckTests {

	private static List<Finding> check(@Nullable String waiting, @Nullable NodeState second) {
		return new FailoverCheck(() -> List.of(FailoverStatuses.web(waiting)),
				(name) -> node(name, name.value().equals("node1") ? NodeState.UP : second))
			.run();
	}

	private static @Nullable Node node(NodeName name, @Nullable NodeState state) {
		return (state == null) ? null : NodeFixtures.node(name, state, Instant.EPOCH, true, false, "", Map.of(), null);
	}

	@Test
	void witnessWithoutItsDaemonIsNoProblem() {
		assertThat(check(null, NodeState.ENGINE_DOWN)).isEmpty();
	}

	@Test
	void witnessThatIsGoneIsNamed() {
		assertThat(check(null, NodeState.LOST)).extracting(Finding::what)
			.containsExactly("node2 is a witness of web, and is lost");
		assertThat(check(null, null)).extracting(Finding::what)
			.containsExactly("node2 is a witness of web, and is unknown");
	}

	@Test
	void waitIsReportedWithItsRemedy() {
		assertThat(check("no node has its image", NodeState.LOST)).singleElement().satisfies((finding) -> {
			assertThat(finding.what()).endsWith("waits: no node has its image");
			assertThat(finding.fix()).endsWith("dockermod failover --force web");
		});
	}

}
