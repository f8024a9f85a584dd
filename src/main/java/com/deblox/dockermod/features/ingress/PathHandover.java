package com.deblox.dockermod.features.ingress;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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
					|| sites.stream().noneMatch((other) -> standsIn(other, site)))
			.toList();
		this.routed = selected.stream().map(Site::address).collect(Collectors.toSet());
		return selected;
	}

	private boolean isInTransit(Site site, Predicate<Replica> works) {
		return site.replicas().stream().allMatch(Replica::isRetired)
				|| (!this.routed.contains(site.address()) && site.replicas().stream().noneMatch(works));
	}

	private boolean standsIn(Site above, Site site) {
		return above.address().covers(site.address()) && !above.address().equals(site.address())
				&& this.routed.contains(above.address());
	}

}
