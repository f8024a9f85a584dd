package com.deblox.dockermod.restarts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.regex.Pattern;

import com.deblox.dockermod.cluster.Node;
import com.deblox.dockermod.cluster.NodeState;
import com.deblox.dockermod.engine.Deadline;
import com.deblox.dockermod.engine.DockerFilters;
import com.deblox.dockermod.engine.Engine;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.EngineFilter;
import com.deblox.dockermod.engine.EngineRequest;
import com.deblox.dockermod.engine.EngineResponse;
import com.deblox.dockermod.engine.Labels;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.engine.Operation;
import com.deblox.dockermod.index.ContainerEntry;
import com.deblox.dockermod.index.ResourceEntry;
import com.deblox.dockermod.networks.NetworkGuardFilter;
import com.deblox.dockermod.placement.ComposeProject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets compose deploy while a host is unavailable, or refuses before it stops anything.
 * Compose inspects its networks, lists the containers, creates those that it misses,
 * replaces the changed ones, and only then starts any. So one failed create leaves all
 * changed services stopped. Thread-safe.
 */
public final class ComposeDeploys implements EngineFilter {

	private static final String CREATE = "POST /containers/create";

	private static final String INSPECT_NETWORK = "GET /networks/{id}";

	private static final String LIST_NETWORKS = "GET /networks";

	private static final String REMOVE_NETWORK = "DELETE /networks/{id}";

	private static final Set<String> OPERATIONS = Set.of(CREATE, INSPECT_NETWORK, LIST_NETWORKS, REMOVE_NETWORK,
			"POST /containers/{id}/stop", "DELETE /containers/{id}");

	/** The name of a new container whose predecessor compose stops next. */
	private static final Pattern RECREATED = Pattern.compile("/?[0-9a-f]{12}_.+");

	/** The longest time between compose's inspect of a network and its list. */
	private static final Duration NEXT_REQUEST = Duration.ofSeconds(10);

	/** A deploy whose refusal is forgotten fails at its first recreate. */
	private static final int MOST_REFUSED = 100;

	private final MissingReplicas missing;

	private final Leftovers leftovers;

	private final Queue<Refused> refused = new ArrayBlockingQueue<>(MOST_REFUSED);

	ComposeDeploys(MissingReplicas missing) {
		this.missing = missing;
		this.leftovers = missing.leftovers();
	}

	@Override
	public boolean concerns(Operation operation) {
		return OPERATIONS.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		boolean isCompose = Objects.requireNonNullElse(request.header("User-Agent"), "").contains("compose/");
		return switch (request.operation().name()) {
			case CREATE -> create(request, next);
			case INSPECT_NETWORK -> isCompose ? inspectNetwork(request, next) : next.execute(request);
			case LIST_NETWORKS -> isCompose ? listNetworks(request, next) : next.execute(request);
			case REMOVE_NETWORK -> isCompose ? removeNetwork(request, next) : next.execute(request);
			default -> isCompose ? stopOrRemove(request, next) : next.execute(request);
		};
	}

	/** Only a deploy inspects a network by its name, and it has stopped nothing yet. */
	private EngineResponse inspectNetwork(EngineRequest request, Engine next) {
		String name = request.path().segments().get(1);
		List<ResourceEntry> found = networks(request).stream().filter((one) -> one.name().equals(name)).toList();
		EngineException refusal = found.isEmpty() ? null
				: this.missing.find(projectOf(found.getFirst()), request).refusal();
		if (refusal != null) {
			Refused newest = new Refused(request.caller().name(), name, refusal, Deadline.in(NEXT_REQUEST));
			while (!this.refused.offer(newest)) {
				this.refused.poll();
			}
			throw refusal;
		}
		return next.execute(request);
	}

	/**
	 * Compose ignores the error of the inspect, and reports that of the list that
	 * follows. A project for which the network is external sends only the list.
	 */
	private EngineResponse listNetworks(EngineRequest request, Engine next) {
		for (Refused earlier : List.copyOf(this.refused)) {
			if (!earlier.until().isExpired() && earlier.caller().equals(request.caller().name())
					&& DockerFilters.of(request).remove("name").contains(earlier.network())
					&& this.refused.remove(earlier)) {
				throw earlier.error();
			}
		}
		return next.execute(request);
	}

