package com.deblox.dockermod.features.ingress.sites;

/**
 * Something that keeps a domain from working. Other versions read the names of the
 * components.
 *
 * @param name the ingress host, the site, the domain of a certificate, or a container
 * with wrong labels
 * @param owner the owner of the site, or an empty string for the administrators
 * @param since when it started, in seconds since 1970
 */
public record IngressProblem(Subject subject, String node, String name, String owner, long since, String what,
		String fix) {

	public IngressProblem withOwner(String owner) {
		return new IngressProblem(this.subject, this.node, this.name, owner, this.since, this.what, this.fix);
	}

	public String reason() {
		return this.what + ": " + this.fix;
	}

	/** What has the problem. */
	public enum Subject {

		HOST, SITE, CERTIFICATE

	}
}
