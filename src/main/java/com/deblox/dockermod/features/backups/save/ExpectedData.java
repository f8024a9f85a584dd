package com.deblox.dockermod.features.backups.save;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.ServicePlacement;
import com.deblox.dockermod.features.deploys.extensions.TaskMount;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the data that a project should have, and that its backup lacks. The hosts find
 * data through the containers, so they miss that of a service whose containers are gone.
 */
public record ExpectedData(ContainerIndex containers, ResourceIndex resources, DataHosts hosts, ProjectCatalog catalog,
		SavedProjectReader projects, BackupImages images, SecretStore secrets, ServicePlacement placement,
		PlacementProperties properties) {

	/**
	 * Returns an error for each service whose data is missing, or can be.
	 * @param drift gets each {@link ConfigDrift}
	 */
	List<String> findMissing(MoveOrder order, Map<NodeName, BackupPlan.Summary> plans, RequestContext context,
			Consumer<String> drift) {
		List<SavedContainer> saved = plans.values().stream().flatMap((plan) -> plan.containers().stream()).toList();
		ContainerEntry member = saved.stream()
			.flatMap((one) -> this.containers.byName(one.name()).stream())
			.filter((one) -> plans.containsKey(one.node()) && order.name().equals(one.labels().get(Labels.PROJECT)))
			.findFirst()
			.orElse(null);
		if (member == null || !order.kind().equals(MoveOrder.PROJECT)) {
			return List.of();
		}
		// with --from, other hosts have further containers
		List<String> replicas = Stream
			.concat(saved.stream().map(SavedContainer::service),
					this.containers.byProject(member.project())
						.stream()
						.filter((one) -> !plans.containsKey(one.node()))
						.map((one) -> one.labels().getOrDefault(Labels.SERVICE, "")))
			.toList();
		ProjectId id = new ProjectId(order.name(), ProjectName.ownerOfLabel(member.owner()), member.home().value());
		Map<String, Integer> deployed = this.catalog.lastDeployed(id);
		SavedProject files = plans.values()
			.stream()
			.flatMap((plan) -> Stream.ofNullable(plan.project()))
			.findFirst()
			.orElseGet(() -> this.catalog.stored(id));
		ComposeModel model = (files != null) ? read(files, context) : null;
		if (files == null || model == null) {
			return findWithoutFiles(member, id, deployed.keySet(), replicas, plans.keySet());
		}
		findDrift(id, files, inspect(plans), context).forEach(drift);
		List<String> errors = new ArrayList<>();
		model.allServices().forEach((service) -> {
			String name = service.name();
			int count = Collections.frequency(replicas, name);
			if (count >= service.replicas() || isUndeployed(name, count, deployed)) {
				return;
			}
			List<String> missing = new ArrayList<>(
					(count > 0) ? List.of() : findUnsaved(model, name, files, order, plans, context));
			// people prune the containers of finished init services
			if (!model.isNeeded(name, Dependency.COMPLETED) && (deployed.containsKey(name) ? deployed.get(name) > count
					: hasAnonymousVolume(service, model.imageOf(name)))) {
				missing.add("anonymous volumes");
			}
			if (!missing.isEmpty()) {
				errors.add("The backup lacks " + String.join(", ", missing) + " of the service " + name + ", which has "
						+ count + " of " + service.replicas()
						+ " containers. If its host is gone, restore an earlier backup. Otherwise, deploy the project with the services that it should have.");
			}
		});
		return errors;
	}

	/** The hosts find the project's own volumes without a container, but nothing else. */
	List<TaskMount> findUnsavedOfTasks(MoveOrder order, Map<NodeName, BackupPlan.Summary> plans) {
		return plans.entrySet()
			.stream()
			.flatMap((plan) -> Stream.ofNullable(plan.getValue().project())
				.flatMap((files) -> this.catalog.taskMounts(files.name(), files.owner(), plan.getKey())
					.stream()
					.filter((mount) -> !files.carries(mount.source()))))
			.distinct()
			.filter((mount) -> !mount.left() && !UnixPaths.isIn(mount.source(), order.leave())
					&& plans.values()
						.stream()
						.noneMatch((plan) -> UnixPaths.isIn(mount.source(), plan.sources().keySet())))
			.toList();
	}

	/** Describes the services without containers, so that the backup has their images. */
	List<SavedContainer> describeTasks(Map<NodeName, BackupPlan.Summary> plans) {
		List<String> saved = plans.values()
			.stream()
			.flatMap((plan) -> plan.containers().stream())
			.map(SavedContainer::service)
			.toList();
		return plans.entrySet()
			.stream()
			.flatMap((plan) -> Stream.ofNullable(plan.getValue().project())
				.flatMap((files) -> this.catalog.taskImages(files.name(), files.owner(), plan.getKey()).stream()))
			.distinct()
			.filter((task) -> !saved.contains(task.service()))
			.map((task) -> new SavedContainer(task.service(), task.service(), "", false, task.name(), task.id(),
					this.images.find(task.id()).stream().flatMap(ImageDetails::digests).distinct().toList(), Map.of()))
			.toList();
	}

	/** Whether a lost host is known to have no data of the project in some plans. */
	boolean needsNothingFrom(NodeName lost, Collection<BackupPlan.Summary> plans, RequestContext context) {
		SavedProject files = plans.stream()
			.flatMap((plan) -> Stream.ofNullable(plan.project()))
			.findFirst()
			.orElse(null);
		ComposeModel model = (files != null) ? read(files, context) : null;
		return files != null && model != null && new StatelessHosts(this.containers, this.resources).includes(lost,
				files, model, plans.stream().flatMap((plan) -> plan.sources().keySet().stream()).toList());
	}

	private Stream<ContainerDetails> inspect(Map<NodeName, BackupPlan.Summary> plans) {
		return plans.entrySet()
			.stream()
			.flatMap((plan) -> plan.getValue()
				.containers()
				.stream()
				.flatMap((one) -> Stream
					.ofNullable(this.hosts.open(plan.getKey(), RequestContext.ofNode()).client().find(one.name()))));
	}

	/**
	 * Finds the {@link ConfigDrift} of a project's containers, unless compose cannot read
	 * its files.
	 */
	public List<String> findDrift(ProjectId id, SavedProject files, Stream<ContainerDetails> containers,
			RequestContext context) {
		List<ContainerDetails> all = files.layout().hasFilesOnHost()
				? containers.filter((one) -> one.hasLabel(Labels.SERVICE) && !Project.isOneOff(one)).toList()
				: List.of();
		// the archive has the files of the last deploy if all containers are of it
		ComposeModel model = all.stream().allMatch((one) -> this.catalog.isOfLastDeploy(id, one)) ? null
				: read(files, context);
		return (model == null) ? List.of()
				: all.stream()
					.filter(ContainerDetails::isRunningOrRestarting)
					.flatMap((one) -> new ConfigDrift(model, one).describe().stream())
					.distinct()
					.toList();
	}

	/** The files in a folder can be newer than the last deploy. */
	private static boolean isUndeployed(String service, int containers, Map<String, Integer> deployed) {
		return containers == 0 && !deployed.isEmpty() && !deployed.containsKey(service);
	}

	/**
	 * Returns {@code null} if compose cannot read the files, which must not cost the
	 * backup.
	 */
	private @Nullable ComposeModel read(SavedProject files, RequestContext context) {
		try {
			return new ComposeModel(files.name(), files.layout().folder(),
					this.projects.parse(files, this.secrets.of(files.owner(), files.name()), context));
		}
		catch (EngineException ex) {
			return null;
		}
	}

	private List<String> findUnsaved(ComposeModel model, String name, SavedProject files, MoveOrder order,
			Map<NodeName, BackupPlan.Summary> plans, RequestContext context) {
		ComposeService service = model.service(name);
		List<String> missing = new ArrayList<>(
				service.labels().containsKey(Labels.DUMP) ? List.of("the dump") : List.of());
		List<String> left = UnixPaths.split(service.label(Labels.BACKUP_LEAVE));
		for (ComposeMount mount : service.mounts().toList()) {
			String source = left.contains(mount.destination()) ? ""
					: HostPaths.dataOf(mount, model.volume(mount.source()));
			boolean isWrittenFolder = source.startsWith("/") && !mount.isReadOnly();
			if (!source.isEmpty() && !files.carries(source) && !UnixPaths.isIn(source, order.leave())
					&& plans.entrySet()
						.stream()
						.noneMatch((plan) -> UnixPaths.isIn(source, plan.getValue().sources().keySet())
								&& (!isWrittenFolder || hasData(plan.getKey(), source, model, name, context)))) {
				missing.add(source);
			}
		}
		return missing;
	}

	/**
	 * Whether a host has what a service wrote to a folder. The service can have run on
	 * another host, and a job can have written nothing.
	 */
	private boolean hasData(NodeName node, String folder, ComposeModel model, String service, RequestContext context) {
		DiskSurvey.Entry found = DiskSurvey
			.of(this.hosts.open(node, RequestContext.ofNode()), new DiskSurvey.Question(List.of(folder), 0))
			.get(folder);
		return (model.isNeeded(service, Dependency.COMPLETED) ? found.exists() : found.hasContent())
				&& reaches(model.entry("services", service), folder, node, context);
	}

	/** Whether the rules of a service let it use the folder that a host has. */
	private boolean reaches(JsonNode service, String folder, NodeName host, RequestContext context) {
		return this.properties.isShared(folder) || this.placement.hostsFor(service, host, context).contains(host);
	}

	private boolean hasAnonymousVolume(ComposeService service, String image) {
		List<String> targets = service.mounts().map(ComposeMount::destination).toList();
		return service.mounts().anyMatch((mount) -> mount.isVolume() && !mount.hasSource()) || this.images.find(image)
			.stream()
			.flatMap((one) -> one.volumePaths().stream())
			.anyMatch((path) -> !targets.contains(UnixPaths.clean(path)));
	}

	/**
	 * Asks the last deploy and the labels of the remaining containers, which know no
	 * mounts.
	 */
	private List<String> findWithoutFiles(ContainerEntry member, ProjectId id, Set<String> deployed,
			List<String> replicas, Set<NodeName> nodes) {
		Set<String> absent = new TreeSet<>(deployed);
		Set<String> initServices = new TreeSet<>();
		nodes.stream()
			.flatMap((node) -> this.hosts.open(node, RequestContext.ofNode())
				.listContainers("label", Labels.PROJECT + "=" + id.name())
				.stream())
			.filter((row) -> DataHost.owner(row).equals(id.owner()))
			.flatMap((row) -> Dependency.allOf(row).stream())
			.forEach((needed) -> (needed.condition().equals(Dependency.COMPLETED) ? initServices : absent)
				.add(needed.service()));
		absent.removeAll(initServices);
		replicas.forEach(absent::remove);
		// a home that only has another name still has the volumes
		boolean isHomeGone = this.hosts.nodes().find(member.home()) == null
				&& this.resources.nodesOfVolumes(member.project()).isEmpty();
		return (absent.isEmpty() && !isHomeGone) ? List.of() : List.of("The backup can lack data, because "
				+ (absent.isEmpty() ? "the project's home " + member.home() + " is gone"
						: "the service " + String.join(", ", absent) + " has no container")
				+ ", and the node cannot read the compose files. If data is lost, restore an earlier backup. Otherwise, deploy the project.");
	}

}
