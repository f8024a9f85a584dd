package com.deblox.dockermod.features.deploys.containers;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.TaskNeeds;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.PlaceClaims;

/**
 * Tells what a client's compose would find under the name of a project, and where it
 * runs. Compose sees the containers of all owners that the client may use. It asks no
 * daemon.
 */
public record ProjectPlaces(Cluster cluster, ProjectDirectory directory, PlaceClaims claims) {

	private Stream<ProjectEntry> seen(String name, Caller caller) {
		return this.directory.named(name).stream().filter((entry) -> caller.owns(entry.id().owner()));
	}

	private Stream<ContainerEntry> indexed(String name, Caller caller) {
		return seen(name, caller).flatMap((entry) -> entry.containers().stream());
	}

	/** Returns the names of the containers of a project, sorted. */
	public List<String> names(ProjectId project, Caller caller) {
		return entries(project, caller).map(ContainerEntry::name).sorted().toList();
	}

	public Stream<ContainerEntry> entries(ProjectId project, Caller caller) {
		return seen(project.name(), caller).filter((entry) -> entry.id().node().equals(project.node()))
			.flatMap((entry) -> entry.containers().stream());
	}

	/** Returns the project of a container that compose has created, on any host. */
	ProjectId projectOf(ContainerDetails container) {
		ProjectName name = new ProjectName(container.owner(), container.label(Labels.PROJECT));
		return this.directory.find(name)
			.stream()
			.filter((entry) -> entry.containers().stream().anyMatch((one) -> one.id().equals(container.id())))
			.map(ProjectEntry::id)
			.findFirst()
			.orElseGet(() -> ProjectId.at(name, self()));
	}

	boolean isPartlyUnavailable(ProjectId project, RequestContext context) {
		return indexed(project.name(), context.caller()).map((entry) -> entry.node().value())
			.anyMatch(unavailableHosts()::contains);
	}

	/**
	 * Returns the homes of the projects with a name, sorted. A new one can have a claim.
	 */
	public List<String> homes(String name, Caller caller) {
		ProjectName own = new ProjectName(ProjectId.ownerOf(caller), name);
		Set<NodeName> homes = new TreeSet<>(this.directory.homesOfData(own));
		indexed(name, caller).map(this.directory::homeOf).forEach(homes::add);
		if (homes.isEmpty()) {
			homes.addAll(this.directory.homesOf(own));
		}
		NodeName claimed = homes.isEmpty() ? this.claims.find(PlaceClaims.Kind.PROJECT, own.key()) : null;
		return ((claimed != null) ? Stream.of(claimed) : homes.stream()).map(NodeName::value).toList();
	}

	/** Returns what the tasks of all other projects need. */
	public List<TaskNeeds> needsOfOthers(ProjectId project) {
		return this.directory.needs((other) -> !other.projectName().equals(project.projectName()));
	}

	boolean isListed(NodeName name) {
		return this.cluster.nodes().stream().anyMatch((node) -> node.name().equals(name));
	}

	/** Returns the node that creates a task, which needs no home. */
	public NodeName runnerOfTask(ProjectId project, Caller caller) {
		return this.directory.isHomeGone(project) ? self() : runnerOf(project, caller);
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
						+ ", and compose would change its containers: choose another name, or name that project with --owner "
						+ owner);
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
		boolean avoidsHome = home.disk() != null && home.disk().isExhausted()
				&& entries(project, caller).anyMatch((entry) -> !entry.node().equals(home.name()));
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
		return Stream
			.concat(Stream.of(project.owner()),
					entries(project, caller).map((entry) -> ProjectName.ownerOfLabel(entry.owner())))
			.distinct();
	}

	public boolean isUp(NodeName host) {
		return this.cluster.nodes()
			.stream()
			.anyMatch((node) -> node.name().equals(host) && node.state() == NodeState.UP);
	}

	List<NodeName> nodesOf(ProjectId project, RequestContext context) {
		return Stream
			.concat(Stream.of(this.cluster.self()), entries(project, context.caller()).map(ContainerEntry::node))
			.distinct()
			.toList();
	}

}
