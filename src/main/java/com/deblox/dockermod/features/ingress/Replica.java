package com.deblox.dockermod.features.ingress;

import org.jspecify.annotations.Nullable;

/**
 * A container that asks for one domain. Other versions read the names of the components.
 *
 * @param owner its verified owner, or an empty string for the administrators
 * @param project its compose project, or an empty string
 * @param service its service, or its name outside compose
 * @param claimed since when its project has asked for the site, in seconds since 1970. A
 * container inherits it from the one that it replaces
 * @param endpoint where it listens, or {@code null} if it does not run
 * @param ready whether it runs, and its health check, if any, passes
 */
record Replica(String id, String node, String owner, String project, String service, SiteAddress site, long claimed,
		@Nullable Endpoint endpoint, boolean ready) {

	/** Creates a problem of its site, which its owner may see. */
	IngressProblem problem(String reporter, long since, String what, String fix) {
		return new IngressProblem(IngressProblem.Subject.SITE, reporter, this.site.toString(), this.owner, since, what,
				fix);
	}

	String title() {
		return this.project.isEmpty() ? this.service : this.project + "/" + this.service;
	}

	/** Returns the address and the port, or an empty string. */
	String target() {
		return (this.endpoint != null) ? this.endpoint.address() + ":" + this.endpoint.port() : "";
	}

	/**
	 * A container's port in one of its networks.
	 *
	 * @param overlay the id of the network if it spans hosts, or else an empty string
	 */
	record Endpoint(String network, String overlay, String address, int port) {
	}
}
