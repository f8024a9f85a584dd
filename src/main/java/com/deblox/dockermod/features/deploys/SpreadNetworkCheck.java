package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.provisioning.OverlayPlanner;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the spread networks of a project can be created, and have addresses
 * for its services. Compose would fail only after it has stopped the old containers.
 */
record SpreadNetworkCheck(ServicePlacement services, OverlayPlanner overlays, ResourceIndex resources, Nodes nodes,
		PlacementProperties properties) implements FeatureCheck {

	private static final String OUTSIDE = "give the network an ip_range that leaves out the fixed addresses";

	@Override
	public void checkPlan(Planned deploy) {
		for (ProjectNetwork network : ProjectNetwork.allOf(deploy.model())) {
			Set<NodeName> holders = this.resources.nodes(ResourceEntry.Kind.NETWORK, network.name(), deploy.caller());
			Map<NodeName, Overlay> copies = this.resources.overlays(network.name());
			copies.keySet().retainAll(holders);
			boolean mayBeNew = holders.isEmpty() || deploy.changesNetwork() || deploy.containers().isEmpty();
			Overlay planned = mayBeNew ? preview(network, deploy) : null;
			if (planned != null
					&& copies.values().stream().noneMatch((copy) -> stays(copy, planned, network, deploy))) {
				checkAddresses(network, Map.of(deploy.project().home(), planned), (service, host) -> true, deploy);
				checkShares(network, planned, deploy);
				checkRoom(network, planned, deploy);
			}
			else {
				checkAddresses(network, copies, (service, host) -> isNewOn(service, host, deploy), deploy);
			}
		}
	}

	/** The node chooses another subnet in each plan, so only its size tells. */
	private static boolean stays(Overlay copy, Overlay planned, ProjectNetwork network, Planned deploy) {
		return Subnet.of(network.spec(deploy.caller())).contains(planned.subnet())
				? copy.range().equals(planned.range()) : copy.range().length() == planned.range().length();
	}

	private @Nullable Overlay preview(ProjectNetwork network, Planned deploy) {
		NodeName home = deploy.project().home();
		if (!network.asksToSpread() || !this.nodes.up().contains(home)) {
			return null;
		}
		try {
			return this.overlays.preview(network.spec(deploy.caller()), home, RequestContext.ofNode());
		}
		catch (EngineException ex) {
			throw new EngineException(ex.errorCode(), null,
					"Nothing has changed, because the network " + network.name() + " is refused. " + ex.getMessage(),
					ex);
		}
	}

	private boolean isNewOn(ComposeService service, NodeName host, Planned deploy) {
		return deploy.isNewVersion().test(service.name()) && this.nodes.up().contains(host)
				&& deploy.containers()
					.getOrDefault(service.name(), List.of())
					.stream()
					.noneMatch((row) -> ProjectContainers.nodeOf(row).equals(host));
	}

	/** Refuses a fixed address in the share of a host that cannot run its service. */
	private void checkAddresses(ProjectNetwork network, Map<NodeName, Overlay> shares,
			BiPredicate<ComposeService, NodeName> isOpen, Planned deploy) {
		for (ComposeService service : network.services()) {
			String address = network.addressOf(service);
			shares.forEach((host, share) -> {
				String reason = (share.addresses().contains(address) && isOpen.test(service, host))
						? refuse(service, host, deploy) : null;
				if (reason != null) {
					throw new EngineException(ErrorCode.CONFLICT, null,
							"The address " + address + " of the service " + service.name() + " belongs to " + host
									+ ", which has " + share.addresses() + " of the network " + network.name()
									+ ". The service cannot run on " + host + ", because " + reason
									+ ": choose an address outside the shares of other hosts, or " + OUTSIDE);
				}
			});
		}
	}

	private @Nullable String refuse(ComposeService service, NodeName host, Planned deploy) {
		NodeName home = deploy.project().home();
		String reason = this.services.refuse(service, deploy.model(), host);
		boolean needsHome = ties().usesHost(service)
				|| ServicePlacement.volumesOf(service, deploy.model()).anyMatch(this.services::isNewAndPlain);
		return (reason == null && needsHome && !host.equals(home) && mayRunAtHome(service, deploy))
				? "it needs " + home + ", the project's home" : reason;
	}

	/** No further host gets a share that has a fixed address. */
	private void checkShares(ProjectNetwork network, Overlay planned, Planned deploy) {
		long left = planned.slices() - network.addresses()
			.stream()
			.map(planned::sliceOf)
			.filter((slice) -> slice != null && !slice.equals(planned.addresses()))
			.distinct()
			.count();
		if (left < countHosts(planned)) {
			deploy.findings()
				.report(FindingKind.SMALL_NETWORK,
						"The fixed addresses in the network " + network.name() + " leave shares for only " + left
								+ " of the hosts, so a container can fail to start: " + OUTSIDE + ".");
		}
	}

	/** The replicas that can run anywhere may come first, so their part counts, too. */
	private void checkRoom(ProjectNetwork network, Overlay planned, Planned deploy) {
		if (network.services().stream().mapToLong(ComposeService::replicas).sum() <= planned.capacity()) {
			return;
		}
		long tied = 0;
		long free = 0;
		for (ComposeService service : network.services()) {
			String address = network.addressOf(service);
			if (!address.isEmpty()) {
				tied += planned.addresses().contains(address) ? 1 : 0;
			}
			else if (mayRunAtHome(service, deploy)) {
				boolean isTied = ties().isTied(service, deploy.model());
				tied += isTied ? service.replicas() : 0;
				free += isTied ? 0 : service.replicas();
			}
		}
		long needed = tied + Math.ceilDiv(free, countHosts(planned));
		if (needed > planned.capacity()) {
			deploy.findings()
				.report(FindingKind.SMALL_NETWORK,
						"The network " + network.name() + " has " + planned.capacity()
								+ " addresses for each host, and about " + needed + " containers need one on "
								+ deploy.project().home() + ", so some would not start: give it a wider subnet.");
		}
	}

	private int countHosts(Overlay planned) {
		return Math.min(this.nodes.up().size(), planned.slices());
	}

	private ServiceTies ties() {
		return new ServiceTies(this.resources, this.properties);
	}

	private boolean mayRunAtHome(ComposeService service, Planned deploy) {
		return this.services.refuse(service, deploy.model(), deploy.project().home()) == null;
	}

	/** A restore brings data back, wherever it can run. */
	@Override
	public boolean checksRestores() {
		return false;
	}

}
