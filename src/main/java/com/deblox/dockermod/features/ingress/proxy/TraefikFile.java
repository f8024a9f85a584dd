package com.deblox.dockermod.features.ingress.proxy;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.features.ingress.certificates.ChallengeResponder;
import com.deblox.dockermod.features.ingress.sites.Grant;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.sites.TrustedProxies;
import com.deblox.dockermod.features.ingress.sites.VacantDomains;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The dynamic configuration of Traefik. It is JSON, which Traefik reads as YAML.
 *
 * @param marker a path that only this content serves, and only to the host itself. It
 * shows that Traefik has read the file
 */
public record TraefikFile(String text, String marker) {

	/** The status with which Traefik answers the marker. */
	static final int MARKER_STATUS = 418;

	static final String HTTP = "web";

	static final String HTTPS = "websecure";

	/** The path for the health checks of load balancers, at any host name. */
	public static final String HEALTH = "/.dockermod/health";

	private static final int MOST_CHALLENGES = 64;

	/**
	 * Writes the file.
	 * @param own the administrators' middlewares
	 */
	static TraefikFile of(List<Site> sites, Map<SiteAddress, List<Replica>> targets, List<Middleware> own,
			List<SiteCertificate> certificates, List<Grant> grants, TrustedProxies trusted, int challengePort) {
		ObjectNode root = JsonNodeFactory.instance.objectNode();
		TraefikHttp http = new TraefikHttp(root.putObject("http"));
		writeOwnPaths(http, challengePort);
		new SiteRouters(http, own, trusted).write(sites, targets, new VacantDomains(sites).find(certificates, grants));
		certificates.forEach((certificate) -> root.withObjectProperty("tls")
			.withArrayProperty("certificates")
			.addObject()
			.put("certFile", certificate.chain())
			.put("keyFile", certificate.key()));
		String marker = "/.dockermod/" + Sha256.hex(root.toString());
		http.router("marker", HTTP, "ClientIP(`127.0.0.1`) && Path(`" + marker + "`)", TraefikHttp.FIRST)
			.sendTo(TraefikHttp.NO_SERVICE, List.of());
		// Traefik runs the file as a template, and only a string can have two such braces
		return new TraefikFile(root.toPrettyString().replace("{{", "\\u007b\\u007b"), marker);
	}

	/** A CA follows a CDN's redirect to HTTPS, so both ports answer its challenges. */
	private static void writeOwnPaths(TraefikHttp http, int challengePort) {
		// these two keep strangers from occupying the node
		http.middleware("no-body").putObject("buffering").put("maxRequestBodyBytes", 1);
		http.middleware("few")
			.putObject("inFlightReq")
			.put("amount", MOST_CHALLENGES)
			.putObject("sourceCriterion")
			.put("requestHeaderName", "X-Forwarded-Server");
		http.service("challenges", List.of("http://127.0.0.1:" + challengePort));
		http.answer("healthy", HttpStatus.OK);
		for (String entryPoint : List.of(HTTP, HTTPS)) {
			http.router("challenges-" + entryPoint, entryPoint,
					"Method(`GET`) && PathRegexp(`^" + ChallengeResponder.PATHS.pattern() + "$`)", TraefikHttp.FIRST)
				.sendTo("challenges", List.of("no-body", "few"));
			http.router("health-" + entryPoint, entryPoint, "Path(`" + HEALTH + "`)", TraefikHttp.FIRST)
				.sendTo(TraefikHttp.NO_SERVICE, List.of("healthy"));
		}
	}

	/** Never shows the text, which has private keys. */
	@Override
	public String toString() {
		return "TraefikFile[" + this.marker + "]";
	}
}
