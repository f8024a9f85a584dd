package com.deblox.dockermod.frontends.dockerapi;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the filters {@code since} and {@code before} of a container list. Only one
 * daemon knows the other container, so this node inspects it, and sends the list request
 * to the daemons without these filters.
 */
final class AgeFilter {

	private static final String SINCE = "since";

	private static final String BEFORE = "before";

	private final EngineRequest request;

	private final ClusterRequests requests;

	private final List<Other> since = new ArrayList<>();

	private final List<Other> before = new ArrayList<>();

	private AgeFilter(EngineRequest request, ClusterRequests requests) {
		this.request = request;
		this.requests = requests;
	}

	/**
	 * Reads the filters of a list request.
	 * @param request the request, with {@code since} and {@code before} as parameters or
	 * among the filters
	 * @throws EngineException if there is no such container
	 */
	static AgeFilter of(EngineRequest request, ClusterRequests requests) {
		AgeFilter filter = new AgeFilter(request, requests);
		filter.read(SINCE, filter.since);
		filter.read(BEFORE, filter.before);
		return filter;
	}

	private void read(String name, List<Other> others) {
		String parameter = this.request.path().parameter(name);
		if (parameter != null && !parameter.isEmpty()) {
			others.add(find(parameter));
		}
		for (String reference : DaemonJson.names(DaemonJson.readParameter(this.request, "filters").path(name))) {
			others.add(find(reference));
		}
	}

	boolean isEmpty() {
		return this.since.isEmpty() && this.before.isEmpty();
	}

	/**
	 * Returns the list request for the daemons, without these filters.
	 * @param limit the maximum number of rows that the client wants
	 */
	EngineRequest strip(EngineRequest request, int limit) {
		if (isEmpty()) {
			return request;
		}
		DockerPath path = request.path().without(SINCE).without(BEFORE);
		if (limit < Integer.MAX_VALUE) {
			// a limit implies stopped containers; a daemon cannot know how many rows fit
			path = path.without("limit").without("all").with("all", "1");
		}
		if (DaemonJson.readParameter(request, "filters") instanceof ObjectNode filters) {
			filters.remove(List.of(SINCE, BEFORE));
			path = path.without("filters").with("filters", filters.isEmpty() ? null : filters.toString());
		}
		return request.withPath(path);
	}

	/**
	 * Whether a container was created within the limits.
	 * @param created when it was created, in seconds since 1970
	 */
	boolean accepts(NodeName node, String id, long created) {
		return this.since.stream().allMatch((other) -> compare(node, id, created, other) > 0)
				&& this.before.stream().allMatch((other) -> compare(node, id, created, other) < 0);
	}

	/**
	 * A list has whole seconds only, so a container that was created in the same second
	 * is inspected.
	 */
	private int compare(NodeName node, String id, long created, Other other) {
		if (id.equals(other.id())) {
			return 0;
		}
		int bySeconds = Long.compare(created, other.created().getEpochSecond());
		return (bySeconds != 0) ? bySeconds : created(node, id).compareTo(other.created());
	}

	/** The exact time; throws an {@link EngineException} if the container is gone. */
	Instant created(NodeName node, String id) {
		return find(node + "/" + id).created();
	}

	private Other find(String reference) {
		ClusterRequests.Container container = this.requests.inspect(reference, this.request);
		try {
			return new Other(container.id(), Instant.parse(DockerObject.of(container.inspected()).createdText()));
		}
		catch (DateTimeParseException ex) {
			throw new EngineException(ErrorCode.INTERNAL, container.node(),
					"The Docker engine does not tell when " + reference + " was created", ex);
		}
	}

	/**
	 * A container that a filter names.
	 */
	private record Other(String id, Instant created) {
	}

}
