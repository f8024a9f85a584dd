package com.deblox.dockermod.frontends.doctor;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.core.images.ImageFixtures;
import com.deblox.dockermod.core.templates.Templates;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

/**
 * Sets up this package for the nodes in tests.
 */
public final class DoctorFixtures {

	private DoctorFixtures() {
	}

	/** The serializers of this package. */
	public static HazelcastConfigCustomizer onTheWire() {
		return new DoctorConfiguration().reportSerializers();
	}

	/**
	 * Adds this package to a node.
	 * @return examines the cluster through it
	 */
	public static ClusterCheck on(TestNode node) {
		new SelfCheck("1.2.3", node.nodes, node.identity, () -> null, new Templates(Path.of("templates")),
				node.hazelcast, Clock.systemUTC(),
				new SelfCheck.SecurityChecks(() -> false, Map::of, Map::of, () -> ""),
				new SelfCheck.FeatureChecks(List::of, () -> ""))
			.open(node.handlers);
		return new ClusterCheck(node.nodes, ImageFixtures.index(), List::of, node.hazelcast, Clock.systemUTC());
	}

}