	/**
	 * Compose brings a service to its full number on the hosts that it sees, so any
	 * create replaces all missing containers of the service.
	 */
	private EngineResponse create(EngineRequest request, Engine next) {
		byte[] body = request.body();
		if (body == null || !(NetworkGuardFilter.read(body) instanceof ObjectNode spec) || !isNewReplica(spec)) {
			return next.execute(request);
		}
		this.missing.locations().nameOwner(spec, request.caller());
		MissingReplicas.Found found = this.missing.find(ComposeProject.of(spec, request.caller()), request);
		EngineException refusal = found.refusal();
		if (refusal != null && RECREATED.matcher(String.valueOf(request.path().parameter("name"))).matches()) {
			throw refusal;
		}
		String service = spec.path("Labels").path(Labels.SERVICE).asString("");
		List<ContainerEntry> replaced = new ArrayList<>();
		for (MissingReplica replica : found.replicas()) {
			if (MissingReplica.serviceOf(replica.container()).equals(service)) {
				String hazard = replica.hazard();
				if (hazard != null) {
					throw replica.refusal(hazard);
				}
				replaced.add(replica.container());
			}
		}
		if (refusal != null && !replaced.isEmpty()) {
			throw refusal;
		}
		return this.leftovers.replace(replaced, () -> next.execute(request));
	}

	/** A tool that copies a container, such as Watchtower, also copies its home. */
	private static boolean isNewReplica(JsonNode spec) {
		JsonNode labels = spec.path("Labels");
		return labels.path(Labels.ONE_OFF).asString("").equals("False") && !labels.has(Labels.HOME);
	}

	/** Compose can have listed a container just before its host was lost. */
	private EngineResponse stopOrRemove(EngineRequest request, Engine next) {
		return this.leftovers.isGone(request.path().containerReference(), request.caller())
				? EngineResponse.of(this.missing.cluster().self(), 204, Map.of(), new byte[0]) : next.execute(request);
	}

	/**
	 * Compose has stopped the containers that it sees, for {@code down} or because the
	 * network has changed. The missing ones must neither keep the network nor its name.
	 */
	private EngineResponse removeNetwork(EngineRequest request, Engine next) {
		List<ResourceEntry> found = networks(request);
		if (found.isEmpty()) {
			return next.execute(request);
		}
		ResourceEntry network = found.getFirst();
		List<MissingReplica> users = this.missing.find(projectOf(network), request)
			.replicas()
			.stream()
			.filter((replica) -> replica.container().networks().contains(network.name()))
			.toList();
		List<ContainerEntry> removed = users.stream().allMatch((replica) -> replica.hazard() == null)
				? users.stream().map(MissingReplica::container).toList() : List.of();
		EngineResponse response = this.leftovers.removeWithNetwork(removed, () -> next.execute(request));
		if (!response.isError()) {
			List<NodeName> up = this.missing.cluster()
				.nodes()
				.stream()
				.filter((node) -> node.state() == NodeState.UP)
				.map(Node::name)
				.toList();
			found.stream().filter((one) -> !up.contains(one.node())).forEach(this.leftovers::addNetwork);
		}
		return response;
	}

	/** Returns each host's entry of the requested network, if the caller owns it. */
	private List<ResourceEntry> networks(EngineRequest request) {
		String reference = request.path().segments().get(1);
		return this.missing.resources()
			.networks()
			.stream()
			.filter((one) -> one.network() != null
					&& (one.name().equals(reference) || one.network().id().equals(reference)))
			.filter((one) -> request.caller().owns(one.owner()))
			.toList();
	}

	private static String projectOf(ResourceEntry network) {
		JsonNode labels = Objects.requireNonNull(network.network()).json().path("Labels");
		return ContainerEntry.project(labels.path(Labels.PROJECT).asString(""), network.owner());
	}

	private record Refused(String caller, String network, EngineException error, Deadline until) {
	}

}
