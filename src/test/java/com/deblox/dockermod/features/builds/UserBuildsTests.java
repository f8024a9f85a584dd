package com.deblox.dockermod.features.builds;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.rights.RightsFixtures;
import com.deblox.dockermod.core.routing.Cluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * The builds that no host gets.
 */
class UserBuildsTests {

	private final Cluster cluster = mock(Cluster.class);

	private static EngineRequest request(String path) {
		return EngineRequest.of("POST", DockerPath.of(path), Requests.ofUser("alice"), Deadline.untilCallerLeaves());
	}

	@ParameterizedTest
	@ValueSource(strings = { "build", "session", "grpc" })
	void buildWithoutTheSettingIsForbidden(String path) {
		UserBuilds builds = new UserBuilds(this.cluster, RightsFixtures.imageNames(false));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> builds.execute(request(path)))
			.withMessageContaining("dockermod.users.builds")
			.matches((ex) -> ex.errorCode() == ErrorCode.FORBIDDEN);
		assertThat(builds.findProblems()).isEmpty();
		verifyNoInteractions(this.cluster);
	}

}
