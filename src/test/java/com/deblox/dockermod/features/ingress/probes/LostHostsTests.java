package com.deblox.dockermod.features.ingress.probes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LostHostsTests {

	@Test
	void checkDisconnectsOnceAndOnlyFromAHostThatStaysSilent() {
		List<String> ended = new ArrayList<>();
		LostHosts hosts = new LostHosts("alive"::equals, ended::add);
		Map<String, Set<String>> targets = Map.of("a", Set.of("busy", "alive"), "b", Set.of("dead"));
		hosts.check(targets);
		assertThat(ended).isEmpty();
		hosts.check(targets);
		hosts.check(targets);
		assertThat(ended).containsExactly("dead");
	}

}
