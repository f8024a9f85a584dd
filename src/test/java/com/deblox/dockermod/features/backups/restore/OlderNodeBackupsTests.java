package com.deblox.dockermod.features.backups.restore;

import java.io.InputStream;
import java.util.List;

import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.mockito.Mockito.mock;

/**
 * Backups and restores send nothing to a node that would misread it.
 */
class OlderNodeBackupsTests {

	@Test
	void skipWhenTargetIsOlderIsRefusedWithItsName() {
		FakeCluster cluster = new FakeCluster(NodeFixtures.lacking("old", Capability.RESTORE_SKIPS));
		RestoreOptions options = new RestoreOptions(true, List.of(), true, null, List.of("web"));
		assertThatRuntimeException().isThrownBy(() -> new RestoreForwarder(cluster, mock()).restore("old",
				InputStream.nullInputStream(), options, (line) -> {
				}, Requests.ORIGIN))
			.withMessageContaining("takes --skip only with --as: upgrade old first");
		assertThat(cluster.engine("old").asked).isEmpty();
	}

}
