package com.deblox.dockermod.features.overlay;

import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.linux.FirewallKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ForwardPolicyTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			DROP   | -A ufw-before-forward -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT | 1
			DROP   | -A ufw-user-input -i br-+ -p tcp -m multiport --dports 5710:5729 -j ACCEPT | 1
			DROP   | -A ufw-user-forward -i br-+ -j ACCEPT                                      | 0
			DROP   | -A FORWARD -s 10.208.0.0/12 -j ACCEPT                                      | 0
			ACCEPT | -A FORWARD -j ufw-before-forward                                           | 0
			""")
	void findProblemsNamesAPolicyThatDropsThePacketsOfTheBridges(String policy, String rule, int count) {
		String saved = "*filter\n:FORWARD " + policy + " [0:0]\n" + rule + "\nCOMMIT\n";
		assertThat(OverlayCheck.findings("a", ForwardPolicy.findProblems(saved, FirewallKind.UFW))).hasSize(count)
			.allMatch((finding) -> finding.fix().startsWith("run 'ufw route allow in on br-+'"));
	}

	@Test
	void findProblemsWhenDockerUsesIptablesFindsNone() {
		FakeEngine daemon = new FakeEngine("a");
		daemon.answers(200, "{\"FirewallBackend\":{\"Driver\":\"iptables\"}}");
		assertThat(ForwardPolicy.findProblems(daemon)).isEmpty();
	}

}
