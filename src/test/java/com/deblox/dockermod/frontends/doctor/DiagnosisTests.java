package com.deblox.dockermod.frontends.doctor;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.findings.Finding.Severity;
import com.deblox.dockermod.base.linux.FirewallKind;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.frontends.doctor.ClusterReport.Answer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the problems that the doctor finds in the reports of the nodes.
 */
class DiagnosisTests {

	private static final Instant NOW = Instant.parse("2026-11-28T03:00:00Z");

	private static Node node(String name, NodeState state) {
		return NodeFixtures.node(new NodeName(name), state, NOW, true, false, "10.0.0.1:8080", Map.of(), null);
	}

	private static NodeReport well(String node) {
		return new NodeReport(node, "10.0.0.1:5701", "2.0.0", "engine-of-" + node, "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of(), Map.of(), false, Map.of(), List.of(), Map.of(), "",
				FirewallKind.NFTABLES, "");
	}

	private static Answer answer(NodeReport nodeReport) {
		return new Answer(nodeReport, Duration.ofMillis(3), Duration.ofMillis(5));
	}

	private static List<Finding> of(Answer... answers) {
		return Diagnosis
			.of(new ClusterReport("node1", List.of(node("node1", NodeState.UP), node("node2", NodeState.UP)),
					List.of(answers), Map.of(), Map.of(), Map.of()));
	}

	private static Finding only(List<Finding> findings) {
		assertThat(findings).hasSize(1);
		Finding finding = findings.getFirst();
		assertThat(finding.why()).isNotEmpty();
		assertThat(finding.fix()).isNotEmpty();
		assertThat(Finding.of(finding.json())).isEqualTo(finding);
		return finding;
	}

