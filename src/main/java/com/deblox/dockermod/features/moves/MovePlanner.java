package com.deblox.dockermod.features.moves;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.docker.MountFeature;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.placement.PortFilter;
import com.deblox.dockermod.core.projects.Deploys;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.recreation.TakenNames;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.Projects;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.RemapCheck;
import org.springframework.util.unit.DataSize;

/**
 * Checks and plans a move from this host, without changing anything.
 *
 * @param directory shows the parts of a project on other hosts
 * @param isShared whether all hosts share a folder
 */
record MovePlanner(DataHosts hosts, Placement placement, ProjectDirectory directory, Projects projects,
		ProjectCatalog files, Deploys deploys, SiteRoutes routes, Predicate<String> isShared) {

	private static final int MEASURE_SECONDS = 15;

	/**
	 * Plans a move.
	 * @param context has the id of the move
	 * @param whenSelected refuses what another change holds
	 */
	MovePlan plan(MoveOrder order, Caller caller, RequestContext context, Consumer<MoveSelection> whenSelected) {
		DataHost source = this.hosts.self(context);
		MoveSelection selection = MoveSelection.of(source, order).checkFound(source, this.directory);
		whenSelected.accept(selection);
		selection.checkMovable();
		selection.containers().forEach((container) -> checkNetworks(container, source));
		TargetSelector choice = new TargetSelector(this.placement, this.routes, source, selection);
		NodeName node = (order.to() != null) ? this.hosts.nodes().get(order.to()).name() : choice.choose();
		if (node.equals(source.name())) {
			throw DataHost.refusal(order.name() + " is on " + node + " already: choose another node");
		}
		this.hosts.checkUp(node);
		DataHost target = this.hosts.open(node, context);
		String home = keptHome(selection, source);
		String project = home.isEmpty() ? selection.project() : "";
		List<ContainerSummary> residents = target.listContainers();
		checkNames(selection, project, target, residents);
		selection.containers().forEach((container) -> checkMounts(container, node));
		List<String> warnings = new ArrayList<>(choice.check(node));
		warnings.addAll(choice.checkSites(node));
		choice.warnOfPath(node).ifPresent(warnings::add);
		checkPorts(selection, residents, node);
		PortAddresses.check(selection.containers(), target);
		selection.containers().forEach((container) -> WrittenFiles.check(source, container, warnings::add));

		FolderSelector folders = new FolderSelector(selection, this.projects.appliedLayout(order.name(), source.name()),
				this.isShared);
		folders.keep(() -> this.files.pathsOf(order.name()));
		DiskSurvey here = folders.survey(source, selection.copiedVolumes(), MEASURE_SECONDS);
		DiskSurvey there = DiskSurvey.of(target, new DiskSurvey.Question(
				here.entries().keySet().stream().filter((name) -> name.startsWith("/")).toList(), 0));
		List<MovedFolder> chosen = folders.choose(here, there, node);
		StayingTaskData tasks = tasksOf(selection, project, source);
		MoveOrder.checkMatched(tasks.withoutOwn(folders.unmatched(source, selection)), order.name());
		warnings.addAll(tasks.check(selection, chosen, source));
		RemapCheck.of(source).checkMove(RemapCheck.of(target), selection.containers(), chosen);
		checkRoom(selection, here, there, node);
		checkUnused(chosen, residents, node);

		List<NetworkDetails> networks = networks(selection, project, source, node);
		warnings.addAll(warnings(selection, chosen, folders.left(), networks, node));
		List<String> missing = findMissing(selection, folders, source);
		List<MountReport> mounts = MountReport.list(source.name(), selection,
				selection.copiedVolumes().stream().collect(Collectors.toMap((name) -> name, HostVolumes::tree)),
				folders, missing::add);
		warnings.addAll(missing);
		Map<String, String> staying = new LinkedHashMap<>(folders.staying());
		selection.volumes()
			.stream()
			.filter((volume) -> HostVolumes.isShared(volume) && !HostVolumes.hasProjectFiles(volume))
			.forEach((volume) -> staying.put(volume.name(), "its driver keeps the data for all hosts"));
		MoveJournal journal = new MoveJournal(context.id().value(),
				new MoveJournal.Subject(order.kind(), order.name(), project, caller.name(), Instant.now().toString()),
				node.value(), MoveJournal.membersOf(selection.containers()), selection.copiedVolumes(), chosen,
				places(selection, project, networks, target));
		return new MovePlan(journal, selection, home, startsFirst(selection, journal), networks, here, staying,
				folders.left(), mounts, warnings, missing.isEmpty());
	}

	private StayingTaskData tasksOf(MoveSelection selection, String project, DataHost source) {
		return new StayingTaskData(
				project.isEmpty() ? List.of()
						: this.files.taskMounts(selection.order().name(), selection.owner(), source.name()),
				this.isShared);
	}

	private List<String> findMissing(MoveSelection selection, FolderSelector folders, DataHost source) {
		List<String> missing = new ArrayList<>(folders.missing());
		if (selection.isProject() && selection.containers().isEmpty()
				&& selection.expectsContainers(source, this.directory)) {
			missing.add(MoveSelection.withoutContainers(selection.order().name()));
		}
		return missing;
	}

	/**
	 * Returns the home that a project keeps if only a part of it moves, or else an empty
	 * string. The home cannot change then, because the labels of the other containers
	 * name it.
	 */
	private String keptHome(MoveSelection selection, DataHost source) {
		NodeName home = Stream
			.concat(selection.containers().stream().map((container) -> this.directory.homeOf(source.name(), container)),
					selection.volumes()
						.stream()
						.map((volume) -> this.directory.homeOf(source.name(), volume))
						.filter((other) -> !other.equals(source.name())))
			.findFirst()
			.orElse(source.name());
		Set<ProjectName> projects = Stream
			.<DockerObject>concat(selection.containers().stream(), selection.volumes().stream())
			.filter((object) -> object.hasLabel(Labels.PROJECT))
			.map(MoveSelection::projectOf)
			.collect(Collectors.toSet());
		boolean spans = !projects.isEmpty() && (selection.isPart() || !home.equals(source.name())
				|| projects.stream()
					.flatMap((project) -> this.directory.get(ProjectId.at(project, home)).containers().stream())
					.anyMatch((entry) -> !entry.node().equals(source.name())));
		return spans ? home.value() : "";
	}

	/** Checks what {@link TrialCreate} cannot, because it leaves out the mounts. */
	private void checkMounts(ContainerDetails container, NodeName target) {
		for (MountRequest mount : container.settings().mounts()) {
			MountFeature needed = MountFeature.of(mount.json());
			if (needed != null && needed.isMissingIn(this.hosts.nodes().get(target).engine())) {
				throw DataHost.refusal("The Docker engine of " + target + " " + needed.lack() + ", as "
						+ container.name() + " needs at " + mount.target() + ": upgrade it, or choose another node");
			}
		}
	}

	private boolean startsFirst(MoveSelection selection, MoveJournal journal) {
		return selection.isPart() && selection.containers().size() == 1 && journal.trees().isEmpty()
				&& selection.containers().getFirst().isWell()
				&& this.deploys.startsFirst(selection.containers().getFirst());
	}

	private static void checkNetworks(ContainerDetails container, DataHost source) {
		new TakenNames(container, source.client()).networks().forEach((network) -> {
			String name = container.name();
			throw DataHost.refusal("The network " + network + " of " + name + " is gone, and another owner has its "
					+ "name now: run 'docker network disconnect " + network + " " + name + "'");
		});
	}

	private static void checkNames(MoveSelection selection, String project, DataHost target,
			List<ContainerSummary> residents) {
		Set<String> names = selection.containers().stream().map(DockerObject::name).collect(Collectors.toSet());
		for (ContainerSummary row : residents) {
			MoveJournal.Entry other = MoveJournal.read(row);
			if (other != null && other.journal().subject().name().equals(selection.order().name())) {
				throw DataHost.refusal("A move of " + selection.order().name() + " from " + target.name()
						+ " goes on: wait for its end ('dockermod move --list' shows it)");
			}
			if (names.contains(row.name())
					|| (!project.isEmpty() && row.label(Labels.PROJECT).equals(selection.order().name())
							&& DataHost.owner(row).equals(selection.owner()))) {
				throw DataHost.refusal(target.name() + " already has the container " + row.name()
						+ ": remove it, or choose another node");
			}
		}
		for (VolumeDetails volume : selection.volumes()) {
			VolumeDetails there = target.client().findVolume(volume.name());
			if (there != null && !HostVolumes.isSame(volume, there)) {
				throw HostVolumes.exists(volume.name(), target.name());
			}
		}
	}

	/**
	 * Refuses a target on which a published port is taken. The placement does not check
	 * the ports if a request names its node.
	 */
	private static void checkPorts(MoveSelection selection, List<ContainerSummary> residents, NodeName target) {
		for (ContainerDetails container : selection.containers()) {
			for (ContainerSummary row : residents) {
				String port = container.isRunningOrRestarting() ? PortFilter.findTaken(container.json(), row.json())
						: null;
				if (port != null) {
					throw DataHost.refusal(container.name() + " needs the port " + port + ", and " + row.name()
							+ " has it on " + target + ": stop that container, or choose another node");
				}
			}
		}
	}

	private static void checkRoom(MoveSelection selection, DiskSurvey here, DiskSurvey there, NodeName target) {
		long bytes = selection.copiedVolumes().stream().mapToLong((volume) -> here.get(volume).bytes()).sum();
		if (bytes > there.freeBytes()) {
			throw DataHost.refusal("The volumes have " + DataSize.ofBytes(bytes).toMegabytes() + " MiB, and " + target
					+ " has room for " + DataSize.ofBytes(there.freeBytes()).toMegabytes()
					+ " MiB: make room there, or choose another node");
		}
	}

	/**
	 * Refuses a target on which a container uses one of the folders. That can be the
	 * helper of another move, which mounts the parent of each new folder.
	 */
	private static void checkUnused(List<MovedFolder> folders, List<ContainerSummary> residents, NodeName target) {
		for (MovedFolder folder : folders) {
			for (ContainerSummary row : residents) {
				if (FolderSelector.uses(row, folder)) {
					throw DataHost.refusal("The container " + row.name() + " on " + target + " uses " + folder.path()
							+ ": remove it or wait for its end, or leave the folder (--leave " + folder.path() + ")");
				}
			}
		}
	}

	private static List<NetworkDetails> networks(MoveSelection selection, String project, DataHost source,
			NodeName target) {
		Set<String> names = selection.networks();
		if (!project.isEmpty()) {
			source.list(DockerPath.of("networks"), Labels.PROJECT + "=" + selection.order().name())
				.valueStream()
				.map(NetworkDetails::new)
				.filter((network) -> network.owner().equals(selection.owner()))
				.forEach((network) -> names.add(network.name()));
		}
		List<NetworkDetails> networks = names.stream().map(source.client()::network).toList();
		networks.stream()
			.filter((network) -> isOwn(network, selection, project) && !network.label(Labels.HOME).isEmpty())
			.forEach((network) -> network.json().withObjectProperty("Labels").put(Labels.HOME, target.value()));
		return networks;
	}

	private static boolean isOwn(NetworkDetails network, MoveSelection selection, String project) {
		return !project.isEmpty() && network.label(Labels.PROJECT).equals(selection.order().name());
	}

	private static MoveJournal.Places places(MoveSelection selection, String project, List<NetworkDetails> networks,
			DataHost target) {
		List<NetworkDetails> local = networks.stream().filter((network) -> Overlay.of(network.json()) == null).toList();
		return new MoveJournal.Places(
				local.stream()
					.map(DockerObject::name)
					.filter((name) -> target.client().findNetwork(name) == null)
					.toList(),
				local.stream().filter((network) -> isOwn(network, selection, project)).map(DockerObject::name).toList(),
				selection.volumes()
					.stream()
					.filter((volume) -> HostVolumes.hasProjectFiles(volume)
							|| (!HostVolumes.hasOwnData(volume) && !HostVolumes.isShared(volume)))
					.map(DockerObject::name)
					.toList());
	}

	private static List<String> warnings(MoveSelection selection, List<MovedFolder> folders, List<String> left,
			List<NetworkDetails> networks, NodeName target) {
		List<String> warnings = new ArrayList<>();
		for (NetworkDetails network : networks) {
			String name = network.name();
			selection.others()
				.stream()
				.filter((row) -> Overlay.of(network.json()) == null && row.networks().anyMatch(name::equals))
				.findFirst()
				.ifPresent((row) -> warnings.add(row.name() + " stays, and the network " + name
						+ " is not spread: it no longer reaches the containers that move."));
		}
		for (MovedFolder folder : folders) {
			selection.others()
				.stream()
				.filter((row) -> FolderSelector.uses(row, folder, left))
				.findFirst()
				.ifPresent((row) -> warnings.add(row.name() + " stays, and keeps the old " + folder.path() + "."));
		}
		selection.containers()
			.stream()
			.filter((one) -> one.id().startsWith(one.config().path("Hostname").asString("-"))
					&& one.mounts().anyMatch((mount) -> mount.source().endsWith("/docker.sock")))
			.forEach(
					(one) -> warnings.add(one.name() + " keeps its host name, and gets another id. If it finds its own "
							+ "container by its host name, create it again after the move."));
		selection.containers()
			.stream()
			.filter((one) -> one.settings().usesHostGateway())
			.forEach((one) -> warnings.add(one.name() + " uses host-gateway, which leads to " + target
					+ " afterwards: run the programs that it needs on that host."));
		if (selection.containers().stream().anyMatch((one) -> !one.hostConfig().path("PortBindings").isEmpty())) {
			warnings.add("The published ports open on " + target + ": give clients its address.");
		}
		return warnings;
	}

}
