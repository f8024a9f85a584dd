package com.deblox.dockermod.features.ingress.proxy;

import java.util.List;

import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the section {@code http} of a {@link TraefikFile}.
 */
record TraefikHttp(ObjectNode json) {

	static final String NO_SERVICE = "noop@internal";

	/** The priority above the routers of all sites, of which the longest path wins. */
	static final int FIRST = 100_000;

	static final String DIAL_TIME = "1500ms";

	/** As in the default transport. */
	private static final int IDLE_CONNECTIONS = 200;

	/** Adds a middleware, and returns its empty definition. */
	ObjectNode middleware(String name) {
		return this.json.withObjectProperty("middlewares").putObject(name);
	}

	/** Adds a middleware that answers with a status: an allow list that admits nobody. */
	void answer(String name, HttpStatus status) {
		middleware(name).putObject("ipAllowList")
			.put("rejectStatusCode", status.value())
			.putArray("sourceRange")
			.add("255.255.255.255");
	}

	Router router(String name, String entryPoint, String rule, int priority) {
		ObjectNode router = this.json.withObjectProperty("routers")
			.putObject(name)
			.put("rule", rule)
			.put("priority", priority);
		router.putArray("entryPoints").add(entryPoint);
		return new Router(router);
	}

	/** Traefik refuses empty objects, and answers 503 for a service without servers. */
	ObjectNode service(String name, List<String> urls) {
		ObjectNode balancer = this.json.withObjectProperty("services")
			.putObject(name)
			.putObject("loadBalancer")
			.put("passHostHeader", true);
		urls.forEach((url) -> balancer.withArrayProperty("servers").addObject().put("url", url));
		return balancer;
	}

	/** Adds a way to replicas with TLS, whose certificates no CA has signed. */
	void unverifiedTransport(String name, String domain) {
		this.json.withObjectProperty("serversTransports")
			.putObject(name)
			.put("serverName", domain)
			.put("insecureSkipVerify", true)
			.put("maxIdleConnsPerHost", IDLE_CONNECTIONS)
			.putObject("forwardingTimeouts")
			.put("dialTimeout", DIAL_TIME);
	}

	/** A router that still lacks its service. */
	record Router(ObjectNode json) {

		void sendTo(String service, List<String> middlewares) {
			this.json.put("service", service);
			middlewares.forEach((middleware) -> this.json.withArrayProperty("middlewares").add(middleware));
		}

	}

}
