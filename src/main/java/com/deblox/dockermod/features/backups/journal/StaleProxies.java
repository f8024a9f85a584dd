package com.deblox.dockermod.features.backups.journal;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.StaticProxies;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import org.jspecify.annotations.Nullable;

/**
 * Leads proxies to the containers that a backup has started at other addresses. As a
 * deploy does, it reloads nginx, and restarts the proxies that it cannot reload.
 */
public record StaleProxies(DataHosts hosts, ContainerIndex index) {

	/**
	 * Refreshes the proxies of some containers of this host.
	 * @return the ids of the containers that it has taken care of
	 */
	public Set<String> refresh(List<ContainerDetails> moved, Consumer<String> problems) {
		Set<String> refreshed = new HashSet<>();
		List<NodeName> nodes = moved.stream().flatMap(this::hostsOf).distinct().toList();
		// nginx comes last, because a restart can change a further address
		for (boolean reloads : List.of(false, true)) {
			for (NodeName node : nodes) {
				try {
					DataHost host = this.hosts.open(node, RequestContext.ofNode());
					(reloads ? reload(host, moved, problems) : restart(host, moved))
						.forEach((one) -> refreshed.add(one.id()));
				}
				catch (DaemonError | EngineException ex) {
					problems.accept("A proxy on " + node + " may still use old addresses (" + ex.getMessage()
							+ "): restart it.");
				}
			}
		}
		return refreshed;
	}

	private Stream<NodeName> hostsOf(ContainerDetails container) {
		String project = new ProjectName(container.owner(), container.label(Labels.PROJECT)).key();
		Stream<NodeName> others = project.isEmpty() ? Stream.empty()
				: this.index.byProject(project).stream().map(ContainerEntry::node);
		return namedNetworks(container).isEmpty() ? Stream.empty()
				: Stream.concat(Stream.of(this.hosts.nodes().self()), others);
	}

	private static List<ContainerSummary> restart(DataHost host, List<ContainerDetails> moved) {
		StaticProxies proxies = new StaticProxies(host.client());
		List<ContainerSummary> stale = neighbours(host, moved).filter((one) -> switch (proxies.kindOf(one)) {
			case STATIC -> true;
			case RELOADED -> false;
			case UNKNOWN -> moved.stream().anyMatch((server) -> Project.restartsWith(one, server));
		}).toList();
		stale.forEach((one) -> host.client().restart(one.id()));
		return stale;
	}

	private static List<ContainerSummary> reload(DataHost host, List<ContainerDetails> moved,
			Consumer<String> problems) {
		StaticProxies proxies = new StaticProxies(host.client());
		List<ContainerSummary> stale = neighbours(host, moved)
			.filter((one) -> proxies.kindOf(one) == StaticProxies.Kind.RELOADED)
			.toList();
		proxies.reload(stale).forEach((fault) -> problems.accept("The backup could not reload " + fault + "."));
		return stale;
	}

	/** Returns the containers that can have looked a name up before its start. */
	private static Stream<ContainerSummary> neighbours(DataHost host, List<ContainerDetails> moved) {
		return host.listContainers("status", "running")
			.stream()
			.filter((row) -> !Project.isOneOff(row) && moved.stream()
				.anyMatch((server) -> server.owner().equals(DataHost.owner(row))
						&& row.networks().anyMatch(namedNetworks(server)::contains)
						&& isOlder(host.client().find(row.id()), server)));
	}

	private static boolean isOlder(@Nullable ContainerDetails client, ContainerDetails server) {
		return client != null && Instant.parse(client.startedAt()).isBefore(Instant.parse(server.startedAt()));
	}

	/** Docker resolves no names in its own networks. */
	private static List<String> namedNetworks(ContainerDetails container) {
		return container.networks().filter((name) -> !ContainerEntry.PREDEFINED_NETWORKS.contains(name)).toList();
	}

}
