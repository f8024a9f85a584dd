package com.deblox.dockermod.features.deploys.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.LostReplicas;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class WaitingServicesTests {

	private static final ProjectId SHOP = new ProjectId("shop", "", "home");

	private static final ComposeModel MODEL = new ComposeModel("shop", "/srv", JsonMapper.shared().readValue("""
			{"services": {
			  "db": {},
			  "migrate": {"depends_on": {"db": {"condition": "service_started"}}},
			  "app": {"depends_on": {"migrate": {"condition": "service_completed_successfully"}}},
			  "proxy": {"ports": [{"published": "80"}], "depends_on": {"app": {"condition": "service_started"}}},
			  "site": {"volumes": [{"source": "/srv/site"}]}}}
			""", ObjectNode.class));

	@ParameterizedTest
	@CsvSource({ "db, RECREATE, app db migrate site", "app, RECREATE, app migrate site", "db, KEEP, db",
			"site, CREATE, proxy site", "dropped, KEEP, dropped" })
	void markLeavesAloneWhatNeedsALostHost(String lost, Action others, String waiting) {
		assertThat(mark(lost, others)).isEqualTo(waiting);
	}

	@Test
	void markKeepsADroppedServiceWhileANewOneWaits() {
		Map<String, DeployStep> steps = new TreeMap<>();
		Map.of("db", Action.KEEP, "proxy", Action.CREATE, "front", Action.REMOVE)
			.forEach((name, action) -> steps.put(name, new DeployStep(name, action, "", 1)));
		new WaitingServices(SHOP, false, List.of()).mark(steps, MODEL, Set.of());
		assertThat(steps.values()).map(DeployStep::action).containsExactly(Action.KEEP, Action.WAIT, Action.WAIT);
	}

	@Test
	void markWhenTheHomeIsFullLeavesAloneWhatHasDataThere() {
		Map<String, DeployStep> steps = new TreeMap<>();
		List.of("db", "proxy", "site").forEach((name) -> steps.put(name, new DeployStep(name, Action.RECREATE, "", 1)));
		new WaitingServices(SHOP, false, List.of())
			.withFullHome(List.of(container("db", "home", true), container("proxy", "home", false),
					container("site", "other", true)))
			.mark(steps, MODEL, Set.of());
		assertThat(steps.values()).map(DeployStep::action)
			.containsExactly(Action.WAIT, Action.RECREATE, Action.RECREATE);
		assertThat(WaitingServices.describe(List.copyOf(steps.values()))).contains("disk is full")
			.doesNotContain("unregister");
	}

	@Test
	void markWhenNoServiceIsLeftRefusesWithTheWayOut() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> mark("db", Action.CREATE))
			.withMessageContainingAll("all its services", "dockermod nodes unregister home");
	}

	@Test
	void checkRollsOutRefusesAWholeStartOnlyWithoutTheHome() {
		new WaitingServices(SHOP, true, List.of()).checkRollsOut(true, true);
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> new WaitingServices(SHOP, false, List.of()).checkRollsOut(true, false))
			.withMessageContaining("dockermod nodes unregister home");
	}

	private static ContainerSummary container(String service, String host, boolean writes) {
		return new ContainerSummary(JsonMapper.shared().readTree("""
				{"dockermod.node": "%s", "Labels": {"%s": "%s"}, "Mounts": [{"Type": "bind", "RW": %s}]}
				""".formatted(host, Labels.SERVICE, service, writes)));
	}

	private static String mark(String lost, Action action) {
		Map<String, DeployStep> steps = new TreeMap<>();
		MODEL.services().keySet().forEach((name) -> steps.put(name, new DeployStep(name, action, "", 1)));
		new WaitingServices(SHOP, false, List.of(new LostReplicas.Replica("shop-1", lost, "It has data"))).mark(steps,
				MODEL, Set.of("site"));
		return steps.values()
			.stream()
			.filter((step) -> step.is(Action.WAIT))
			.map(DeployStep::service)
			.collect(Collectors.joining(" "));
	}

}
