package com.deblox.dockermod.frontends.api;

import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.propertyeditors.CustomCollectionEditor;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the containers of the cluster from the index of this node. It sends no request
 * to daemons or other nodes, and the response tells the age of the data.
 */
@ApiController
class ContainersController {

	private static final int MAX_LIMIT = 1000;

	private static final int MAX_IDS = 100;

	private final Cluster cluster;

	private final ContainerIndex index;

	/** Adds the fields of features to the row of a container. */
	private final BiConsumer<ContainerEntry, ObjectNode> moreFields;

	private final RoleRights rights;

	private final OperationDeadlines deadlines;

	private final Clock clock;

	/** A proxy for the request that the current thread serves. */
	private final HttpServletRequest request;

	/** Each request takes memory while it sorts. */
	private final PermitPool permits = new PermitPool(null, "This node puts too many pages of containers together", 8,
			2);

	ContainersController(Cluster cluster, ContainerIndex index, BiConsumer<ContainerEntry, ObjectNode> moreFields,
			RoleRights rights, OperationDeadlines deadlines, Clock clock, HttpServletRequest request) {
		this.cluster = cluster;
		this.index = index;
		this.moreFields = moreFields;
		this.rights = rights;
		this.deadlines = deadlines;
		this.clock = clock;
		this.request = request;
	}

	/** Keeps Spring from splitting labels at commas. */
	@InitBinder
	void keepCommas(WebDataBinder binder) {
		binder.registerCustomEditor(List.class, new CustomCollectionEditor(List.class));
	}

	@GetMapping("/cluster/containers")
	ContainerPage.Answer list(@ModelAttribute ContainerParameters selected,
			@RequestParam(defaultValue = "name") String sort, @RequestParam(defaultValue = "0") int offset,
			@RequestParam(defaultValue = "100") int limit) {
		RequestContext context = ObservedRequests.context(this.request);
		this.rights
			.check(EngineRequest.of("GET", DockerPath.of("containers", "json"), context, this.deadlines.quick()));
		BadRequests.checkRange("offset", offset, Integer.MAX_VALUE);
		BadRequests.checkRange("limit", limit, MAX_LIMIT);
		ContainerQuery query = ContainerQuery.of(selected);
		Map<NodeName, Node> nodes = selectNodes(selected.node());
		Collection<ContainerEntry> containers = (selected.id() != null) ? byIds(new LinkedHashSet<>(selected.id()))
				: this.index.all();
		ContainerPage page = find(containers, nodes, query, context.caller(), sort, offset, limit);
		return page.toJson(offset, limit, nodes.values(), this.clock.instant(), this.moreFields);
	}

	private Collection<ContainerEntry> byIds(Set<String> ids) {
		if (ids.size() > MAX_IDS) {
			throw BadRequests.badRequest(
					"The parameter \"id\" is there " + ids.size() + " times: use it at most " + MAX_IDS + " times");
		}
		for (String id : ids) {
			if (!DockerFormat.isId(id)) {
				throw BadRequests.badRequest("The parameter \"id\" is \"" + BadRequests.shown(id)
						+ "\": it must be a full id, of 64 characters. For a name or a part of an id, use \"q\"");
			}
		}
		return ids.stream().flatMap((id) -> this.index.byId(id).stream()).toList();
	}

	private ContainerPage find(Collection<ContainerEntry> containers, Map<NodeName, Node> nodes, ContainerQuery query,
			Caller caller, String sort, int offset, int limit) {
		Comparator<ContainerEntry> order = ContainerQuery.order(sort);
		try (PermitPool.Permit _ = this.permits.acquire(caller, this.deadlines.quick().remaining())) {
			return ContainerPage.of(containers, (container) -> container.isVisibleTo(caller)
					&& nodes.containsKey(container.node()) && query.matches(container), order, offset, limit);
		}
	}

	/** Without a name, only the registered nodes. */
	private Map<NodeName, Node> selectNodes(@Nullable String name) {
		if (name != null) {
			Node node = this.cluster.node(name);
			return Map.of(node.name(), node);
		}
		return this.cluster.nodes()
			.stream()
			.filter(Node::registered)
			.collect(Collectors.toMap(Node::name, (node) -> node, (a, b) -> a, TreeMap::new));
	}

}
