package com.deblox.dockermod.features.moves;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.helpers.DataHost;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class RebalanceTargetsTests {

	@Test
	void findAllWhenContainerUsesHostGatewayRefusesWithTheReason() {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("Name", "/web");
		json.putObject("HostConfig").putArray("ExtraHosts").add("host:host-gateway");
		DataHost source = mock();
		given(source.name()).willReturn(new NodeName("a"));
		MoveSelection selection = new MoveSelection(mock(), List.of(new ContainerDetails(json)), List.of(), List.of());
		assertThatThrownBy(new TargetSelector(mock(), mock(), source, selection)::findAll)
			.hasMessageContaining("web reaches a through host-gateway");
	}

}
