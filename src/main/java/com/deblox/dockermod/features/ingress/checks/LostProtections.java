package com.deblox.dockermod.features.ingress.checks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the addresses that a deploy or a rollback takes from behind a password or an
 * allow list, also by leaving them to the route of a shorter path, to a wildcard, or to
 * an exact name below a wildcard.
 */
public record LostProtections(Function<String, @Nullable Middleware> stored) {

	void report(FeatureCheck.Planned plan, List<Site> sites) {
		List<Route> before = new ArrayList<>();
		List<Route> after = new ArrayList<>();
		Set<String> own = new HashSet<>();
		plan.model().all("services").flatMap((service) -> routesIn(service.path("labels"))).forEach(after::add);
		plan.containers().forEach((service, rows) -> rows.forEach((row) -> {
			own.add(row.id());
			routesIn(row.labels()).forEach(before::add);
			if (!plan.model().services().containsKey(service) && plan.model().keeps(service)) {
				routesIn(row.labels()).forEach(after::add);
			}
		}));
		List<Route> ofOthers = sites.stream()
			.flatMap((site) -> site.replicas().stream().limit(1))
			.filter((replica) -> !own.contains(replica.id()) && plan.caller().owns(replica.owner()))
			.map((replica) -> new Route(replica.site(), replica.middlewares()))
			.toList();
		before.addAll(ofOthers);
		after.addAll(ofOthers);
		// whoever rolls back has not written the labels of that version
		List<SiteAddress> opened = plan.model()
			.all("services")
			.filter((service) -> !plan.isRollback())
			.flatMap((service) -> DomainLabels.openedIn(service.path("labels")).stream())
			.toList();
		String remedy = plan.isRollback() ? " To keep it, deploy the former version with today's labels."
				: " Keep that name in the label " + Labels.MIDDLEWARES
						+ ", or give that label an empty value if the address is public.";
		compare(before, after, opened).map((loss) -> loss + remedy).forEach(plan.findings().of(FindingKind.OPEN_SITE));
	}

	private static Stream<Route> routesIn(JsonNode labels) {
		return labels.path(Labels.DOMAIN).asString("").isBlank() ? Stream.empty()
				: DomainLabels.routesIn(labels).stream().map((route) -> new Route(route.site(), route.middlewares()));
	}

	Stream<String> compare(List<Route> before, List<Route> after, List<SiteAddress> opened) {
		List<SiteAddress> all = Stream.concat(before.stream(), after.stream()).map(Route::site).toList();
		List<SiteAddress> wildcards = all.stream().filter(SiteAddress::isWildcard).toList();
		return Stream.concat(all.stream(), all.stream().flatMap((site) -> pathsAt(site.domain(), wildcards)))
			.distinct()
			.flatMap((address) -> routeFor(address, before)
				.flatMap((old) -> routeFor(address, after).filter((next) -> !opened.contains(next.site()))
					.flatMap((next) -> describe(address, old, next)))
				.stream());
	}

	/**
	 * Returns the paths of the wildcards that match a domain, as addresses of that
	 * domain.
	 */
	private static Stream<SiteAddress> pathsAt(String domain, List<SiteAddress> wildcards) {
		return wildcards.stream()
			.filter((wildcard) -> wildcard.domain().equals(SiteAddress.wildcardOver(domain)))
			.map((wildcard) -> new SiteAddress(domain, wildcard.path()));
	}

	/**
	 * Finds the exact names of one container that pass by a protected path of its
	 * wildcard.
	 */
	public Stream<String> findBypasses(JsonNode labels) {
		List<Route> routes = routesIn(labels).toList();
		List<SiteAddress> paths = routes.stream()
			.map(Route::site)
			.filter((site) -> site.isWildcard() && !site.path().isEmpty())
			.toList();
		List<Route> wildcards = routes.stream().filter((route) -> route.site().isWildcard()).toList();
		return routes.stream()
			.flatMap((route) -> pathsAt(route.site().domain(), paths))
			.distinct()
			.filter((address) -> routeFor(address, wildcards).filter((route) -> !protectionsOf(route).isEmpty())
				.isPresent() && routeFor(address, routes).filter((route) -> protectionsOf(route).isEmpty()).isPresent())
			.map((address) -> address
					+ " is open to everybody, because an exact name wins over a wildcard: add this address to the protected route.");
	}

	private static Optional<Route> routeFor(SiteAddress address, List<Route> routes) {
		return longestAbove(address, routes)
			.or(() -> SiteAddress.isDomainOrWildcard(SiteAddress.wildcardOver(address.domain()))
					? longestAbove(new SiteAddress(SiteAddress.wildcardOver(address.domain()), address.path()), routes)
					: Optional.empty());
	}

	private static Optional<Route> longestAbove(SiteAddress address, List<Route> routes) {
		return routes.stream()
			.filter((route) -> route.site().covers(address))
			.max(Comparator.comparingInt((route) -> route.site().path().length()));
	}

	private Optional<String> describe(SiteAddress address, Route old, Route next) {
		List<String> left = protectionsOf(next);
		return protectionsOf(old).stream()
			.filter((name) -> !left.contains(name))
			.reduce((one, other) -> one + "," + other)
			.map((lost) -> address + " loses its protection by " + lost + ", and will be "
					+ (left.isEmpty() ? "open to everybody." : "behind " + String.join(",", left) + "."));
	}

	private List<String> protectionsOf(Route route) {
		return route.middlewares().stream().filter((name) -> Middleware.protects(this.stored.apply(name))).toList();
	}

	/** An address with its middlewares. */
	record Route(SiteAddress site, List<String> middlewares) {
	}

	/**
	 * Finds the named routes that lose a password or an allow list, and get no other one.
	 * A route without middlewares is open on purpose.
	 */
	public Stream<String> findWeakerRoutes(JsonNode labels) {
		List<DomainLabels.Route> routes = DomainLabels.routesIn(labels);
		Function<DomainLabels.Route, Stream<Middleware>> protections = (route) -> route.middlewares()
			.stream()
			.flatMap((name) -> Stream.ofNullable(this.stored.apply(name)))
			.filter(Middleware::protects);
		return routes.stream()
			.filter((route) -> !route.middlewares().isEmpty())
			.flatMap((route) -> protections.apply(routes.getFirst())
				.filter((lost) -> protections.apply(route).noneMatch((own) -> own.type().equals(lost.type())))
				.map((lost) -> route.site() + " is not behind " + lost.name()
						+ ", because the middlewares of a named route replace the others: to keep it, write "
						+ lost.name() + "," + String.join(",", route.middlewares()) + "."));
	}

}
