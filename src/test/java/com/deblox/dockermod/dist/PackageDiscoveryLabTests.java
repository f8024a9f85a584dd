package com.deblox.dockermod.dist;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.docs.Page;
import com.deblox.dockermod.lab.DebianHost;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two Debian hosts with the package, whose {@code hazelcast.yaml} is what {@code
 * docs/reference/setups.md} shows for each discovery method. A DNS server resolves the
 * name.
 */
@Tag("release-service")
class PackageDiscoveryLabTests {

	private static final Lab lab = Lab.running();

	private static List<DebianHost> hosts = List.of();

	enum Way {

		LIST, DNS, MULTICAST;

		String shown() {
			return switch (this) {
				case LIST -> fileWith("member-list:");
				case DNS -> LIST.shown().replaceFirst("(?s)(member-list:\n *- ).*", "$1nodes.example.org\n");
				case MULTICAST -> fileWith("multicast-timeout-seconds:");
			};
		}

		private static String fileWith(String key) {
			return Page.read(Path.of("docs/reference/setups.md")).fenceWith(key).content() + "\n";
		}

	}

	@BeforeAll
	static void install() {
		lab.run("debian-off");
		hosts = DebianHost.up(2);
		answerNamesOn(hosts.getFirst());
		LabTests.atOnce(hosts.size(), (i) -> install(hosts.get(i)));
	}

	/** The node starts later, with its settings. */
	private static DebianHost install(DebianHost host) {
		host.write("etc/resolv.conf", "nameserver " + hosts.getFirst().address() + "\n");
		host.write("usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n");
		host.shell("chmod 755 /usr/sbin/policy-rc.d");
		host.install();
		host.shell("rm /usr/sbin/policy-rc.d");
		host.write("etc/dockermod/secret", "what the nodes of these hosts share\n");
		host.write("etc/dockermod/token", "a-token-of-these-hosts\n");
		host.shell("cd /etc/dockermod && chown dockermod secret token && chmod 400 secret token");
		host.write("etc/default/dockermod", """
				SERVER_ADDRESS=%s
				DOCKERMOD_SECURITY_SECRETFILE=/etc/dockermod/secret
				DOCKERMOD_SECURITY_TOKENFILE=/etc/dockermod/token
				""".formatted(host.address()));
		return host;
	}

	@AfterAll
	static void off() {
		lab.run("debian-off");
	}

	private static void answerNamesOn(DebianHost server) {
		server.write("etc/nodes",
				hosts.stream().map((host) -> host.address() + " nodes.example.org\n").collect(Collectors.joining()));
		server.shell("systemd-run --quiet --unit=names dnsmasq --keep-in-foreground --no-resolv --no-hosts "
				+ "--user=root --addn-hosts=/etc/nodes");
	}

	@ParameterizedTest
	@EnumSource
	void joinWorksInEachDocumentedWay(Way way) {
		for (DebianHost host : hosts) {
			host.write("etc/dockermod/hazelcast.yaml",
					way.shown()
						.replace("192.168.1.10", hosts.get(0).address())
						.replace("192.168.1.11", hosts.get(1).address()));
			// or they would find each other by what they remember
			host.shell("systemctl stop dockermod; rm -f /var/cache/dockermod/members");
		}
		hosts.forEach((host) -> host.shell("systemctl start --no-block dockermod"));
		hosts.forEach((host) -> host.shell("systemctl start dockermod"));
		for (DebianHost host : hosts) {
			Awaitility.await()
				.atMost(Duration.ofSeconds(180))
				.pollInterval(Duration.ofSeconds(1))
				.untilAsserted(() -> assertThat(host.run("dockermod", "nodes").output().lines())
					.as(() -> host.shell("journalctl -u dockermod -n 30 -o cat"))
					.filteredOn((line) -> line.contains(" up "))
					.hasSize(hosts.size()));
		}
	}

}
