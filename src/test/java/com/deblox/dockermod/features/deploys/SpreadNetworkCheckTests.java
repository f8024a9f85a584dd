package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.provisioning.OverlayPlanner;
import com.deblox.dockermod.core.provisioning.OverlayPlanners;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests the check of a project whose home is a, which also has the volume {@code data}.
 */
@ExtendWith(SharedCluster.class)
class SpreadNetworkCheckTests {

	private final RoutingCluster cluster;

	SpreadNetworkCheckTests(RoutingCluster cluster) {
		this.cluster = cluster;
		IndexFixtures.put(cluster.resources, IndexFixtures.volume("data", "a", "shop"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					'subnet':'10.9.0.0/24'                          | 10.9.0.230 | DATA              | ""
					'subnet':'10.9.0.0/24'                          | 10.9.0.5   | DATA              | ""
					'subnet':'10.9.0.0/24'                          | 10.9.0.5   | ON_B              | belongs to a, which has 10.9.0.0/28
					'subnet':'10.9.0.0/24','ip_range':'10.9.0.128/25' | 10.9.0.5 | ON_B              | ""
					'subnet':'10.9.0.0/24','gateway':'10.9.0.254'   | 10.9.0.5   | DATA              | remove the gateway 10.9.0.254
					'subnet':'10.9.0.0/28'                          | 10.9.0.5   | DATA              | use a /27 at least
					'subnet':'10.9.0.0/24'                          | ""         | DATA,'scale':13   | ""
					'subnet':'10.9.0.0/24'                          | ""         | DATA,'scale':14   | about 14 containers need one on a
					'subnet':'10.9.0.0/24'                          | ""         | 'scale':39        | ""
					'subnet':'10.9.0.0/24'                          | ""         | 'scale':40        | give it a wider subnet
					""")
	void checkPlanWhenANetworkGetsTheLabelFindsWhatWouldNotStart(String pool, String address, String settings,
			String expected) {
		assertFinding(check(model(pool, address, settings), true), expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			10.9.0.230 | DATA                                | cannot run on b, because its volume data is on a
			10.9.0.230 | 'ports':[{'published':'80'}]        | because it needs a, the project's home
			10.9.0.230 | 'ports':[{'published':'80'}],ON_B   | ""
			10.9.0.230 | 'scale':1                           | ""
			10.9.0.100 | DATA                                | ""
			""")
	void checkPlanWhenAnotherHostHasTheAddressRefusesAServiceThatCannotRunThere(String address, String settings,
			String expected) {
		IndexFixtures.put(this.cluster.resources, IndexFixtures.share("a", 0));
		IndexFixtures.put(this.cluster.resources, IndexFixtures.share("b", 14));
		assertFinding(check(model("'subnet':'10.9.0.0/24'", address, settings), false), expected);
	}

	@Test
	void checkPlanWhenFixedAddressesLeaveTooFewSharesObjects() {
		ComposeModel model = model("'subnet':'10.9.0.0/27'", "10.9.0.30", "DATA");
		assertThat(check(model, true)).isEmpty();
		model.section("services").withObject("/cache/networks/default").put("ipv4_address", "10.9.0.20");
		assertThat(check(model, true)).contains("leave shares for only 2 of the hosts", "ip_range");
	}

	private static void assertFinding(String found, String expected) {
		assertThat(found).contains(expected).matches((text) -> text.isEmpty() == expected.isEmpty());
	}

	private static ComposeModel model(String pool, String address, String settings) {
		String text = """
				{'services': {'db': {'networks': {'default': {'ipv4_address': '%s'}}, %s}},
				 'volumes': {'data': {'name': 'data'}},
				 'networks': {'default': {'name': 'shop_default', 'labels': {'dockermod.placement': 'spread'},
				   'ipam': {'config': [{%s}]}}}}""".formatted(address, settings, pool)
			.replace("DATA", "'volumes': [{'type': 'volume', 'source': 'data'}]")
			.replace("ON_B", "'environment': {'constraint:node': '=b'}");
		return new ComposeModel("shop", "/srv",
				JsonMapper.shared().readValue(text.replace('\'', '"'), ObjectNode.class));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			value = { "'cpus': 64 | \\(a has \\d+, b has \\d+, c has \\d+\\)", "'cpus': 64, DATA | \\(a has \\d+\\)",
					"'deploy': {'resources': {'limits': {'cpus': '64'}}}, ON_B | \\(b has \\d+\\)",
					"'cpus': 0.5 | ^$" })
	void cpusAreHeldAgainstTheHostsOnWhichTheServiceCanRun(String settings, String objection) {
		ResourceIndex resources = IndexFixtures.resourceIndex(this.cluster.resources);
		Findings findings = new Findings();
		new CpuCheck(new ServicePlacement(this.cluster.placement, resources, mock(), this.cluster.places, mock()),
				resources, this.cluster.nodeA.nodes, mock())
			.checkPlan(new FeatureCheck.Planned(new ProjectId("shop", "", "a"), Caller.NODE, model("", "", settings),
					Map.of(), (service) -> true, (name) -> mock(), false, findings, false));
		assertThat(String.join(" ", findings.objections())).containsPattern(objection);
	}

	/** Returns the refusal, or else the objections. */
	private String check(ComposeModel model, boolean changesNetwork) {
		ResourceIndex resources = IndexFixtures.resourceIndex(this.cluster.resources);
		OverlayPlanner overlays = OverlayPlanners.on(RoutingCluster.A);
		Findings findings = new Findings();
		try {
			new SpreadNetworkCheck(
					new ServicePlacement(this.cluster.placement, resources, mock(), this.cluster.places, overlays),
					overlays, resources, this.cluster.nodeA.nodes, mock())
				.checkPlan(new FeatureCheck.Planned(new ProjectId("shop", "", "a"), Caller.NODE, model,
						Map.of("db", List.of()), (service) -> true, (name) -> mock(), changesNetwork, findings, false));
			return String.join(" ", findings.objections());
		}
		catch (EngineException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

}
