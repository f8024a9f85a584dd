package com.deblox.dockermod.compose;

import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.cluster.Membership;
import com.deblox.dockermod.cluster.MirroredMap;
import com.deblox.dockermod.cluster.WriteBarrier;
import com.deblox.dockermod.discovery.CacheFile;
import com.deblox.dockermod.discovery.MemberProperties;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.files.HostFolders;
import com.deblox.dockermod.index.ContainerIndex;
import com.deblox.dockermod.index.ResourceIndex;
import com.deblox.dockermod.routing.Cluster;
import com.deblox.dockermod.routing.PlaceClaims;
import com.deblox.dockermod.security.ClusterSecret;
import com.deblox.dockermod.security.RoleRights;
import com.deblox.dockermod.updates.RegistryLogins;
import com.deblox.dockermod.web.PrivateSockets;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Declares the beans of this package.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ComposeProperties.class)
class ComposeConfiguration {

	/** The name of the shared map, and of the file. */
	private static final String NAME = "compose-projects";

	@Bean(initMethod = "restore", destroyMethod = "reseal")
	ProjectStore projectStore(HazelcastInstance hazelcast, Membership membership, MemberProperties members,
			ClusterSecret secret, Clock clock) {
		String state = System.getenv("STATE_DIRECTORY");
		CacheFile file = (state != null) ? new CacheFile(Path.of(state, NAME)) : CacheFile.named(NAME, members);
		MirroredMap<String> map = new MirroredMap<>(hazelcast, NAME);
		ProjectStore store = new ProjectStore(map, new WriteBarrier(hazelcast, map), new SealedFile(file, secret),
				clock);
		membership.maintain(map, (project) -> false, store::restore);
		return store;
	}

	/** Nothing reports a new secret, and the file must not depend on the old one. */
	@Bean(defaultCandidate = false, destroyMethod = "shutdown")
	ScheduledExecutorService resealTrigger(ProjectStore store) {
		ScheduledExecutorService timer = Executors
			.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("reseal-projects").factory());
		timer.scheduleWithFixedDelay(store::reseal, 1, 1, TimeUnit.MINUTES);
		return timer;
	}

	@Bean
	ProjectContainers projectContainers(Cluster cluster, ContainerIndex index, ResourceIndex resources,
			PlaceClaims claims) {
		return new ProjectContainers(cluster, index, resources, claims);
	}

	@Bean
	Projects projects(Cluster cluster, RoleRights rights, ProjectContainers containers, ProjectStore store) {
		return new Projects(cluster, rights, containers, store);
	}

	@Bean
	LocalProjects localProjects(Cluster cluster, ComposeProperties properties, PrivateSockets sockets,
			PlaceClaims claims, HostFolders folders, RegistryLogins logins, ProjectContainers containers,
			ProjectStore store) {
		ComposeProgram program = new ComposeProgram(cluster.self(), properties.program());
		return new LocalProjects(program, new Runs(program, sockets, claims), containers,
				new ProjectFiles(store, folders, properties.folder()), logins);
	}

	@Bean
	ComposeFilter composeFilter(NodeName self, RoleRights rights, ObjectProvider<LocalProjects> projects) {
		return new ComposeFilter(self, rights, projects::getObject);
	}

}
