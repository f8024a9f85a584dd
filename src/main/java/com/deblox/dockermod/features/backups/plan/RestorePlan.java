package com.deblox.dockermod.features.backups.plan;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.backups.databases.DumpCommands;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which host gets which data of a project, what that replaces, and which dumps
 * are loaded. It is a function of the request and the facts: it asks no host, and changes
 * nothing.
 */
public final class RestorePlan {

	private final RestoreRequest request;

	private final StartFacts facts;

	private final ProjectStarts.Preview deploy;

	private final List<DataMount> mounts;

	private final ReplicaHosts hosts;

	private final RestoreNotes notes = new RestoreNotes();

	private final Map<NodeName, HostPart> parts = new TreeMap<>();

	private final Map<String, VolumeDetails> specs = new HashMap<>();

	private final Map<String, Map<String, String>> anonymous = new TreeMap<>();

	private final Map<SavedDump, SavedContainer> dumps = new LinkedHashMap<>();

	private RestorePlan(RestoreRequest request, StartFacts facts) {
		this.request = request;
		this.facts = facts;
		this.deploy = facts.deploy();
		this.mounts = request.mounts();
		this.hosts = new ReplicaHosts(request, facts);
	}

	/**
	 * Plans a restore that starts its project.
	 * @throws EngineException with the first reason against it
	 */
	public static RestorePlan of(RestoreRequest request, StartFacts facts) {
		RestorePlan plan = new RestorePlan(request, facts);
		plan.decide();
		return plan;
	}

	private void decide() {
		new SkippedServices(this.request.options().skipped(), this.deploy.model()).check(this.notes);
		FolderTargets folders = new FolderTargets(this.request, this.facts, this.hosts);
		folders.databases().forEach(this.facts.hosts()::checkEmpty);
		List<SavedVolume> volumes = this.request.volumes();
		volumes.forEach(this::planVolume);
		RestoreNotes.reportCopies(volumes, this.request.options().replaces() ? this.notes::fail : this.notes::warn);
		folders.pathsByHost().keySet().forEach((host) -> planFolders(folders.on(host, this.notes)));
		this.parts.values().removeIf((part) -> part.trees().isEmpty());
		this.request.containers().forEach(this::planReplica);
		this.request.dumps().forEach(this::planDump);
		this.mounts.stream()
			.filter((mount) -> this.deploy.model().services().containsKey(mount.service()))
			.forEach(this::checkKept);
		this.parts.forEach(this::checkUsers);
		this.hosts.homeless().forEach(this::reportHomeless);
		if (!this.request.options().services().isEmpty() && !this.request.options().onlyFills()) {
			checkChosenServices();
		}
	}

	public RestoreNotes notes() {
		return this.notes;
	}

	public List<HostPart> parts() {
		return List.copyOf(this.parts.values());
	}

	/** Returns the volumes that get data, by their names. */
	public Map<String, VolumeDetails> specs() {
		return this.specs;
	}

	public Map<String, Map<String, String>> anonymousVolumes() {
		return this.anonymous;
	}

	public Map<SavedDump, SavedContainer> dumps() {
		return this.dumps;
	}

	/**
	 * Returns the hosts with the folders to which a service writes, or none if any host
	 * will do.
	 */
	public List<NodeName> hostsWithFolders(String service) {
		return this.mounts.stream()
			.filter((mount) -> mount.service().equals(service) && mount.isFolder() && !mount.tree().isEmpty()
					&& !mount.isReadOnlyIn(this.deploy.model()) && !this.facts.shared().contains(mount.source()))
			.map((mount) -> this.hosts.of(mount.container()))
			.toList();
	}

	/** Returns the containers that have a dump, and a host to load it on. */
	public List<String> loadable() {
		return this.dumps.values()
			.stream()
			.filter((one) -> !this.hosts.homeless().contains(one.service()))
			.map(SavedContainer::name)
			.toList();
	}

	public Set<String> loaders() {
		return this.dumps.values().stream().map(SavedContainer::service).collect(Collectors.toSet());
	}

	/**
	 * Whether other services get data beside one with a dump, and a rollback would bring
	 * nothing back.
	 */
	public boolean outlastsFailedDump() {
		return parts().stream().allMatch((part) -> part.replaced().isEmpty()) && !this.dumps.isEmpty()
				&& servicesWithData().size() > 1;
	}

	/**
	 * Returns the services that write to a mount which gets data. A copy lists no mounts.
	 */
	private Set<String> servicesWithData() {
		return this.mounts.stream()
			.filter((mount) -> isWritten(mount.tree()) && !mount.isReadOnlyIn(this.deploy.model()))
			.map(DataMount::service)
			.collect(Collectors.toSet());
	}

