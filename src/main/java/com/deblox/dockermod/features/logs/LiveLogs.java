package com.deblox.dockermod.features.logs;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.streams.ContainerFinder;
import com.deblox.dockermod.core.streams.ContainerSelection;
import com.deblox.dockermod.core.streams.JsonLines;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * Opens the merged logs of containers on any nodes.
 */
final class LiveLogs {

	/** The most containers that one request may name. */
	static final int MOST_OF_REQUEST = ContainerSelection.MOST;

	/** Each open log needs about 90 KB. */
	private final PermitPool logs = new PermitPool(null, "This node reads too many logs", 500, 150);

	private final Cluster cluster;

	private final ContainerIndex index;

	private final ContainerFinder finder;

	private final RoleRights rights;

	LiveLogs(Cluster cluster, ContainerIndex index, ContainerFinder finder, RoleRights rights) {
		this.cluster = cluster;
		this.index = index;
		this.finder = finder;
		this.rights = rights;
	}

	/**
	 * Starts reading logs.
	 * @param references the containers: ids, names, or {@code node/name}
	 * @param terms a search for containers instead, as in the list of all containers, or
	 * {@code null}
	 * @param toWebUi whether the client is the web UI, which may skip lines when there
	 * are too many, and learns in the lines which containers are missing
	 * @param matches receives the ids of the containers that a search has found
	 * @return the lines; the caller closes them
	 * @throws com.deblox.dockermod.base.engine.EngineException if the client has no right
	 * to read logs, or if there is none of the containers
	 */
	JsonLines open(List<String> references, @Nullable String terms, LogQuery query, RequestContext context,
			boolean toWebUi, Consumer<List<String>> matches) {
		this.rights.check(EngineRequest.of("GET", DockerPath.of("containers", "any", "logs"), context,
				Deadline.untilCallerLeaves()));
		boolean isSearch = terms != null && !terms.isBlank();
		if (references.isEmpty() != isSearch || references.size() > ContainerSelection.MOST) {
			throw BadRequests
				.badRequest("The parameter \"container\" is there " + references.size() + " times: name 1 to "
						+ ContainerSelection.MOST + " containers, or search for them with \"q\" alone");
		}
		ContainerSelection selection = isSearch ? this.finder.search(String.valueOf(terms), context)
				: this.finder.find(references, context);
		if (isSearch) {
			matches.accept(selection.containers().stream().map(StreamedContainer::id).toList());
		}
		if (!toWebUi) {
			selection.checkFound();
		}
		PermitPool.Permit permit = this.logs.acquire(context.caller(), selection.containers().size(), Duration.ZERO);
		return new MergedLogs(selection, query,
				new ContainerLog.Source(this.cluster, this::stateOf, context, ContainerLog.Times.USUAL), toWebUi,
				permit::close);
	}

	private @Nullable String stateOf(StreamedContainer container) {
		ContainerEntry entry = this.index.on(container.node(), container.id());
		return (entry != null) ? entry.state() : null;
	}

}
