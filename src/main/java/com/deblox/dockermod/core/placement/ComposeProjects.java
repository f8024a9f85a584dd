package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.routing.PlaceClaims;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the home of a compose project: the node on which it was first created, and to
 * which its containers and volumes go. If the same project was created separately on
 * several hosts, directly at their daemons, each of them is the home of its own copy. A
 * client then means the copy of the node that it is connected to.
 */
final class ComposeProjects {

	/** With this value, {@link Labels#PLACEMENT} chooses the node by load. */
	private static final String LOAD = "least-loaded";

	private final ContainerIndex containers;

	private final ResourceIndex resources;

	private final Nodes nodes;

	private final ProjectHomes present;

	private final PlaceClaims claims;

	private final PlacementProperties properties;

	ComposeProjects(ProjectHomes present, PlaceClaims claims, PlacementProperties properties) {
		this.containers = present.containers();
		this.resources = present.resources();
		this.nodes = present.nodes();
		this.present = present;
		this.claims = claims;
		this.properties = properties;
	}

	/**
	 * Finds all homes of a project, sorted by name. A new project has none. One that was
	 * created separately on several hosts has several, even if one of them removed its
	 * copy a moment ago.
	 */
	Set<NodeName> homes(String project) {
		Set<NodeName> homes = this.present.ofProject(project);
		List<NodeName> former = Stream
			.concat(this.containers.formerHomes(project).stream(),
					this.resources.formerNodesOfVolumes(project).stream())
			.filter((home) -> !homes.contains(home) && this.nodes.find(home) != null)
			.toList();
		// a client that removed its own copy must not get another one, unless a move took
		// it
		if (!homes.isEmpty() && !former.isEmpty() && !this.claims.isMoved(project)) {
			homes.addAll(former);
		}
		return homes;
	}

	/**
	 * Lets a constraint choose between the copies of a project that was created
	 * separately on several hosts. A removed copy does not take a container away from the
	 * client's own, where compose would miss it.
	 * @param allowed the nodes that the container may run on
	 * @return {@code null} if these choose none
	 */
	@Nullable NodeName chosenHome(CreateOrder order, List<NodeName> allowed) {
		Set<NodeName> homes = homes(order.project());
		if (homes.size() < 2) {
			return null;
		}
		Set<NodeName> choices = (order.asked() != null && homes.contains(order.asked()))
				? this.present.ofProject(order.project()) : homes;
		List<NodeName> remaining = allowed.stream().filter(homes::contains).toList();
		return (remaining.size() == 1 && choices.containsAll(remaining)) ? remaining.getFirst() : null;
	}

	/**
	 * Remembers the copies that have left this host, also directly at its daemon, before
	 * the index forgets them. A move or a failover leaves no copy.
	 */
	void keepOwnCopies() {
		for (String project : this.containers.formerProjects(this.nodes.self())) {
			if (this.claims.isMoved(project)) {
				this.containers.ownCopies().remove(project);
			}
			else if (!this.containers.homes(project).contains(this.nodes.self())
					&& !this.containers.homes(project).isEmpty()) {
				this.containers.ownCopies().add(project);
			}
		}
	}

	/**
	 * Clients of this node mean its own copy for as long as other hosts have theirs.
	 */
	private Set<NodeName> homes(String project, @Nullable NodeName asked) {
		Set<NodeName> homes = homes(project);
		if (this.nodes.self().equals(asked) && this.containers.ownCopies().contains(project)) {
			if (homes.isEmpty() || this.claims.isMoved(project)) {
				this.containers.ownCopies().remove(project);
			}
			else {
				homes.add(this.nodes.self());
			}
		}
		return homes;
	}

	/**
	 * Finds the home of the copy that a client means.
	 * @param asked the node that the client is connected to, or {@code null} if this does
	 * not matter
	 * @return the home, or {@code null} if the project is new
	 * @throws EngineException if there are several copies, and none on the node that the
	 * client is connected to
	 */
	@Nullable NodeName home(String project, @Nullable NodeName asked) {
		Set<NodeName> homes = homes(project, asked);
		if (homes.isEmpty()) {
			return this.claims.find(PlaceClaims.Kind.PROJECT, project);
		}
		if (homes.size() == 1) {
			return homes.iterator().next();
		}
		if (asked != null && homes.contains(asked)) {
			return asked;
		}
		throw new EngineException(ErrorCode.CONFLICT, null,
				"The compose project " + ComposeProject.name(project) + " exists separately on "
						+ homes.stream().map(NodeName::value).collect(Collectors.joining(", ")) + ((asked != null)
								? ", and not on " + asked + ". Connect to one of these nodes" : ". Name one of them")
						+ ", or give the project another name (docker compose -p)");
	}

	/**
	 * Finds the home of a project whose last container was just removed to be recreated.
	 * If the host still has a network of the project, nobody ran {@code docker compose
	 * down}.
	 * @return the home, or {@code null} if the container replaces none of the project
	 */
	@Nullable NodeName formerHome(CreateOrder order) {
		ContainerEntry former = (order.name() != null) ? this.containers.formerly(order.name()) : null;
		if (former == null || order.project().isEmpty() || !former.project().equals(order.project())) {
			return null;
		}
		return order.networks()
			.stream()
			.anyMatch((network) -> this.resources.nodes(ResourceEntry.Kind.NETWORK, network).contains(former.home()))
					? former.home() : null;
	}

	/**
	 * Finds the home of a project, or claims one for a new project.
	 * @param spec the create spec of a network, a volume or a container
	 * @param asked the node that the client is connected to, or {@code null} if this does
	 * not matter
	 * @param leastLoaded chooses a node by load
	 * @return the home, or {@code null} if the spec belongs to no project
	 * @throws EngineException if there are several copies, and none on the node that the
	 * client is connected to
	 */
	@Nullable NodeName findOrClaimHome(JsonNode spec, @Nullable NodeName asked, Supplier<NodeName> leastLoaded,
			RequestContext context) {
		String project = ComposeProject.of(spec, context.caller());
		if (project.isEmpty()) {
			return null;
		}
		NodeName home = home(project, asked);
		if (home != null) {
			return home;
		}
		boolean isByLoad = this.properties.newProjects() == PlacementProperties.NewProjects.LEAST_LOADED
				|| DockerObject.of(spec).label(Labels.PLACEMENT).equals(LOAD);
		return this.claims.claim(PlaceClaims.Kind.PROJECT, project,
				(asked == null || isByLoad) ? leastLoaded.get() : asked, context);
	}

	boolean spreads(JsonNode spec, Caller caller) {
		String project = ComposeProject.of(spec, caller);
		if (project.isEmpty() || this.properties.newProjects() != PlacementProperties.NewProjects.SPREAD) {
			return false;
		}
		return this.containers.homes(project).isEmpty() || this.resources.networks()
			.stream()
			.anyMatch((entry) -> entry.project().equals(project) && entry.network() != null
					&& entry.network().overlay() != null);
	}

	/**
	 * Finds the copy of a project that a client means.
	 * @param project the name of the project, or an empty string
	 * @param asked the node that the client is connected to, or {@code null}
	 * @return the copy, or {@code null} if the project has one copy only
	 */
	Locations.@Nullable ProjectCopy copy(String project, @Nullable NodeName asked) {
		Set<NodeName> homes = project.isEmpty() ? Set.of() : homes(project, asked);
		return (homes.size() < 2) ? null : new Locations.ProjectCopy(project,
				(asked != null && homes.contains(asked)) ? asked : null, this.containers::on);
	}

}
