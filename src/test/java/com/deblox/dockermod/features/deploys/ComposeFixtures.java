package com.deblox.dockermod.features.deploys;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestTasks;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.deblox.dockermod.server.security.RoleRights;
import com.hazelcast.core.HazelcastInstance;

import static org.mockito.Mockito.mock;

/**
 * Parts of this package for the tests of others.
 */
public final class ComposeFixtures {

	private ComposeFixtures() {
	}

	public static Projects projects(HazelcastInstance hazelcast, Cluster cluster, ProjectDirectory directory) {
		ProjectPlaces places = new ProjectPlaces(cluster, directory, mock());
		return new Projects(cluster, new ProjectTargets(new RoleRights(), directory, places), mock(), places, directory,
				new ProjectStore(new DurableMap<>(hazelcast, TestTasks.handlers(hazelcast), "compose-projects",
						new SealedFile(new DurableFile(null), new ClusterSecret(null)), StoredProject.class,
						new NodeName("a"), Clock.systemUTC()), Clock.systemUTC()),
				mock(), new DeployDispatch(cluster, directory, places, mock()), mock(), mock(), mock(),
				new RecordsHome(directory, mock(), mock(), mock(), mock()), mock());
	}

}
