package com.deblox.dockermod.features.backups;

import java.io.InputStream;
import java.util.List;

import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.core.routing.FakeCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

/**
 * {@link Restores} sends nothing to a node that would misread it.
 */
class OlderNodeBackupsTests {

	@Test
	void restoreOfACopyWhenTargetIsOlderNamesIt() {
		FakeCluster cluster = new FakeCluster(NodeFixtures.lacking("old", Capability.RESTORE_COPIES));
		assertThatThrownBy(() -> new Restores(cluster, mock()).restore("old", InputStream.nullInputStream(),
				new RestoreSelection(true, List.of("/srv/part"), true, "try", List.of()), Requests.ORIGIN))
			.hasMessageStartingWith("old has an older version of DockerMod, which cannot restore a project under");
		assertThat(cluster.engine("old").asked).isEmpty();
	}

}
