package com.deblox.dockermod.features.ingress.replicas;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.features.ingress.replicas.RoutePorts.Rule;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RoutePortsTests {

	private static final Rule WEB = new Rule("web", "first", "a", RoutePorts.FIRST, 80);

	private final FakeHost host = new FakeHost();

	private final TestClock clock = new TestClock();

	private final RoutePorts ports = new RoutePorts(this.host, this.clock);

	@Test
	void portOfWhenAContainerIsRemovedUsesAllOtherPortsFirst() {
		assertThat(this.ports.portOf("web", 80, Set.of(62_000))).isEqualTo(62_001);
		List<Integer> later = new ArrayList<>();
		for (int i = 1; i < RoutePorts.COUNT; i++) {
			later.add(this.ports.portOf("job" + i, 80, Set.of()));
			this.ports.retain(Set.of("web"));
		}
		assertThat(later).doesNotHaveDuplicates();
		assertThat(this.ports.portOf("next", 80, Set.of())).isEqualTo(62_002);
		assertThat(this.ports.portOf("web", 80, Set.of())).isEqualTo(62_001);
	}

	@Test
	void resumeKeepsThePortsAndStartsNoHelper() {
		this.host.open.add("a:62000");
		this.ports.resume(new IngressEntry.Report("node1",
				List.of(new Replica("web", "node1", "", "", "web", new SiteAddress("a.test", ""), 1,
						new Replica.Endpoint("default", "", "a", 62_000, 80), true, null, null, null)),
				false, List.of(), null, 62_007, null, null, null));
		assertThat(this.ports.portOf("web", 80, Set.of())).isEqualTo(62_000);
		assertThat(this.ports.portOf("new", 80, Set.of())).isEqualTo(62_008);
		assertThat(this.ports.portOf("web", 81, Set.of())).isEqualTo(62_009);
		assertThat(this.ports.open(List.of(WEB))).isEmpty();
		assertThat(this.host.helpers).isZero();
	}

	@Test
	void openAddsARuleAtEachStartAndAfterAFlush() {
		this.ports.open(List.of(WEB));
		this.ports.open(List.of(WEB));
		assertThat(this.host.helpers).isOne();
		this.host.open.remove("a:62000");
		this.clock.goOn(Duration.ofMinutes(1));
		assertThat(this.ports.open(List.of(WEB))).isEmpty();
		this.host.open.clear();
		this.clock.goOn(Duration.ofMinutes(1));
		this.ports.open(List.of(WEB));
		assertThat(this.host.helpers).isEqualTo(2);
		this.ports.open(List.of(new Rule("web", "second", "a", RoutePorts.FIRST, 80)));
		assertThat(this.host.helpers).isEqualTo(3);
	}

	@Test
	void openWhenOneHelperFailsKeepsTheRoutePort() {
		this.host.failing = 1;
		assertThat(this.ports.open(List.of(WEB))).isEmpty();
		assertThat(this.host.open).contains("a:62000");
	}

	@Test
	void openWhenTheHostRefusesSaysWhyAndTriesAgainLater() {
		this.host.failing = 2;
		assertThat(this.ports.open(List.of(WEB))).containsEntry("web", "no space");
		assertThat(this.ports.open(List.of(WEB))).containsEntry("web", "no space");
		this.clock.goOn(Duration.ofMinutes(6));
		assertThat(this.ports.open(List.of(WEB))).isEmpty();
	}

	@Test
	void openWhenTheRuntimeIgnoresTheRuleSaysSo() {
		this.host.hasEffect = false;
		assertThat(this.ports.open(List.of(WEB))).containsEntry("web", "the container ignores the rule");
	}

	@Test
	void openWhenAnotherContainerHasTheAddressKeepsTheRoutePort() {
		this.host.hasEffect = false;
		this.host.isCurrent = false;
		assertThat(this.ports.open(List.of(WEB))).isEmpty();
	}

	private static final class FakeHost implements RoutePorts.Host {

		private final Set<String> open = new HashSet<>(Set.of("a:80"));

		private int helpers;

		private int failing;

		private boolean hasEffect = true;

		private boolean isCurrent = true;

		@Override
		public Map<Rule, String> add(List<Rule> rules) {
			this.helpers++;
			if (this.helpers <= this.failing) {
				return Map.of(rules.getFirst(), "no space");
			}
			if (this.hasEffect) {
				rules.forEach((rule) -> this.open.add(rule.address() + ":" + rule.port()));
			}
			return Map.of();
		}

		@Override
		public boolean isCurrent(Rule rule) {
			return this.isCurrent;
		}

		@Override
		public boolean connects(String target) {
			return this.open.contains(target);
		}

	}

}
