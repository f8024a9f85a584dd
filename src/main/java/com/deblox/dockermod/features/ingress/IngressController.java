package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.features.ingress.certificates.ShownCertificate;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.sites.MiddlewareTypes;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.sites.TrustedProxies;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.MessageField;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets administrators choose the ingress hosts, and add certificates and middlewares. No
 * response has a key, or the options of a middleware.
 */
@ApiController
class IngressController {

	private static final Pattern EMAIL = Pattern.compile("[A-Za-z0-9._+'-]{1,64}@[A-Za-z0-9.-]{1,253}");

	private final IngressStore store;

	private final Sites sites;

	private final Nodes nodes;

	private final RoleRights rights;

	private final Clock clock;

	private final SiteCheck check;

	IngressController(IngressStore store, Sites sites, Nodes nodes, RoleRights rights, Clock clock, SiteCheck check) {
		this.check = check;
		this.store = store;
		this.sites = sites;
		this.nodes = nodes;
		this.rights = rights;
		this.clock = clock;
	}

	@GetMapping("/cluster/ingress")
	Ingress show(@RequestParam(defaultValue = "false") boolean check, HttpServletRequest request) {
		checkRights(request);
		return show(check ? this.check.findFirewalls() : List.of());
	}

	private Ingress show(List<Finding> firewalls) {
		return new Ingress(this.store.hosts().stream().map((host) -> describe(host, firewalls)).toList(),
				this.store.ownCertificates()
					.map((own) -> ShownCertificate.of(own, this.store.orders().of(own)))
					.toList(),
				this.store.middlewares()
					.map((each) -> new ShownMiddleware(each.name(), each.type(), each.flaw()))
					.toList(),
				this.store.trusted(), this.store.ownCertificates().flatMap(this::dependentsOf).toList());
	}

	private Stream<Dependent> dependentsOf(SiteCertificate own) {
		return this.sites.domains()
			.stream()
			.filter((domain) -> this.store.dependsOn(domain, own))
			.map((domain) -> new Dependent(domain, own.names().getFirst(),
					Optional.ofNullable(this.store.attempt(domain))
						.map(IngressEntry.Attempt::problem)
						.map(IngressProblem::reason)
						.orElse(SiteCertificate.isAutomatic(domain) ? null
								: "no HTTP challenge gets a certificate for a wildcard")));
	}

	private Host describe(NodeName host, List<Finding> firewalls) {
		IngressProblem problem = this.sites.proxyProblem(host);
		return new Host(host.value(), this.sites.stateOf(host).name().toLowerCase(Locale.ROOT),
				(problem != null) ? problem.reason() : null, this.sites.unreachedBy(host), this.sites.isOutdated(host),
				firewalls.stream()
					.filter((each) -> each.node().equals(host.value()))
					.map((each) -> each.what() + ": " + each.fix())
					.findFirst()
					.orElse(null));
	}

	@PostMapping("/cluster/ingress/hosts")
	Ingress addHosts(HttpServletRequest request) throws IOException {
		JsonNode body = read(request, MessageField.texts("nodes").asRequired(), MessageField.text("email"));
		List<NodeName> hosts = DockerFormat.texts(body.path("nodes"))
			.stream()
			.map((name) -> this.nodes.get(name).name())
			.toList();
		String email = body.hasNonNull("email") ? body.path("email").asString() : null;
		if (hosts.isEmpty()) {
			throw BadRequests.badRequest("The body names no node: write it as in {\"nodes\": [\"host-a\"]}");
		}
		if (email != null && !email.isEmpty() && !EMAIL.matcher(email).matches()) {
			throw BadRequests
				.badRequest("\"" + BadRequests.shown(email) + "\" is no email address: write it as in ops@example.com");
		}
		this.store.addHosts(hosts, email);
		return show(List.of());
	}

	@DeleteMapping("/cluster/ingress/hosts/{name}")
	Ingress removeHost(@PathVariable String name, HttpServletRequest request) {
		checkRights(request);
		this.store.removeHost(this.store.hosts()
			.stream()
			.filter((host) -> host.value().equals(name))
			.findFirst()
			.orElseThrow(() -> missing("ingress host", name)));
		return show(List.of());
	}

	@PutMapping("/cluster/ingress/trusted-proxies")
	Ingress trust(HttpServletRequest request) throws IOException {
		JsonNode body = read(request, MessageField.texts("headers"), MessageField.texts("proxyProtocol"));
		// another order must not restart the proxies
		Function<String, List<String>> addresses = (
				field) -> DockerFormat.texts(body.path(field)).stream().distinct().sorted().toList();
		TrustedProxies trusted = new TrustedProxies(addresses.apply("headers"), addresses.apply("proxyProtocol"));
		trusted.findFlaw().ifPresent((flaw) -> {
			throw BadRequests.badRequest(flaw);
		});
		this.store.putTrusted(trusted);
		return show(List.of());
	}

