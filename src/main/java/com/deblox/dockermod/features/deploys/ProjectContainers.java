package com.deblox.dockermod.features.deploys;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.client.OwnContainer;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the containers of a compose project that a client may change.
 */
final class ProjectContainers {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	/**
	 * The field that this class adds to a listed container to name its node. The id is
	 * not enough, because a cloned host has the ids of its original.
	 */
	private static final String NODE = "dockermod.node";

	private final Cluster cluster;

	private final ContainerIndex index;

	private final ResourceIndex resources;

	private final PlaceClaims claims;

	ProjectContainers(Cluster cluster, ContainerIndex index, ResourceIndex resources, PlaceClaims claims) {
		this.cluster = cluster;
		this.index = index;
		this.resources = resources;
		this.claims = claims;
	}

	private Stream<ContainerEntry> indexed(String name, Caller caller) {
		return this.index.all()
			.stream()
			.filter((entry) -> name.equals(entry.labels().get(Labels.PROJECT)) && caller.owns(entry.owner()));
	}

	/** Returns the names of the containers of a project, sorted. */
	List<String> names(ProjectId project, Caller caller) {
		return indexed(project.name(), caller).filter((entry) -> homeOf(entry).equals(project.node()))
			.map(ContainerEntry::name)
			.sorted()
			.toList();
	}

	/** Returns the hosts that have containers of the projects with a name, sorted. */
	List<String> hosts(String name, Caller caller) {
		return indexed(name, caller).map((entry) -> entry.node().value()).distinct().sorted().toList();
	}

	/**
	 * Returns the home of the containers that a project has on a host, or else that host.
	 */
	String homeOfPart(String name, NodeName host) {
		return indexed(name, RequestContext.ofNode().caller()).filter((entry) -> entry.node().equals(host))
			.map(this::homeOf)
			.findFirst()
			.orElse(host.value());
	}

	/** Returns the project of a container that compose has created. */
	ProjectId projectOf(ContainerDetails container) {
		return new ProjectId(container.label(Labels.PROJECT), container.owner(),
				this.index.byId(container.id())
					.stream()
					.map(this::homeOf)
					.findFirst()
					.orElse(this.cluster.self().value()));
	}

	/** Returns the other homes at which a project's name has containers or volumes. */
	Set<String> otherHomes(ProjectId project) {
		String name = ContainerEntry.project(project.name(), project.owner().isEmpty() ? null : project.owner());
		return Stream
			.concat(this.index.homes(name).stream(), this.resources.nodesOfVolumes(name).stream().filter(this::isKnown))
			.map(NodeName::value)
			.filter((node) -> !node.equals(project.node()))
			.collect(Collectors.toSet());
	}

	/** Whether an owner has containers, volumes or networks of a project. */
	boolean exists(String name, String owner) {
		String project = ContainerEntry.project(name, owner);
		return !this.index.homes(project).isEmpty() || !this.resources.nodesOfVolumes(project).isEmpty()
				|| !this.resources.nodesOfNetworks(project).isEmpty();
	}

	/**
	 * Whether a project has containers, or may have some on a host that is unavailable.
	 */
	boolean hasContainers(ProjectId project, RequestContext context) {
		return isPartlyUnavailable(project, context) || !list(project, context).isEmpty();
	}

	private boolean isPartlyUnavailable(ProjectId project, RequestContext context) {
		return indexed(project.name(), context.caller()).map((entry) -> entry.node().value())
			.anyMatch(unavailableHosts()::contains);
	}

	/** Returns the homes of the projects with a name, sorted. */
	List<String> homes(String name, Caller caller) {
		String project = ContainerEntry.project(name, caller.ownerOfNew(null));
		Set<String> homes = indexed(name, caller).map(this::homeOf).collect(Collectors.toCollection(TreeSet::new));
		this.resources.nodesOfVolumes(project)
			.stream()
			.filter(this::isKnown)
			.forEach((node) -> homes.add(node.value()));
		if (homes.isEmpty()) {
			this.resources.nodesOfNetworks(project).forEach((node) -> homes.add(node.value()));
		}
		NodeName claimed = homes.isEmpty() ? this.claims.find(PlaceClaims.Kind.PROJECT, project) : null;
		return (claimed != null) ? List.of(claimed.value()) : List.copyOf(homes);
	}

	/**
	 * Whether a project has only one home, and came there by a failover or because the
	 * cluster no longer knows its former home.
	 */
	boolean hasFailedOver(ProjectId project, StoredProject former, RequestContext context) {
		return homes(project.name(), context.caller()).equals(List.of(project.node())) && list(project, context)
			.values()
			.stream()
			.flatMap(List::stream)
			.map(ContainerSummary::labels)
			.anyMatch(
					(labels) -> (labels.has(Labels.FAILOVER) && former.layout().equals(ProjectLayout.ofLabels(labels)))
							|| (labels.path(Labels.HOME).asString("").equals(former.project().node())
									&& !isKnown(new NodeName(former.project().node()))));
	}

