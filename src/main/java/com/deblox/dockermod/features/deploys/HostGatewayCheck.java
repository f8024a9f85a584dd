package com.deblox.dockermod.features.deploys;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.deploys.plan.Obstacle;

/**
 * Tells of a service for which {@code host-gateway} leads, or would lead after a
 * failover, to another host than the project's home.
 */
record HostGatewayCheck(ServicePlacement services, ProjectContainers containers) implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		deploy.model().allServices().filter(ComposeService::usesHostGateway).forEach((service) -> {
			List<ContainerSummary> replicas = deploy.containers().getOrDefault(service.name(), List.of());
			checkHosts(service, replicas, deploy);
			if (Obstacle.policyOf(service) != null) {
				deploy.findings()
					.report(FindingKind.FAILOVER_GATEWAY,
							"The service " + service.name()
									+ " uses host-gateway, which leads to another host after a failover: "
									+ "write the address of the host in its place, or leave out the failover policy.");
			}
		});
	}

	/** A replica that gets its first such name moves home, unless its data holds it. */
	private void checkHosts(ComposeService service, List<ContainerSummary> replicas, Planned deploy) {
		NodeName home = deploy.project().home();
		List<String> away = replicas.stream()
			.filter((row) -> !ProjectContainers.nodeOf(row).equals(home))
			.filter((row) -> row.mounts().anyMatch((mount) -> mount.isVolume() && mount.isWritable())
					|| usesHostGateway(row))
			.map((row) -> row.name() + " runs on " + ProjectContainers.nodeOf(row))
			.sorted()
			.toList();
		if (!away.isEmpty() && this.services.hostsFor(service.json(), home, RequestContext.ofNode()).contains(home)) {
			deploy.findings()
				.report(FindingKind.OTHER_GATEWAY, "The service " + service.name()
						+ " uses host-gateway, which leads to each replica's own host, and " + String.join(", ", away)
						+ ". If it needs a program on " + home + ", run 'dockermod move NAME " + home
						+ "' for each of them, or write the address of " + home + " in place of host-gateway.");
		}
	}

	private boolean usesHostGateway(ContainerSummary row) {
		return this.containers.inspect(row, RequestContext.ofNode()).container().settings().usesHostGateway();
	}

	/** A restore brings data back, wherever it can run. */
	@Override
	public boolean checksRestores() {
		return false;
	}

}
