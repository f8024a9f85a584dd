package com.deblox.dockermod.features.deploys.oneoffs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.extensions.DatabaseMounts;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the files of the databases that a one-off container could reach. A server's lock
 * file has a process id, which means nothing in another container, so a second server
 * would start on them. A stopped server counts, because it can start at any time.
 */
record DatabaseGuard(Cluster cluster, ContainerIndex index, ProjectContainers containers, DatabaseMounts mounts) {

	/**
	 * Takes a spec's write access to them, and returns their paths in the container. A
	 * repair keeps that access, and is refused while their server runs.
	 */
	List<String> protect(ObjectNode spec, ProjectId project, OneOffCommand command, RequestContext context) {
		ObjectNode settings = spec.withObjectProperty("HostConfig");
		ReadOnlyMounts own = new ReadOnlyMounts(command.repair() ? settings.deepCopy() : settings);
		if (!own.mayWrite()) {
			return List.of();
		}
		// the index can lag, and lacks anonymous volumes
		Map<String, NodeName> hosts = new LinkedHashMap<>();
		ProjectContainers.rowsOf(this.containers.list(project, context))
			.stream()
			.filter((row) -> row.mounts().anyMatch(MountPoint::isWritable))
			.forEach((row) -> hosts.put(row.id(), ProjectContainers.nodeOf(row)));
		this.index.all()
			.stream()
			.filter((entry) -> context.caller().owns(entry.owner()) && entry.isRunning() && reaches(own, entry))
			.forEach((entry) -> hosts.putIfAbsent(entry.id(), entry.node()));
		Set<String> paths = new TreeSet<>();
		hosts.forEach((id, host) -> {
			EngineClient client = clientOf(host, context);
			ContainerDetails other = client.find(id);
			if (other != null && command.repair()) {
				checkRepair(own, other, client);
			}
			else if (other != null) {
				boolean isOfService = other.label(Labels.PROJECT).equals(project.name())
						&& other.label(Labels.SERVICE).equals(command.service());
				find(other, isOfService, client).forEach((mount) -> paths.addAll(own.protect(other, mount)));
			}
		});
		return List.copyOf(paths);
	}

	/** A volume that an image only declares may hold no database. */
	private void checkRepair(ReadOnlyMounts own, ContainerDetails other, EngineClient client) {
		if (other.hasProcess()
				&& find(other, false, client).anyMatch((mount) -> !own.protect(other, mount).isEmpty())) {
			throw new EngineException(ErrorCode.CONFLICT, null, "A repair could destroy the database of " + other.name()
					+ ", which runs: stop it first with 'docker stop " + other.name() + "', or use 'docker exec'");
		}
	}

	private boolean reaches(ReadOnlyMounts own, ContainerEntry entry) {
		return Stream.ofNullable(entry.files())
			.flatMap(List::stream)
			.anyMatch((source) -> (!source.startsWith("/") || entry.node().equals(this.cluster.self()))
					&& own.reaches(source))
				&& isUp(entry.node());
	}

	private boolean isUp(NodeName host) {
		return this.cluster.nodes()
			.stream()
			.anyMatch((node) -> node.name().equals(host) && node.state() == NodeState.UP);
	}

	/** Inspects the one-off containers of a project that run. */
	List<ContainerDetails> findOneOffs(ProjectId project) {
		return this.index.byProject(project.projectName().key())
			.stream()
			.filter((entry) -> entry.isRunning() && isUp(entry.node())
					&& Stream.ofNullable(ReplicaTrait.of(entry))
						.anyMatch((traits) -> traits.contains(ReplicaTrait.ONE_OFF)))
			.flatMap((entry) -> Stream.ofNullable(clientOf(entry.node(), RequestContext.ofNode()).find(entry.id())))
			.filter(ContainerDetails::hasProcess)
			.toList();
	}

	private Stream<MountPoint> find(ContainerDetails container, boolean isOfService, EngineClient client) {
		return this.mounts.find(container, client.privileged().findImageOf(container),
				isOfService && container.isRunningOrRestarting() && !Project.isOneOff(container));
	}

	private EngineClient clientOf(NodeName host, RequestContext context) {
		Engine all = this.containers.client(context).engine();
		return new EngineClient((request) -> all.execute(request.withNode(host)), context);
	}

}
