package com.deblox.dockermod.features.deploys.replicas;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;

/**
 * Joins the last deploys with the index and with the wanted ends. Only a change blocks.
 * Thread-safe.
 */
final class DeployedServices {

	/** A node that returns within this time does not bring a revoked end back. */
	private static final Duration REVOCATION_KEPT = Duration.ofDays(90);

	private final DeployHistory history;

	private final ContainerIndex index;

	private final ProjectDirectory directory;

	private final DurableMap<EndedReplica> ends;

	DeployedServices(DeployHistory history, ContainerIndex index, ProjectDirectory directory,
			DurableMap<EndedReplica> ends, Clock clock) {
		this.history = history;
		this.index = index;
		this.directory = directory;
		this.ends = ends;
		ends.expire((end) -> end.changed() < clock.millis() - REVOCATION_KEPT.toMillis() && (end.ended() == 0
				|| history.all().noneMatch((deploy) -> deploy.project().projectName().equals(end.projectName()))));
	}

	/** Returns the last successful deploy of each project at each home. */
	Collection<Deploy> lastDeploys() {
		return this.history.all()
			.filter((deploy) -> deploy.state() == Deploy.State.DONE)
			.collect(Collectors.toMap(Deploy::project, Function.identity(),
					BinaryOperator.maxBy(Comparator.comparingLong(Deploy::number))))
			.values();
	}

	/** Whether the containers with these labels can be the replicas of a deploy. */
	static boolean isOf(Deploy deploy, ProjectName labelled) {
		return deploy.project().name().equals(labelled.name())
				&& (deploy.project().owner().equals(labelled.owner()) || namesOwner(deploy));
	}

	/** A label in its files can give the containers of a project to another owner. */
	private static boolean namesOwner(Deploy deploy) {
		return deploy.files().values().stream().anyMatch((text) -> text.contains(Caller.OWNER));
	}

	/** Returns the services of a deploy, unless it has not recorded their replicas. */
	List<ServiceReplicas> of(Deploy deploy) {
		ProjectName project = deploy.project().projectName();
		Stream<ContainerEntry> all = namesOwner(deploy)
				? this.directory.named(project.name()).stream().flatMap((entry) -> entry.containers().stream())
				: this.directory.containersOf(project).stream();
		Map<String, List<ContainerEntry>> containers = all
			.filter((one) -> !one.has(ReplicaTrait.ONE_OFF) && !this.index.isSuperseded(one)
					&& this.directory.homeOf(one).value().equals(deploy.project().node()))
			.collect(Collectors.groupingBy((one) -> one.labels().getOrDefault(Labels.SERVICE, "")));
		return deploy.described()
			.services()
			.entrySet()
			.stream()
			.flatMap((service) -> Stream.ofNullable(service.getValue().replicas())
				.map((replicas) -> new ServiceReplicas(service.getKey(), replicas.count(), replicas.mayEnd(),
						containers.getOrDefault(service.getKey(), List.of()), endsOf(project, service.getKey()))))
			.toList();
	}

	private List<EndedReplica> endsOf(ProjectName project, String service) {
		String prefix = EndedReplica.prefixOf(project, service);
		return this.ends.copy()
			.all()
			.subMap(prefix, prefix + Character.MAX_VALUE)
			.values()
			.stream()
			.filter((end) -> end.ended() != 0)
			.toList();
	}

	void add(List<EndedReplica> ends) {
		this.ends.write(ends);
	}

	/** Loses against a further end that a host has noted meanwhile. */
	void revoke(EndedReplica end) {
		this.ends.amend(end, end.revoked());
	}

}
