package com.deblox.dockermod.core.projects;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * Knows which projects exist, which one a client means, where its home is, and what its
 * deployed version needs. It joins the index with the records of the deploys, and stores
 * nothing. The index can lag, so ask the daemons before you remove or copy something.
 */
public final class ProjectDirectory {

	private final ProjectHomes homes;

	private final Nodes nodes;

	private final StoredProjects stored;

	public ProjectDirectory(ProjectHomes homes, StoredProjects stored) {
		this.homes = homes;
		this.nodes = homes.nodes();
		this.stored = stored;
	}

	/** Returns an entry for each home of each project, sorted. */
	public List<ProjectEntry> all() {
		return select(this.homes.containers().all(), (project) -> true);
	}

	/** Returns the projects of all owners that have a name. */
	public List<ProjectEntry> named(String name) {
		return select(this.homes.containers().all(), (project) -> project.name().equals(name));
	}

	/** Returns an entry for each home of a project, and none if it does not exist. */
	public List<ProjectEntry> find(ProjectName project) {
		return select(this.homes.containers().byProject(project.key()), project::equals);
	}

	/** Returns the containers of a project at all homes, faster than {@link #find}. */
	public List<ContainerEntry> containersOf(ProjectName project) {
		return this.homes.containers().byProject(project.key());
	}

	/** Returns the homes with stored files or a history, the newest files first. */
	public List<ProjectId> withRecords(ProjectName project) {
		return find(project).stream()
			.filter(ProjectEntry::hasRecords)
			.sorted(ProjectEntry.NEWEST_FIRST)
			.map(ProjectEntry::id)
			.toList();
	}

	/** Returns a project at a home. The entry is empty if it has nothing there. */
	public ProjectEntry get(ProjectId project) {
		return find(project.projectName()).stream()
			.filter((entry) -> entry.id().equals(project))
			.findFirst()
			.orElseGet(() -> new ProjectEntry(project, List.of(), List.of(), false, false, null));
	}

	private List<ProjectEntry> select(Collection<ContainerEntry> indexed, Predicate<ProjectName> isWanted) {
		Predicate<ProjectName> counts = (project) -> !project.name().isEmpty() && isWanted.test(project);
		Map<ProjectId, List<ContainerEntry>> containers = indexed.stream()
			.filter((entry) -> counts.test(entry.projectName()))
			.collect(Collectors.groupingBy((entry) -> ProjectId.at(entry.projectName(), homeOf(entry))));
		Map<ProjectId, List<ResourceEntry>> volumes = this.homes.resources()
			.volumes()
			.stream()
			.filter((entry) -> counts.test(entry.projectName()))
			.collect(Collectors.groupingBy((entry) -> ProjectId.at(entry.projectName(), this.homes.present(entry))));
		Map<ProjectId, StoredProjects.Records> records = this.stored.select(counts)
			.collect(Collectors.toMap(StoredProjects.Records::project, Function.identity()));
		Stream<ProjectId> withNetworks = this.homes.resources()
			.networks()
			.stream()
			.map(ResourceEntry::projectName)
			.filter(counts)
			.flatMap((project) -> homesOf(project).stream().map((home) -> ProjectId.at(project, home)));
		return Stream
			.concat(Stream.of(containers.keySet(), volumes.keySet(), records.keySet()).flatMap(Set::stream),
					withNetworks)
			.distinct()
			.sorted(Comparator.comparing((ProjectId id) -> id.projectName().key()).thenComparing(ProjectId::node))
			.map((id) -> {
				Set<NodeName> present = homesOf(id.projectName());
				return new ProjectEntry(id, containers.getOrDefault(id, List.of()), volumes.getOrDefault(id, List.of()),
						!this.homes.resources().nodesOfNetworks(id.projectName().key()).isEmpty(),
						!present.isEmpty() && !present.contains(id.home()), records.get(id));
			})
			.toList();
	}

	/**
	 * Returns the owner for whom a client deploys a project. All members of a group mean
	 * the same project, whatever their default groups are.
	 */
	public String ownerFor(String name, Caller caller) {
		if (caller.role() != Caller.Role.USER) {
			return ProjectId.ownerOf(caller);
		}
		Predicate<ProjectName> hasFiles = (project) -> this.stored.select(project::equals)
			.anyMatch((records) -> records.files() != null);
		Predicate<ProjectName> hasObjects = (project) -> !homesOf(project).isEmpty();
		// prefer the owner of the files, because a label in a user's files can give the
		// containers to a group
		return Stream.of(hasFiles.and(hasObjects), hasFiles, hasObjects)
			.flatMap((has) -> Stream.concat(Stream.of(caller.defaultOwner()), caller.owners().stream())
				.filter((owner) -> has.test(new ProjectName(owner, name))))
			.findFirst()
			.orElse(caller.defaultOwner());
	}

