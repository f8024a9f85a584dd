package com.deblox.dockermod.features.ingress;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SiteVersionTests {

	private static final SiteAddress ADDRESS = new SiteAddress("a.test", "");

	@Test
	void chooseWhenOneReplicaAddsAPasswordToAnAllowListAsksForBoth() {
		List<Replica> replicas = List.of(replica("a", "office"), replica("b", "office"),
				replica("c", "office", "staff"));
		Site.Version chosen = new Site(ADDRESS, replicas, List.of()).choose(replicas, (name) -> true);
		assertThat(chosen.middlewares()).containsExactly("office", "staff");
		assertThat(chosen.targets()).map(Replica::id).containsExactly("c");
	}

	private static Replica replica(String id, String... middlewares) {
		return new Replica(id, "a", "", "shop", "web", ADDRESS, 1, null, false,
				new Replica.Guard(List.of(middlewares), true), null, false);
	}

}
