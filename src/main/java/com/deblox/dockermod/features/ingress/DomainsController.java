package com.deblox.dockermod.features.ingress;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.tokens.TokenNames;
import com.deblox.dockermod.features.ingress.certificates.ShownCertificate;
import com.deblox.dockermod.features.ingress.sites.Grant;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Attempt;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.Pem;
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

/**
 * Lists and grants the domains, and asks for the renewal of a certificate.
 */
@ApiController
class DomainsController {

	private final IngressStore store;

	private final Sites sites;

	private final RoleRights rights;

	DomainsController(IngressStore store, Sites sites, RoleRights rights) {
		this.store = store;
		this.sites = sites;
		this.rights = rights;
	}

	@GetMapping("/cluster/domains")
	Domains list(HttpServletRequest request) {
		List<String> hosts = this.store.hosts().stream().map(NodeName::value).toList();
		Caller caller = ObservedRequests.context(request).caller();
		Predicate<String> sees = (owner) -> caller.sees(ProjectName.labelOf(owner));
		return new Domains(hosts,
				this.sites.all().stream().filter((site) -> sees.test(site.owner())).map(this::describe).toList(),
				this.store.grants().filter((grant) -> sees.test(grant.owner())).toList(),
				this.sites.problems()
					.stream()
					.filter((problem) -> sees.test(problem.owner()))
					.map((problem) -> problem.name() + ": " + problem.reason())
					.distinct()
					.toList());
	}

	private Domain describe(Site site) {
		SiteCertificate certificate = this.store.certificate(site.address().domain());
		return new Domain(site.address().domain(), site.address().path(), ProjectName.labelOf(site.owner()),
				site.replicas().stream().map(Replica::title).distinct().sorted().toList(), this.sites.countReady(site),
				site.replicas().size(), site.middlewares(),
				(certificate != null) ? ShownCertificate.of(certificate, this.store.orders().of(certificate)) : null);
	}

	@PostMapping("/cluster/domains/{name}/renew")
	Domains renew(@PathVariable String name, HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "renew a certificate");
		if (!this.sites.domains().contains(name)) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"No container has the domain " + BadRequests.shown(name) + ": 'dockermod domains' lists them");
		}
		if (!SiteCertificate.isAutomatic(name)) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"No HTTP challenge gets a certificate for " + name + ": " + SiteCertificate.remedyFor(name));
		}
		SiteCertificate present = this.store.certificate(name);
		Attempt before = this.store.attempt(name);
		boolean isOwn = present != null && present.source().equals(SiteCertificate.OWN);
		this.store.putAttempt(name, new Attempt((before != null) ? before.orders() : 0, 0, null, isOwn));
		return list(request);
	}

	@GetMapping("/cluster/domains/authority")
	Map<String, String> authority() {
		IngressEntry.Account account = this.store.account();
		return (account == null) ? Map.of() : Map.of("certificate", Pem.of(List.of(account.authority().certificate())));
	}

	@PostMapping("/cluster/domains/authority/replace")
	Map<String, String> replaceKeys(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "replace the keys of the domains");
		this.store.replaceKeys();
		return authority();
	}

	@PutMapping("/cluster/domains/{name}/grant")
	Domains grant(@PathVariable String name, @RequestParam String owner, HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "grant domains");
		if (!Grant.isName(name)) {
			throw BadRequests.badRequest("\"" + BadRequests.shown(name)
					+ "\" is no domain: write it in lower case, as in shop.example.com or *.team.example.com");
		}
		TokenNames.checkName(owner.startsWith(Caller.GROUP) ? owner.substring(1) : owner);
		this.store.putGrant(name, owner);
		return list(request);
	}

	@DeleteMapping("/cluster/domains/{name}/grant")
	Domains revoke(@PathVariable String name, HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "grant domains");
		if (this.store.grants().noneMatch((grant) -> grant.name().equals(name))) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					BadRequests.shown(name) + " is granted to nobody: 'dockermod domains grants' lists the names");
		}
		this.store.putGrant(name, null);
		return list(request);
	}

	/** The ingress hosts, the sites, and what is wrong with them. */
	record Domains(List<String> hosts, List<Domain> domains, List<Grant> grants, List<String> problems) {
	}

	/** A site. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Domain(String domain, String path, @Nullable String owner, List<String> services, long ready, int replicas,
			List<String> middlewares, @Nullable ShownCertificate certificate) {
	}

}
