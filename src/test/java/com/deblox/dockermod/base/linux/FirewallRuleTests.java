package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class FirewallRuleTests {

	@Test
	void remedyForAnotherHostNamesItsAddress() {
		assertThat(Stream.of(FirewallKind.values()).map(FirewallRule.from("10.0.0.2", "udp", "5702")::remedy))
			.containsExactly("run 'ufw allow in from 10.0.0.2 to any port 5702 proto udp'",
					"run 'firewall-cmd --permanent --add-rich-rule=\"rule family=ipv4 source address=10.0.0.2 "
							+ "port port=5702 protocol=udp accept\" && firewall-cmd --reload'",
					"add 'ip saddr 10.0.0.2 udp dport 5702 accept' to the input chain of the firewall");
	}

	@Test
	void remedyForTheBridgesWritesWildcardAndRangeAsTheFirewallDoes() {
		assertThat(Stream.of(FirewallKind.values()).map(FirewallRule.on("br-*", "tcp", "5710-5729")::remedy))
			.containsExactly("run 'ufw allow in on br-+ to any port 5710:5729 proto tcp'",
					"restart Docker if 'firewall-cmd --get-active-zones' lacks the zone docker, and otherwise "
							+ "run 'firewall-cmd --permanent --zone=docker --add-port=5710-5729/tcp && firewall-cmd --reload'",
					"add 'iifname \"br-*\" tcp dport 5710-5729 accept' to the input chain of the firewall");
	}

	@Test
	void remedyForTheTunnelOpensNoPortToTheOutside() {
		assertThat(FirewallRule.on("dmwg", "udp", "5704").remedy(FirewallKind.FIREWALLD))
			.contains("--zone=trusted --add-interface=dmwg");
	}

	@Test
	void kindIsUfwOnlyIfThatIsEnabled(@TempDir Path root) throws IOException {
		Path settings = Files.createDirectories(root.resolve("etc/ufw")).resolve("ufw.conf");
		Files.writeString(settings, "# ENABLED=yes\nENABLED=no\n");
		assertThat(FirewallKind.of(root)).isEqualTo(FirewallKind.NFTABLES);
		Files.createDirectories(root.resolve("run/firewalld"));
		assertThat(FirewallKind.of(root)).isEqualTo(FirewallKind.FIREWALLD);
		Files.writeString(settings, "ENABLED=yes\n");
		assertThat(FirewallKind.of(root)).isEqualTo(FirewallKind.UFW);
	}

}
