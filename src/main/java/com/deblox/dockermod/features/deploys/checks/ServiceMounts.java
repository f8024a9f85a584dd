package com.deblox.dockermod.features.deploys.checks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.rights.ComposeSubstitutes;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployReport;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;

import org.springframework.util.function.SingletonSupplier;

/**
 * Reads the {@link MountedStorage} of a project's services: from their containers, from
 * the history if those are gone, and from a model. Each instance serves one check.
 */
final class ServiceMounts {

	private final DeployPlan plan;

	private final List<Deploy> history;

	private final ProjectContainers containers;

	private final RequestContext context;

	private final Function<Deploy, Optional<ComposeModel>> reader;

	private final Map<Long, Optional<ComposeModel>> models = new HashMap<>();

	private final Supplier<List<VolumeDetails>> volumes;

	private final Set<String> unknown = new TreeSet<>();

	/**
	 * Prepares to read a project.
	 * @param history its successful deploys, the newest first
	 * @param reader loads the files of one of them, if compose still can
	 */
	ServiceMounts(DeployPlan plan, List<Deploy> history, Function<Deploy, Optional<ComposeModel>> reader,
			ProjectContainers containers, RequestContext context) {
		this.plan = plan;
		this.history = history;
		this.reader = reader;
		this.containers = containers;
		this.context = context;
		this.volumes = SingletonSupplier.of(() -> containers.volumes(plan.project(), context))::obtain;
	}

	/** Returns the services that have containers, or that the last deploy had. */
	Set<String> formerServices() {
		Set<String> names = new TreeSet<>(this.plan.containers().keySet());
		this.history.stream().limit(1).forEach((last) -> names.addAll(servicesOf(last)));
		return names;
	}

	/**
	 * Returns the services for which {@link #former} had to read files, and could not.
	 */
	Set<String> unknown() {
		return this.unknown;
	}

	/** Returns where each replica of a service had its data. */
	List<Replica> former(String service) {
		boolean isDeployed = this.history.stream().limit(1).anyMatch((last) -> servicesOf(last).contains(service));
		Map<String, Replica> replicas = new TreeMap<>();
		this.plan.containers()
			.getOrDefault(service, List.of())
			.stream()
			// a container that has never run has no data, unless a restore has left it so
			.filter((row) -> !TemporaryName.isRetired(row.name()) && (isDeployed || !row.status().equals("created")))
			.forEach((row) -> replicas.putIfAbsent(row.label(Labels.NUMBER), of(service, row)));
		List<Deploy> deploys = this.history.stream().filter((one) -> servicesOf(one).contains(service)).toList();
		if (deploys.isEmpty() || replicas.size() >= Math.max(1, this.plan.model().service(service).replicas())) {
			return List.copyOf(replicas.values());
		}
		Deploy newest = deploys.getFirst();
		// a user cannot tell a deleted anonymous volume from one that is out of reach
		boolean isExpected = isDeployed || this.plan.request().rollbackTo() != null
				|| (!this.context.caller().isAdmin() && !anonymousOf(newest, service).isEmpty());
		Evidence evidence = (isExpected && !newest.tasks().contains(service)) ? Evidence.DEPLOY : Evidence.FILES;
		Map<String, MountedStorage> shared = replicas.values()
			.stream()
			.findFirst()
			.map(Replica::mounts)
			.orElseGet(() -> read(newest, service));
		Map<String, Map<String, String>> anonymous = deploys.stream()
			.filter((one) -> !one.tasks().contains(service))
			.findFirst()
			.map((one) -> anonymousOf(one, service))
			.orElse(Map.of());
		anonymous.forEach((number, paths) -> {
			Map<String, MountedStorage> mounts = new TreeMap<>(shared);
			mounts.values()
				.removeIf((storage) -> this.plan.containers().containsKey(service) && storage.isAnonymousVolume());
			paths.forEach((path, name) -> mounts.put(path, MountedStorage.volume(name, "", Map.of(), true)));
			replicas.putIfAbsent(number, new Replica(service, number, mounts, evidence));
		});
		return replicas.isEmpty() ? List.of(new Replica(service, "1", shared, evidence))
				: List.copyOf(replicas.values());
	}

	static Map<String, Map<String, String>> anonymousOf(Deploy deploy, String service) {
		DeployReport.Service recorded = deploy.described().services().get(service);
		return (recorded != null) ? recorded.volumes() : Map.of();
	}

