package com.deblox.dockermod.features.deploys.purge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.HistoryImages;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.purge.PurgePlan.Item;
import com.deblox.dockermod.features.deploys.purge.PurgePlan.Kind;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.logs.KeptLogs;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Asks all daemons and stores for the parts of a project, at its home. */
public record PurgePlanner(Nodes nodes, DataHosts hosts, ProjectDirectory directory, ProjectPlaces places,
		ProjectStore store, ProjectFiles files, DeployHistory history, HistoryImages images, SecretStore secrets,
		KeptLogs logs) {

	/**
	 * Plans a purge, or refuses it.
	 * @param external returns the volumes that the project's files call external
	 */
	public PurgePlan plan(ProjectId project, boolean removesVolumes, Supplier<Set<String>> external,
			RequestContext context) {
		List<ProjectId> known = findRecords(project);
		List<ProjectId> records = known.stream()
			.filter((one) -> one.equals(project) || !this.directory.isKnown(one.home()))
			.toList();
		boolean isAlone = this.places.homes(project.name(), context.caller()).size() <= 1;
		boolean isLast = isAlone && known.equals(records);
		Set<String> owners = this.places.owners(project, context.caller()).collect(Collectors.toSet());
		List<HostObjects> hosts = findHosts(project).stream()
			.map((host) -> HostObjects.read(this.hosts.open(host, context.privileged()), project.name(), owners,
					(row) -> isAlone || this.directory.homeOf(host, row).equals(project.home())))
			.toList();
		checkIdle(project, hosts);
		OtherUsers others = new OtherUsers(hosts,
				Stream.concat(owners.stream(), Stream.of(""))
					.distinct()
					.flatMap((owner) -> this.store.of(owner).stream())
					.filter((stored) -> !records.contains(stored.project()))
					.toList(),
				this.directory.needs((other) -> !records.contains(other)), context.caller());
		PurgedVolumes volumes = new PurgedVolumes(project.name(), owners, findAnonymous(records),
				SingletonSupplier.of(external)::obtain, others, removesVolumes,
				this.store.find(project) == null && hosts.stream().allMatch((host) -> host.own().isEmpty()));
		List<Item> items = new ArrayList<>();
		for (HostObjects host : hosts) {
			host.own()
				.forEach((row) -> items.add(new Item(Kind.CONTAINER, row.name(), host.node().value(), null, row.id())));
			host.networks()
				.forEach((network) -> items.add(new Item(Kind.NETWORK, network.name(), "", others.ofNetwork(network))));
			volumes.on(host, (volume) -> isAlone || this.directory.homeOf(host.node(), volume).equals(project.home()))
				.forEach(items::add);
		}
		List<Deploy.Image> unused = addImages(records, others, items);
		known.forEach((one) -> addRecords(one,
				records.contains(one) ? null : "the home " + one.node() + " has it: purge that with --on " + one.node(),
				items));
		String shared = isLast ? null : "another host has a project of this name";
		this.secrets.of(project.owner(), project.name())
			.values()
			.stream()
			.map(Secret::name)
			.filter((secret) -> !secret.project().isEmpty())
			.forEach((secret) -> items.add(new Item(Kind.SECRET, secret.name(), "", shared)));
		long kept = owners.stream().mapToLong((owner) -> this.logs.count(owner, project.name())).sum();
		if (kept > 0) {
			items.add(new Item(Kind.LOGS, "of " + kept + ((kept == 1) ? " former container" : " former containers"), "",
					shared));
		}
		if (items.isEmpty()) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"No such project: " + project.name() + ". 'dockermod projects' lists the names");
		}

		addFolders(project, hosts, items, context);
		return new PurgePlan(project, owners, records, isLast,
				items.stream().distinct().sorted(Comparator.comparing(Item::kind)).toList(), unused);
	}

	/** Returns a project, and those of its name and owner with files or deploys. */
	private List<ProjectId> findRecords(ProjectId project) {
		return Stream.concat(Stream.of(project), this.directory.withRecords(project.projectName()).stream())
			.distinct()
			.toList();
	}

	/** Any host can have an image or a log of the project, or use one of its volumes. */
	private List<NodeName> findHosts(ProjectId project) {
		List<Node> all = this.nodes.allKnown();
		all.stream()
			.filter((node) -> node.registered() && node.state() != NodeState.UP)
			.findFirst()
			.ifPresent((node) -> {
				throw unavailable(node.name(), project);
			});
		return all.stream().filter((node) -> node.state() == NodeState.UP).map(Node::name).toList();
	}

	public static EngineException unavailable(NodeName host, ProjectId project) {
		return new EngineException(ErrorCode.CONFLICT, null,
				host + " does not answer, and can have parts of " + project.name()
						+ ": bring that host back, or give it up with 'dockermod nodes unregister " + host + "'");
	}

	private void checkIdle(ProjectId project, List<HostObjects> hosts) {
		hosts.stream()
			.flatMap((host) -> host.own().stream())
			.filter((row) -> row.label(Labels.ONE_OFF).equals("True") && row.status().equals("running"))
			.findFirst()
			.ifPresent((oneOff) -> {
				throw new EngineException(ErrorCode.CONFLICT, null,
						"The one-off container " + oneOff.name()
								+ " still runs: wait for its end, or stop it with 'dockermod projects remove "
								+ project.name() + "'");
			});
		if (this.history.unfinished(project)
			.stream()
			.anyMatch((deploy) -> Objects.requireNonNull(deploy.journal()).data() != null)) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"A restore of " + project.name() + " has not ended: 'dockermod problems' says what it needs");
		}
	}

	private Set<String> findAnonymous(List<ProjectId> records) {
		return records.stream()
			.flatMap((one) -> this.history.of(one).stream())
			.flatMap((deploy) -> deploy.described().anonymousVolumes())
			.collect(Collectors.toSet());
	}

	/** Returns the images that nobody else needs. */
	private List<Deploy.Image> addImages(List<ProjectId> records, OtherUsers others, List<Item> items) {
		List<Deploy.Image> unused = new ArrayList<>();
		records.stream().flatMap((one) -> this.images.findOwn(one).stream()).forEach((image) -> {
			String stays = others.ofImage(image, this.images.removalOf(records));
			items.add(new Item(Kind.IMAGE, image.name(), "", stays));
			if (stays == null) {
				unused.add(image);
			}
		});
		return unused;
	}

	private void addRecords(ProjectId project, @Nullable String stays, List<Item> items) {
		StoredProject stored = this.store.find(project);
		if (stored != null) {
			items.add(new Item(Kind.FILES,
					stored.files()
						.keySet()
						.stream()
						.filter((name) -> !name.startsWith(DeployOptions.FILE))
						.sorted()
						.collect(Collectors.joining(", ", "the cluster's copy of ", "")),
					"", stays));
		}
		List<String> numbers = this.history.withFailed()
			.filter((deploy) -> deploy.project().equals(project))
			.map(Deploy::number)
			.sorted()
			.map(String::valueOf)
			.toList();
		if (!numbers.isEmpty()) {
			items.add(new Item(Kind.HISTORY,
					((numbers.size() == 1) ? "deploy " : "deploys ") + String.join(", ", numbers), "", stays));
		}
	}

	/** Nothing tells who has put a file into a folder of a host, or who else reads it. */
	private void addFolders(ProjectId project, List<HostObjects> hosts, List<Item> items, RequestContext context) {
		String stays = "no file of a host is deleted";
		String folder = this.files
			.layout(project,
					hosts.stream()
						.flatMap((host) -> host.own().stream())
						.collect(Collectors.groupingBy((row) -> row.label(Labels.SERVICE))))
			.folder();
		if (context.caller().isAdmin() && this.files.hasFolder(folder, context)) {
			items.add(new Item(Kind.FOLDER, folder, project.node(), stays));
		}
		for (HostObjects host : hosts) {
			host.own()
				.stream()
				.flatMap(ContainerSummary::mounts)
				.filter((mount) -> mount.isBind() && mount.isWritable() && !HostPaths.isOfHost(mount.source()))
				.forEach((mount) -> items.add(new Item(Kind.FOLDER, mount.source(), host.node().value(), stays)));
		}
	}

}
