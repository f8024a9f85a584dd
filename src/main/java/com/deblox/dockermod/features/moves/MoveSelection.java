package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.OwnContainer;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.Sharing;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * The objects of the source that move together: those that the client named, and the
 * standalone containers that share a volume, a namespace or one of the
 * {@link BridgeNetworks} with them. If a project spans hosts, a container also takes
 * along the project's containers that share one of these, or a folder, with it.
 *
 * @param order the order, with the kind that the subject has
 * @param others the containers that stay
 */
public record MoveSelection(MoveOrder order, List<ContainerDetails> containers, List<VolumeDetails> volumes,
		List<ContainerSummary> others) {

	/** The most containers of one move, because its journal must fit into one label. */
	private static final int MOST = 200;

	/** Selects the objects of a move. It can be empty. */
	static MoveSelection of(DataHost source, MoveOrder order) {
		return of(source, order, BridgeNetworks.of(source), false);
	}

	/**
	 * Selects the objects of a backup. Unlike a move, it leaves out other projects, and
	 * the containers that only share a network with the subject. It can be empty.
	 */
	public static MoveSelection ofBackup(DataHost source, MoveOrder order) {
		return of(source, order, new BridgeNetworks(Map.of()), true);
	}

	private static MoveSelection of(DataHost source, MoveOrder order, BridgeNetworks bridges, boolean isBackup) {
		List<ContainerSummary> others = new ArrayList<>(source.listContainers());
		others.removeIf(HelperContainer::isOfNode);
		Map<String, VolumeDetails> all = source.listVolumes()
			.stream()
			.collect(Collectors.toMap(DockerObject::name, Function.identity(), (one, other) -> one));
		MoveSelection selection = new MoveSelection(order, new ArrayList<>(), new ArrayList<>(), others);
		all.values().stream().filter((volume) -> selection.isNamed(volume, MoveOrder.VOLUME)).forEach(selection::add);
		for (List<ContainerSummary> next = selection.next(bridges, isBackup); !next.isEmpty(); next = selection
			.next(bridges, isBackup)) {
			for (ContainerSummary row : next) {
				if (!isBackup) {
					selection.checkPlain(row);
				}
				others.remove(row);
				selection.containers.add(source.client().inspect(row.id()));
				row.volumes().map(all::get).filter(Objects::nonNull).forEach(selection::add);
			}
		}
		selection.checkOwner();
		if (!isBackup) {
			selection.checkSeparable(bridges);
		}
		selection.volumes.sort(Comparator.comparing(DockerObject::name));
		return selection;
	}

	/** Refuses an empty selection, unless it is a project that needs no container. */
	public MoveSelection checkFound(DataHost source, ProjectDirectory projects) {
		if (this.containers.isEmpty() && this.volumes.isEmpty() && expectsContainers(source, projects)) {
			throw new EngineException(ErrorCode.NOT_FOUND, source.name(),
					source.name() + " has no " + this.order.kind() + " " + this.order.name());
		}
		return this;
	}

	boolean expectsContainers(DataHost source, ProjectDirectory projects) {
		return !isProject() || projects.get(ProjectId.at(new ProjectName(owner(), this.order.name()), source.name()))
			.expectsContainers();
	}

	private boolean isNamed(DockerObject object, String kind) {
		if (!isProject()) {
			return this.order.kind().equals(kind) && object.name().equals(this.order.name());
		}
		return hasProjectLabel(object)
				&& (this.order.owner() == null || this.order.owner().equals(DataHost.owner(object)));
	}

	private boolean hasProjectLabel(DockerObject object) {
		return isProject() && object.label(Labels.PROJECT).equals(this.order.name());
	}

	private void add(VolumeDetails volume) {
		if (!this.volumes.contains(volume)) {
			this.volumes.add(volume);
		}
	}

	private List<ContainerSummary> next(BridgeNetworks bridges, boolean isBackup) {
		if (isBackup) {
			boolean isAlone = this.order.kind().equals(MoveOrder.VOLUME) && this.volumes.stream()
				.anyMatch((volume) -> isNamed(volume, MoveOrder.VOLUME) && !volume.label(Labels.PROJECT).isEmpty());
			return this.others.stream()
				.filter((row) -> isNamed(row, MoveOrder.CONTAINER)
						|| (!isAlone && row.label(Labels.PROJECT).isEmpty() && isTied(row)))
				.toList();
		}
		List<ContainerSummary> next = this.others.stream()
			.filter((row) -> isNamed(row, MoveOrder.CONTAINER) || isTied(row)
					|| this.containers.stream().anyMatch((container) -> takesAlong(container, row, bridges)))
			.toList();
		if (this.containers.size() + next.size() > MOST) {
			throw DataHost.refusal(this.order.name() + " has more than " + MOST
					+ " containers, the most that one move takes: remove some replicas first");
		}
		return next;
	}

	private boolean takesAlong(ContainerView container, ContainerView other, BridgeNetworks bridges) {
		boolean isOfProject = isOfSameProject(container, other);
		return bridges.ties(container, other) || (isOfProject && sharesFolder(container, other))
				|| ((isOfProject || hasProjectLabel(other)) && bridges.connect(container, other));
	}

	private static boolean isOfSameProject(DockerObject one, DockerObject other) {
		return !projectOf(one).name().isEmpty() && projectOf(one).equals(projectOf(other));
	}

	static ProjectName projectOf(DockerObject object) {
		return new ProjectName(DataHost.owner(object), object.label(Labels.PROJECT));
	}

	/**
	 * Whether one of two containers writes to files of the host that the other one
	 * mounts.
	 */
	private static boolean sharesFolder(ContainerView one, ContainerView other) {
		return MovedFolder.bindsOf(one).anyMatch((own) -> MovedFolder.bindsOf(other).anyMatch((bind) -> {
			List<String> paths = Stream.of(own, bind).map(MovedFolder::pathOf).sorted().toList();
			return (own.isWritable() || bind.isWritable()) && paths.stream().noneMatch(HostPaths::isOfHost)
					&& UnixPaths.isIn(paths.getLast(), List.of(paths.getFirst()));
		}));
	}

	private boolean isTied(ContainerSummary row) {
		return row.volumes()
			.anyMatch((name) -> this.volumes.stream()
				.anyMatch((volume) -> volume.name().equals(name) && !HostVolumes.isShared(volume)))
				|| this.containers.stream()
					.anyMatch((container) -> Sharing.isTied(container, row) || Sharing.isTied(row, container));
	}

	private void checkPlain(ContainerSummary row) {
		String project = row.label(Labels.PROJECT);
		String own = isProject() ? this.order.name() : projectNames().findFirst().orElse(project);
		if (!project.isEmpty() && !project.equals(own)) {
			throw DataHost.refusal(row.name() + " of the project " + project + " shares a volume or a namespace with "
					+ this.order.name() + ": remove that container first (docker compose -p " + project + " down)");
		}
	}

	private Stream<String> projectNames() {
		return this.containers.stream().map((one) -> one.label(Labels.PROJECT)).filter((name) -> !name.isEmpty());
	}

	/**
	 * Whether some containers of a project move, and the client has not named the
	 * project.
	 */
	boolean isPart() {
		return !isProject() && projectNames().findAny().isPresent();
	}

	/** Refuses to move a part of a project that would lose contact with the rest. */
	private void checkSeparable(BridgeNetworks bridges) {
		if (isPart() && this.containers.stream()
			.filter((one) -> one.hasLabel(Labels.PROJECT))
			.noneMatch(bridges::isInOverlay)) {
			throw DataHost.refusal(
					this.order.name() + " belongs to the compose project " + projectNames().findFirst().orElseThrow()
							+ ", or a container of that project needs it: name the project instead");
		}
	}

	/** Refuses a project with several owners, because their parts may need each other. */
	private void checkOwner() {
		Stream
			.<DockerObject>concat(this.containers.stream(),
					this.volumes.stream().filter((volume) -> !volume.owner().isEmpty()))
			.filter((object) -> hasProjectLabel(object) && !DataHost.owner(object).equals(owner()))
			.findFirst()
			.ifPresent((object) -> {
				throw DataHost.refusal(
						"The containers and volumes of the project " + this.order.name() + " have different owners ("
								+ Stream.of(owner(), DataHost.owner(object))
									.map(ProjectName::describeOwner)
									.collect(Collectors.joining(", "))
								+ "): remove those that do not belong to it");
			});
	}

	/**
	 * Returns the warning for a project without containers. The node finds a project's
	 * folders and external volumes only through its containers.
	 */
	public static String withoutContainers(String project) {
		return "The project " + project
				+ " has no containers, so its folders and external volumes are unknown and left out. "
				+ "To include them, run 'docker compose create' first.";
	}

	public boolean isProject() {
		return this.order.kind().equals(MoveOrder.PROJECT);
	}

	/** Returns the owner of the subject, or an empty string for the administrators. */
	public String owner() {
		return Stream.<DockerObject>concat(this.containers.stream(), this.volumes.stream())
			.filter((object) -> !object.label(Labels.PROJECT).isEmpty())
			.map(DataHost::owner)
			.findFirst()
			.orElse(ProjectName.ownerOfLabel(this.order.owner()));
	}

	/** Returns the project as the index names it, or an empty string. */
	String project() {
		return isProject() ? new ProjectName(owner(), this.order.name()).key() : "";
	}

	/** Returns the names of the volumes whose files are copied. */
	List<String> copiedVolumes() {
		return this.volumes.stream().filter(HostVolumes::hasOwnData).map(DockerObject::name).toList();
	}

	/** Refuses containers that could not come back if the move is rolled back. */
	void checkMovable() {
		for (ContainerDetails container : this.containers) {
			String name = container.name();
			new Project(this.containers).checkRestartable(container);
			if (container.hasAutoRemove()) {
				throw DataHost.refusal(name + " was started with --rm, so Docker removes it when it stops, "
						+ "and nothing could roll back the move: run it again without --rm");
			}
			if (OwnContainer.read().is(container.id())) {
				throw DataHost.refusal("The node itself runs in " + name + ": leave it on its host");
			}
			if (container.isPaused()) {
				throw DataHost.refusal(name + " is paused: unpause it first");
			}
			if (!TemporaryName.original(name).equals(name)) {
				throw DataHost.refusal(name + " is part of an update or a move that goes on: wait for its end");
			}
		}
		for (VolumeDetails volume : this.volumes) {
			if (HostVolumes.isOfMove(volume) && this.containers.isEmpty()) {
				throw DataHost
					.refusal(volume.name() + " belongs to another move: 'dockermod backups create' can copy it");
			}
			if (VolumeStorage.of(volume.json()).kind() == VolumeStorage.Kind.FOLDER && !HostVolumes.isFolder(volume)) {
				throw DataHost.refusal(
						"The volume " + volume.name() + " mounts the device " + VolumeStorage.of(volume.json()).folder()
								+ ", which cannot move: copy its files into an ordinary volume");
			}
		}
	}

	/** Returns the networks that the containers are in, without the predefined ones. */
	Set<String> networks() {
		Set<String> networks = this.containers.stream()
			.flatMap(ContainerView::networks)
			.collect(Collectors.toCollection(TreeSet::new));
		networks.removeAll(ContainerEntry.PREDEFINED_NETWORKS);
		return networks;
	}

}
