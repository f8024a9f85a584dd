package com.deblox.dockermod.features.deploys.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeFailure;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import org.jspecify.annotations.Nullable;

/** Finds out whether a deploy must create a network again. Thread-safe. */
public final class NetworkChanges {

	private static final int REMEMBERED = 256;

	private final ComposeCalls compose;

	private final ProjectContainers containers;

	private final FileHosts hosts;

	/**
	 * Digests of definitions with the ids of networks that match them. Docker never
	 * changes a network.
	 */
	private final Set<String> unchanged = ConcurrentHashMap.newKeySet();

	public NetworkChanges(ComposeCalls compose, ProjectContainers containers, FileHosts hosts) {
		this.compose = compose;
		this.containers = containers;
		this.hosts = hosts;
	}

	boolean find(ProjectId project, ComposeModel model, Map<String, List<ContainerSummary>> existing,
			RequestContext context) {
		List<ContainerSummary> rows = ProjectContainers.rowsOf(existing);
		Set<String> networks = rows.stream().flatMap(ContainerView::networks).collect(Collectors.toSet());
		Map<String, String> ids = new TreeMap<>();
		rows.stream()
			.filter((row) -> row.status().equals("running"))
			.forEach((row) -> row.endpoints()
				.forEachEntry((name, endpoint) -> ids.put(name, endpoint.path("NetworkID").asString(""))));
		String key = Sha256.hex(ids + " " + model.onlyNetworks(networks).section("networks"));
		if (this.unchanged.size() > REMEMBERED) {
			this.unchanged.clear();
		}
		if (this.unchanged.contains(key)
				|| !changes(model.onlyNetworks(networks), context, ids.keySet().equals(networks) ? key : null)) {
			return false;
		}
		networks.stream()
			.filter((name) -> changes(model.onlyNetworks(Set.of(name)), context, null))
			.forEach((name) -> checkAlone(name, project, model, existing, context));
		return true;
	}

	/**
	 * Refuses to change a network that another container uses, because compose would stop
	 * the project, and then fail to remove the network.
	 */
	private void checkAlone(String network, ProjectId project, ComposeModel model,
			Map<String, List<ContainerSummary>> existing, RequestContext context) {
		Set<String> own = existing.entrySet()
			.stream()
			.filter((service) -> !model.keeps(service.getKey()))
			.flatMap((service) -> service.getValue().stream())
			.map(DockerObject::id)
			.collect(Collectors.toSet());
		List<String> others = this.containers.listIn(network, this.hosts.spans(model), project, context)
			.filter((row) -> !own.contains(row.id()))
			.map(DockerObject::name)
			.sorted()
			.toList();
		if (!others.isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The settings of the network " + network + " change, and Docker cannot create it again while "
							+ String.join(", ", others)
							+ " uses it: stop or disconnect that container, or give the changed network another name");
		}
	}

	/**
	 * Whether compose would create some networks again. Only compose knows that, so this
	 * class runs it on the networks alone, and notes and refuses each request that would
	 * change something.
	 */
	private boolean changes(ComposeModel networks, RequestContext context, @Nullable String key) {
		AtomicBoolean changes = new AtomicBoolean();
		if (networks.all("networks").anyMatch((network) -> !network.path("external").asBoolean(false))) {
			try {
				this.compose.call(networks.command("create", "--no-build", "--pull=never"), context.caller(),
						(next) -> (request) -> {
							if (List.of("GET", "HEAD").contains(request.method())) {
								return next.execute(request);
							}
							changes.set(true);
							throw new EngineException(ErrorCode.CONFLICT, null, "This is only a check of the networks");
						}, (line) -> {
						});
				if (key != null && !changes.get()) {
					this.unchanged.add(key);
				}
			}
			catch (ComposeFailure ex) {
				// compose fails at the first request that is refused
			}
		}
		return changes.get();
	}

}
