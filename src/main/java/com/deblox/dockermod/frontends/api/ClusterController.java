package com.deblox.dockermod.frontends.api;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.NodeAdministration;
import com.deblox.dockermod.core.routing.NodeJson;
import com.deblox.dockermod.core.templates.Templates;
import com.deblox.dockermod.frontends.doctor.ClusterCheck;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * Serves the nodes, the container templates of this node, and the cluster's part of
 * {@code dockermod doctor}.
 */
@ApiController
class ClusterController {

	private final Cluster cluster;

	private final ContainerIndex index;

	private final NodeAdministration administration;

	private final Templates templates;

	private final ClusterCheck check;

	private final RoleRights rights;

	ClusterController(Cluster cluster, ContainerIndex index, NodeAdministration administration, Templates templates,
			ClusterCheck check, RoleRights rights) {
		this.cluster = cluster;
		this.index = index;
		this.administration = administration;
		this.templates = templates;
		this.check = check;
		this.rights = rights;
	}

	@GetMapping("/cluster/nodes")
	Map<String, List<NodeJson>> nodes(HttpServletRequest request) {
		return Map.of("nodes", this.cluster.knownNodes().stream().map((node) -> describe(node, request)).toList());
	}

	@GetMapping("/cluster/nodes/{name}")
	NodeJson node(@PathVariable String name, HttpServletRequest request) {
		return describe(this.cluster.node(name), request);
	}

	private NodeJson describe(Node node, HttpServletRequest request) {
		return NodeJson.of(node, this.index.load(node.name()), ObservedRequests.context(request).caller());
	}

	@PostMapping("/cluster/nodes/{name}/register")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void register(@PathVariable String name, HttpServletRequest request) {
		this.administration.register(this.cluster.node(name).name().value(), ObservedRequests.context(request));
	}

	@PostMapping("/cluster/nodes/{name}/unregister")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void unregister(@PathVariable String name, HttpServletRequest request) {
		this.administration.unregister(this.cluster.node(name).name().value(), ObservedRequests.context(request));
	}

	@GetMapping("/cluster/templates")
	Map<String, List<Templates.Described>> templates(HttpServletRequest request) {
		checkTemplates(request);
		return Map.of("templates", this.templates.describe());
	}

	@GetMapping("/cluster/templates/{name}")
	Templates.Described template(@PathVariable String name, HttpServletRequest request) {
		checkTemplates(request);
		try {
			return new Templates.Described(name, this.templates.get(name), null);
		}
		catch (EngineException ex) {
			// an unknown template is a bad request in the JSON API, but 404 here
			throw (ex.errorCode() == ErrorCode.BAD_REQUEST)
					? new EngineException(ErrorCode.NOT_FOUND, null, ex.getMessage(), ex) : ex;
		}
	}

	/** The environment in a template can hold secrets. */
	private void checkTemplates(HttpServletRequest request) {
		this.rights.checkUse(ObservedRequests.context(request), "read the templates");
	}

	@GetMapping("/cluster/doctor")
	ClusterCheck.Result examine(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "examine the cluster");
		return this.check.examine();
	}

}
