package com.deblox.dockermod.core.streams;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.SearchTerms;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the containers that clients name: in the index, or else at the daemons. A
 * container of a lost node is found, too.
 */
public record ContainerFinder(Cluster cluster, ContainerIndex index, OperationDeadlines deadlines) {

	public ContainerSelection find(List<String> references, RequestContext context) {
		return ContainerSelection.of(references, (reference) -> find(reference, context));
	}

	/**
	 * Finds the containers that match a search, as in the list of all containers: without
	 * those of unregistered nodes.
	 */
	public ContainerSelection search(String terms, RequestContext context) {
		ContainerSelection found = select(SearchTerms.parse(terms), context);
		if (found.containers().isEmpty()) {
			throw noMatch(terms);
		}
		return found;
	}

	public static EngineException noMatch(String terms) {
		return new EngineException(ErrorCode.NOT_FOUND, null,
				"No container matches \"" + BadRequests.shown(terms) + "\": use fewer search terms");
	}

	/** Like {@link #search}, for any condition. It may find none. */
	public ContainerSelection select(Predicate<ContainerEntry> search, RequestContext context) {
		Set<NodeName> registered = this.cluster.nodes()
			.stream()
			.filter(Node::registered)
			.map(Node::name)
			.collect(Collectors.toSet());
		List<ContainerEntry> matches = this.index.all()
			.stream()
			.filter((entry) -> entry.isVisibleTo(context.caller()) && registered.contains(entry.node())
					&& search.test(entry))
			.sorted(Comparator.comparing(ContainerEntry::name).thenComparing(ContainerEntry::id))
			.toList();

		return new ContainerSelection(
				matches.stream()
					.limit(ContainerSelection.MOST)
					.map((entry) -> new StreamedContainer(entry.node(), entry.name(), entry.id()))
					.toList(),
				(matches.size() <= ContainerSelection.MOST) ? List.of()
						: List.of(new EngineException(ErrorCode.BAD_REQUEST, null,
								matches.size() + " containers match, and these are the first " + ContainerSelection.MOST
										+ ": add a search term to see fewer")));
	}

	private StreamedContainer find(String reference, RequestContext context) {
		ContainerEntry entry = findInIndex(DockerFormat.withoutSlash(reference), context);
		return (entry != null) ? new StreamedContainer(entry.node(), entry.name(), entry.id())
				: inspect(reference, context);
	}

	private @Nullable ContainerEntry findInIndex(String reference, RequestContext context) {
		int slash = reference.indexOf('/');
		List<ContainerEntry> matches = this.index
			.find(reference.substring(slash + 1), ContainerSelection.MOST, context.caller())
			.stream()
			.filter((entry) -> slash < 0 || entry.node().value().equals(reference.substring(0, slash)))
			.toList();
		return (matches.size() == 1) ? matches.getFirst() : null;
	}

	private StreamedContainer inspect(String reference, RequestContext context) {
		NodeResponse.Answered answer = NodeResponse.Answered.of(this.cluster.execute(EngineRequest.of("GET",
				DockerPath.of("containers", reference, "json"), context, this.deadlines.quick())));
		JsonNode container = answer.json();
		if (container == null) {
			throw new EngineException((answer.status() == 404) ? ErrorCode.NOT_FOUND : ErrorCode.ENGINE_BROKE_OFF,
					answer.node(), answer.errorMessage());
		}
		DockerObject found = DockerObject.of(container);
		return new StreamedContainer(answer.node(), DockerFormat.withoutSlash(found.exactName()),
				found.idOr(reference));
	}

}
