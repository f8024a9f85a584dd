package com.deblox.dockermod.compose;

import java.time.Clock;

import com.deblox.dockermod.cluster.TestTasks;
import com.deblox.dockermod.discovery.CacheFile;
import com.deblox.dockermod.replication.DurableMap;
import com.deblox.dockermod.replication.SealedFile;
import com.deblox.dockermod.routing.Cluster;
import com.deblox.dockermod.security.ClusterSecret;
import com.deblox.dockermod.security.RoleRights;
import com.hazelcast.core.HazelcastInstance;

/**
 * Parts of this package for the tests of others.
 */
public final class ComposeFixtures {

	private ComposeFixtures() {
	}

	public static Projects projects(HazelcastInstance hazelcast, Cluster cluster) {
		return new Projects(cluster, new RoleRights(), org.mockito.Mockito.mock(ProjectContainers.class),
				new ProjectStore(
						new DurableMap<>(hazelcast, TestTasks.handlers(hazelcast), "compose-projects",
								new SealedFile(new CacheFile(null), new ClusterSecret(null)), StoredProject.class),
						Clock.systemUTC()));
	}

}
