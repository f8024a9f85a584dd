package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class HostGatewayCheckTests {

	private static final NodeName HOME = new NodeName("a");

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					a | true  | false | ''
					b | false | false | ''
					b | true  | false | warns: The service web uses host-gateway, which leads to each replica's own host, and web-1 runs on b.
					a | true  | true  | objects: The service web uses host-gateway, which leads to another host after a failover
					a | false | true  | objects: The service web uses host-gateway, which leads to another host after a failover
					""")
	void checkPlanWarnsOfOtherHostsAndObjectsToAFailover(String host, boolean hadGateway, boolean hasPolicy,
			String expected) {
		ObjectNode model = JsonNodeFactory.instance.objectNode();
		model.withObject("/services/web").putArray("extra_hosts").add("host=host-gateway");
		if (hasPolicy) {
			model.withObject("/services/web/environment").putNull("reschedule:on-node-failure");
		}
		ObjectNode row = JsonNodeFactory.instance.objectNode().put("dockermod.node", host);
		row.putArray("Names").add("/web-1");
		row.putObject("HostConfig").putArray("ExtraHosts").add(hadGateway ? "host:host-gateway" : "host:192.0.2.7");
		ProjectContainers containers = mock();
		given(containers.inspect(any(), any()))
			.willReturn(new ProjectContainers.Inspected(new ContainerDetails(row), new ImageDetails(row)));
		ServicePlacement services = mock();
		given(services.hostsFor(any(), any(), any())).willReturn(List.of(HOME));
		Findings findings = new Findings();
		new HostGatewayCheck(services, containers).checkPlan(new FeatureCheck.Planned(new ProjectId("shop", "", "a"),
				Caller.NODE, new ComposeModel("shop", "/srv", model), Map.of("web", List.of(new ContainerSummary(row))),
				(service) -> true, (name) -> new ImageDetails(row), false, findings, false));
		assertThat(Stream.concat(findings.warnings().stream().map("warns: "::concat),
				findings.objections().stream().map("objects: "::concat)))
			.hasSize(expected.isEmpty() ? 0 : 1)
			.allMatch((text) -> text.startsWith(expected));
	}

}
