package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.Assignments;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.SecretStore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Refuses a restore that would separate a service from its data, or load a dump over data
 * that it has not written. A restore writes only to this host, but placement rules can
 * start a service on another, and what the client leaves out stays where it is.
 */
record RestoreCheck(DataHosts hosts, ResourceIndex resources, Placement placement, PlacementProperties properties,
		ProjectBackups projects, SecretStore secrets) {

	/**
	 * Refuses to separate the volumes that a project had on one host. It would get a
	 * second home, after which no deploy would find it.
	 */
	void checkKeptVolumes(JsonNode manifest, List<VolumeDetails> restored, List<String> leave) {
		List<Mount> mounts = manifest.path("mounts").valueStream().map(Mount::of).toList();
		List<String> origins = restored.stream()
			.filter((volume) -> volume.hasLabel(Labels.PROJECT))
			.flatMap((volume) -> originOf(volume, mounts))
			.toList();
		for (VolumeDetails volume : manifest.path("volumes").valueStream().map(VolumeDetails::new).toList()) {
			Set<NodeName> nodes = this.resources.nodes(ResourceEntry.Kind.VOLUME, volume.name());
			if (leave.contains(volume.name()) && volume.hasLabel(Labels.PROJECT) && !nodes.isEmpty()
					&& !nodes.contains(self()) && originOf(volume, mounts).anyMatch(origins::contains)) {
				throw elsewhere("the volume " + volume.name(), nodes.iterator().next(), self());
			}
		}
	}

	/** Returns a volume's host at the time of the backup, if the mounts show it. */
	private static Stream<String> originOf(VolumeDetails volume, List<Mount> mounts) {
		boolean hadOneHost = mounts.stream().map(Mount::node).distinct().count() == 1;
		return mounts.stream().filter((mount) -> hadOneHost || mount.source().equals(volume.name())).map(Mount::node);
	}

	/**
	 * Checks the mounts of all services that a restore starts.
	 * @param written the trees that it writes
	 * @param dumps those that it loads
	 */
	void checkStart(JsonNode manifest, SavedProject project, List<String> written, List<String> leave, List<Dump> dumps,
			RequestContext context) {
		List<Mount> mounts = manifest.path("mounts").valueStream().map(Mount::of).filter(Mount::hasData).toList();
		if (mounts.isEmpty()) {
			return;
		}
		JsonNode services = readServices(project, context);
		Map<String, NodeName> places = place(services, context);
		for (Mount mount : mounts.stream().filter((one) -> services.has(one.service())).toList()) {
			NodeName host = places.getOrDefault(mount.service(), self());
			boolean isReadOnly = mount.isReadOnlyIn(services);
			List<String> kept = leave.stream().filter((left) -> left.startsWith(mount.source() + "/")).toList();
			if (UnixPaths.isIn(mount.tree(), written) && !mount.isOnOtherStorage()
					&& !UnixPaths.isIn(mount.source(), leave)) {
				checkRestored(mount, host, isReadOnly);
			}
			else {
				kept = List.of(mount.source());
			}
			for (String source : kept) {
				boolean hasData = mount.isFolder() ? checkKeptFolder(source, mount, host)
						: checkKeptVolume(mount, host);
				if (hasData && !isReadOnly) {
					dumps.stream()
						.filter((dump) -> dump.replaces().isEmpty()
								&& startedFor(dump, manifest, services).contains(mount.service()))
						.forEach((dump) -> refuseLoad(dump, source));
				}
			}
		}
	}

	/**
	 * Returns the folders of another host to which a new container can write. A negated
	 * affinity shows its effect only once the other containers exist.
	 */
	Stream<String> foldersElsewhere(ContainerView container, NodeName host) {
		return container.mounts()
			.filter((mount) -> !host.equals(self()) && mount.isBind() && mount.isWritable())
			.map(MovedFolder::pathOf)
			.filter((path) -> !HostPaths.isOfHost(path) && !this.properties.isShared(path));
	}

	/** If compose refuses the files, no service starts, and the restore reports that. */
	private JsonNode readServices(SavedProject project, RequestContext context) {
		try {
			return this.projects.parse(project, this.secrets.of(project.owner(), project.name()), context)
				.path("services");
		}
		catch (EngineException ex) {
			if (ex.errorCode() != ErrorCode.BAD_REQUEST) {
				throw ex;
			}
			return MissingNode.getInstance();
		}
	}

	/** Finds the services whose own rules send them away from this host. */
	private Map<String, NodeName> place(JsonNode services, RequestContext context) {
		Map<String, NodeName> away = new TreeMap<>();
		List<String> unplaced = new ArrayList<>();
		services.forEachEntry((name, service) -> {
			List<NodeName> found = hostsFor(service, self(), context);
			found.stream().filter((node) -> !node.equals(self())).forEach((node) -> away.put(name, node));
			if (found.isEmpty()) {
				unplaced.add(name);
			}
		});
		// an affinity to a container that does not exist yet can follow it
		away.values().stream().findFirst().ifPresent((node) -> unplaced.forEach((name) -> away.put(name, node)));
		return away;
	}

	/** Whether the rules of a service let it use the folder that a host has. */
	boolean reaches(JsonNode service, String folder, NodeName host, RequestContext context) {
		return this.properties.isShared(folder) || hostsFor(service, host, context).contains(host);
	}

	private List<NodeName> hostsFor(JsonNode service, NodeName home, RequestContext context) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		service.path("environment")
			.forEachEntry((key, value) -> spec.withArrayProperty("Env").add(key + "=" + ComposeModel.text(value)));
		service.path("labels").forEachEntry((key, value) -> {
			if (key.startsWith("com.docker.swarm.")) {
				spec.withObjectProperty("Labels").put(key, ComposeModel.text(value));
			}
		});
		// a folder ties it to that host unless a rule forbids that, as a home does
		spec.putObject("HostConfig").putArray("Binds").add("/:/host");
		try (Assignments found = this.placement
			.preview(new CreateOrder(spec, null, null, PullPolicy.NEVER, null, home, null, null, null, context))) {
			return List.copyOf(found.nodes());
		}
	}

	private void checkRestored(Mount mount, NodeName host, boolean isReadOnly) {
		if (!host.equals(self()) && !(mount.isFolder()
				&& (this.properties.isShared(mount.source()) || (isReadOnly && hasContent(mount.source(), host))))) {
			throw refusal("the placement rules of the service " + mount.service() + " would start it on " + host
					+ ", and its " + mount.source() + " would be restored on " + self() + ": name " + host
					+ " after the file, or keep what that host has (--leave " + mount.source() + ")");
		}
	}

	/**
	 * Returns whether the service can find a database in a folder that the restore does
	 * not write.
	 */
	private boolean checkKeptFolder(String path, Mount mount, NodeName host) {
		DiskSurvey.Entry found = survey(path, host);
		if (found.hasContent()) {
			return DatabasePaths.canHaveDatabase(path, found);
		}
		// the project can have moved since the backup
		for (Node other : this.hosts.nodes().allKnown()) {
			boolean hadIt = other.name().value().equals(mount.node());
			if (hadIt && other.state() != NodeState.UP) {
				throw refusal(other.name() + " is unavailable, and can have the data of " + path
						+ ". If that host is gone for good, run 'dockermod unregister " + other.name() + "'");
			}
			if (other.state() == NodeState.UP && !other.name().equals(host) && hasContent(path, other.name())) {
				throw elsewhere(path, other.name(), host);
			}
		}
		return false;
	}

	/** Returns whether the service finds a volume that the restore does not create. */
	private boolean checkKeptVolume(Mount mount, NodeName host) {
		String name = mount.source();
		if (DockerFormat.isId(name)
				&& this.hosts.nodes().up().stream().anyMatch((node) -> open(node).client().findVolume(name) != null)) {
			throw refusal("the service " + mount.service() + " would get an empty " + mount.path()
					+ " in the place of its anonymous volume " + name
					+ ": remove that volume if nobody needs it, or restore without --start, and mount it by this name");
		}
		Set<NodeName> nodes = this.resources.nodes(ResourceEntry.Kind.VOLUME, name);
		if (!nodes.isEmpty() && !nodes.contains(host)
				&& !this.properties.isShared(this.resources.storage(name, nodes))) {
			throw elsewhere("the volume " + name, nodes.iterator().next(), host);
		}
		return !nodes.isEmpty() || mount.isOnOtherStorage();
	}

	/**
	 * Returns the services that start for the load of a dump, which can reach no others.
	 */
	private static List<String> startedFor(Dump dump, JsonNode manifest, JsonNode services) {
		List<String> started = new ArrayList<>();
		manifest.path(ProjectRestore.CONTAINERS)
			.valueStream()
			.filter((container) -> container.path("name").asString("").equals(dump.container()))
			.forEach((container) -> started.add(container.path("service").asString("")));
		for (int i = 0; i < started.size(); i++) {
			for (String needed : services.path(started.get(i)).path("depends_on").propertyNames()) {
				if (!started.contains(needed)) {
					started.add(needed);
				}
			}
		}
		return started;
	}

	private static void refuseLoad(Dump dump, String kept) {
		throw refusal("the archive does not say where the database of " + dump.container()
				+ " is, so its dump could be loaded over the data in " + kept
				+ ": restore with --folders in place of --start, which prints the command that loads the dump");
	}

	private boolean hasContent(String path, NodeName node) {
		return survey(path, node).hasContent();
	}

	private DiskSurvey.Entry survey(String path, NodeName node) {
		return DiskSurvey.of(open(node), new DiskSurvey.Question(List.of(path), 0)).get(path);
	}

	private DataHost open(NodeName node) {
		return this.hosts.open(node, RequestContext.ofNode());
	}

	private NodeName self() {
		return this.hosts.nodes().self();
	}

	private static EngineException elsewhere(String data, NodeName holder, NodeName host) {
		return refusal(data + " is on " + holder + ", and the project would run without it on " + host + ": name "
				+ holder + " after the file, or move that data first");
	}

	private static EngineException refusal(String reason) {
		return DataHost.refusal("Nothing was restored, because " + reason);
	}

	/**
	 * A mount at the time of the backup.
	 *
	 * @param source the name of its volume, or the path of its folder
	 * @param tree its place in the archive, or an empty string
	 */
	private record Mount(String node, String service, String path, String source, String tree) {

		static Mount of(JsonNode report) {
			String tree = report.path("copy").asString("");
			String source = List.of("bind", "volume").contains(report.path("type").asString(""))
					? report.path("source").asString("") : "";
			return new Mount(report.path("dockerInstance").asString(""), report.path("service").asString(""),
					report.path("path").asString(""), Objects.requireNonNullElse(MovedFolder.pathOfTree(tree),
							source.startsWith("/") ? UnixPaths.clean(source) : source),
					tree);
		}

		boolean isFolder() {
			return this.source.startsWith("/");
		}

		/**
		 * Whether the archive has only a copy of a volume whose data outlives the hosts.
		 */
		boolean isOnOtherStorage() {
			return this.tree.equals(HostVolumes.tree(this.source + BackupPlan.COPY));
		}

		boolean hasData() {
			return !this.source.isEmpty()
					&& !(isFolder() ? HostPaths.isOfHost(this.source) : FileVolume.isName(this.source));
		}

		/** A folder that is not among the service's volumes is a config or a secret. */
		boolean isReadOnlyIn(JsonNode services) {
			return services.path(this.service)
				.path("volumes")
				.valueStream()
				.filter((mount) -> UnixPaths.clean(ComposeModel.text(mount.path("target"))).equals(this.path))
				.findFirst()
				.map((mount) -> mount.path("read_only").asBoolean(false))
				.orElse(isFolder());
		}

	}

}
