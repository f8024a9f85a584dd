package com.deblox.dockermod.features.overlay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.PathReport;

/**
 * The way on which the packets of some overlays reach a neighbour: through WireGuard, or
 * without it.
 *
 * @param networks the overlays that take it, the one with the largest MTU first
 * @param gateway the neighbour's address in the first one
 */
record HostPath(Neighbour neighbour, List<LocalNetwork> networks, String gateway) {

	/** The time for a probe of the kernel, which includes the handshake of WireGuard. */
	private static final Duration PROBE_TIME = Duration.ofSeconds(2);

	/**
	 * Finds the paths to the neighbours whose nodes answer, and have linked this host.
	 */
	static List<HostPath> all(List<LocalNetwork> networks, Neighbours neighbours, NodeName self) {
		List<HostPath> paths = new ArrayList<>();
		for (Neighbour neighbour : neighbours.all()) {
			OverlayReport report = neighbour.report();
			networks.stream()
				.filter((network) -> neighbour.state() == Neighbour.State.FOLLOWED
						&& Stream.ofNullable(report.segment(network.id()))
							.anyMatch((segment) -> segment.linked().contains(self.value())
									&& network.overlay().subnet().hasAddress(segment.gateway())))
				.sorted(Comparator.comparingInt(LocalNetwork::mtu).reversed())
				.collect(Collectors.groupingBy((network) -> network.overlay().encrypted()))
				.values()
				.forEach((shared) -> paths.add(new HostPath(neighbour, shared,
						Objects.requireNonNull(report.segment(shared.getFirst().id())).gateway())));
		}
		return paths;
	}

	int port() {
		return this.networks.getFirst().overlay().encrypted() ? Overlay.WIREGUARD_PORT : KernelState.PLAIN_PORT;
	}

	int mtu() {
		return this.networks.getFirst().mtu();
	}

	/** Changes with the needs of the path, so that a new need is measured at once. */
	String key() {
		return this.neighbour.name() + " " + port() + " " + mtu();
	}

	/**
	 * Sends a packet of the full size, within about 4 s, and lets the other host check
	 * the rest of the way to its containers.
	 * @return the size of the largest packet that passes, or 0
	 */
	int measure(Neighbour.Transport transport) {
		findContainer().ifPresent(transport::knock);
		int largest = transport.echo(this.gateway, mtu());
		// the kernel answers also if the name server is dead, or its host is busy
		return (largest == 0 && answersProbe(transport)) ? mtu() : largest;
	}

	private Optional<String> findContainer() {
		return this.networks.stream()
			.filter((network) -> !network.isolates())
			.flatMap((network) -> Optional.ofNullable(this.neighbour.report().segment(network.id()))
				.map(Segment::endpoints)
				.orElse(List.of())
				.stream()
				.filter((one) -> one.isRunning() && network.overlay().subnet().hasAddress(one.address())))
			.map(Segment.Endpoint::address)
			.findFirst();
	}

	/**
	 * Whether the other host's kernel answers, which tells its silent node from a death.
	 */
	boolean answersProbe(Neighbour.Transport transport) {
		return transport.reaches(this.gateway, PROBE_TIME);
	}

	/** Whether the other host has a running container in a network. */
	boolean leadsToContainers(LocalNetwork network) {
		return Stream.ofNullable(this.neighbour.report().segment(network.id()))
			.anyMatch((segment) -> !segment.endpoints().isEmpty());
	}

	/** Describes a fault. A narrow path harms no network that nobody uses any more. */
	PathReport.Path broken(int largest, long since) {
		return new PathReport.Path(this.neighbour.name().value(),
				this.networks.stream()
					.filter((one) -> largest == 0 || (one.mtu() > largest && leadsToContainers(one)))
					.map(LocalNetwork::name)
					.sorted()
					.toList(),
				port(), largest, mtu(), since);
	}

}
