package com.deblox.dockermod.features.ingress;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The dynamic configuration of Traefik. It is JSON, which Traefik reads as YAML.
 *
 * @param marker a path that only this content serves, and only to the host itself. It
 * shows that Traefik has read the file
 */
record TraefikFile(String text, String marker) {

	/** The status with which Traefik answers the marker. */
	static final int MARKER_STATUS = 418;

	static final String HTTP = "web";

	static final String HTTPS = "websecure";

	private static final String NO_SERVICE = "noop@internal";

	/** Above the routers of all sites, of which the longest path wins. */
	private static final int FIRST = 100_000;

	/** Traefik repeats only a request of which it has sent nothing. */
	private static final int ATTEMPTS = 4;

	private static final int MOST_CHALLENGES = 64;

	private static final String OWN = "own-";

	private static final String CLOSED = "closed";

	private static final String REFUSE = "refuse";

	/**
	 * Writes the file. A site gets no requests unless all its middlewares are usable.
	 * @param own the administrators' middlewares
	 */
	static TraefikFile of(List<Site> sites, Map<SiteAddress, List<String>> targets, List<Middleware> own,
			List<SiteCertificate> certificates, int challengePort) {
		ObjectNode root = JsonNodeFactory.instance.objectNode();
		ObjectNode http = root.putObject("http");
		ObjectNode middlewares = http.putObject("middlewares");
		middlewares.putObject("to-https").putObject("redirectScheme").put("scheme", "https").put("permanent", true);
		middlewares.putObject("retry").putObject("retry").put("attempts", ATTEMPTS);
		middlewares.putObject(REFUSE).putObject("ipAllowList").putArray("sourceRange").add("255.255.255.255");
		// these two keep strangers from occupying the node
		middlewares.putObject("no-body").putObject("buffering").put("maxRequestBodyBytes", 1);
		middlewares.putObject("few")
			.putObject("inFlightReq")
			.put("amount", MOST_CHALLENGES)
			.putObject("sourceCriterion")
			.put("requestHeaderName", "X-Forwarded-Server");
		router(http, "challenges", HTTP, "Method(`GET`) && PathRegexp(`^" + ChallengeResponder.PATHS.pattern() + "$`)",
				"challenges", "no-body", "few")
			.put("priority", FIRST);
		service(http, "challenges", List.of("127.0.0.1:" + challengePort));
		service(http, CLOSED, List.of());
		own.stream()
			.filter((middleware) -> middleware.flaw() == null)
			.forEach((middleware) -> middlewares.set(OWN + middleware.name(), middleware.json()));
		sites.forEach((site) -> site(http, site, targets.getOrDefault(site.address(), List.of())));
		Map<String, Middleware> byName = own.stream().collect(Collectors.toMap(Middleware::name, Function.identity()));
		Map<String, Long> paths = sites.stream()
			.collect(Collectors.groupingBy((site) -> site.address().domain(), Collectors.counting()));
		sites.stream()
			.filter((site) -> paths.getOrDefault(site.address().domain(), 0L) > 1
					&& site.middlewares().stream().anyMatch((name) -> Middleware.protects(byName.get(name))))
			.forEach((site) -> refuseDetours(http, site.address()));
		certificates.forEach((certificate) -> root.withObjectProperty("tls")
			.withArrayProperty("certificates")
			.addObject()
			.put("certFile", certificate.chain())
			.put("keyFile", certificate.key()));
		String marker = "/.dockermod/" + Sha256.hex(root.toString());
		router(http, "marker", HTTP, "ClientIP(`127.0.0.1`) && Path(`" + marker + "`)", NO_SERVICE).put("priority",
				FIRST);
		// Traefik runs the file as a template, and only a string can have two such braces
		return new TraefikFile(root.toPrettyString().replace("{{", "\\u007b\\u007b"), marker);
	}

	private static void site(ObjectNode http, Site site, List<String> servers) {
		SiteAddress address = site.address();
		String name = nameOf(address);
		int priority = priorityOf(address);
		router(http, name + "-http", HTTP, ruleOf(address), NO_SERVICE, "to-https");
		List<String> own = site.middlewares().stream().map(OWN::concat).toList();
		if (!own.isEmpty()) {
			// Traefik drops a router that it cannot build, and a shorter path would win
			router(http, name + "-closed", HTTPS, ruleOf(address), CLOSED).put("priority", priority - 1);
		}
		if (own.stream().allMatch(http.path("middlewares")::has)) {
			router(http, name, HTTPS, ruleOf(address), name,
					Stream.concat(own.stream(), Stream.of("retry")).toArray(String[]::new))
				.put("priority", priority);
			service(http, name, servers);
		}
	}

	/**
	 * Refuses the requests that would reach a protected path through another site of its
	 * domain, which can run the same application.
	 */
	private static void refuseDetours(ObjectNode http, SiteAddress address) {
		String rule = "Host(`" + address.domain() + "`) && PathRegexp(`";
		router(http, nameOf(address) + "-dots", HTTPS, rule + PathSpellings.DOT_SEGMENT + "`)", CLOSED, REFUSE)
			.put("priority", FIRST);
		if (!address.path().isEmpty()) {
			router(http, nameOf(address) + "-spellings", HTTPS, rule + PathSpellings.of(address) + "`)", CLOSED, REFUSE)
				.put("priority", priorityOf(address) - 2);
		}
	}

	private static String nameOf(SiteAddress address) {
		return address.domain().replace('.', '-') + "-" + Sha256.hex(address.toString()).substring(0, 16);
	}

	/** Leaves room for two more routers of the site above those of a shorter path. */
	private static int priorityOf(SiteAddress address) {
		return 3 * (address.path().length() + 1);
	}

	/** A prefix alone would also give {@code /apiary} to {@code /api}. */
	private static String ruleOf(SiteAddress site) {
		return "Host(`" + site.domain() + "`)" + (site.path().isEmpty() ? ""
				: " && (Path(`" + site.path() + "`) || PathPrefix(`" + site.path() + "/`))");
	}

	private static ObjectNode router(ObjectNode http, String name, String entryPoint, String rule, String service,
			String... middlewares) {
		ObjectNode router = http.withObjectProperty("routers")
			.putObject(name)
			.put("rule", rule)
			.put("service", service);
		router.putArray("entryPoints").add(entryPoint);
		Stream.of(middlewares).forEach((middleware) -> router.withArrayProperty("middlewares").add(middleware));
		return router;
	}

	/** Traefik refuses empty objects, and answers 503 for a service without servers. */
	private static void service(ObjectNode http, String name, List<String> servers) {
		ObjectNode balancer = http.withObjectProperty("services")
			.putObject(name)
			.putObject("loadBalancer")
			.put("passHostHeader", true);
		servers.forEach((server) -> balancer.withArrayProperty("servers").addObject().put("url", "http://" + server));
	}

	/** Never shows the text, which has private keys. */
	@Override
	public String toString() {
		return "TraefikFile[" + this.marker + "]";
	}
}