	/**
	 * Returns the home of a container, or its own node if the label names a node that was
	 * renamed or is gone for good.
	 */
	private String homeOf(ContainerEntry entry) {
		return (isKnown(entry.home()) ? entry.home() : entry.node()).value();
	}

	private boolean isKnown(NodeName name) {
		return this.cluster.nodes().stream().anyMatch((node) -> node.name().equals(name));
	}

	/**
	 * Refuses a run that would change containers which the client does not mean. Compose
	 * finds containers by the name of the project alone.
	 * @param owners the owners that the files of the project name
	 */
	void checkAlone(ProjectId project, Caller caller, Set<String> owners) {
		OwnContainer own = OwnContainer.read();
		if (indexed(project.name(), caller).anyMatch((entry) -> own.is(entry.id()))) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The node " + project.node() + " itself runs in the project " + project.name()
							+ ", so compose would stop in the middle: run docker compose on the host");
		}
		List<String> homes = homes(project.name(), caller);
		indexed(project.name(), caller).map(ContainerEntry::owner)
			.filter((owner) -> owner != null && !owner.equals(project.owner())
					&& (homes.size() > 1 || (caller.isAdmin() && !owners.contains(owner))))
			.findFirst()
			.ifPresent((owner) -> {
				throw new EngineException(ErrorCode.CONFLICT, null, owner + " has a project " + project.name()
						+ ", and compose would change its containers: choose another name, or change them in the list of containers");
			});

		if (!homes.isEmpty() && !homes.contains(project.node())) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project " + project.name() + " has containers, volumes or networks on "
							+ String.join(", ", homes) + ": choose that host, or another name");
		}
	}

	/** Asks the daemons, and returns the containers by service, the newest first. */
	Map<String, List<ContainerSummary>> list(ProjectId project, RequestContext context) {
		return list(nodesOf(project, context), project, context, (host) -> {
		});
	}

	/**
	 * Lists the containers on some more hosts, which the index may not show yet.
	 * @param skipped gets the hosts that are unavailable
	 */
	List<ContainerSummary> listAlsoOn(Stream<NodeName> hosts, ProjectId project, RequestContext context,
			Consumer<NodeName> skipped) {
		return list(Stream.concat(nodesOf(project, context).stream(), hosts.filter(this::isKnown)).distinct().toList(),
				project, context, skipped)
			.values()
			.stream()
			.flatMap(List::stream)
			.toList();
	}

	NodeName self() {
		return this.cluster.self();
	}

	/**
	 * Returns the node that deploys a project: its home, or else this one or any other
	 * that can.
	 */
	NodeName runnerOf(ProjectId project) {
		Node home = this.cluster.node(project.node());
		return (home.state() == NodeState.UP) ? home.name()
				: this.cluster.nodes()
					.stream()
					.filter((node) -> node.state() == NodeState.UP && !node.lacks(Capability.HOLDS))
					.map(Node::name)
					.max(Comparator.comparing(self()::equals))
					.orElse(home.name());
	}

	List<String> unavailableHosts() {
		return this.cluster.nodes()
			.stream()
			.filter((node) -> node.state() != NodeState.UP)
			.map((node) -> node.name().value())
			.toList();
	}

	/**
	 * Returns the owner of a project, and those to whom its labels have given containers.
	 */
	Stream<String> owners(ProjectId project, Caller caller) {
		return Stream.concat(Stream.of(project.owner()),
				indexed(project.name(), caller).filter((entry) -> homeOf(entry).equals(project.node()))
					.map((entry) -> Objects.toString(entry.owner(), "")))
			.distinct();
	}

	boolean isUp(NodeName host) {
		return this.cluster.nodes()
			.stream()
			.anyMatch((node) -> node.name().equals(host) && node.state() == NodeState.UP);
	}

	/**
	 * Returns a client for the containers of all hosts, which gets a 404 for a missing
	 * one.
	 */
	EngineClient client(RequestContext context) {
		return new EngineClient((request) -> {
			try {
				return this.cluster.execute(request);
			}
			catch (EngineException ex) {
				if (ex.errorCode() != ErrorCode.NOT_FOUND) {
					throw ex;
				}
				return EngineResponse.error(this.cluster.self(), ex.errorCode().status(),
						String.valueOf(ex.getMessage()));
			}
		}, context);
	}

	/** Returns the name and the home of each project that a client has containers of. */
	Stream<List<String>> projects(Caller caller) {
		return this.index.all()
			.stream()
			.filter((entry) -> !entry.project().isEmpty()
					&& (caller.isAdmin() ? entry.owner() == null : caller.owns(entry.owner())))
			.map((entry) -> List.of(entry.labels().getOrDefault(Labels.PROJECT, ""), homeOf(entry)))
			.distinct();
	}

	private Map<String, List<ContainerSummary>> list(List<NodeName> nodes, ProjectId project, RequestContext context,
			Consumer<NodeName> skipped) {
		EngineRequest list = DockerFilters.of(get(DockerPath.of("containers", "json").with("all", true), context))
			.add("label", Labels.PROJECT + "=" + project.name())
			.add("label", Labels.ONE_OFF + "=False")
			.write();
		List<NodeResponse> responses = this.cluster.executeOn(nodes, list);
		responses.stream()
			.filter(this::isUnavailable)
			.forEach((response) -> skipped.accept(Objects.requireNonNull(response.node())));
		return responses.stream()
			.filter((response) -> !isUnavailable(response))
			.flatMap((response) -> json(response).valueStream()
				.map((row) -> new ContainerSummary(((ObjectNode) row).put(NODE, String.valueOf(response.node())))))
			.collect(Collectors.groupingBy((row) -> row.label(Labels.SERVICE), TreeMap::new, Collectors.toList()));
	}

	/**
	 * Lists the running containers in a network of a project.
	 * @param spans whether the network can be on any host
	 */
	Stream<ContainerSummary> listIn(String network, boolean spans, ProjectId project, RequestContext context) {
		return this.cluster
			.executeOn(spans ? this.cluster.nodes().stream().map(Node::name).filter(this::isUp).toList()
					: nodesOf(project, context), get(DockerPath.of("containers", "json"), context))
			.stream()
			.filter((response) -> !isUnavailable(response))
			.flatMap((response) -> json(response).valueStream())
			.map(ContainerSummary::new)
			.filter((row) -> row.networks().anyMatch(network::equals));
	}

	/** Asks the daemons for the volumes that compose has created for a project. */
	List<VolumeDetails> volumes(ProjectId project, RequestContext context) {
		EngineRequest list = DockerFilters.of(get(DockerPath.of("volumes"), context))
			.add("label", Labels.PROJECT + "=" + project.name())
			.write();
		return this.cluster.executeOn(nodesOf(project, context), list)
			.stream()
			.filter((response) -> !isUnavailable(response))
			.flatMap((response) -> VolumeDetails.allOf(json(response)).stream())
			.toList();
	}

	private List<NodeName> nodesOf(ProjectId project, RequestContext context) {
		return Stream.concat(Stream.of(this.cluster.self()),
				indexed(project.name(), context.caller()).filter((entry) -> homeOf(entry).equals(project.node()))
					.map(ContainerEntry::node))
			.distinct()
			.toList();
	}

	/**
	 * Whether another host is unavailable. The lists skip it, because compose does not
	 * see its containers either.
	 */
	private boolean isUnavailable(NodeResponse response) {
		return !this.cluster.self().equals(response.node()) && response instanceof NodeResponse.Failed failed
				&& failed.failure().errorCode().isHostUnavailable();
	}

	private static JsonNode json(NodeResponse response) {
		JsonNode json = response.json();
		if (json == null) {
			throw new EngineException(ErrorCode.NOT_ALL_ASKED, response.node(), response.errorMessage());
		}
		return json;
	}

	/** Prepares the wait for the containers that a run is about to start. */
	ServiceHealth health(ProjectId project, Map<String, List<ContainerSummary>> before, RequestContext context) {
		return new ServiceHealth(project, this.cluster, context, before, ServiceHealth.LIMIT, ServiceHealth.RESTARTS);
	}

	/** Inspects a listed container, and its image. */
	Inspected inspect(ContainerSummary row, RequestContext context) {
		NodeName node = nodeOf(row);
		return new Inspected(new ContainerDetails(inspectOn(node, row, context)),
				new ImageDetails(find(node, DockerPath.of("images", row.imageId(), "json"), context)));
	}

	/**
	 * Asks the daemons, and returns a predicate for the files that containers still
	 * mount.
	 */
	Predicate<MountedFile> mounts(ProjectId project, RequestContext context) {
		List<JsonNode> inspected = list(project, context).values()
			.stream()
			.flatMap(List::stream)
			.map((row) -> inspectOn(nodeOf(row), row, context))
			.toList();
		Set<String> paths = inspected.stream()
			.flatMap((container) -> new ContainerDetails(container).settings().mounts().stream())
			.map(MountRequest::subpath)
			.collect(Collectors.toSet());
		// keep all files if a host does not answer, because its containers may mount any
		// of them, and need it after a failover
		boolean isKnown = inspected.stream().noneMatch(JsonNode::isMissingNode)
				&& !isPartlyUnavailable(project, context);
		return (file) -> !isKnown || paths.contains(file.subpath());
	}

	static NodeName nodeOf(ContainerSummary row) {
		return new NodeName(row.json().required(NODE).asString());
	}

	private JsonNode inspectOn(NodeName node, ContainerSummary row, RequestContext context) {
		return find(node, DockerPath.of("containers", row.id(), "json"), context);
	}

	private JsonNode find(NodeName node, DockerPath path, RequestContext context) {
		JsonNode found = this.cluster.executeOn(List.of(node), get(path, context)).getFirst().json();
		return (found != null) ? found : MissingNode.getInstance();
	}

	private static EngineRequest get(DockerPath path, RequestContext context) {
		return EngineRequest.of("GET", path, context, Deadline.in(PATIENCE));
	}

	/** A container and its image. Either is missing if Docker does not show it. */
	record Inspected(ContainerDetails container, ImageDetails image) {
	}

}
