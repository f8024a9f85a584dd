package com.deblox.dockermod.features.ingress.checks;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells before a deploy what would take a working site down, now or at the next reboot.
 */
public record SiteRisks(IngressStore store, Sites sites, FileHosts hosts) {

	void check(FeatureCheck.Planned plan) {
		boolean hasSites = plan.model().all("services").anyMatch(SiteRisks::hasDomain);
		plan.model().services().forEach((name, service) -> {
			checkPorts(plan, name, service, hasSites);
			if (hasDomain(service)) {
				checkRestart(plan, name, service);
				new LostProtections(this.store::middleware).findWeakerRoutes(service.path("labels"))
					.forEach(plan.findings().of(FindingKind.IGNORED_PROTECTION));
				new LostProtections(this.store::middleware).findBypasses(service.path("labels"))
					.forEach(plan.findings().of(FindingKind.IGNORED_PROTECTION));
				DomainLabels.routesIn(service.path("labels")).forEach((route) -> checkHandover(plan, name, route));
			}
		});
		new LostProtections(this.store::middleware).report(plan, this.sites.all());
		if (hasSites) {
			this.sites.stuckProxies()
				.forEach((host) -> plan.findings()
					.report(FindingKind.DOWNTIME, "New containers have downtime at the ingress host " + host
							+ ", because its proxy takes no new routes: 'dockermod ingress' tells an administrator why."));
		}
		if (hasSites && this.sites.stateOf(new NodeName(plan.project().node())) == Sites.HostState.FAILING
				&& plan.model().all("services").allMatch((service) -> findProxyPort(service).isEmpty())) {
			running(plan)
				.filter((row) -> row.ports()
					.stream()
					.anyMatch((port) -> Provenance.INGRESS_PORTS.contains(port.publicPort())))
				.forEach((row) -> announceNewProxy(plan, row.label(Labels.SERVICE)));
		}
	}

	private static void announceNewProxy(FeatureCheck.Planned plan, String former) {
		if (plan.changesNetwork()) {
			plan.findings()
				.report(FindingKind.NO_ROLLBACK, "If this deploy fails, " + former
						+ " cannot return, because a network changes: leave that network as it is, and put the sites into a new one.");
		}
		else {
			plan.findings()
				.report(FindingKind.DOWNTIME, "The sites have downtime from the stop of " + former
						+ " to the end of the deploy, because the ingress host takes its ports only when no rollback needs them.");
		}
	}

	private static boolean hasDomain(JsonNode service) {
		return !service.path("labels").path(Labels.DOMAIN).asString("").isBlank();
	}

	private static Stream<ContainerSummary> running(FeatureCheck.Planned plan) {
		return plan.containers()
			.values()
			.stream()
			.flatMap(List::stream)
			.filter((row) -> row.status().equals("running"));
	}

	private void checkPorts(FeatureCheck.Planned plan, String name, JsonNode service, boolean hasSites) {
		findProxyPort(service).ifPresent((port) -> {
			List<NodeName> places = findPlaces(plan, name, service);
			boolean isTaken = places.stream().allMatch(this::isServing);
			// a rollback would also fail, but a stopped service may stay as it is
			boolean starts = service.at("/deploy/replicas").asInt(service.path("scale").asInt(1)) > 0
					&& plan.containers()
						.getOrDefault(name, List.of())
						.stream()
						.allMatch((row) -> row.status().equals("running"));
			String hosts = places.stream().map(NodeName::value).collect(Collectors.joining(" "));
			if (this.store.hosts().containsAll(places) && (hasSites || isTaken)) {
				boolean fails = plan.isNewVersion().test(name) ? isTaken || hasDomain(service) : isTaken && starts;
				plan.findings()
					.report(fails ? FindingKind.TAKEN_PORT : FindingKind.RESERVED_PORT,
							"The service " + name + " publishes the port " + port
									+ ", which the proxy of its ingress host needs: remove that from its ports"
									+ (hasDomain(service) ? "." : ", and use the label " + Labels.DOMAIN
											+ ". To return to a proxy of your own, first run 'dockermod ingress remove "
											+ hosts + "'."));
			}
		});
	}

