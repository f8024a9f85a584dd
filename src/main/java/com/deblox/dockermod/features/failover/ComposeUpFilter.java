package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.placement.ComposeProject;
import com.deblox.dockermod.core.projects.LostReplicas;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the {@link ReplacementCheck}, and lets compose deploy while a host is
 * unavailable. If a missing container has no safe replacement, it refuses each create of
 * the project, so that compose replaces none of the other containers.
 * {@link ComposeUpRollbacks} then starts those that compose has stopped. It never refuses
 * a read, a stop or the removal of a container. Thread-safe.
 * <p>
 * The refusal also hits a deploy of single services, because a node cannot see which
 * services compose means. A replacement may take the fixed name of a missing container,
 * even for another service.
 */
public final class ComposeUpFilter implements EngineFilter {

	static final String STOP = "POST /containers/{id}/stop";

	static final String RENAME = "POST /containers/{id}/rename";

	private static final String CREATE = "POST /containers/create";

	private static final String INSPECT_NETWORK = "GET /networks/{id}";

	private static final String LIST_NETWORKS = "GET /networks";

	private static final String DISCONNECT = "POST /networks/{id}/disconnect";

	private static final String REMOVE_NETWORK = "DELETE /networks/{id}";

	private static final Set<String> OPERATIONS = Set.of(CREATE, INSPECT_NETWORK, LIST_NETWORKS, DISCONNECT,
			REMOVE_NETWORK, STOP, RENAME, "DELETE /containers/{id}");

	private final MissingReplicas missing;

	private final Leftovers leftovers;

	private final ComposeUpRollbacks rollbacks;

	private final ReplacementCheck replacements;

	ComposeUpFilter(MissingReplicas missing, ComposeUpRollbacks rollbacks, ReplacementCheck replacements) {
		this.replacements = replacements;
		this.missing = missing;
		this.leftovers = missing.leftovers();
		this.rollbacks = rollbacks;
	}

	@Override
	public boolean concerns(Operation operation) {
		return OPERATIONS.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		String operation = request.operation().name();
		boolean isCompose = Objects.requireNonNullElse(request.header("User-Agent"), "").contains("compose/");
		if (!isCompose && !operation.equals(CREATE)) {
			return next.execute(request);
		}
		return switch (operation) {
			case CREATE -> create(request, next);
			case INSPECT_NETWORK, LIST_NETWORKS -> readNetworks(request, next);
			case DISCONNECT -> disconnect(request, next);
			case REMOVE_NETWORK -> removeNetwork(request, next);
			case RENAME -> this.rollbacks.change(request, next);
			default -> stopOrRemove(request, next);
		};
	}

	/**
	 * Starts a new command when compose reads its networks. A deploy does that before it
	 * stops anything, so any earlier stops came from a {@code compose stop} and must not
	 * be rolled back.
	 */
	private EngineResponse readNetworks(EngineRequest request, Engine next) {
		if (request.operation().name().equals(INSPECT_NETWORK)) {
			networks(request).forEach((network) -> this.rollbacks.begin(projectName(network), request));
		}
		else {
			DockerFilters.of(request)
				.remove("label")
				.stream()
				.filter((label) -> label.startsWith(Labels.PROJECT + "="))
				.forEach((label) -> this.rollbacks.begin(label.substring(label.indexOf('=') + 1), request));
		}
		return next.execute(request);
	}

	private EngineResponse create(EngineRequest request, Engine next) {
		byte[] body = request.body();
		if (body == null || !(DockerFormat.readLeniently(body) instanceof ObjectNode spec)
				|| !ComposeProject.isNewReplica(new CreateRequest(spec))) {
			return next.execute(request);
		}
		this.missing.locations().nameOwner(spec, request.caller());
		CreateRequest replica = new CreateRequest(spec);
		return this.rollbacks.attempt(replica.label(Labels.PROJECT), request, (deploy) -> {
			this.replacements.checkCreate(replica, request);
			MissingReplicas.Found found = this.missing.find(ComposeProject.of(spec, request.caller()), request);
			if (request.header(LostReplicas.PLANNED) == null) {
				found.check(deploy.hasStopped());
			}
			List<ContainerEntry> replaced = found.replacedBy(replica.label(Labels.SERVICE),
					ComposeUpRollbacks.finalName(request));
			return this.leftovers.replace(replaced, () -> next.execute(request));
		});
	}

	/**
	 * Answers a stop or a removal of a leftover with success, because compose may have
	 * listed the container just before its host was lost.
	 */
	private EngineResponse stopOrRemove(EngineRequest request, Engine next) {
		return this.leftovers.isGone(request.path().containerReference(), request.caller())
				? EngineResponse.of(this.missing.cluster().self(), 204, Map.of(), new byte[0])
				: this.rollbacks.change(request, next);
	}

	/**
	 * Refuses a deploy that cannot succeed already at its first disconnect. If a network
	 * has changed, compose stops and disconnects its containers before any create, and a
	 * rollback could not run them without the network.
	 */
	private EngineResponse disconnect(EngineRequest request, Engine next) {
		List<ResourceEntry> found = networks(request);
		if (found.isEmpty()) {
			return next.execute(request);
		}
		return this.rollbacks.attempt(projectName(found.getFirst()), request, (deploy) -> {
			// compose 1 also disconnects a container for a plain start
			if (deploy.hasStopped()) {
				this.missing.find(projectOf(found.getFirst()), request).check(true);
				this.replacements.checkNetwork(projectOf(found.getFirst()), found.getFirst().name(), request);
			}
			return next.execute(request);
		});
	}

	/**
	 * Removes a network, for {@code down} or because it has changed. Compose has stopped
	 * only the containers that it sees, and the missing replicas must neither block the
	 * removal nor keep the network's name in use.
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

	/** Returns each host's entry of the requested network, if the client owns it. */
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
		return ProjectName.of(network.owner(), projectName(network)).key();
	}

	private static String projectName(ResourceEntry network) {
		return new NetworkDetails(Objects.requireNonNull(network.network()).json()).label(Labels.PROJECT);
	}

}
