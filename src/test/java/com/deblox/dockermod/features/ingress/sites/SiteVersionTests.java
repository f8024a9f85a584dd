package com.deblox.dockermod.features.ingress.sites;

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

	@Test
	void cookieIsTheSameForThePathsAtOnePortOfAService() {
		assertThat(cookie("web", "", 80)).isEqualTo(cookie("web", "/admin", 80))
			.isNotIn(cookie("web", "/admin", 81), cookie("api", "/api", 80));
	}

	private static String cookie(String service, String path, int port) {
		return new Replica("a", "a", "", "shop", service, new SiteAddress("a.test", path), 1,
				new Replica.Endpoint("", "", "10.0.0.2", 62_000, port), true, null, null, false)
			.cookie();
	}

	private static Replica replica(String id, String... middlewares) {
		return new Replica(id, "a", "", "shop", "web", ADDRESS, 1, null, false,
				new Replica.Guard(List.of(middlewares), true), null, false);
	}

}
