package com.deblox.dockermod.features.deploys.containers;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.OwnContainer;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.PlaceClaims;

/**
 * Tells from the index where the compose projects of a client are, and asks no daemon.
 */
public record ProjectPlaces(Cluster cluster, ContainerIndex index, ResourceIndex resources, ProjectHomes heirs,
		PlaceClaims claims) {

	private Stream<ContainerEntry> indexed(String name, Caller caller) {
		return this.index.all()
			.stream()
			.filter((entry) -> name.equals(entry.labels().get(Labels.PROJECT)) && caller.owns(entry.owner()));
	}

	/** Returns the names of the containers of a project, sorted. */
	public List<String> names(ProjectId project, Caller caller) {
		return entries(project, caller).map(ContainerEntry::name).sorted().toList();
	}

	public Stream<ContainerEntry> entries(ProjectId project, Caller caller) {
		return indexed(project.name(), caller).filter((entry) -> homeOf(entry).equals(project.node()));
	}

	/**
	 * Returns the home of the containers that a project has on a host, or else that host.
	 */
	public String homeOfPart(String name, NodeName host) {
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
	public Set<String> otherHomes(ProjectId project) {
		String name = project.projectName().key();
		return Stream
			.concat(this.index.homes(name).stream(), this.resources.nodesOfVolumes(name).stream().filter(this::isKnown))
			.map(NodeName::value)
			.filter((node) -> !node.equals(project.node()))
			.collect(Collectors.toSet());
	}

	/** Whether an owner has containers, volumes or networks of a project. */
	public boolean exists(String name, String owner) {
		String project = ProjectName.of(owner, name).key();
		return !this.index.homes(project).isEmpty() || !this.resources.nodesOfVolumes(project).isEmpty()
				|| !this.resources.nodesOfNetworks(project).isEmpty();
	}

	boolean isPartlyUnavailable(ProjectId project, RequestContext context) {
		return indexed(project.name(), context.caller()).map((entry) -> entry.node().value())
			.anyMatch(unavailableHosts()::contains);
	}

	/** Returns the homes of the projects with a name, sorted. */
	public List<String> homes(String name, Caller caller) {
		String project = ProjectName.of(caller.ownerOfNew(null), name).key();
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
	 * Returns the home of a container, or its successor if the label names a node that
	 * was renamed or is gone for good.
	 */
	private String homeOf(ContainerEntry entry) {
		return (isKnown(entry.home()) ? entry.home() : this.heirs.successorOf(entry)).value();
	}

	boolean isKnown(NodeName name) {
		return this.cluster.nodes().stream().anyMatch((node) -> node.name().equals(name));
	}

	/**
	 * Refuses a run that would change containers which the client does not mean. Compose
	 * finds containers by the name of the project alone.
	 * @param owners the owners that the files of the project name
	 */
	public void checkAlone(ProjectId project, Caller caller, Set<String> owners) {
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

	public NodeName self() {
		return this.cluster.self();
	}

	/**
	 * Returns the node that deploys a project. If the disk of its home is full, a project
	 * that spans hosts does without it.
	 */
	public NodeName runnerOf(ProjectId project, Caller caller) {
		Node home = this.cluster.node(project.node());
		boolean avoidsHome = home.disk() != null && home.disk().isExhausted() && indexed(project.name(), caller)
			.anyMatch((entry) -> homeOf(entry).equals(project.node()) && !entry.node().equals(home.name()));
		return avoidsHome ? findSubstitute().filter(Node::hasRoom).map(Node::name).orElseGet(() -> readerOf(project))
				: readerOf(project);
	}

	/** Returns the node that reads the files of a project: its home, if that is up. */
	NodeName readerOf(ProjectId project) {
		Node home = this.cluster.node(project.node());
		return (home.state() == NodeState.UP) ? home.name() : findSubstitute().orElse(home).name();
	}

	private Optional<Node> findSubstitute() {
		return this.cluster.nodes()
			.stream()
			.filter((node) -> node.state() == NodeState.UP)
			.max(Comparator.comparing(Node::hasRoom).thenComparing((node) -> node.name().equals(self())));
	}

	public List<String> unavailableHosts() {
		return this.cluster.nodes()
			.stream()
			.filter((node) -> node.state() != NodeState.UP)
			.map((node) -> node.name().value())
			.toList();
	}

	/**
	 * Returns the owner of a project, and those to whom its labels have given containers.
	 */
	public Stream<String> owners(ProjectId project, Caller caller) {
		return Stream.concat(Stream.of(project.owner()),
				indexed(project.name(), caller).filter((entry) -> homeOf(entry).equals(project.node()))
					.map((entry) -> ProjectName.ownerOfLabel(entry.owner())))
			.distinct();
	}

	public boolean isUp(NodeName host) {
		return this.cluster.nodes()
			.stream()
			.anyMatch((node) -> node.name().equals(host) && node.state() == NodeState.UP);
	}

	/** Returns the name and the home of each project that a client has containers of. */
	public Stream<List<String>> projects(Caller caller) {
		return this.index.all()
			.stream()
			.filter((entry) -> !entry.project().isEmpty()
					&& (caller.isAdmin() ? entry.owner() == null : caller.owns(entry.owner())))
			.map((entry) -> List.of(entry.labels().getOrDefault(Labels.PROJECT, ""), homeOf(entry)))
			.distinct();
	}

	List<NodeName> nodesOf(ProjectId project, RequestContext context) {
		return Stream.concat(Stream.of(this.cluster.self()),
				indexed(project.name(), context.caller()).filter((entry) -> homeOf(entry).equals(project.node()))
					.map(ContainerEntry::node))
			.distinct()
			.toList();
	}

}
