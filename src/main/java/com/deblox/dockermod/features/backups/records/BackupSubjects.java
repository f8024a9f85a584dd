package com.deblox.dockermod.features.backups.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.backups.databases.BackupLabels;
import com.deblox.dockermod.features.compose.IsolatedModel;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MoveOrder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds what the cluster has to back up.
 */
public record BackupSubjects(Cluster cluster, ContainerIndex containers, ResourceIndex resources,
		ProjectDirectory directory, DataHosts hosts) {

	private static final Duration TIME = Duration.ofMinutes(1);

	/** The labels of the volumes that the nodes keep for themselves, and of copies. */
	private static final List<String> OF_NODES = List.of(Labels.HELPER, Labels.MOVED, Labels.REPLACED, Labels.BUILDER,
			Labels.COPY);

	Node self() {
		return this.cluster.node(this.cluster.self().value());
	}

	List<Node> registeredNodes() {
		return this.cluster.nodes().stream().filter(Node::registered).toList();
	}

	/**
	 * Returns the active projects, from memory. The copies of a restore are not among
	 * them, and neither is one in which a node runs.
	 */
	List<Found> projects() {
		return subjectsOf(this.directory.all());
	}

	private List<Found> subjectsOf(List<ProjectEntry> entries) {
		return entries.stream()
			.filter(ProjectEntry::isActive)
			.collect(
					Collectors.groupingBy((entry) -> entry.id().projectName(), LinkedHashMap::new, Collectors.toList()))
			.values()
			.stream()
			.flatMap(this::copiesOf)
			.toList();
	}

	/**
	 * Returns the subjects of one owner and name. If hosts have started it separately,
	 * there is one for each host.
	 */
	private Stream<Found> copiesOf(List<ProjectEntry> homes) {
		ProjectId first = homes.getFirst().id();
		List<ContainerEntry> all = homes.stream().flatMap((home) -> home.containers().stream()).toList();
		if (all.stream().anyMatch(BackupSubjects::runsNode) || (!all.isEmpty() && isCopy(first.name(), all))) {
			return Stream.empty();
		}
		Function<String, BackupSubject> subject = (from) -> new BackupSubject(MoveOrder.PROJECT, first.name(),
				first.owner(), from);
		if (homes.size() == 1) {
			return Stream.of(new Found(subject.apply(""), first.home(), all));
		}
		Map<NodeName, List<ContainerEntry>> parts = all.stream()
			.collect(Collectors.groupingBy(ContainerEntry::node, TreeMap::new, Collectors.toList()));
		homes.stream()
			.filter((home) -> home.containers().isEmpty())
			.forEach((home) -> parts.putIfAbsent(home.id().home(), List.of()));
		return parts.entrySet()
			.stream()
			.map((part) -> new Found(subject.apply(part.getKey().value()),
					part.getValue().stream().findFirst().map(this.directory::homeOf).orElse(part.getKey()),
					part.getValue()));
	}

	private static boolean runsNode(@Nullable ContainerEntry container) {
		return container != null && container.labels().containsKey(Labels.RUNS_NODE);
	}

	/** The label alone could come from an image, and the volume from an earlier copy. */
	private boolean isCopy(String project, List<ContainerEntry> containers) {
		String marker = project + "_" + IsolatedModel.FOLDERS;
		return containers.stream().allMatch((one) -> one.owner() == null && one.labels().containsKey(Labels.COPY))
				&& this.resources.nodes(ResourceEntry.Kind.VOLUME, marker)
					.stream()
					.flatMap((node) -> Stream.ofNullable(this.resources.volume(marker, node)))
					.anyMatch((volume) -> volume.owner() == null);
	}

	/**
	 * Finds what an order saves.
	 * @return {@code null} if that does not exist, is ambiguous, or is a part of a
	 * project
	 */
	@Nullable Found find(MoveOrder order) {
		List<Found> found = !List.of(MoveOrder.PROJECT, "name").contains(order.kind()) ? List.of()
				: subjectsOf(this.directory.named(order.name())).stream()
					.filter((one) -> order.owner() == null || order.owner().equals(one.subject().owner()))
					.toList();
		if (found.isEmpty() && !order.kind().equals(MoveOrder.PROJECT)) {
			found = others(order.kind().equals(MoveOrder.VOLUME) ? MoveOrder.VOLUME : MoveOrder.CONTAINER,
					order.name());
		}
		found = found.stream().filter((one) -> order.from() == null || one.isOnlyOn(order.from())).toList();
		return (found.size() == 1) ? found.getFirst() : null;
	}

	/** Also counts the volumes that only jobs mount. */
	boolean hasDataOn(Found project, NodeName host) {
		return new Found(project.subject(), host,
				project.containers().stream().filter((one) -> one.node().equals(host)).toList())
			.hasData()
				|| this.directory.get(ProjectId.at(project.subject().project(), project.home()))
					.volumes()
					.stream()
					.anyMatch((volume) -> volume.node().equals(host));
	}

	Stream<String> hostsWithData(BackupSubject project) {
		return find(project).stream()
			.flatMap((found) -> registeredNodes().stream().map(Node::name).filter((host) -> hasDataOn(found, host)))
			.map(NodeName::value);
	}

	/** Finds a subject again, unless it is gone. */
	Optional<Found> find(BackupSubject subject) {
		return (subject.kind().equals(MoveOrder.PROJECT) ? subjectsOf(this.directory.find(subject.project()))
				: others(subject.kind(), subject.name()))
			.stream()
			.filter((one) -> one.subject().equals(subject))
			.findFirst();
	}

	/**
	 * Returns the id of a daemon with containers of a project, or {@code null} for
	 * another subject or without any.
	 */
	@Nullable String daemonOf(BackupSubject subject) {
		List<NodeName> nodes = !subject.kind().equals(MoveOrder.PROJECT) ? List.of()
				: this.containers.byProject(subject.project().key()).stream().map(ContainerEntry::node).toList();
		return this.cluster.nodes()
			.stream()
			.filter((node) -> nodes.contains(node.name()))
			.flatMap((node) -> Stream.ofNullable(node.engine()))
			.map(DaemonInfo::id)
			.min(Comparator.naturalOrder())
			.orElse(null);
	}

	private List<Found> others(String kind, String name) {
		Collection<NodeName> nodes = kind.equals(MoveOrder.VOLUME)
				? this.resources.nodes(ResourceEntry.Kind.VOLUME, name)
				: this.containers.byName(name).stream().map(ContainerEntry::node).toList();
		return nodes.stream()
			.map((node) -> new Found(new BackupSubject(kind, name, "", (nodes.size() > 1) ? node.value() : ""), node,
					List.of()))
			.toList();
	}

	/**
	 * Lists the projects, and asks the daemons for the containers and volumes outside
	 * them.
	 * @param errors gets the hosts of which the list can lack something
	 */
	public List<BackupSubject> list(RequestContext context, Consumer<String> errors) {
		List<BackupSubject> all = new ArrayList<>(projects().stream().map(Found::subject).toList());
		Map<NodeName, JsonNode> volumes = ask(DockerPath.of("volumes"), context);
		Map<NodeName, JsonNode> rows = ask(DockerPath.of("containers", "json").with("all", 1), context);
		Set<String> shared = new HashSet<>();
		List<ProjectEntry> active = this.directory.all().stream().filter(ProjectEntry::isActive).toList();
		for (Node node : registeredNodes()) {
			JsonNode listed = volumes.get(node.name());
			JsonNode mounting = rows.get(node.name());
			if (listed == null || mounting == null || !node.isTracked()) {
				errors.accept(node.name() + " does not list its containers and volumes, so some can be missing: "
						+ "'dockermod doctor' says how to bring it back");
				continue;
			}
			Set<String> taken = new HashSet<>();
			for (ContainerSummary row : ContainerSummary.allOf(mounting)) {
				if (!row.label(Labels.PROJECT).isEmpty() || HelperContainer.isOfNode(row)
						|| runsNode(this.containers.on(node.name(), row.id()))) {
					row.volumes().forEach(taken::add);
				}
				else if (hasDataOutsideVolumes(row)) {
					all.add(new BackupSubject(MoveOrder.CONTAINER, row.name(), "", node.name().value()));
				}
			}
			taken.addAll(leftVolumes(node.name(), ContainerSummary.allOf(mounting)));
			VolumeDetails.allOf(listed)
				.stream()
				.filter((volume) -> !taken.contains(volume.name()) && isOutside(volume, node.name(), active)
						&& (!HostVolumes.isShared(volume)
								|| shared.add(volume.name() + " " + VolumeStorage.of(volume.json()))))
				.map(VolumeDetails::name)
				.sorted()
				.forEach((name) -> all.add(new BackupSubject(MoveOrder.VOLUME, name, "", node.name().value())));
		}
		return all;
	}

	/** Returns the volumes that the labels of all their containers leave out. */
	private Set<String> leftVolumes(NodeName node, List<ContainerSummary> rows) {
		Map<String, Boolean> isLeft = new HashMap<>();
		for (ContainerSummary row : rows) {
			List<String> paths = row.hasLabel(Labels.BACKUP_LEAVE) ? leftPaths(node, row) : List.of();
			row.mounts()
				.filter(MountPoint::isVolume)
				.forEach((mount) -> isLeft.merge(mount.name(), paths.contains(mount.destination()),
						Boolean::logicalAnd));
		}
		isLeft.values().removeIf((left) -> !left);
		return isLeft.keySet();
	}

	private List<String> leftPaths(NodeName node, ContainerSummary row) {
		DataHost host = this.hosts.open(node, RequestContext.ofNode());
		ContainerDetails container = host.client().find(row.id());
		return (container != null) ? UnixPaths.split(BackupLabels.read(Labels.BACKUP_LEAVE, container, host))
				: List.of();
	}

	private static boolean hasDataOutsideVolumes(ContainerSummary row) {
		return row.hasLabel(Labels.DUMP) || MovedFolder.bindsOf(row)
			.filter(MountPoint::isWritable)
			.map(MovedFolder::pathOf)
			.anyMatch((path) -> !HostPaths.isOfHost(path) && !HostPaths.isOfSystem(path));
	}

	private static boolean isOutside(VolumeDetails volume, NodeName host, List<ProjectEntry> active) {
		ProjectName project = new ProjectName(volume.owner(), volume.label(Labels.PROJECT));
		// without containers, the backup of a project asks only its home
		return OF_NODES.stream().noneMatch(volume::hasLabel) && !HostVolumes.hasProjectFiles(volume)
				&& !volume.option("type").equals("tmpfs")
				&& active.stream()
					.noneMatch((one) -> one.id().projectName().equals(project)
							&& (!one.containers().isEmpty() || one.id().home().equals(host)));
	}

	private Map<NodeName, JsonNode> ask(DockerPath path, RequestContext context) {
		Map<NodeName, JsonNode> answers = new HashMap<>();
		this.cluster.executeOnAll(EngineRequest.of("GET", path, context, Deadline.in(TIME)))
			.forEach((response) -> Optional.ofNullable(response.json())
				.ifPresent((json) -> answers.put(Objects.requireNonNull(response.node()), json)));
		return answers;
	}

	/**
	 * A subject that exists.
	 *
	 * @param containers those of a project
	 */
	record Found(BackupSubject subject, NodeName home, List<ContainerEntry> containers) {

		boolean isOnlyOn(String node) {
			return this.containers.isEmpty() ? this.home.value().equals(node)
					: this.containers.stream().allMatch((one) -> one.node().value().equals(node));
		}

		/** Whether a container mounts a volume or a path that a backup would save. */
		boolean hasData() {
			return this.containers.stream()
				.anyMatch((one) -> Objects.requireNonNullElse(ReplicaTrait.of(one), Set.<ReplicaTrait>of())
					.contains(ReplicaTrait.ANONYMOUS_VOLUME)
						|| Objects.requireNonNullElse(one.files(), List.<String>of())
							.stream()
							.anyMatch((source) -> !FileVolume.isName(source) && !HostPaths.isOfHost(source)));
		}

	}

}
