package com.deblox.dockermod.features.failover;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FailoverGroupsTests {

	private static final Map<String, String> SHOP = Map.of(Labels.PROJECT, "shop");

	@Test
	void ofJoinsAChainOfBridgesInAnyOrderWithTheOldestFirst() {
		List<CopyRecord> copies = new ArrayList<>(List.of(copy("db", 1, Map.of(), "back"),
				copy("web", 2, Map.of(), "front"), copy("app", 3, Map.of(), "front", "back"), copy("cron", 4, Map.of()),
				copy("mail", 5, Map.of())));
		Random random = new Random(1);
		for (int i = 0; i < 20; i++) {
			Collections.shuffle(copies, random);
			assertThat(FailoverGroups.of(copies)).map((group) -> group.stream().map(CopyRecord::name).toList())
				.containsExactlyInAnyOrder(List.of("db", "web", "app"), List.of("cron"), List.of("mail"));
		}
	}

	@Test
	void areTiedHoldsForOneProjectOfOneOwner() {
		CopyRecord web = copy("web", 1, SHOP);
		assertThat(FailoverGroups.areTied(web, copy("db", 2, SHOP))).isTrue();
		assertThat(FailoverGroups.areTied(web, copy("db", 2, Map.of(Labels.PROJECT, "blog")))).isFalse();
		assertThat(FailoverGroups.areTied(web, copy("db", 2, Map.of(Labels.PROJECT, "shop", Caller.OWNER, "ann"))))
			.isFalse();
	}

	@Test
	void areTiedWhenProjectSpansHostsNeedsABridge() {
		assertThat(FailoverGroups.areTied(spanning(), spanning())).isFalse();
		assertThat(FailoverGroups.areTied(spanning("back"), spanning("back"))).isTrue();
	}

	private static CopyRecord spanning(String... bridges) {
		return CopyFixtures.copy(CopyFixtures.mark("web", 0), "a", 1,
				new CopyRecord.Summary("web", "alpine", "sha256:1", SHOP, List.of(bridges), true));
	}

	private static CopyRecord copy(String name, long born, Map<String, String> labels, String... bridges) {
		return CopyFixtures.copy(CopyFixtures.mark(name, 0), "a", born, CopyFixtures.summary(name, labels, bridges));
	}

}