	/**
	 * Returns hosts of which a service needs at least one. A replica on an ingress host
	 * counts as staying there, because its data or a constraint can tie it.
	 */
	private List<NodeName> findPlaces(FeatureCheck.Planned plan, String name, JsonNode service) {
		List<NodeName> occupied = running(plan).filter((row) -> row.label(Labels.SERVICE).equals(name))
			.map(ProjectCatalog::nodeOf)
			.filter(this::isServing)
			.distinct()
			.toList();
		if (!occupied.isEmpty()) {
			return occupied;
		}
		if (!this.hosts.spans(plan.model(), service)) {
			return List.of(new NodeName(plan.project().node()));
		}
		List<NodeName> all = this.hosts.cluster()
			.nodes()
			.stream()
			.filter((node) -> !node.isLost())
			.map(Node::name)
			.toList();
		List<NodeName> serving = all.stream().filter(this::isServing).toList();
		return (!serving.isEmpty() && plan.model().service(name).replicas() > all.size() - serving.size()) ? serving
				: all;
	}

	private boolean isServing(NodeName host) {
		return this.sites.stateOf(host) == Sites.HostState.SERVING;
	}

	private static Optional<String> findProxyPort(JsonNode service) {
		return service.path("ports")
			.valueStream()
			.filter((port) -> port.path("protocol").asString("tcp").equals("tcp"))
			.map((port) -> port.path("published").asString(""))
			.filter((port) -> Provenance.INGRESS_PORTS.stream().map(String::valueOf).anyMatch(port::equals))
			.findFirst();
	}

	private static void checkRestart(FeatureCheck.Planned plan, String name, JsonNode service) {
		String policy = service.at("/deploy/restart_policy/condition").asString(service.path("restart").asString(""));
		ObjectNode spec = JsonNodeFactory.instance.objectNode().set("Labels", service.path("labels"));
		service.path("environment").propertyNames().forEach(spec.putArray("Env")::add);
		if (!policy.matches("any|always|unless-stopped") && ReschedulePolicy.askedIn(spec) == null) {
			plan.findings()
				.report(FindingKind.NO_RESTART, "The site of the service " + name
						+ " stays down after a reboot of its host: add \"restart: unless-stopped\".");
		}
	}

	/**
	 * Announces the changes in which the former service does not wait for the next one.
	 */
	private void checkHandover(FeatureCheck.Planned plan, String name, DomainLabels.Route route) {
		List<ContainerSummary> former = running(plan)
			.filter((row) -> SitePlans.addressesIn(row.labels()).contains(route.site()))
			.toList();
		boolean isClosed = former.isEmpty()
				&& route.middlewares().stream().anyMatch((each) -> Middleware.protects(this.store.middleware(each)))
				&& running(plan).flatMap((row) -> SitePlans.addressesIn(row.labels()).stream())
					.anyMatch((site) -> site.covers(route.site()));
		if (isClosed) {
			plan.findings()
				.report(FindingKind.DOWNTIME, route.site() + " has downtime until " + name
						+ " is ready, because no other route answers for a protected path.");
		}
		List<String> served = running(plan).flatMap((row) -> SitePlans.addressesIn(row.labels()).stream())
			.map(SiteAddress::domain)
			.toList();
		if (!served.contains(route.site().domain())
				&& served.contains(SiteAddress.wildcardOver(route.site().domain()))) {
			plan.findings()
				.report(FindingKind.DOWNTIME, route.site() + " can have downtime until " + name
						+ " is ready, because a wildcard does not answer for an exact name.");
		}
		former.stream()
			.filter((row) -> !row.label(Labels.SERVICE).equals(name) && !isPlainRename(plan, row, name))
			.forEach((row) -> plan.findings()
				.report(FindingKind.DOWNTIME, route.site() + " can have downtime, because " + row.label(Labels.SERVICE)
						+ " may stop before " + name + " is ready."));
	}

	private static boolean isPlainRename(FeatureCheck.Planned plan, ContainerSummary old, String name) {
		ComposeService service = plan.model().service(name);
		return !plan.model().services().containsKey(old.label(Labels.SERVICE))
				&& old.mounts().noneMatch(MountPoint::isWritable)
				&& old.ports().stream().allMatch((port) -> port.publicPort() == 0) && service.has("healthcheck")
				&& Stream.of("ports", "volumes", "container_name").noneMatch(service::has);
	}

}
