package com.deblox.dockermod.features.names;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.linux.FirewallChain;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StoredRulesTests {

	private static final List<FirewallChain> ONE_HOST = admitting("10.0.0.1");

	private final List<List<FirewallChain>> applied = new ArrayList<>();

	private List<FirewallChain> table = ONE_HOST;

	@Test
	void unchangedRulesAreAppliedOnce() {
		new StoredRules(() -> this.table, this.applied::add).apply();
		assertThat(this.applied).containsExactly(ONE_HOST);
	}

	@Test
	void hostThatTheNodeAdmitsMeanwhileStaysAdmitted() {
		List<FirewallChain> twoHosts = admitting("10.0.0.1,10.0.0.2");
		new StoredRules(() -> this.table, (chains) -> {
			this.table = twoHosts;
			this.applied.add(chains);
		}).apply();
		assertThat(this.applied).containsExactly(ONE_HOST, twoHosts);
	}

	@Test
	void hostWithoutATableKeepsItsFirewall() {
		new StoredRules(List::of, this.applied::add).apply();
		assertThat(this.applied).isEmpty();
	}

	private static List<FirewallChain> admitting(String hosts) {
		return List.of(new FirewallChain("mangle", "PREROUTING", List.of("-s " + hosts + " -j RETURN")));
	}

}
