package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the node that has the project, the container or the volume that a client wants to
 * move or to back up.
 */
public record SourceFinder(Cluster cluster, ContainerIndex containers, ResourceIndex resources,
		ProjectDirectory projects) {

	private static final Duration TIME = Duration.ofSeconds(30);

	Found find(MoveOrder sent, RequestContext context) {
		NodeName from = (sent.from() != null) ? this.cluster.node(sent.from()).name() : null;
		if (sent.kind().equals(MoveOrder.VOLUME)) {
			return one(sent,
					(from != null) ? Set.of(from) : this.resources.nodes(ResourceEntry.Kind.VOLUME, sent.name()));
		}
		if (sent.kind().equals(MoveOrder.CONTAINER)) {
			return container(sent, from, context);
		}
		NameMatches matches = match(sent, from);
		MoveOrder order = matches.settle(sent);
		NameMatches ofOwner = matches.only(order.owner());
		if (ofOwner.containers().isEmpty() && ofOwner.withoutContainers().size() == 1) {
			// nothing on the host may show the owner
			ProjectId project = ofOwner.withoutContainers().getFirst();
			return new Found(project.home(), order.of(MoveOrder.PROJECT, order.name()).withOwner(project.owner()),
					false);
		}
		if (!ofOwner.nodes().isEmpty() || order.kind().equals(MoveOrder.PROJECT)) {
			return one(order.of(MoveOrder.PROJECT, order.name()), (from != null) ? Set.of(from) : ofOwner.nodes());
		}
		if (order.owner() != null && ofOwner.namesakesOnNode().isEmpty()) {
			throw notFound("project or container", order);
		}
		return container(order, from, context);
	}

	/**
	 * Finds each node of a project that spans hosts. It refuses separate projects that
	 * only share a name.
	 */
	public List<Found> findAll(MoveOrder sent, RequestContext context) {
		if (sent.from() == null && !List.of(MoveOrder.CONTAINER, MoveOrder.VOLUME).contains(sent.kind())) {
			NameMatches matches = match(sent, null);
			MoveOrder order = matches.settle(sent).of(MoveOrder.PROJECT, sent.name());
			NameMatches ofOwner = matches.only(order.owner());
			Set<NodeName> nodes = nodesOfBackup(order.name(), ofOwner);
			if (nodes.size() > 1 && ofOwner.homes().size() == 1) {
				return nodes.stream().map((node) -> new Found(node, order)).toList();
			}
		}
		return List.of(find(sent, context));
	}

	private NameMatches match(MoveOrder order, @Nullable NodeName node) {
		return new NameMatches(this.projects.named(order.name()),
				order.kind().equals(MoveOrder.PROJECT) ? List.of() : this.containers.byName(order.name()), node);
	}

	/**
	 * Lists the project's home first, because a backup takes the mounted files from the
	 * first node. The home has the newest files, even if it runs no container.
	 */
	private Set<NodeName> nodesOfBackup(String name, NameMatches project) {
		Set<NodeName> holders = this.resources.nodes(ResourceEntry.Kind.VOLUME, name + "_" + FileVolume.KEY);
		Set<NodeName> nodes = new LinkedHashSet<>();
		project.homes().stream().filter(holders::contains).forEach(nodes::add);
		nodes.addAll(project.nodes());
		return nodes;
	}

	private Found container(MoveOrder order, @Nullable NodeName from, RequestContext context) {
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("containers",
				(from != null && !order.name().contains("/")) ? from + "/" + order.name() : order.name(), "json"),
				context, Deadline.in(TIME));
		try {
			NodeResponse.Answered answer = NodeResponse.Answered.of(this.cluster.execute(inspect));
			JsonNode container = answer.json();
			if (container != null) {
				return new Found(answer.node(), order.of(MoveOrder.CONTAINER, new ContainerDetails(container).name()));
			}
		}
		catch (EngineException ex) {
			if (ex.errorCode() != ErrorCode.NOT_FOUND) {
				throw ex;
			}
		}
		throw notFound(order.kind().equals(MoveOrder.CONTAINER) ? "container" : "project or container", order);
	}

	private static Found one(MoveOrder order, Set<NodeName> nodes) {
		if (nodes.isEmpty()) {
			throw notFound(order.kind(), order);
		}
		if (nodes.size() > 1) {
			throw DataHost.refusal("The " + order.kind() + " " + order.name() + " is on "
					+ nodes.stream().map(NodeName::value).collect(Collectors.joining(" and "))
					+ ": name one of them (--from), or wait for the end of its move");
		}
		return new Found(nodes.iterator().next(), order);
	}

	private static EngineException notFound(String kind, MoveOrder order) {
		return new EngineException(ErrorCode.NOT_FOUND, null, "No such " + kind + ": " + order.name()
				+ ((order.owner() != null) ? " of " + ProjectName.describeOwner(BadRequests.shown(order.owner())) : "")
				+ ". '" + (order.kind().equals(MoveOrder.VOLUME) ? "docker volume ls" : "dockermod ps -a")
				+ "' lists the names");
	}

	/**
	 * What a name has turned out to be, and its node.
	 *
	 * @param order the order, with the kind and the name that the object has there
	 * @param expectsContainers as {@link ProjectEntry#expectsContainers}
	 */
	public record Found(NodeName node, MoveOrder order, boolean expectsContainers) {

		Found(NodeName node, MoveOrder order) {
			this(node, order, true);
		}

	}

}
