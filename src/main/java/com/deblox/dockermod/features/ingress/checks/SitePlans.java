package com.deblox.dockermod.features.ingress.checks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.ForeignLabels;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.ReservedDomains;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Report;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Tells a deploy whether the ingress hosts will serve the domains of a service, before it
 * has containers.
 */
public final class SitePlans {

	/** How long a started application may take to open its port. */
	public static final Duration START_TIME = Duration.ofSeconds(30);

	private static final Duration POLL = Duration.ofMillis(200);

	private final IngressStore store;

	private final Sites sites;

	public SitePlans(IngressStore store, Sites sites) {
		this.store = store;
		this.sites = sites;
	}

	/** Returns each reason why a service would get no requests, with its remedy. */
	public List<String> findObstacles(Service service) {
		List<String> obstacles = new ArrayList<>();
		try {
			Map<String, String> labels = DomainLabels.select(service.labels());
			for (DomainLabels.Route route : DomainLabels.parse(labels, null)) {
				findOwnerObstacle(service, route.site()).ifPresent(obstacles::add);
				if (route.site().isWildcard()) {
					findMissingCertificate(route.site().domain()).ifPresent(obstacles::add);
				}
				this.sites.findObstacle(route.middlewares())
					.ifPresent((obstacle) -> obstacles.add(String.valueOf(obstacle.getMessage())));
			}
			// a missing port must not hide the obstacles above
			DomainLabels.parse(labels, service.exposed());
		}
		catch (IngressException ex) {
			obstacles.add(String.valueOf(ex.getMessage()));
		}
		Predicate<String> isReachedBy = service.isReachedBy();
		List<String> apart = (isReachedBy == null) ? List.of()
				: this.store.hosts().stream().map(NodeName::value).filter(isReachedBy.negate()).toList();
		if (this.store.hosts().isEmpty()) {
			obstacles.add("the cluster has no ingress host: ask an administrator to run 'dockermod ingress add HOST'");
		}
		else if (isReachedBy == null) {
			obstacles.add("its network_mode gives it no address of its own: remove that line, "
					+ "or put the labels on the service whose network it shares");
		}
		else if (!apart.isEmpty()) {
			obstacles.add(String.join(", ", apart)
					+ " cannot reach it: give it a spread network, as in \"networks: {default: {labels: {"
					+ Labels.PLACEMENT + ": " + Labels.SPREAD + "}}}\"");
		}
		this.sites.findFrozenProxy().ifPresent(obstacles::add);
		return obstacles.stream().distinct().toList();
	}

	/** Says why a site with these labels lacks a protection that they ask for. */
	public Optional<String> findLostProtection(JsonNode labels) {
		return labels.path(Labels.DOMAIN).asString("").isBlank() ? Optional.empty()
				: ForeignLabels.findLostProtection(labels, this.store::middleware).map(Throwable::getMessage);
	}

	/** Returns an address that the labels of two services have in common. */
	public static Optional<String> findShared(JsonNode one, JsonNode other) {
		return addressesIn(one).stream().filter(addressesIn(other)::contains).map(SiteAddress::toString).findFirst();
	}

	static List<SiteAddress> addressesIn(JsonNode labels) {
		return DomainLabels.routesIn(labels).stream().map(DomainLabels.Route::site).toList();
	}

	private Optional<String> findMissingCertificate(String wildcard) {
		return (SiteCertificate.isAutomatic(wildcard) || this.store.hasValidCertificate(wildcard)) ? Optional.empty()
				: Optional.of(wildcard + " has no valid certificate: " + SiteCertificate.remedyFor(wildcard));
	}

