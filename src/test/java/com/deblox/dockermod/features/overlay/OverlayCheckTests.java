package com.deblox.dockermod.features.overlay;

import java.util.List;

import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.findings.Finding.Severity;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

class OverlayCheckTests {

	@Test
	void findingsWhenOnlyOneContainerIsAffectedAreWarnings() {
		List<String> problems = List.of("its kernel lacks WireGuard: install the module",
				MatchedPhrases.OF_CONTAINER + "app has the DNS option ndots: recreate it");
		assertThat(OverlayCheck.findings("node1", problems)).extracting(Finding::severity, Finding::what, Finding::fix)
			.containsExactly(tuple(Severity.ERROR, "On node1, its kernel lacks WireGuard", "install the module"),
					tuple(Severity.WARNING, "On node1, the container app has the DNS option ndots", "recreate it"));
	}

}
