package com.deblox.dockermod.features.backups.restore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.features.backups.plan.Answers;
import com.deblox.dockermod.features.backups.plan.DataMount;
import com.deblox.dockermod.features.backups.plan.DataOnlyPlan;
import com.deblox.dockermod.features.backups.plan.FolderTargets;
import com.deblox.dockermod.features.backups.plan.HostFacts;
import com.deblox.dockermod.features.backups.plan.HostItem;
import com.deblox.dockermod.features.backups.plan.PlannedFolders;
import com.deblox.dockermod.features.backups.plan.ReplicaHosts;
import com.deblox.dockermod.features.backups.plan.RestoreNotes;
import com.deblox.dockermod.features.backups.plan.RestorePlan;
import com.deblox.dockermod.features.backups.plan.RestoreRequest;
import com.deblox.dockermod.features.backups.plan.StartFacts;
import com.deblox.dockermod.features.backups.unpacked.FolderFiller;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.deploys.ServicePlacement;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.RemapCheck;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import tools.jackson.databind.JsonNode;

/**
 * Collects the facts from which a restore is planned, and changes nothing. A look at a
 * disk costs a helper container, so it first finds the hosts of the containers, and then
 * asks each host only about the paths that can matter there.
 */
public record RestoreSurvey(DataHosts hosts, ResourceIndex resources, ServicePlacement placement,
		PlacementProperties properties, FileHosts fileHosts) {

	/** Collects what {@link DataOnlyPlan} reads. */
	HostFacts forData(RestoreRun run) {
		RestoreRequest request = run.request();
		DataHost self = run.unpacked().host();
		HostFacts facts = new HostFacts(this.hosts.nodes().allKnown());
		askHolders(request.manifest().volumes().stream().map(SavedVolume::name), this::indexedHolders, facts);
		untilRefused(() -> {
			List<String> paths = DataOnlyPlan.wantedPaths(request);
			if (!paths.isEmpty()) {
				askTypes(run, paths, facts.archive());
				askDisk(self, paths, (question) -> DiskSurvey.take(self, run.work(), question), facts);
				compare(run, DataOnlyPlan.planFolders(request, facts, new RestoreNotes()), facts);
			}
		});
		request.databaseFolders().forEach((mount) -> askPath(new HostItem(run.home(), mount.source()), facts));
		return facts;
	}

	/** Collects what {@link RestorePlan} reads. */
	StartFacts forStart(RestoreRun run, SavedProject project, ProjectStarts.Preview deploy) {
		RestoreRequest request = run.request();
		StartFacts start = fromMemory(request, project, deploy);
		HostFacts facts = start.hosts();
		List<HostItem> volumes = askHolders(volumesOf(request, deploy), this::holders, facts);
		askHolders(start.newNames().values().stream(), (_) -> List.of(), facts);
		askPlacement(run, volumes, start);
		ReplicaHosts replicas = new ReplicaHosts(request, start);
		FolderTargets folders = new FolderTargets(request, start, replicas);
		untilRefused(() -> {
			askFolders(run, folders, facts);
			request.mounts()
				.stream()
				.filter(DataMount::isFolder)
				.forEach((mount) -> askKept(request, mount, folders, facts));
		});
		folders.databases().forEach((folder) -> askPath(folder, facts));
		for (SavedDump dump : request.dumps()) {
			dump.replaces()
				.stream()
				.flatMap((tree) -> Stream.ofNullable(MovedFolder.pathOfTree(tree)))
				.forEach((path) -> askPath(new HostItem(replicas.of(dump.container()), path), facts));
		}
		if (run.options().replaces()) {
			volumes.forEach((one) -> facts.volumes().ask(one, () -> open(one.host()).client().volume(one.source())));
		}
		Set<NodeName> targets = new TreeSet<>(List.of(run.home()));
		volumes.forEach((volume) -> targets.add(volume.host()));
		request.containers().forEach((container) -> targets.add(replicas.of(container.name())));
		targets.forEach((host) -> facts.containers().ask(host, () -> open(host).listContainers()));
		return start;
	}

	private StartFacts fromMemory(RestoreRequest request, SavedProject project, ProjectStarts.Preview deploy) {
		ComposeModel model = deploy.model();
		List<String> spanning = model.services()
			.keySet()
			.stream()
			.filter((name) -> this.fileHosts.spans(model, model.entry("services", name)))
			.toList();
		List<String> shared = request.mounts()
			.stream()
			.filter(DataMount::isFolder)
			.map(DataMount::source)
			.filter(this.properties::isShared)
			.toList();
		Map<String, String> newNames = new HashMap<>();
		request.volumes()
			.stream()
			.map(SavedVolume::name)
			.filter(DockerFormat::isId)
			.forEach((name) -> newNames.put(name, Sha256.hex(RequestId.random().value())));
		return new StartFacts(new HostFacts(this.hosts.nodes().allKnown()), project, deploy, this.hosts.nodes().up(),
				new Answers<>(), spanning, shared, newNames);
	}

	/**
	 * Names the volumes of the archive, and the anonymous ones that can get their data.
	 */
	private static Stream<String> volumesOf(RestoreRequest request, ProjectStarts.Preview deploy) {
		return Stream
			.of(request.manifest().volumes().stream().map(SavedVolume::name),
					request.mounts().stream().filter((mount) -> !mount.isFolder()).map(DataMount::source),
					request.containers().stream().flatMap((one) -> one.anonymousVolumes().values().stream()),
					deploy.containers().stream().flatMap(ContainerSummary::volumes).filter(DockerFormat::isId))
			.flatMap(Function.identity());
	}

	/** Returns the volumes that exist. */
	private List<HostItem> askHolders(Stream<String> names, Function<String, List<NodeName>> holders, HostFacts facts) {
		List<HostItem> found = new ArrayList<>();
		names.distinct().forEach((name) -> {
			facts.holders().ask(name, () -> holders.apply(name));
			facts.holders().find(name).orElse(List.of()).forEach((host) -> found.add(new HostItem(host, name)));
		});
		found.stream().map(HostItem::host).filter(this.hosts.nodes()::isLost).forEach(facts.lost()::add);
		return found;
	}

	/** The index lacks the anonymous volumes. */
	private List<NodeName> holders(String volume) {
		return !DockerFormat.isId(volume) ? indexedHolders(volume)
				: this.hosts.nodes()
					.up()
					.stream()
					.filter((node) -> open(node).client().findVolume(volume) != null)
					.toList();
	}

	private List<NodeName> indexedHolders(String volume) {
		return List.copyOf(this.resources.nodes(ResourceEntry.Kind.VOLUME, volume));
	}

	/**
	 * Asks about each host that a container can prefer. One can follow another, so each
	 * answer adds a host.
	 */
	private void askPlacement(RestoreRun run, List<HostItem> volumes, StartFacts facts) {
		List<NodeName> preferred = Stream
			.of(Stream.of(run.home()), facts.deploy().containers().stream().map(ProjectCatalog::nodeOf),
					volumes.stream().map(HostItem::host),
					facts.up().stream().filter((node) -> !facts.spanning().isEmpty()))
			.flatMap(Function.identity())
			.distinct()
			.collect(Collectors.toCollection(ArrayList::new));
		for (int i = 0; i < preferred.size(); i++) {
			for (SavedContainer container : run.request().containers()) {
				StartFacts.Preference wish = new StartFacts.Preference(container.service(), preferred.get(i));
				facts.placements()
					.ask(wish, () -> allowed(facts.deploy().model(), wish.service(), wish.host(), run.context()));
				facts.placements()
					.find(wish)
					.orElse(List.of())
					.stream()
					.filter((host) -> !preferred.contains(host))
					.forEach(preferred::add);
			}
		}
	}

	private List<NodeName> allowed(ComposeModel model, String name, NodeName preferred, RequestContext context) {
		JsonNode service = model.entry("services", name);
		String mode = service.path("network_mode").asString("");
		return mode.startsWith("service:") ? allowed(model, mode.substring(mode.indexOf(':') + 1), preferred, context)
				: this.placement.hostsFor(service, preferred, context);
	}

	private void askFolders(RestoreRun run, FolderTargets folders, HostFacts facts) {
		askArchive(run, folders.wantedPaths(), facts.archive());
		Map<NodeName, List<String>> needed = folders.pathsByHost();
		needed.forEach(
				(host, paths) -> askDisk(open(host), paths, (question) -> DiskSurvey.of(open(host), question), facts));
		if (!run.options().replaces() && needed.containsKey(run.home())) {
			compare(run, folders.on(run.home(), new RestoreNotes()), facts);
		}
	}

	private static void askArchive(RestoreRun run, List<String> paths, HostFacts.Archive archive) {
		askLacks(run, paths, archive);
		askTypes(run, paths.stream().filter((path) -> !archive.lacks().get(path)).toList(), archive);
		// an absent folder fails its question, so it gets one of its own
		paths.stream()
			.filter(run.request().folders()::contains)
			.forEach((path) -> askTypes(run, List.of(path), archive));
	}

	private static void askTypes(RestoreRun run, List<String> paths, HostFacts.Archive archive) {
		archive.isFolder().askAll(paths, (open) -> run.unpacked().areFolders(MovedFolder.treesOf(open)));
	}

	private static void askLacks(RestoreRun run, List<String> paths, HostFacts.Archive archive) {
		archive.lacks().askAll(paths, (open) -> {
			List<String> trees = MovedFolder.treesOf(open);
			return trees.stream().map(run.unpacked().absent(trees)::contains).toList();
		});
	}

	private static void askDisk(DataHost host, List<String> paths, Function<DiskSurvey.Question, DiskSurvey> survey,
			HostFacts facts) {
		facts.remaps().ask(host.name(), () -> RemapCheck.of(host));
		facts.paths().askAll(paths.stream().map((path) -> new HostItem(host.name(), path)).toList(), (items) -> {
			List<String> sources = items.stream().map(HostItem::source).toList();
			return sources.stream().map(survey.apply(new DiskSurvey.Question(sources, 0))::get).toList();
		});
	}

	private static void compare(RestoreRun run, PlannedFolders folders, HostFacts facts) {
		askLacks(run, folders.leftInside(), facts.archive());
		List<MovedFolder> existing = folders.existing(facts);
		if (!existing.isEmpty()) {
			facts.archive()
				.differences()
				.ask(run.home(), () -> new FolderFiller(run.unpacked().host(), run.unpacked().volume(), run.work())
					.findDifferences(existing, folders.left()));
		}
	}

	/**
	 * Looks for the data that can stay as it is: on the container's host, or else on all.
	 */
	private void askKept(RestoreRequest request, DataMount mount, FolderTargets folders, HostFacts facts) {
		List<String> paths = new ArrayList<>(request.leftIn(mount));
		if (!folders.fills(mount)) {
			paths.add(mount.source());
		}
		for (String path : paths) {
			HostItem own = new HostItem(folders.hosts().of(mount.container()), path);
			askPath(own, facts);
			if (facts.paths().find(own).filter((found) -> !found.hasContent()).isPresent()) {
				facts.nodes()
					.stream()
					.filter((node) -> node.state() == NodeState.UP)
					.forEach((node) -> askPath(new HostItem(node.name(), path), facts));
			}
		}
	}

	private void askPath(HostItem path, HostFacts facts) {
		facts.paths()
			.ask(path, () -> DiskSurvey.of(open(path.host()), new DiskSurvey.Question(List.of(path.source()), 0))
				.get(path.source()));
	}

	/** Asks the questions that depend on earlier answers. */
	private static void untilRefused(Runnable questions) {
		try {
			questions.run();
		}
		catch (DaemonError | EngineException ex) {
			// The plan comes to the same refusal before it needs the other answers.
		}
	}

	private DataHost open(NodeName node) {
		return this.hosts.open(node, RequestContext.ofNode());
	}

}
