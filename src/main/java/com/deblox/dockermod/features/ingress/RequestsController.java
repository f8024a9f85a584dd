package com.deblox.dockermod.features.ingress;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.ingress.requests.AccessLog;
import com.deblox.dockermod.features.ingress.requests.LoggedRequest;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.json.JsonMapper;

/**
 * Merges the access logs of all ingress hosts, for the sites that the client may see.
 */
@ApiController
class RequestsController {

	private final IngressStore store;

	private final Sites sites;

	private final Cluster cluster;

	private final RoleRights rights;

	RequestsController(IngressStore store, Sites sites, Cluster cluster, RoleRights rights) {
		this.store = store;
		this.sites = sites;
		this.cluster = cluster;
		this.rights = rights;
	}

	@GetMapping("/cluster/domains/{name}/requests")
	Requests requests(@PathVariable String name, @RequestParam(defaultValue = "100") int tail,
			@RequestParam(defaultValue = "false") boolean errors, HttpServletRequest request) {
		this.rights.checkUse(ObservedRequests.context(request), "read the requests of a site");
		BadRequests.checkRange("tail", tail, AccessLog.ROOM);
		String domain = name.toLowerCase(Locale.ROOT);
		// a wildcard also gets the paths that the sites of the name itself leave
		List<String> domains = SiteAddress.isDomainOrWildcard(domain)
				? List.of(domain, SiteAddress.wildcardOver(domain)) : List.of();
		List<String> names = visibleSites(request).filter((site) -> domains.contains(site.address().domain()))
			.map(Site::name)
			.toList();
		if (names.isEmpty()) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"No container has the domain " + BadRequests.shown(name) + ": 'dockermod domains' lists them");
		}
		List<NodeResponse> responses = ask(
				new AccessLog.Query(names, tail, errors, domain.startsWith("*") ? null : domain));
		return new Requests(
				LoggedRequest.latest(excerptsIn(responses).flatMap((each) -> each.requests().stream()), tail),
				failuresIn(responses));
	}

	@GetMapping("/cluster/domains/traffic")
	LastHour traffic(HttpServletRequest request) {
		List<Site> visible = visibleSites(request).toList();
		List<NodeResponse> responses = visible.isEmpty() ? List.of()
				: ask(new AccessLog.Query(visible.stream().map(Site::name).toList(), 0, false, null));
		Map<String, AccessLog.Totals> totals = new TreeMap<>();
		excerptsIn(responses).forEach((excerpt) -> visible.forEach((site) -> totals.merge(site.address().toString(),
				excerpt.totals().getOrDefault(site.name(), AccessLog.Totals.NONE), AccessLog.Totals::plus)));
		return new LastHour(totals, failuresIn(responses));
	}

	private Stream<Site> visibleSites(HttpServletRequest request) {
		Caller caller = ObservedRequests.context(request).caller();
		return this.sites.all().stream().filter((site) -> caller.sees(ProjectName.labelOf(site.owner())));
	}

	private List<NodeResponse> ask(AccessLog.Query query) {
		return this.cluster.executeOn(this.store.hosts(), IngressFilter.request(IngressFilter.REQUESTS, query));
	}

	private static Stream<AccessLog.Excerpt> excerptsIn(List<NodeResponse> responses) {
		return responses.stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.map((json) -> JsonMapper.shared().treeToValue(json, AccessLog.Excerpt.class));
	}

	private List<String> failuresIn(List<NodeResponse> responses) {
		Stream<String> unread = responses.stream()
			.filter((response) -> !response.isError())
			.flatMap((response) -> Stream.ofNullable(response.node()))
			.filter((host) -> this.sites.stateOf(host) != Sites.HostState.SERVING)
			.map((host) -> "The latest requests of " + host
					+ " are missing, because its node cannot read the proxy's log: 'dockermod ingress' tells an administrator why");
		Stream<String> failed = responses.stream().filter(NodeResponse::isError).map(NodeResponse::errorMessage);
		return Stream.concat(failed, unread).toList();
	}

	/** The latest requests, and why those of some hosts are missing. */
	record Requests(List<LoggedRequest> requests, List<String> missing) {
	}

	/** The sums of each site, and why those of some hosts are missing. */
	record LastHour(Map<String, AccessLog.Totals> sites, List<String> missing) {
	}

}
