package com.deblox.dockermod.features.ingress.sites;

import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.ingress.probes.ProtocolProbe;
import com.fasterxml.jackson.annotation.JsonIgnore;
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
 * @param ready what ingress hosts that know no middlewares read. It is {@code false} for
 * a container with middlewares, so they send it nothing
 * @param guard {@code null} if its node knows no middlewares
 * @param options {@code null} if its node knows none
 * @param retired whether a deploy is about to remove it
 */
public record Replica(String id, String node, String owner, String project, String service, SiteAddress site,
		long claimed, @Nullable Endpoint endpoint, boolean ready, @Nullable Guard guard, @Nullable Options options,
		@Nullable Boolean retired) {

	public String scheme() {
		return (this.options != null) ? this.options.scheme() : ProtocolProbe.HTTP;
	}

	@JsonIgnore
	public boolean isSticky() {
		return this.options != null && this.options.sticky();
	}

	/**
	 * Names the cookie of a sticky session, which the paths at one port of a service
	 * share.
	 */
	public String cookie() {
		String service = this.project.isEmpty() ? this.site.toString() : title();
		return "dockermod-" + Sha256
			.hex(this.owner + " " + service + " " + scheme() + Objects.requireNonNull(this.endpoint).applicationPort())
			.substring(0, 8);
	}

	public boolean sharesProjectWith(Replica other) {
		return this.owner.equals(other.owner) && this.project.equals(other.project);
	}

	public boolean retires() {
		return Boolean.TRUE.equals(this.retired);
	}

	/** Whether it runs, and its health check, if any, passes. */
	public boolean canServe() {
		return (this.guard != null) ? this.guard.ready() : this.ready;
	}

	public List<String> middlewares() {
		return (this.guard != null) ? this.guard.middlewares() : List.of();
	}

	public Replica unready() {
		return new Replica(this.id, this.node, this.owner, this.project, this.service, this.site, this.claimed,
				this.endpoint, false, null, this.options, this.retired);
	}

	public Replica withoutRoutePort() {
		return new Replica(this.id, this.node, this.owner, this.project, this.service, this.site, this.claimed,
				Objects.requireNonNull(this.endpoint).withoutRoutePort(), this.ready, this.guard, this.options,
				this.retired);
	}

	/** Creates a problem of its site, which its owner may see. */
	public IngressProblem problem(String reporter, long since, String what, String fix) {
		return new IngressProblem(IngressProblem.Subject.SITE, reporter, this.site.toString(), this.owner, since, what,
				fix);
	}

	/** Is the same for the routes of a container that one probe covers. */
	public String key() {
		return this.id + " " + url();
	}

	public String url() {
		return scheme() + "://" + target();
	}

	@JsonIgnore
	public boolean isInOverlay() {
		return this.endpoint != null && !this.endpoint.overlay().isEmpty();
	}

	/** Returns its short id and its host. */
	public String place() {
		return this.id.substring(0, Math.min(this.id.length(), DockerFormat.SHORT_ID)) + "@" + this.node;
	}

	public String title() {
		return this.project.isEmpty() ? this.service : this.project + "/" + this.service;
	}

	/** Returns the address and the port, or an empty string. */
	public String target() {
		return (this.endpoint != null) ? this.endpoint.address() + ":" + this.endpoint.port() : "";
	}

	/**
	 * A container's port in one of its networks.
	 *
	 * @param overlay the id of the network if it spans hosts, or else an empty string
	 * @param port the port to which the proxies connect
	 * @param containerPort the port of the application if {@code port} is a route port,
	 * or else {@code null}
	 */
	public record Endpoint(String network, String overlay, String address, int port, @Nullable Integer containerPort) {

		public int applicationPort() {
			return Objects.requireNonNullElse(this.containerPort, this.port);
		}

		Endpoint withoutRoutePort() {
			return new Endpoint(this.network, this.overlay, this.address, applicationPort(), null);
		}

	}

	/** The protocol of its port, and whether a cookie keeps its visitors at it. */
	public record Options(String scheme, boolean sticky) {
	}

	/** The middlewares of a container, and whether it is ready behind them. */
	public record Guard(List<String> middlewares, boolean ready) {
	}
}
