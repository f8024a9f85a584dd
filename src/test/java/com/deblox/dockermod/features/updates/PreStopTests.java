package com.deblox.dockermod.features.updates;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.recreation.RecreationDaemon;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.traffic.NoTraffic;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for the hook {@code pre_stop} in an update. Each container has one.
 */
class PreStopTests {

	private static final Hooks HOOKS = new Hooks(List.of(),
			List.of(JsonMapper.shared().readTree("{\"Cmd\": [\"flush\"]}")));

	private static final NodeName NODE = new NodeName("a");

	private static final String VOLUMES = "{\"VolumesFrom\": [\"web\"]}";

	private final RecreationDaemon daemon = new RecreationDaemon();

	private final EngineClient client = new EngineClient(this::execute, RequestContext.ofNode(), (time) -> {
	});

	private final List<String> events = new ArrayList<>();

	private final String web = run("web", "{}", "");

	private int exitCode;

	@Test
	void replacementThatStandsInForARestartRunsTheHookOutsideTheTraffic() {
		recreate("\"web\"");
		assertThat(this.events).containsExactly("web leaves", "hook in web");
	}

	@Test
	void followerThatRestartsWithItsLenderRunsTheHookOutsideTheTraffic() {
		run("side", VOLUMES, "web:service_started:true");
		recreate("");
		assertThat(this.events).containsExactly("web leaves", "side leaves", "hook in side");
	}

	@Test
	void followerThatOnlyUsesVolumesRunsTheHookOnlyIfItsRestartIsDue() {
		run("side", VOLUMES, "web:service_started:false");
		run("due", VOLUMES, "web:service_started:false");
		recreate("\"due\"");
		assertThat(this.events).containsExactly("web leaves", "due leaves", "hook in due");
	}

	@Test
	void followerInTheNamespaceRunsTheHookOnce() {
		run("side", "{\"PidMode\": \"container:" + this.web + "\"}", "web:service_started:true");
		recreate("\"side\"");
		assertThat(this.events).containsExactly("side leaves", "web leaves", "hook in side");
	}

	@Test
	void hookThatFailsInAFollowerLeavesItRunningAndBringsTheLenderBack() {
		String side = run("side", VOLUMES, "web:service_started:true");
		this.exitCode = 1;
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> recreate(""))
			.withMessageContaining("the old one is back: in side, the hook flush ended with exit code 1");
		assertThat(this.daemon.asked).doesNotContain("POST containers/" + side + "/stop");
		assertThat(this.daemon.containers()).map(ContainerDetails::new)
			.allMatch(ContainerDetails::isRunning)
			.map(ContainerDetails::id)
			.containsExactly(this.web, side);
	}

	@Test
	void updateLeavesTheHookToTheNodeOfTheContainer() {
		run("api", "{}", "web:service_started:true");
		Map<UpdateTarget, ContainerDetails> project = this.daemon.containers()
			.stream()
			.map(ContainerDetails::new)
			.collect(Collectors.toMap((one) -> UpdateTarget.of(NODE, one), (one) -> one));
		Cluster cluster = mock();
		given(cluster.execute(any())).willAnswer((call) -> execute(call.getArgument(0)));
		UpdateTargets targets = mock();
		given(targets.cluster()).willReturn(cluster);
		given(targets.findProject(any(), any())).willReturn(project);
		ContainerUpdater updater = mock();
		given(updater.prepare(any(), any(), any(), any())).willReturn(true);
		given(updater.replace(any(), any(), any(), anyBoolean(), any())).willAnswer((call) -> {
			this.events.add(call.<UpdateTarget>getArgument(0).name() + " " + call.getArgument(1));
			return NodeResponse.Answered.of(EngineResponse.json(NODE, 201, Map.of("Id", "new")));
		});
		UpdateOrder order = new UpdateOrder(updater, targets,
				new Lifecycle((container) -> HOOKS, new NoTraffic(), new NoTraffic()),
				JsonMapper.shared().createObjectNode(), null, RequestContext.ofNode(), (target, step) -> step.get());
		ProjectUpdate.take(new ArrayList<>(project.keySet()), order, true)
			.steps()
			.stream()
			.filter((step) -> step.kind() == UpdateStep.Kind.UPDATE)
			.forEach(UpdateStep::run);
		assertThat(String.join(", ", this.events)).isEqualTo("web {}, api {\"restarting\":[\"api\"]}");
	}

	private String run(String service, String hostConfig, String dependencies) {
		ObjectNode spec = (ObjectNode) JsonMapper.shared()
			.readTree("{\"Image\": \"shop:1\", \"HostConfig\": " + hostConfig + "}");
		spec.putObject("Labels")
			.put(Labels.PROJECT, "shop")
			.put(Labels.SERVICE, service)
			.put(Labels.DEPENDS_ON, dependencies);
		spec.withObject("/HostConfig/RestartPolicy").put("Name", "no");
		String id = this.daemon.run(service, spec);
		this.daemon.containers().forEach((container) -> container.withObject("/State").put("Status", "running"));
		return id;
	}

	private void recreate(String restarting) {
		NoTraffic traffic = new NoTraffic() {

			@Override
			public void withoutReplicas(List<? extends ContainerView> containers, Runnable stop) {
				containers.forEach((container) -> PreStopTests.this.events.add(container.name() + " leaves"));
				stop.run();
			}

		};
		ContainerDetails old = this.client.inspect(this.web);
		new Recreation(this.client, new Lifecycle((container) -> HOOKS, traffic, traffic)).run(old,
				SpecChange.of(Requests.bytes("{\"env\": {\"V\": \"2\"}, \"restarting\": [" + restarting + "]}")),
				Followers.of(old, this.client), (culprit, reason) -> {
				});
	}

	private EngineResponse execute(EngineRequest request) {
		List<String> path = request.path().segments();
		if (path.getLast().equals("exec")) {
			ContainerDetails container = this.client.inspect(path.get(1));
			assertThat(container.isRunning()).isTrue();
			this.events.add("hook in " + container.name());
		}
		return path.contains("exec") ? EngineResponse.json(NODE, Map.of("Id", "hook", "ExitCode", this.exitCode))
				: this.daemon.execute(request);
	}

}
