package com.deblox.dockermod.features.ingress;

import java.util.List;
import java.util.stream.Stream;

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

	private List<String> select(Replica... replicas) {
		return this.handover
			.select(Site.allOf(Stream.concat(Stream.of(replica("", true, false)), Stream.of(replicas))),
					Replica::canServe, "password"::equals)
			.stream()
			.map((site) -> site.address().path())
			.toList();
	}

	private static Replica replica(String path, boolean ready, boolean retired, String... middlewares) {
		return new Replica(path, "a", "", "shop", "web", new SiteAddress("a.test", path), 1, null, ready,
				new Replica.Guard(List.of(middlewares), ready), null, retired);
	}

}