	@PostMapping("/cluster/ingress/certificates")
	ShownCertificate addCertificate(HttpServletRequest request) throws IOException {
		JsonNode body = read(request, MessageField.text("certificate").asRequired(),
				MessageField.text("key").asRequired());
		try {
			SiteCertificate certificate = SiteCertificate.parse(body.path("certificate").asString(),
					body.path("key").asString(), this.clock.instant());
			String name = certificate.names().getFirst();
			this.store.checkReplacement(certificate.names(), this.sites.domains());
			this.store.putOwn(name, certificate,
					this.sites.domains().stream().filter(certificate::covers).toArray(String[]::new));
			return ShownCertificate.of(certificate, null);
		}
		catch (IngressException ex) {
			throw BadRequests.badRequest(String.valueOf(ex.getMessage()));
		}
	}

	@DeleteMapping("/cluster/ingress/certificates/{name}")
	Ingress removeCertificate(@PathVariable String name, HttpServletRequest request) {
		checkRights(request);
		SiteCertificate own = this.store.ownCertificates()
			.filter((certificate) -> certificate.names().getFirst().equals(name))
			.findFirst()
			.orElseThrow(() -> missing("added certificate whose first name is", name));
		dependentsOf(own).map(Dependent::domain)
			.filter((domain) -> !SiteCertificate.isAutomatic(domain))
			.findFirst()
			.ifPresent((wildcard) -> {
				throw new EngineException(ErrorCode.CONFLICT, null, "The site " + wildcard
						+ " needs this certificate: remove its containers first, or replace the certificate with 'dockermod certificates order' or 'add'");
			});
		this.store.putOwn(name, null);
		return show(List.of());
	}

	@PutMapping("/cluster/ingress/middlewares/{name}")
	Ingress addMiddleware(@PathVariable String name, HttpServletRequest request) throws IOException {
		checkRights(request);
		if (!Middleware.isName(name)) {
			throw BadRequests
				.badRequest("\"" + BadRequests.shown(name) + "\" is no name of a middleware: use " + Middleware.NAMES);
		}
		ObjectNode definition = JsonBodies.read(request.getInputStream(), ObservedRequests.context(request).caller());
		String flaw = MiddlewareTypes.findFlaw(definition);
		if (flaw != null) {
			throw BadRequests.badRequest("The middleware " + name + " is not stored, because " + flaw);
		}
		this.store.putMiddleware(name, definition.toString());
		return show(List.of());
	}

	@DeleteMapping("/cluster/ingress/middlewares/{name}")
	Ingress removeMiddleware(@PathVariable String name, HttpServletRequest request) {
		checkRights(request);
		if (this.store.middleware(name) == null) {
			throw missing("middleware", name);
		}
		this.sites.all().stream().filter((site) -> site.middlewares().contains(name)).findFirst().ifPresent((site) -> {
			throw new EngineException(ErrorCode.CONFLICT, null, site.address() + " uses the middleware " + name
					+ ": take it out of the label " + Labels.MIDDLEWARES + " of its containers first");
		});
		this.store.putMiddleware(name, null);
		return show(List.of());
	}

	private static EngineException missing(String kind, String name) {
		return new EngineException(ErrorCode.NOT_FOUND, null,
				"There is no " + kind + " " + BadRequests.shown(name) + ": 'dockermod ingress' lists them");
	}

	private void checkRights(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "manage the ingress hosts");
	}

	private JsonNode read(HttpServletRequest request, MessageField... fields) throws IOException {
		checkRights(request);
		return readFields(request, List.of(fields));
	}

	static JsonNode readFields(HttpServletRequest request, List<MessageField> fields) throws IOException {
		ObjectNode body = JsonBodies.read(request.getInputStream(), ObservedRequests.context(request).caller());
		List<String> names = fields.stream().map(MessageField::name).toList();
		if (!names.containsAll(body.propertyNames())) {
			throw BadRequests.badRequest("The body has an unknown field: use only " + String.join(" and ", names));
		}
		for (MessageField field : fields) {
			if (body.hasNonNull(field.name())) {
				field.check(body.path(field.name()));
			}
			else if (field.required()) {
				throw field.missing("This request");
			}
		}
		return body;
	}

	/** The ingress hosts, and what administrators have added. */
	record Ingress(List<Host> hosts, List<ShownCertificate> certificates, List<ShownMiddleware> middlewares,
			TrustedProxies trustedProxies, List<Dependent> dependents) {
	}

	/**
	 * A domain that has only an added certificate, and why the order of another one has
	 * failed.
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Dependent(String domain, String certificate, @Nullable String problem) {
	}

	/** A middleware without its options. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record ShownMiddleware(String name, String type, @Nullable String problem) {
	}

	/** An ingress host. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Host(String name, String state, @Nullable String problem, List<String> unreached, boolean outdated,
			@Nullable String firewall) {
	}

}
