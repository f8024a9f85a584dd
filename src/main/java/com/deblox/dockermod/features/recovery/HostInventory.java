package com.deblox.dockermod.features.recovery;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.helpers.HostPaths;
import org.jspecify.annotations.Nullable;

/** Reads from the index what a host has of each project. It answers from memory. */
record HostInventory(ProjectDirectory directory, ContainerIndex containers, ResourceIndex resources,
		ProjectCatalog catalog, PlacementProperties placement) {

	/**
	 * The index lacks the labels of the containers and volumes that nodes create for
	 * themselves, and that no backup has.
	 */
	private static final Pattern OF_NODE = Pattern
		.compile("dockermod-(ingress|(helper|move|files|builder)-.*)|.*\\.dockermod-(new|old|replaced)-.*");

	List<LostPart> of(Node host) {
		if (host.engine() == null) {
			return List.of();
		}
		Map<ProjectName, List<ContainerEntry>> own = this.containers.all()
			.stream()
			.filter((one) -> one.node().equals(host.name()) && counts(one))
			.collect(Collectors.groupingBy(ContainerEntry::projectName));
		Map<ProjectName, List<ResourceEntry>> volumes = this.resources.volumes()
			.stream()
			.filter((one) -> one.node().equals(host.name()) && hasOwnData(one))
			.collect(Collectors.groupingBy((one) -> ProjectName.of(one.owner(), one.projectName().name())));
		Stream<ProjectName> withJobs = this.catalog.schedules()
			.entrySet()
			.stream()
			.filter((jobs) -> !jobs.getValue().isEmpty() && jobs.getKey().node().equals(host.name().value()))
			.map((jobs) -> jobs.getKey().projectName());
		return Stream.of(own.keySet().stream(), volumes.keySet().stream(), withJobs)
			.flatMap(Function.identity())
			.distinct()
			.sorted(Comparator.comparing(ProjectName::key))
			.map((project) -> describe(host, project, own.getOrDefault(project, List.of()),
					volumes.getOrDefault(project, List.of())))
			.filter((part) -> own.getOrDefault(part.project(), List.of())
				.stream()
				.noneMatch((one) -> !part.name().isEmpty() && one.labels().containsKey(Labels.RUNS_NODE)))
			.toList();
	}

	private boolean counts(ContainerEntry container) {
		boolean isOfNode = container.project().isEmpty()
				&& (OF_NODE.matcher(container.name()).matches() || container.labels().containsKey(Labels.RUNS_NODE));
		return !isOfNode && !container.has(ReplicaTrait.ONE_OFF) && !this.containers.isSuperseded(container);
	}

	private boolean hasOwnData(@Nullable ResourceEntry volume) {
		return volume != null && !this.placement.isShared(volume.storage())
				&& !(volume.project().isEmpty() && OF_NODE.matcher(volume.name()).matches());
	}

	private LostPart describe(Node host, ProjectName project, List<ContainerEntry> own, List<ResourceEntry> volumes) {
		NodeName home = Stream
			.concat(own.stream().map(this.directory::homeOf),
					this.directory.find(project)
						.stream()
						.filter((entry) -> !Collections.disjoint(entry.volumes(), volumes))
						.map((entry) -> entry.id().home()))
			.findFirst()
			.orElse(host.name());
		Stream<ContainerEntry> others = project.name().isEmpty()
				? own.stream().flatMap((one) -> this.containers.byName(one.name()).stream())
				: this.directory.get(ProjectId.at(project, home)).containers().stream();
		return new LostPart(host.name().value(), Objects.requireNonNull(host.engine()).id(), project.owner(),
				project.name(), host.since().toEpochMilli(), home.equals(host.name()),
				others.filter((one) -> !one.node().equals(host.name()))
					.map((one) -> TemporaryName.lasting(one.name()))
					.distinct()
					.toList(),
				this.directory.homesOf(project)
					.stream()
					.filter((other) -> !other.equals(home) && !other.equals(host.name()))
					.map(NodeName::value)
					.toList(),
				own.stream()
					.map((one) -> new LostPart.Container(one.id(), TemporaryName.lasting(one.name()), serviceOf(one),
							one.isRunning() || one.state().equals("restarting"), false))
					.toList(),
				findData(host.name(), project, own, volumes), LostPart.State.AWAITED, List.of(), 0);
	}

	private static String serviceOf(ContainerEntry container) {
		return container.labels().getOrDefault(Labels.SERVICE, container.name());
	}

	private List<LostPart.Data> findData(NodeName host, ProjectName project, List<ContainerEntry> own,
			List<ResourceEntry> volumes) {
		Map<String, Set<String>> users = new TreeMap<>();
		volumes.forEach((volume) -> users.put(volume.name(), new TreeSet<>()));
		BiConsumer<String, String> mounts = (service, source) -> {
			if (isData(source, host)) {
				users.computeIfAbsent(source, (same) -> new TreeSet<>()).add(service);
			}
		};
		own.forEach((one) -> Objects.requireNonNullElse(one.files(), List.<String>of())
			.stream()
			.filter((source) -> !one.onlyReads(source))
			.forEach((source) -> mounts.accept(serviceOf(one), source)));
		// a task finds its folders at the home
		this.catalog.taskMounts(project.name(), project.owner(), host)
			.stream()
			.filter((mount) -> !mount.left()
					&& (!mount.source().startsWith("/") || this.directory.partOn(host, project).home().equals(host)))
			.forEach((mount) -> mounts.accept(mount.service(), mount.source()));
		return Stream
			.concat(users.entrySet()
				.stream()
				.map((one) -> new LostPart.Data(one.getKey(), List.copyOf(one.getValue()), true)),
					own.stream()
						.filter((one) -> one.has(ReplicaTrait.ANONYMOUS_VOLUME))
						.map((one) -> new LostPart.Data("", List.of(serviceOf(one)), true))
						.distinct())
			.toList();
	}

	private boolean isData(String source, NodeName host) {
		return source.startsWith("/")
				? !HostPaths.isOfHost(source) && !HostPaths.isOfSystem(source) && !this.placement.isShared(source)
				: hasOwnData(this.resources.volume(source, host));
	}

}
