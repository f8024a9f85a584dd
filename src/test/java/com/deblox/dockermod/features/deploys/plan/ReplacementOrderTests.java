package com.deblox.dockermod.features.deploys.plan;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.core.projects.StaticProxies;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class ReplacementOrderTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					# spans | the proxy | restart | web has                                            | order       | reason
					false   | KEEP      | false   | 'x':1                                              | STOP_FIRST  | proxy may look its address up
					false   | KEEP      | true    | 'x':1                                              | START_FIRST | can lose requests
					false   | RECREATE  | false   | 'x':1                                              | START_FIRST | can lose requests
					false   | KEEP      | false   | 'deploy':{'update_config':{'order':'start-first'}} | START_FIRST | can lose requests
					true    | KEEP      | false   | 'x':1                                              | START_FIRST | add 'restart: true'
					true    | KEEP      | true    | 'labels':{'traefik.http.routers.a.rule':'new'}     | START_FIRST | answers 404
					true    | KEEP      | true    | 'labels':{'traefik.http.routers.a.rule':'old'}     | START_FIRST | null
					true    | KEEP      | true    | 'labels':{'traefik.http.routers.b.rule':'new'}     | START_FIRST | null
					""")
	void chooseLooksAtTheClientsOfAService(boolean spans, Action proxy, boolean restarts, String fields,
			DeployStep.Order order, String reason) {
		ComposeModel model = new ComposeModel("shop", "/srv", json("{'services':{'web':{'healthcheck':{'test':['CMD']},"
				+ fields + "},'proxy':{'depends_on':{'web':{'restart':" + restarts + "}}}}}"));
		DeployStep web = new DeployStep("web", Action.RECREATE, "", 1);
		List<ContainerSummary> running = List
			.of(new ContainerSummary(json("{'State':'running','Labels':{'traefik.http.routers.a.rule':'old'}}")));
		DeployStep step = new ReplacementOrder(model,
				Map.of("web", web, "proxy", new DeployStep("proxy", proxy, "", 1)),
				Map.of("web", running, "proxy", running), spans, (container) -> StaticProxies.Kind.UNKNOWN)
			.choose(web, new ImageDetails(json("{}")), false);
		assertThat(step.order()).isEqualTo(order);
		assertThat(String.valueOf(step.reason())).contains(reason);
		assertThat(step.keepsAddress()).isEqualTo(reason.contains("look its address up"));
		assertThat(JsonMapper.shared().writeValueAsString(step)).doesNotContain("keepsAddress");
	}

	private static ObjectNode json(String text) {
		return JsonMapper.shared().readValue(text.replace('\'', '"'), ObjectNode.class);
	}

	@Test
	void reloadHasTheOptionsOfTheMaster() {
		assertThat(StaticProxies.reloadOf("nginx: master process /bin/openresty -g daemon off; pid /p; -c /a.conf")
			.orElseThrow())
			.isEqualTo(json("{'Cmd':['/bin/openresty','-s','reload','-g','daemon off; pid /p;','-c','/a.conf']}"));
	}

}
