package com.deblox.dockermod.core.traffic;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.routing.Cluster;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tells all nodes of a departure, and waits until their clients have followed it. A
 * silent node keeps no container from stopping.
 */
record ClusterTraffic(Cluster cluster, ContainerIndex index, TrafficProperties properties) implements Traffic {

	private static final Duration TIME = Departures.PATIENCE.plusSeconds(5);

	@Override
	public void withoutReplicas(List<? extends ContainerView> containers, Runnable stop) {
		Set<String> names = containers.stream()
			.flatMap((one) -> Stream.of(one.id(), one.name()))
			.collect(Collectors.toSet());
		without(containers.stream().filter((container) -> hasReplica(container, names)).toList(), stop);
	}

	/** Outside compose, the containers of one owner and one image count as a service. */
	private boolean hasReplica(ContainerView container, Set<String> stopping) {
		return this.index.byId(container.id())
			.stream()
			.anyMatch(
					(own) -> (own.project().isEmpty() ? this.index.all() : this.index.byProject(own.project())).stream()
						.filter((other) -> other.isRunning() && !stopping.contains(other.id())
								&& !stopping.contains(TemporaryName.original(other.name())))
						.filter((other) -> Stream.ofNullable(ReplicaTrait.of(other))
							.noneMatch((traits) -> traits.contains(ReplicaTrait.ONE_OFF)))
						.anyMatch((other) -> serviceOf(other).equals(serviceOf(own))));
	}

	private static List<String> serviceOf(ContainerEntry container) {
		return List.of(ProjectName.ownerOfLabel(container.owner()), container.project(),
				container.labels().getOrDefault(Labels.SERVICE, container.image().replaceFirst("[:@][^/]*$", "")));
	}

	@Override
	public void without(List<? extends ContainerView> containers, Runnable stop) {
		List<String> ids = containers.stream()
			.filter((container) -> container.status().equals("running"))
			.map(DockerObject::id)
			.toList();
		if (ids.isEmpty()) {
			stop.run();
			return;
		}
		String end = Departures.STAYED;
		try {
			if (tell(Departures.LEAVE, ids)) {
				Thread.sleep(this.properties.drainTime());
			}
			stop.run();
			end = Departures.LEFT;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
		finally {
			tell(end, ids);
		}
	}

	/** Returns whether any node has clients that may still use the containers. */
	private boolean tell(String verb, List<String> ids) {
		List<NodeName> nodes = this.cluster.nodes().stream().filter((node) -> !node.isLost()).map(Node::name).toList();
		EngineRequest request = EngineRequest
			.of("POST", DockerPath.of("host", "traffic", verb), RequestContext.ofNode(), Deadline.in(TIME))
			.withBody(JsonMapper.shared().writeValueAsBytes(ids));
		return this.cluster.executeOn(nodes, request)
			.stream()
			.map(NodeResponse::json)
			.anyMatch((answer) -> answer != null && answer.path(Departures.FOLLOWED).asBoolean(false));
	}

}
