package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;

/**
 * Objects to a service whose {@code cpus} the daemon of each possible host would refuse.
 */
record CpuCheck(ServicePlacement services, ResourceIndex resources, Nodes nodes,
		PlacementProperties properties) implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		deploy.model()
			.allServices()
			.filter((service) -> service.replicas() > 0 && service.cpus() > 0)
			.forEach((service) -> {
				List<Node> hosts = findHosts(service, deploy);
				if (!hosts.isEmpty() && hosts.stream().allMatch((host) -> cpusOf(host) < service.cpus())) {
					deploy.findings()
						.report(FindingKind.TOO_FEW_CPUS,
								"The service " + service.name()
										+ " asks for more CPUs than a host has on which it can run ("
										+ hosts.stream()
											.map((host) -> host.name() + " has " + cpusOf(host))
											.collect(Collectors.joining(", "))
										+ "): lower its 'cpus', or choose a larger host.");
				}
			});
	}

	/** Returns none if each host has enough. */
	private List<Node> findHosts(ComposeService service, Planned deploy) {
		List<Node> known = this.nodes.all().stream().filter((node) -> node.engine() != null).toList();
		if (known.stream().allMatch((node) -> cpusOf(node) >= service.cpus())) {
			return List.of();
		}
		List<Node> allowed = known.stream()
			.filter((node) -> this.services.refuse(service, deploy.model(), node.name()) == null)
			.toList();
		List<Node> home = allowed.stream().filter((node) -> node.name().equals(deploy.project().home())).toList();
		return (!home.isEmpty() && new ServiceTies(this.resources, this.properties).isTied(service, deploy.model()))
				? home : allowed;
	}

	private static int cpusOf(Node node) {
		return Objects.requireNonNull(node.engine()).cpus();
	}

}
