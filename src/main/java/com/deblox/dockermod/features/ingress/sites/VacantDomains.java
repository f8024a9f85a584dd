package com.deblox.dockermod.features.ingress.sites;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the domains that have no site at their root, and answer there as a site without
 * replicas does. That also keeps a wildcard from the names that are not its own.
 *
 * @param byDomain the sites that get a route
 */
public record VacantDomains(Map<String, List<Site>> byDomain) {

	public VacantDomains(List<Site> sites) {
		this(sites.stream().collect(Collectors.groupingBy((site) -> site.address().domain())));
	}

	public List<String> find(List<SiteCertificate> certificates, List<Grant> grants) {
		// a former site can have become a tenant of a wildcard
		Stream<String> former = certificates.stream()
			.flatMap((certificate) -> certificate.names().stream())
			.filter((domain) -> at(domain).isEmpty() && over(domain).isEmpty());
		Stream<String> granted = grants.stream()
			.filter((grant) -> over(grant.name()).stream().anyMatch((site) -> !site.owner().equals(grant.owner())))
			.map(Grant::name);
		return Stream.of(former, granted, this.byDomain.keySet().stream().filter(this::isBelowOtherProject))
			.flatMap(Function.identity())
			.filter(SiteAddress::isDomain)
			.filter((domain) -> at(domain).stream().noneMatch((site) -> site.address().path().isEmpty()))
			.distinct()
			.sorted()
			.toList();
	}

	/**
	 * Whether a container that cannot serve must still have its site, because a wildcard
	 * would answer in its place. It takes no name from another project.
	 */
	public boolean mustClose(Replica broken) {
		String domain = broken.site().domain();
		return !over(domain).isEmpty()
				&& at(domain).stream().allMatch((site) -> site.replicas().getFirst().sharesProjectWith(broken));
	}

	private boolean isBelowOtherProject(String domain) {
		return over(domain).stream()
			.anyMatch((wildcard) -> at(domain).stream()
				.anyMatch((site) -> !site.replicas().getFirst().sharesProjectWith(wildcard.replicas().getFirst())));
	}

	private List<Site> at(String domain) {
		return this.byDomain.getOrDefault(domain, List.of());
	}

	private List<Site> over(String domain) {
		return at(SiteAddress.wildcardOver(domain));
	}

}