	@Test
	void ofWhenANodeCannotUseItsProviderSaysWhy() {
		NodeReport cut = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of(), Map.of(), false, Map.of(), List.of(), Map.of("issuer",
						"https://login.invalid", "problem", "the provider cannot be reached", "remedy", "check it"),
				"", FirewallKind.NFTABLES, "");
		assertThat(of(answer(well("node1")), answer(cut))).extracting(Finding::what)
			.containsExactly("On node2, the provider cannot be reached",
					"The nodes have different providers for the sign-in: https://login.invalid on node2; none on node1");
	}

	@Test
	void diagnoseWhenClusterIsHealthyFindsNothing() {
		assertThat(of(answer(well("node1")), answer(well("node2")))).isEmpty();
	}

	@Test
	void diagnoseWhenNodeIsLostOrDaemonIsDownFindsErrors() {
		List<Finding> findings = Diagnosis
			.of(new ClusterReport("node1", List.of(node("node2", NodeState.LOST), node("node3", NodeState.ENGINE_DOWN)),
					List.of(), Map.of(), Map.of(), Map.of()));
		assertThat(findings).extracting(Finding::check).containsExactly("node", "docker");
		assertThat(findings).extracting(Finding::node).containsExactly("node2", "node3");
		assertThat(findings).extracting(Finding::severity).containsOnly(Severity.ERROR);
		assertThat(findings.get(0).fix()).contains("dockermod nodes unregister node2");
		assertThat(findings.get(1).fix()).contains("systemctl restart docker");
	}

	@Test
	void clocksThatAreApartAreAWarning() {
		Finding ahead = only(
				of(answer(well("node1")), new Answer(well("node2"), Duration.ofMillis(61_500), Duration.ofMillis(20))));
		assertThat(ahead.severity()).isEqualTo(Severity.WARNING);
		assertThat(ahead.what()).isEqualTo("The clock of node2 is 61.5 s ahead of that of node1");
		assertThat(ahead.fix()).contains("timedatectl set-ntp true");
		Finding behind = only(of(new Answer(well("node2"), Duration.ofSeconds(-2), Duration.ofMillis(20))));
		assertThat(behind.what()).isEqualTo("The clock of node2 is 2.0 s behind that of node1");
	}

	@Test
	void diagnoseWhenAnswerIsSlowBlamesNoClock() {
		assertThat(of(new Answer(well("node2"), Duration.ofMillis(1900), Duration.ofMillis(950)))).isEmpty();
	}

	@Test
	void diagnoseWhenNameOrEngineIsSharedFindsErrorWithFix() {
		NodeReport name = new NodeReport("node1", "10.0.0.2:5701", "2.0.0", "e",
				"This node does not serve: its name, node1, is that of the node at 10.0.0.1:5701, which was here first. Give one of them another name with dockermod.node.name",
				NOW, Duration.ZERO, Map.of("test", "abc"), List.of(), Map.of(), false, Map.of(), List.of(), Map.of(),
				"", FirewallKind.NFTABLES, "");
		Finding twice = only(of(answer(well("node1")), answer(name)));
		assertThat(twice.check()).isEqualTo("identity");
		assertThat(twice.what()).startsWith("At 10.0.0.2:5701: This node does not serve: its name");
		assertThat(twice.fix()).contains("dockermod.node.name");
		NodeReport engine = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e",
				"This node does not serve: its Docker engine (id e) is that of node1 at 10.0.0.1, which is lost: rm /var/lib/docker/engine-id",
				NOW, Duration.ZERO, Map.of("test", "abc"), List.of(), Map.of(), false, Map.of(), List.of(), Map.of(),
				"", FirewallKind.NFTABLES, "");
		assertThat(only(of(answer(well("node1")), answer(engine))).fix())
			.isEqualTo("at 10.0.0.2: rm /var/lib/docker/engine-id");
	}

	@Test
	void diagnoseWhenUsersShareRootFindsWarning() {
		NodeReport shared = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of(), Map.of(), true, Map.of(), List.of(), Map.of(), "",
				FirewallKind.NFTABLES, "");
		Finding finding = only(of(answer(well("node1")), answer(shared)));
		assertThat(finding.severity()).isEqualTo(Severity.WARNING);
		assertThat(finding.fix()).contains("node2", "userns-remap");
	}

	@Test
	void diagnoseWhenPortForTlsIsTakenFindsWarning() {
		NodeReport closed = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of(), Map.of(), false, Map.of(), List.of(), Map.of(),
				"cannot open port 2376", FirewallKind.NFTABLES, "");
		Finding finding = only(of(answer(well("node1")), answer(closed)));
		assertThat(finding.severity()).isEqualTo(Severity.WARNING);
		assertThat(finding.what()).isEqualTo("node2 cannot open port 2376");
		assertThat(finding.fix()).startsWith("on node2: set dockermod.tls.port");
	}

	@Test
	void diagnoseWhenNodeIsOpenToAProgramFindsWarning() {
		NodeReport open = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of(), Map.of(), false, Map.of("every user", "chmod o-rw docker.sock"),
				List.of(), Map.of(), "", FirewallKind.NFTABLES, "");
		Finding finding = only(of(answer(well("node1")), answer(open)));
		assertThat(finding.severity()).isEqualTo(Severity.WARNING);
		assertThat(finding.what()).isEqualTo("On node2, every user can use the node without a token");
		assertThat(finding.fix()).isEqualTo("on node2: chmod o-rw docker.sock");
	}

	@Test
	void diagnoseWhenPeerIsUnreachableFindsErrorOfOtherNode() {
		NodeReport cut = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of(), Map.of("node1", "10.0.0.1:5700 (Connect timed out)"), false, Map.of(),
				List.of(), Map.of(), "", FirewallKind.NFTABLES, "");
		Finding finding = only(of(answer(well("node1")), answer(cut)));
		assertThat(finding.what()).isEqualTo("node2 cannot connect to node1 at 10.0.0.1:5700 (Connect timed out)");
		assertThat(finding.fix()).contains("dockermod.members.interface",
				"on node1: add 'ip saddr 10.0.0.2 tcp dport 5700 accept'");
	}

	@Test
	void templatesThatDifferOrAreMissingAreNamedWithWhoHasWhich() {
		NodeReport other = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "def", "web", "123"), List.of(), Map.of(), false, Map.of(), List.of(), Map.of(), "",
				FirewallKind.NFTABLES, "");
		List<Finding> findings = of(answer(well("node1")), answer(other));
		assertThat(findings).extracting(Finding::what)
			.containsExactly("The template test is not the same everywhere: abc on node1; def on node2",
					"The template web is not the same everywhere: 123 on node2; none on node1");
	}

	@Test
	void diagnoseWhenTemplateIsUnreadableFindsErrorOfItsNode() {
		NodeReport broken = new NodeReport("node2", "10.0.0.2:5701", "2.0.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of("The template file web.json is not JSON: line 3 has a trailing comma"),
				Map.of(), false, Map.of(), List.of(), Map.of(), "", FirewallKind.NFTABLES, "");
		Finding finding = only(of(answer(well("node1")), answer(broken)));
		assertThat(finding.severity()).isEqualTo(Severity.ERROR);
		assertThat(finding.what()).contains("On node2", "web.json", "line 3");
	}

	@Test
	void versionsThatDifferAreAWarning() {
		NodeReport old = new NodeReport("node2", "10.0.0.2:5701", "1.9.0", "e", "", NOW, Duration.ZERO,
				Map.of("test", "abc"), List.of(), Map.of(), false, Map.of(), List.of(), Map.of(), "",
				FirewallKind.NFTABLES, "");
		assertThat(only(of(answer(well("node1")), answer(old))).what()).contains("1.9.0 on node2; 2.0.0 on node1");
	}

	@Test
	void diagnoseWhenConfiguredAddressHasNoMemberFindsWarning() {
		List<Finding> findings = Diagnosis
			.of(new ClusterReport("node1", List.of(), List.of(), Map.of("node3", "no answer within 8 s"),
					Map.of("10.0.0.8", "", "10.0.0.9", "Connection refused"), Map.of()));
		assertThat(findings).extracting(Finding::check).containsOnly("member");
		assertThat(findings).extracting(Finding::what)
			.anyMatch((what) -> what.contains("10.0.0.8") && what.contains("something listens there"))
			.anyMatch((what) -> what.contains("10.0.0.9") && what.contains("Connection refused"))
			.anyMatch((what) -> what.contains("node3 did not report its state: no answer within 8 s"));
	}

	@Test
	void diagnoseWhenANodeHasAnOlderImageFindsWarning() {
		List<Node> nodes = List.of(node("node2", NodeState.UP), node("node3", NodeState.UP));
		Finding finding = only(Diagnosis.of(new ClusterReport("node1", nodes, List.of(), Map.of(), Map.of(), Map
			.of("web:1", List.of(new NodeName("node2"), new NodeName("node3"), new NodeName("lost-for-long"))))));
		assertThat(finding.severity()).isEqualTo(Severity.WARNING);
		assertThat(finding.what()).isEqualTo("Another node has a newer image web:1 than node2, node3");
	}

}