	/**
	 * Today's application would migrate yesterday's data again, so all services go back.
	 */
	private void checkChosenServices() {
		List<String> chosen = this.request.options().services();
		for (String service : chosen) {
			if (!loaders().contains(service) && this.mounts.stream()
				.noneMatch((mount) -> mount.service().equals(service) && isWritten(mount.tree()))) {
				throw RestoreRefusals.because("the service " + service
						+ " would get no data from this backup: name the service that mounts the data");
			}
		}
		List<String> others = this.deploy.actions().keySet().stream().filter((name) -> !chosen.contains(name)).toList();
		if (!others.isEmpty()) {
			this.notes.warn("These services keep their own data, but also return to the version of the backup: "
					+ String.join(", ", others) + ".");
		}
	}

	private HostPart partOn(NodeName node) {
		return this.parts.computeIfAbsent(node, HostPart::on);
	}

	private void planFolders(PlannedFolders folders) {
		if (!this.request.options().replaces() && folders.host().equals(this.request.home())) {
			folders.checkFillable(this.facts.hosts());
		}
		HostPart part = partOn(folders.host());
		folders.folders().forEach((folder) -> part.folders().put(folder.path(), folder.atTarget().source()));
		part.replaced().addAll(folders.replaced());
		part.left().addAll(folders.left());
	}

	private void planVolume(SavedVolume volume) {
		RestoreRefusals.checkName("volume", volume.name());
		List<SavedContainer> users = this.request.containers()
			.stream()
			.filter((one) -> one.anonymousVolumes().containsValue(volume.name()) || this.mounts.stream()
				.anyMatch((mount) -> mount.container().equals(one.name()) && mount.source().equals(volume.name())))
			.toList();
		String name = DockerFormat.isId(volume.name()) ? nameOfAnonymous(volume.name(), users) : volume.name();
		List<NodeName> holders = this.facts.hosts().holders().get(name);
		NodeName host = Stream.concat(users.stream().map((one) -> this.hosts.of(one.name())), holders.stream())
			.findFirst()
			.orElse(this.request.home());
		RestoreRefusals.checkHolders(name, holders, this.request, this.facts.hosts());
		if (!holders.isEmpty()) {
			if (!holders.contains(host)) {
				throw RestoreRefusals.elsewhere("the volume " + name, holders.getFirst(), host);
			}
			if (!this.request.options().replacesDataOf(users.stream().map(SavedContainer::service).toList())) {
				return;
			}
			checkSame(this.facts.hosts().volumes().get(new HostItem(host, name)), volume.spec());
			partOn(host).replaced().add(name);
		}
		ObjectNode labels = volume.labels().deepCopy().asObjectOpt().orElseGet(JsonNodeFactory.instance::objectNode);
		if (DockerFormat.isId(name) && !this.facts.project().owner().isEmpty()) {
			labels.put(Caller.OWNER, this.facts.project().owner());
		}
		this.specs.put(name, new SavedVolume(name, labels, "").spec());
		if (partOn(host).volumes().put(name, volume.name()) != null) {
			throw RestoreRefusals.because("two volumes of the archive belong into " + name + ": leave one out (--leave "
					+ volume.name() + ")");
		}
	}

	/**
	 * A new replica inherits the volume of the current one. No user may mount one that is
	 * left over.
	 */
	private String nameOfAnonymous(String saved, List<SavedContainer> users) {
		return users.stream()
			.flatMap((one) -> currentVolumes(one)
				.filter((mount) -> saved.equals(one.anonymousVolumes().get(mount.destination()))))
			.map(MountPoint::name)
			.findFirst()
			.orElseGet(() -> this.facts.project().owner().isEmpty() ? saved
					: Objects.requireNonNull(this.facts.newNames().get(saved)));
	}

	private Stream<MountPoint> currentVolumes(SavedContainer container) {
		return this.hosts.current(container)
			.stream()
			.flatMap(ContainerView::mounts)
			.filter((mount) -> mount.isVolume() && DockerFormat.isId(mount.name()));
	}

	private static void checkSame(VolumeDetails now, VolumeDetails saved) {
		if (!HostVolumes.hasOwnData(now) || (!DockerFormat.isId(now.name()) && !(now.owner().equals(saved.owner())
				&& now.label(Labels.PROJECT).equals(saved.label(Labels.PROJECT))))) {
			throw RestoreRefusals.because("the volume " + now.name()
					+ " has another owner, project or storage than in the backup: remove it if nobody needs it, or keep it (--leave "
					+ saved.name() + ")");
		}
	}

	private boolean starts(SavedContainer container) {
		ComposeService service = this.deploy.model().service(container.service());
		return service.exists()
				&& (this.hosts.current(container).isPresent() || LongStream.rangeClosed(1, service.replicas())
					.anyMatch((number) -> String.valueOf(number).equals(container.number())));
	}

