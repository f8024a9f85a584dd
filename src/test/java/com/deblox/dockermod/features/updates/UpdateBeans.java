package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.core.holds.TestHolds;
import com.deblox.dockermod.core.images.ImageFixtures;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.routing.RoutingFixtures;
import com.deblox.dockermod.core.traffic.NoTraffic;
import com.deblox.dockermod.core.traffic.Traffic;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.context.annotation.Bean;

/**
 * The beans of this package that the API needs, for a cluster of one node.
 */
public class UpdateBeans {

	@Bean
	Traffic traffic() {
		return new NoTraffic();
	}

	@Bean
	UpdateTargets targets(Cluster cluster, ProjectDirectory projects) {
		return new UpdateTargets(cluster, projects);
	}

	@Bean
	ContainerUpdater updater(UpdateTargets targets, Cluster cluster, TestNode node, OperationDeadlines deadlines) {
		ImageIndex index = ImageFixtures.index();
		return new ContainerUpdater(targets,
				new ImageSupply.Sources(index, node.nodes, RoutingFixtures.fanOut(node), deadlines,
						new ImageCopier(node.engines::of, deadlines::pull, (pull) -> pull)),
				new Registries(cluster, index, new RegistryLogins(null, cluster.self())), new RoleRights(),
				(name, caller) -> name, List::of, NoTraffic.LIFECYCLE, holds());
	}

	@Bean
	StoredLogins storedLogins(TestNode node) throws IOException {
		Path folder = Files.createTempDirectory(Path.of("target"), "logins");
		return new StoredLogins(new DurableMap<>(node.hazelcast, node.handlers, "registry-logins",
				new SealedFile(new DurableFile(folder.resolve("registry-logins")), TestMembers.SECRET),
				StoredLogins.Login.class, node.nodes.self(), Clock.systemUTC()));
	}

	static UpdateHolds holds() {
		TestHolds node = new TestHolds("a");
		return new UpdateHolds(node.holds, node.scopes);
	}

}
