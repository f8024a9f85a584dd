package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

@ExtendWith(SharedCluster.class)
class FailoverImagesTests {

	@Slow
	@Test
	void bringWhenNoHostHasTheImagePullsItWithTheStoredLogin(RoutingCluster cluster) {
		JsonNode login = JsonMapper.shared().createObjectNode().put("auth", "YTpi");
		FailoverImages images = new FailoverImages(
				new ImageSupply.Sources(cluster.images, cluster.nodeA.nodes, cluster.fanOut, cluster.deadlines,
						cluster.copies),
				new RegistryLogins(null, RoutingCluster.A, MissingNode.getInstance(), (registry) -> login));
		PortableSpec spec = new PortableSpec(JsonNodeFactory.instance.objectNode(), List.of("a.io/db@sha256:2"), null,
				List.of(), List.of(), null, null);
		CopyRecord copy = mock();
		given(copy.blueprint()).willReturn(RecordCompression.pack(spec));
		given(copy.summary())
			.willReturn(new CopyRecord.Summary("db", "a.io/db", "sha256:1", Map.of(), List.of(), false));
		cluster.nodeA.engine.answers(404, "{}");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> images.bring(copy, RoutingCluster.A));
		assertThat(cluster.nodeA.engine.asked).filteredOn((request) -> !request.isRead())
			.extracting((request) -> request.header(EngineRequest.REGISTRY_AUTH))
			.containsExactly(RegistryLogins.header(login, "a.io"));
	}

}