	/** Returns the owners of the projects with a name that a client may use, sorted. */
	public List<String> ownersOf(String name, Caller caller, Predicate<ProjectEntry> counts) {
		return named(name).stream()
			.filter((entry) -> caller.owns(entry.id().owner()) && counts.test(entry))
			.map((entry) -> entry.id().owner())
			.distinct()
			.sorted()
			.toList();
	}

	/**
	 * Finds the one project that a client can mean, among those of all owners.
	 * @param owner the owner that the client has named, or {@code null}
	 * @throws EngineException if there is none, or there are several
	 */
	public ProjectName choose(String name, @Nullable String owner, Caller caller, Predicate<ProjectEntry> counts) {
		List<String> owners = ownersOf(name, caller,
				counts.and((entry) -> owner == null || owner.equals(entry.id().owner())));
		if (owners.isEmpty()) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"No such project: " + BadRequests.shown(name)
							+ ((owner != null) ? " of " + ProjectName.describeOwner(BadRequests.shown(owner)) : "")
							+ ". 'dockermod projects' lists the names");
		}
		if (owners.size() > 1) {
			throw new EngineException(ErrorCode.CONFLICT, null, "Several owners have a project "
					+ BadRequests.shown(name) + ": " + ProjectName.askForOwner(owners));
		}
		return new ProjectName(owners.getFirst(), name);
	}

	/**
	 * Returns the homes of a project's containers, volumes and networks, sorted. There
	 * are several if hosts have started it separately.
	 */
	public Set<NodeName> homesOf(ProjectName project) {
		return this.homes.ofProject(project.key());
	}

	/** As {@link #homesOf}, without the networks. */
	public Set<NodeName> homesOfData(ProjectName project) {
		return this.homes.ofData(project.key());
	}

	/** Whether a node can be a home, also if it has been lost for long. */
	public boolean isKnown(NodeName node) {
		return this.nodes.find(node) != null;
	}

	/** Whether somebody has unregistered the home of a project for good. */
	public boolean isHomeGone(ProjectId project) {
		return NodeName.isValid(project.node()) && this.nodes.isGone(project.home());
	}

	public NodeName homeOf(ContainerEntry container) {
		return this.homes.present(container);
	}

	public NodeName homeOf(NodeName host, ContainerView container) {
		return this.homes.present(host, container);
	}

	public NodeName homeOf(NodeName host, VolumeDetails volume) {
		return this.homes.present(host, volume);
	}

	/** Returns the project whose containers a host has, or else the one at that host. */
	public ProjectId partOn(NodeName host, ProjectName project) {
		return ProjectId.at(project,
				this.homes.containers()
					.byProject(project.key())
					.stream()
					.filter((entry) -> entry.node().equals(host))
					.map(this::homeOf)
					.findFirst()
					.orElse(host));
	}

	/**
	 * Returns what the tasks of some deployed projects need. The first question after a
	 * deploy blocks, because compose has to read its files.
	 */
	public List<TaskNeeds> needs(Predicate<ProjectId> isWanted) {
		return this.stored.select((project) -> true)
			.filter((records) -> isWanted.test(records.project())
					&& Stream.ofNullable(records.version()).anyMatch((version) -> !version.tasks().isEmpty()))
			.map(StoredProjects.Records::project)
			.filter((project) -> get(project).isDeployed())
			.flatMap((project) -> this.stored.needsOf(project).stream())
			.toList();
	}

	/**
	 * Returns a test for the volumes that a deploy or a rollback would mount again, also
	 * after a removal. It can block like {@link #needs}.
	 */
	Predicate<VolumeDetails> deployedVolumes() {
		List<ProjectId> projects = withHistory().toList();
		return (volume) -> projects.stream().anyMatch((project) -> this.stored.mounts(project, volume));
	}

	/** Returns a test for the replicas of the projects that have a successful deploy. */
	Predicate<ContainerView> deployedReplicas() {
		List<ProjectId> projects = withHistory().toList();
		return (container) -> container.label(Labels.ONE_OFF).equals("False") && container.hasLabel(Labels.NUMBER)
				&& projects.stream()
					.filter((project) -> project.name().equals(container.label(Labels.PROJECT)))
					.anyMatch((project) -> project.owner().equals(container.label(Caller.OWNER))
							|| this.stored.namesOwner(project.projectName()));
	}

	private Stream<ProjectId> withHistory() {
		return this.stored.select((project) -> true)
			.filter((records) -> records.version() != null)
			.map(StoredProjects.Records::project);
	}

}