	private Optional<String> findOwnerObstacle(Service service, SiteAddress address) {
		String owner = service.owner();
		String domain = address.domain();
		List<Site> all = this.sites.all();
		ReservedDomains reserved = ReservedDomains.of(all.stream().flatMap((site) -> site.replicas().stream()).toList(),
				this.store.grants());
		for (Site site : all) {
			String used = site.address().domain();
			if (owner.isEmpty() && !site.owner().isEmpty() && !reserved.granted().contains(used)
					&& (used.equals(domain) || SiteAddress.wildcardOver(used).equals(domain))) {
				return Optional.of(site.owner() + " would lose " + site.address() + ": choose another domain"
						+ (site.address().isWildcard() ? ""
								: ", or run 'dockermod domains grant " + used + " " + site.owner() + "' to share it"));
			}
		}
		if (address.isWildcard() && reserved.excludes(owner, domain)) {
			return Optional.of("the administrators use " + domain + ": choose another domain");
		}
		if (!this.store.allows(owner, domain) || reserved.excludes(owner, domain)) {
			return Optional
				.of(owner + " may not use " + domain + ": ask an administrator to run 'dockermod domains grant "
						+ SiteAddress.quoted(domain) + " " + owner + "'");
		}
		return all.stream()
			.filter((site) -> site.address().equals(address))
			.map((site) -> site.replicas().getFirst())
			.filter((first) -> !first.owner().equals(owner) || !first.project().equals(service.project()))
			.map((first) -> (first.owner().equals(owner) ? first.title() : "another owner") + " has " + address
					+ ": choose another domain or path, or remove that one first")
			.findFirst();
	}

	/**
	 * Waits until each serving ingress host passes requests to one of the containers of a
	 * service.
	 * @return what is wrong at the deadline, with its remedy
	 */
	public Optional<String> awaitRequests(List<String> ids, Deadline deadline) {
		return poll(() -> findUnserved(ids), deadline, SitePlans::sleep);
	}

	/** Looks for a failure until there is none, and returns the one at the deadline. */
	static Optional<String> poll(Supplier<Optional<String>> find, Deadline deadline, Consumer<Duration> pause) {
		Optional<String> failure = find.get();
		while (failure.isPresent() && !deadline.isExpired()) {
			pause.accept(POLL);
			failure = find.get();
		}
		return failure;
	}

	private static void sleep(Duration time) {
		try {
			Thread.sleep(time);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("This node stops");
		}
	}

	/** Describes a wrong protocol of one of some containers. */
	Optional<String> findMismatch(List<String> ids) {
		return this.sites.serving().flatMap((report) -> report.mismatchesOf(ids)).findFirst();
	}

	private Optional<String> findUnserved(List<String> ids) {
		List<Report> serving = this.sites.serving().toList();
		if (serving.isEmpty()) {
			return Optional.of("no ingress host is serving: ask an administrator to look at 'dockermod ingress'");
		}
		return explain(serving.stream().filter((report) -> report.misses(ids)).toList(), ids)
			.map((reason) -> reason + ". 'dockermod domains' says more");
	}

	/** Says why some hosts, if there are any, pass no requests to containers. */
	static Optional<String> explain(List<Report> apart, List<String> ids) {
		return apart.stream()
			.flatMap((report) -> report.mismatchesOf(ids))
			.findFirst()
			.or(() -> apart.stream()
				.map(Report::node)
				.reduce((first, second) -> first + ", " + second)
				.map(SitePlans::describeSilence));
	}

	private static String describeSilence(String hosts) {
		return hosts + " cannot connect to it: let it listen at 0.0.0.0, and name its port in the label " + Labels.PORT
				+ ". If it only starts slowly, give it a health check";
	}

	/** Returns a line for each address of a service without obstacles. */
	public List<String> describe(Service service) {
		return !findObstacles(service).isEmpty() ? List.of()
				: DomainLabels.routesIn(service.labels())
					.stream()
					.map((route) -> "https://" + route.site()
							+ (route.middlewares().isEmpty() ? "" : " behind " + String.join(",", route.middlewares()))
							+ ((this.store.certificate(route.site().domain()) != null) ? ""
									: ", once 'dockermod domains' shows its certificate"))
					.toList();
	}

	/**
	 * A service that asks for domains.
	 *
	 * @param owner the owner of its containers, or an empty string for the administrators
	 * @param exposed its ports, as in {@code 80/tcp}, or {@code null} while its image is
	 * not known
	 * @param isReachedBy whether a host will have one of its networks, or {@code null} if
	 * it has none
	 */
	public record Service(String owner, String project, JsonNode labels, @Nullable Collection<String> exposed,
			@Nullable Predicate<String> isReachedBy) {
	}

}