	private void planReplica(SavedContainer container) {
		if (container.running() && !starts(container)) {
			this.notes.fail(container.name() + " ran at the time of the backup, and the compose files do not start it: "
					+ "set its profile in COMPOSE_PROFILES in .env, or its replicas in the file.");
		}
		if (!container.running() && !container.imageId().isEmpty() && starts(container)
				&& !this.request.options().skipped().contains(container.service())
				&& !this.deploy.model().isNeeded(container.service(), Dependency.COMPLETED)) {
			this.notes
				.warn(container.name() + " did not run at the time of the backup, and the compose files start it.");
		}
		container.anonymousVolumes()
			.forEach((path, saved) -> parts().stream()
				.flatMap((part) -> part.volumes().entrySet().stream())
				.filter((volume) -> volume.getValue().equals(saved))
				.map(Map.Entry::getKey)
				.findFirst()
				.or(() -> Optional.of(saved)
					.filter((kept) -> this.hosts.current(container).isEmpty()
							&& !this.facts.hosts().holders().get(kept).isEmpty()))
				.ifPresent((name) -> this.anonymous
					.computeIfAbsent(container.service() + "/" + container.number(), (key) -> new TreeMap<>())
					.put(path, name)));
	}

	/**
	 * A dump is loaded only into storage that this restore has emptied, or found empty.
	 */
	private void planDump(SavedDump dump) {
		RestoreOptions options = this.request.options();
		SavedContainer container = this.request.containerOf(dump);
		if (container == null || !starts(container)) {
			this.notes.fail(DumpCommands.unloaded(dump, "the archive cannot start its container"));
			return;
		}
		boolean isNew = dump.replaces().stream().allMatch(this::isWritten);
		boolean isTouched = dump.replaces().stream().anyMatch(this::isWritten);
		if (options.replaces() && !options.replacesDataOf(List.of(container.service())) && !isTouched) {
			if (options.onlyFills() && dump.replaces().isEmpty() && this.hosts.current(container).isEmpty()) {
				this.notes.fail(DumpCommands.unloaded(dump, "the archive does not say where its database is"));
			}
			return;
		}
		if (options.replaces() && isTouched && !isNew) {
			throw RestoreRefusals.because("only a part of the database of " + dump.container()
					+ " would be replaced: let --service and --leave choose all of "
					+ String.join(", ", dump.replaces()) + ", or none");
		}
		if (!isNew) {
			this.notes.fail(DumpCommands.unloaded(dump, "its storage is left out or shared, and can have data"));
			return;
		}
		NodeName host = this.hosts.of(container.name());
		dump.replaces()
			.stream()
			.flatMap((tree) -> Stream.ofNullable(MovedFolder.pathOfTree(tree)))
			.filter((path) -> parts().stream().noneMatch((part) -> UnixPaths.isIn(path, part.replacedPaths())))
			.forEach((path) -> this.facts.hosts().checkEmpty(new HostItem(host, path)));
		SavedDump loaded = dump.leaving(options.leave());
		DumpCommands.overlap(loaded).ifPresent(this.notes::fail);
		this.dumps.put(loaded, container);
	}

	public boolean isWritten(String tree) {
		return this.mounts.stream()
			.noneMatch((mount) -> mount.isOnOtherStorage() && UnixPaths.isIn(tree, List.of(mount.tree())))
				&& parts().stream()
					.anyMatch((part) -> UnixPaths.isIn(tree, part.trees())
							&& !UnixPaths.isIn(tree, MovedFolder.treesOf(part.left())));
	}

	private void checkKept(DataMount mount) {
		Map<SavedDump, String> loads = new HashMap<>();
		this.dumps.forEach((dump, container) -> loads.put(dump, container.service()));
		List<String> kept = isWritten(mount.tree()) ? this.request.leftIn(mount) : List.of(mount.source());
		kept.forEach((source) -> new KeptData(this.request, this.facts.hosts()).checkKept(source, mount,
				this.hosts.of(mount.container()), this.deploy.model(), loads));
	}

	private void checkUsers(NodeName node, HostPart part) {
		List<String> stopped = this.deploy.containers()
			.stream()
			.filter((row) -> this.deploy.actions().containsKey(row.label(Labels.SERVICE)))
			.map(DockerObject::id)
			.toList();
		part.users(this.facts.hosts().containers().get(node))
			.filter((row) -> !stopped.contains(row.id()))
			.findFirst()
			.ifPresent((row) -> {
				throw RestoreRefusals.because(row.name()
						+ " uses the data, too, and a restore stops only the replicas of its backup: stop it first, or keep its data (--leave)");
			});
	}

	private void reportHomeless(String service) {
		String reason = "no available host meets the constraints of the service " + service
				+ ": name the successor of a lost host with 'dockermod nodes unregister LOST --successor NODE', or add such a host";
		boolean loadsOthers = outlastsFailedDump() && !loadable().isEmpty();
		if (!this.deploy.containers().isEmpty() || (loaders().contains(service) && !loadsOthers)) {
			throw RestoreRefusals.because(reason + ", or restore only the data with --folders");
		}
		this.notes.fail(
				"The project cannot run, because " + reason + " and move its data there, or change the compose file.");
	}

}
