package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.util.Map;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.ingress.certificates.DnsOrders;
import com.deblox.dockermod.features.ingress.store.DnsOrder;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Lets administrators order certificates through the DNS challenge. No response has a
 * variable.
 */
@ApiController
class OrdersController {

	private final IngressStore store;

	private final Sites sites;

	private final Nodes nodes;

	private final Cluster cluster;

	private final RoleRights rights;

	OrdersController(IngressStore store, Sites sites, Nodes nodes, Cluster cluster, RoleRights rights) {
		this.store = store;
		this.sites = sites;
		this.nodes = nodes;
		this.cluster = cluster;
		this.rights = rights;
	}

	/**
	 * The host that will renew the certificate also gets the first one, which shows that
	 * it can.
	 */
	@PostMapping("/cluster/ingress/orders")
	JsonNode order(@RequestParam(defaultValue = "false") boolean preview, HttpServletRequest request)
			throws IOException {
		checkRights(request);
		JsonNode body = IngressController.readFields(request, DnsOrder.FIELDS);
		this.store.checkReplacement(DnsOrder.of(body, "").names(), this.sites.domains());
		NodeName host = this.sites.serving()
			.map((report) -> new NodeName(report.node()))
			.findFirst()
			.orElse(this.nodes.self());
		if (preview) {
			return JsonNodeFactory.instance.objectNode();
		}
		try (EngineResponse response = NodeCalls.send(this.cluster, host,
				IngressFilter.request(IngressFilter.ORDER, body, DnsOrders.TIME))) {
			return JsonMapper.shared().readTree(response.readBody());
		}
	}

	@PostMapping("/cluster/ingress/orders/{name}/renew")
	Map<String, String> renew(@PathVariable String name, HttpServletRequest request) {
		checkRights(request);
		DnsOrder order = this.store.orders().find(name);
		if (order == null) {
			throw new EngineException(ErrorCode.NOT_FOUND, null, "There is no order whose first name is "
					+ BadRequests.shown(name) + ": 'dockermod certificates' lists them");
		}
		this.store.orders().renew(order);
		return Map.of();
	}

	private void checkRights(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "order certificates");
	}

}
