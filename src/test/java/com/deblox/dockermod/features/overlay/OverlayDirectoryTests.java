package com.deblox.dockermod.features.overlay;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class OverlayDirectoryTests {

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.9.0.0/16"));

	private static final LocalNetwork BLOG = new LocalNetwork("blog", "1", 1400, "", false, false,
			new Overlay("1", SUBNET, SUBNET, "", 0, false, 1400));

	private final ShardedMap<ContainerEntry> containers = IndexFixtures.containers("a");

	private final ResourceIndex resources = mock();

	private final OverlayDirectory directory = new OverlayDirectory(mock(), this.resources,
			IndexFixtures.index(this.containers));

	@Test
	void findShadowedHasOnlyNamesInAnOrdinaryNetworkOfAStartedContainerOnItsHost() {
		given(this.resources.overlays("blog")).willReturn(Map.of(new NodeName("a"), BLOG.overlay()));
		add("app", "a", "running", "blog", "proxy");
		add("db", "a", "running", "proxy");
		add("unwanted", "a", "running", "proxy");
		add("inside", "a", "running", "blog");
		add("remote", "b", "running", "proxy");
		add("new", "a", "created", "blog", "back");
		add("cache", "a", "running", "back");
		assertThat(this.directory.findShadowed(BLOG, Set.of("db", "inside", "remote", "cache")))
			.isEqualTo(Map.of("db", "app"));
	}

	private void add(String name, String node, String state, String... networks) {
		this.containers.put(name, new ContainerEntry(name, new NodeName(node), List.of(name), "alpine", state, Map.of(),
				1, List.of(networks)));
	}

}
