package com.deblox.dockermod.features.ingress.proxy;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;

/**
 * Leaves a path to the site above it until its own first replica works, and again when
 * its last one is retired. A site that has merely stopped keeps its path, and so does a
 * protected one, because the site above it can run the same application. For one thread.
 */
final class PathHandover {

	/** The sites that had a route in the last round. */
	private Set<SiteAddress> routed = Set.of();

	/** Returns the sites that get a route. */
	List<Site> select(List<Site> sites, Predicate<Replica> works, Predicate<String> protects) {
		List<Site> selected = sites.stream()
			.filter((site) -> !isInTransit(site, works) || site.middlewares().stream().anyMatch(protects)
					|| !hasStandIn(site, sites))
			.toList();
		this.routed = selected.stream().map(Site::address).collect(Collectors.toSet());
		return selected;
	}

	private boolean isInTransit(Site site, Predicate<Replica> works) {
		return site.replicas().stream().allMatch(Replica::retires)
				|| (!this.routed.contains(site.address()) && site.replicas().stream().noneMatch(works));
	}

	/**
	 * A restore also retires all replicas, and their visitors must not reach another
	 * project meanwhile.
	 */
	private boolean hasStandIn(Site site, List<Site> sites) {
		return sites.stream()
			.filter((above) -> above.address().covers(site.address()) && !above.address().equals(site.address())
					&& this.routed.contains(above.address()))
			.max(Comparator.comparingInt((above) -> above.address().path().length()))
			.filter((nearest) -> !this.routed.contains(site.address())
					|| nearest.replicas().getFirst().sharesProjectWith(site.replicas().getFirst()))
			.isPresent();
	}

}
