package com.deblox.dockermod.features.ingress.proxy;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PathHandoverTests {

	private final PathHandover handover = new PathHandover();

	@Test
	void selectLeavesOnlyANewOrRetiredPathToTheSiteAbove() {
		assertThat(select()).containsExactly("");
		assertThat(select(replica("/api", false, false))).containsExactly("");
		assertThat(select(replica("/api", true, false))).contains("/api");
		assertThat(select(replica("/api", false, false))).contains("/api");
		assertThat(select(replica("/api", true, true), replica("/api", false, false))).contains("/api");
		assertThat(select(replica("/api", true, true))).containsExactly("");
		assertThat(select(replica("/api", false, false, "password"))).contains("/api");
	}

	@Test
	void selectWhenTheNodeHasJustStartedTakesNoPathForNew() {
		assertThat(select(replica("/api", false, false))).contains("/api");
	}

	@Test
	void selectLeavesNoRetiredPathToAnotherProjectOrOwner() {
		for (Replica between : List.of(replicaOf("", "blog", "/api", true, false),
				replicaOf("bob", "shop", "/api", true, false))) {
			assertThat(select(between, replica("/api/pay", true, false))).contains("/api/pay");
			assertThat(select(between, replica("/api/pay", false, true))).contains("/api/pay");
			assertThat(select(between, replica("/api/pay", false, false))).contains("/api/pay");
		}
	}

	private List<String> select(Replica... replicas) {
		return this.handover
			.select(Site.allOf(Stream.concat(Stream.of(replica("", true, false)), Stream.of(replicas))),
					Replica::canServe, "password"::equals)
			.stream()
			.map((site) -> site.address().path())
			.toList();
	}

	private static Replica replica(String path, boolean ready, boolean retired, String... middlewares) {
		return replicaOf("", "shop", path, ready, retired, middlewares);
	}

	private static Replica replicaOf(String owner, String project, String path, boolean ready, boolean retired,
			String... middlewares) {
		return new Replica(path, "a", owner, project, "web", new SiteAddress("a.test", path), 1, null, ready,
				new Replica.Guard(List.of(middlewares), ready), null, retired);
	}

}
