package com.deblox.dockermod.features.deploys;

import java.io.IOException;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecord;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/** The compose projects that a release has stored open whole. */
class ReleasedProjectsTests {

	@Test
	void storedProjectKeepsItsFieldsAndKey() throws IOException {
		Released.assertRecord("compose-project", StoredProject.class);
	}

	@Test
	void deployKeepsItsFieldsAndKey() throws IOException {
		Released.assertRecord("compose-deploy", Deploy.class);
		Released.assertRecord("deploy-options", DeployOptions.class);
	}

	@Test
	void runKeepsItsFieldsAndKey() throws IOException {
		Released.assertRecord("compose-run", RunRecord.class);
	}

	/**
	 * The other verbs are in the samples. At a whole node, this one would run compose.
	 */
	@Slow
	@Test
	void downKeepsItsPath() throws Exception {
		LocalProjects projects = mock(Answers.RETURNS_MOCKS);
		new ComposeFilter(new NodeName("node1"), mock(),
				() -> new ComposeFilter.Services(projects, mock(), mock(), mock(), mock(), mock()))
			.execute(Requests.request("POST", DockerPath.parse("/host/compose/down?project=shop")),
					new FakeEngine("node1"))
			.close();
		verify(projects).down(new ProjectId("shop", "", "node1"), Requests.ORIGIN);
	}

}
