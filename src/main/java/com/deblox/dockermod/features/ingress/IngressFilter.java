package com.deblox.dockermod.features.ingress;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.features.ingress.certificates.DnsOrders;
import com.deblox.dockermod.features.ingress.probes.InputRules;
import com.deblox.dockermod.features.ingress.requests.AccessLog;
import com.deblox.dockermod.features.ingress.settings.IngressProperties;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;

/**
 * Answers other nodes with the access log of this host and its part of the
 * {@link SiteCheck}, and runs their orders of certificates.
 */
public final class IngressFilter implements EngineFilter {

	static final String REQUESTS = "requests";

	static final String CHECK = "check";

	static final String ORDER = "order";

	private static final Duration TIME = Duration.ofSeconds(8);

	private final Nodes nodes;

	private final IngressStore store;

	private final AccessLog log;

	private final EngineClient daemon;

	private final IngressProperties properties;

	/** Its helpers pass the filters of this host, of which this is one. */
	private final ObjectProvider<DnsOrders> orders;

	IngressFilter(Nodes nodes, IngressStore store, AccessLog log, DockerEngine daemon, IngressProperties properties,
			ObjectProvider<DnsOrders> orders) {
		this.orders = orders;
		this.nodes = nodes;
		this.store = store;
		this.log = log;
		this.daemon = EngineClient.ofNode(daemon, TIME);
		this.properties = properties;
	}

	static EngineRequest request(String verb, Object body) {
		return request(verb, body, TIME);
	}

	static EngineRequest request(String verb, Object body, Duration time) {
		return EngineRequest
			.of("POST", DockerPath.of("host", "ingress", verb), RequestContext.ofNode(), Deadline.in(time))
			.withBody(JsonMapper.shared().writeValueAsBytes(body));
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /host/ingress/{id}");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (!request.caller().isAdmin()) {
			throw new EngineException(ErrorCode.FORBIDDEN, this.nodes.self(), "Only nodes ask a host for its sites");
		}
		return new NodeEndpoint(this.nodes.self()).verb(REQUESTS, () -> read(request))
			.verb(CHECK, () -> new SiteCheck.View(this.nodes.self().value(), findClosedPorts(), findWithoutRestart()))
			.verb(ORDER, () -> this.orders.getObject().order(DockerFormat.readLeniently(request.body())))
			.answer(request);
	}

	private AccessLog.Excerpt read(EngineRequest request) {
		if (!this.properties.accessLog()) {
			throw new EngineException(ErrorCode.CONFLICT, this.nodes.self(),
					this.nodes.self() + " logs no requests: set dockermod.ingress.access-log to true there");
		}
		return this.log
			.read(JsonMapper.shared().treeToValue(DockerFormat.readLeniently(request.body()), AccessLog.Query.class));
	}

	private Set<String> findClosedPorts() {
		Map<String, String> addresses = new HashMap<>();
		for (Node node : this.nodes.all()) {
			if (this.store.hosts().contains(node.name()) && !node.name().equals(this.nodes.self())) {
				Provenance.INGRESS_PORTS
					.forEach((port) -> addresses.put(node.name() + ":" + port, node.host() + ":" + port));
			}
		}
		Set<String> closed = new HashSet<>(PortProbe.failures(addresses).keySet());
		if (this.store.isOwnHost()) {
			Provenance.INGRESS_PORTS.stream()
				.filter(InputRules.read()::closes)
				.forEach((port) -> closed.add(this.nodes.self() + ":" + port));
		}
		return closed;
	}

	private List<String> findWithoutRestart() {
		return Optional.ofNullable(this.store.report(this.nodes.self()))
			.stream()
			.flatMap((report) -> report.replicas().stream())
			.filter((replica) -> replica.canServe() && !replica.retires())
			.map(Replica::id)
			.distinct()
			.flatMap((id) -> Stream.ofNullable(this.daemon.find(id)))
			.filter((container) -> !container.hasLabel(Labels.FAILOVER)
					&& !container.restartPolicy().path("Name").asString("").matches("always|unless-stopped"))
			.map(ContainerDetails::name)
			.toList();
	}

}
