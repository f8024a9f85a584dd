package com.deblox.dockermod.features.ingress.probes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class InputRulesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			DROP   | -p tcp -m tcp --dport 4430          | true
			DROP   | -p udp -m udp --dport 443           | true
			DROP   | -s 10.0.0.0/24                      | true
			DROP   | -p tcp -m multiport --dports 80,443 | false
			DROP   | -p tcp -m multiport --dports 1:1000 | false
			ACCEPT | -p tcp -m tcp --dport 22            | false
			""")
	void closesOnlyAPortWithoutARule(String policy, String rule, boolean isClosed) {
		assertThat(new InputRules(
				List.of("-P INPUT " + policy, "-N ufw-user-input", "-A ufw-user-input " + rule + " -j ACCEPT"))
			.closes(443)).isEqualTo(isClosed);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			ACCEPT | INPUT -j REJECT --reject-with icmp-host-prohibited                | true
			ACCEPT | INPUT -j DROP;INPUT -p tcp --dport 443 -j ACCEPT                  | true
			ACCEPT | INPUT -j DROP;INPUT -j web;web -p tcp --dport 443 -j ACCEPT       | true
			DROP   | INPUT -s 10.0.0.0/24 -j ACCEPT                                    | true
			ACCEPT | INPUT -p tcp --dports 80,443 -j ACCEPT;INPUT -j DROP              | false
			ACCEPT | INPUT -j web;INPUT -j DROP;web -p tcp --dport 443 -j ACCEPT       | false
			ACCEPT | INPUT -s 10.0.0.9/32 -j DROP                                      | false
			DROP   | INPUT -i eth0 -j ACCEPT                                           | false
			DROP   | INPUT -p tcp ! --dport 25 -j ACCEPT                               | false
			DROP   | INPUT -p tcp --dport 443 -m state --state NEW,RELATED -j ACCEPT   | false
			""")
	void closesFollowsPlainRulesUpToTheFinalOne(String policy, String rules, boolean isClosed) {
		List<String> lines = new ArrayList<>(List.of("-P INPUT " + policy,
				"-A INPUT -m state --state RELATED,ESTABLISHED -j ACCEPT", "-A INPUT -p icmp -j ACCEPT",
				"-A INPUT -i lo -j ACCEPT", "-A INPUT -p tcp -m state --state NEW -m tcp --dport 22 -j ACCEPT"));
		Stream.of(rules.split(";", -1)).forEach((rule) -> lines.add("-A " + rule));
		assertThat(new InputRules(lines).closes(443)).isEqualTo(isClosed);
	}

}
