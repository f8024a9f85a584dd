package com.deblox.dockermod.features.ingress.checks;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Report;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import tools.jackson.databind.JsonNode;

/**
 * Tells deploys, updates and moves where the requests of the sites go. It reads the
 * reports of the ingress hosts, and asks none of them.
 *
 * @param patience how long a started application may take to open its port
 */
public record SiteTraffic(IngressStore store, Sites sites, Duration patience) implements SiteRoutes {

	@Override
	public Arrival expectReplacements(List<? extends ContainerView> containers) {
		List<String> old = runningIds(containers);
		List<String> hosts = this.sites.serving()
			.filter((report) -> report.reached() != null && !report.misses(old))
			.map(Report::node)
			.toList();
		return hosts.isEmpty() ? Arrival.NONE
				: (references, client) -> await(hosts,
						references.stream()
							.map(client::inspect)
							.filter((one) -> !one.label(Labels.DOMAIN).isBlank())
							.map(ContainerDetails::id)
							.toList(),
						client);
	}

	private void await(List<String> hosts, List<String> ids, EngineClient client) {
		Predicate<IngressEntry.Report> isApart = (report) -> hosts.contains(report.node())
				&& ids.stream().map(List::of).anyMatch(report::misses);
		SitePlans
			.poll(() -> SitePlans.explain(this.sites.serving().filter(isApart).toList(), ids),
					Deadline.in(this.patience), client::pause)
			.ifPresent((reason) -> {
				throw new DaemonError(ErrorCode.CONFLICT.status(), reason);
			});
	}

	@Override
	public void checkReplaceable(List<? extends ContainerView> containers) {
		replicasOf(containers).findFirst().ifPresent((replica) -> this.sites.findFrozenProxy().ifPresent((reason) -> {
			throw new DaemonError(ErrorCode.CONFLICT.status(),
					replica.site() + " would lose requests, because " + reason);
		}));
	}

	@Override
	public Optional<String> findLocalSite(List<? extends ContainerView> containers) {
		return replicasOf(containers)
			.filter((replica) -> replica.endpoint() != null && replica.endpoint().overlay().isEmpty()
					&& isIngressHost(new NodeName(replica.node())))
			.map((replica) -> replica.site().toString())
			.findFirst();
	}

	@Override
	public boolean isIngressHost(NodeName node) {
		return this.store.hosts().contains(node);
	}

	@Override
	public boolean covers(JsonNode labels, JsonNode others) {
		List<SiteAddress> addresses = SitePlans.addressesIn(others);
		return SitePlans.addressesIn(labels).stream().anyMatch((site) -> addresses.stream().anyMatch(site::covers));
	}

	private Stream<Replica> replicasOf(List<? extends ContainerView> containers) {
		List<String> ids = runningIds(containers);
		return this.sites.all()
			.stream()
			.flatMap((site) -> site.replicas().stream())
			.filter((replica) -> ids.contains(replica.id()));
	}

	private static List<String> runningIds(List<? extends ContainerView> containers) {
		return containers.stream().filter((one) -> one.status().equals("running")).map(ContainerView::id).toList();
	}

}
