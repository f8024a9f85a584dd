package com.deblox.dockermod.features.ingress.sites;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The domains that the administrators use, and the names below their wildcards. There, a
 * user gets nothing without the grant of exactly that name. A name that a user had before
 * the wildcard stays with that user.
 *
 * @param claims since when each owner has asked for each domain
 * @param granted the names of the grants that are no wildcards
 */
public record ReservedDomains(Map<Claim, Long> claims, Set<String> granted) {

	public static ReservedDomains of(List<Replica> replicas, Stream<Grant> grants) {
		return new ReservedDomains(
				replicas.stream()
					.collect(Collectors.toMap((replica) -> new Claim(replica.owner(), replica.site().domain()),
							Replica::claimed, Math::min)),
				grants.map(Grant::name).filter(SiteAddress::isDomain).collect(Collectors.toSet()));
	}

	public boolean excludes(String owner, String domain) {
		if (owner.isEmpty() || this.granted.contains(domain)) {
			return false;
		}
		Long wildcard = this.claims.get(new Claim("", SiteAddress.wildcardOver(domain)));
		return this.claims.containsKey(new Claim("", domain))
				|| (wildcard != null && wildcard <= this.claims.getOrDefault(new Claim(owner, domain), Long.MAX_VALUE));
	}

	/** An owner, which is empty for the administrators, with a domain. */
	record Claim(String owner, String domain) {
	}

}