	private static Set<String> servicesOf(Deploy deploy) {
		Set<String> names = new TreeSet<>(deploy.images().keySet());
		names.addAll(deploy.described().services().keySet());
		names.addAll(deploy.waiting());
		return names;
	}

	private Map<String, MountedStorage> read(Deploy deploy, String service) {
		Optional<ComposeModel> model = this.models.computeIfAbsent(deploy.number(),
				(number) -> (deploy.files().equals(this.plan.goal().files())
						&& deploy.layout().equals(this.plan.layout())) ? Optional.of(this.plan.model())
								: this.reader.apply(deploy));
		if (model.isEmpty() && deploy.equals(this.history.getFirst())) {
			this.unknown.add(service);
		}
		return model.map((found) -> of(found, service)).orElse(Map.of());
	}

	private Replica of(String service, ContainerSummary row) {
		// a list does not show the subpaths
		Map<String, String> subpaths = (this.plan.services(Action.RECREATE, Action.REMOVE).contains(service)
				&& row.volumes().findAny().isPresent())
						? this.containers.inspect(row, this.context)
							.container()
							.settings()
							.mounts()
							.stream()
							.collect(Collectors.toMap((mount) -> UnixPaths.clean(mount.target()), MountRequest::subpath,
									(one, other) -> one))
						: Map.of();
		Map<String, MountedStorage> mounts = new TreeMap<>();
		row.mounts().forEach((mount) -> mounts.put(mount.destination(), of(mount, subpaths)));
		boolean isAtHome = ProjectContainers.nodeOf(row).equals(this.plan.project().home());
		return new Replica(service, row.label(Labels.NUMBER), mounts,
				isAtHome ? Evidence.CONTAINER : Evidence.CONTAINER_ELSEWHERE);
	}

	private MountedStorage of(MountPoint mount, Map<String, String> subpaths) {
		if (mount.isVolume()) {
			return MountedStorage.volume(mount.name(), subpaths.getOrDefault(mount.destination(), ""),
					optionsOf(mount.name()).orElse(Map.of()), mount.isWritable());
		}
		return mount.isBind() ? MountedStorage.folder(mount.source(), mount.isWritable()) : MountedStorage.NONE;
	}

	/** Returns what the files mount into a service, by its paths. */
	Map<String, MountedStorage> of(ComposeModel project, String service) {
		ComposeModel model = project.tasks().getOrDefault(service, project);
		Map<String, MountedStorage> mounts = new TreeMap<>();
		model.service(service).tmpfsPaths().forEach((path) -> mounts.put(path, MountedStorage.NONE));
		model.service(service).mounts().forEach((mount) -> mounts.put(mount.destination(), of(mount, model)));
		return mounts;
	}

	private MountedStorage of(ComposeMount mount, ComposeModel model) {
		Optional<String> substitute = ComposeSubstitutes.volumeFor(mount, this.plan.project().name(), model.folder());
		if (substitute.isPresent() && !this.plan.project().owner().isEmpty()) {
			return MountedStorage.volume(substitute.get(), "", Map.of(), true);
		}
		if (!mount.isVolume()) {
			return mount.isBind() ? MountedStorage.folder(mount.source(), !mount.isReadOnly()) : MountedStorage.NONE;
		}
		ComposeVolume volume = model.volume(mount.source());
		return mount.hasSource()
				? MountedStorage.volume(volume.name(), mount.subpath(),
						optionsOf(volume.name()).orElseGet(volume::options), !mount.isReadOnly())
				: MountedStorage.ANONYMOUS;
	}

	/** Docker never changes the options of a volume that exists. */
	private Optional<Map<String, String>> optionsOf(String name) {
		return this.volumes.get()
			.stream()
			.filter((volume) -> volume.exactName().equals(name))
			.findFirst()
			.map((volume) -> volume.optionTexts());
	}

	/** The mounts that one replica had. */
	record Replica(String service, String number, Map<String, MountedStorage> mounts, Evidence evidence) {

		boolean hasContainer() {
			return this.evidence == Evidence.CONTAINER || this.evidence == Evidence.CONTAINER_ELSEWHERE;
		}

	}

	/** What tells that a replica had some mounts. */
	enum Evidence {

		/** Its container on the home. */
		CONTAINER,

		CONTAINER_ELSEWHERE,

		/** A deploy has left it running. */
		DEPLOY,

		/**
		 * Only files: a task may never have run, and the data of a dropped service may be
		 * deleted.
		 */
		FILES

	}

}
