package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ReleasedPhrases;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.linux.FirewallChain;
import com.deblox.dockermod.base.linux.FirewallKind;
import com.deblox.dockermod.base.linux.NetworkPrograms;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.base.linux.WireGuardDevice;
import com.deblox.dockermod.core.networks.FreeSubnets;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.core.networks.OverlayProperties;
import com.deblox.dockermod.core.networks.Subnet;

/**
 * Finds out whether this host can have overlays, and what is wrong with those that it
 * has. Thread-safe.
 */
public final class OverlayCheck {

	private static final long CAP_NET_ADMIN = 1 << 12;

	private static final Pattern EFFECTIVE = Pattern.compile("CapEff:\\s*(\\p{XDigit}+)");

	/** The time for a probe, which includes the handshake of WireGuard. */
	private static final Duration PROBE_TIME = Duration.ofSeconds(2);

	/** The wait for the probes of the other hosts, which check at about the same time. */
	private static final Duration OTHER_PROBES = Duration.ofMillis(500);

	private static final Duration LIST_TIME = Duration.ofSeconds(1);

	private final FreeSubnets subnets;

	private final OverlayProperties properties;

	private final Attachments attachments;

	private final Overlays overlays;

	private final Neighbour.Transport transport;

	private final NameMasks masks;

	private final LastingAddresses addresses;

	/**
	 * Whether somebody has asked this host for an overlay. Until then, a cluster without
	 * overlays skips the check.
	 */
	private volatile boolean isWanted;

	OverlayCheck(FreeSubnets subnets, OverlayProperties properties, Attachments attachments, Overlays overlays,
			Neighbour.Transport transport, NameMasks masks, LastingAddresses addresses) {
		this.addresses = addresses;
		this.subnets = subnets;
		this.properties = properties;
		this.attachments = attachments;
		this.overlays = overlays;
		this.transport = transport;
		this.masks = masks;
	}

	/**
	 * Describes this host.
	 * @param networks the ids of the overlays that it should get
	 */
	OverlayHost describe(Collection<String> networks, EngineRequest request) {
		this.isWanted = true;
		LocalSegments local = this.attachments.local();
		String rights = findMissingRight();
		String wireGuard = (!rights.isEmpty() || WireGuardDevice.isInKernel()) ? ""
				: "its kernel lacks WireGuard: install the module (Linux has it since 5.6), or, if you trust the wire "
						+ "between the hosts, set dockermod.overlay.encrypted=false on all nodes";
		return new OverlayHost(rights, wireGuard, this.properties.encrypted(),
				KernelReconciler.mtuAt(this.attachments.directory().ownAddress().getAddress()),
				this.subnets.taken(networks, request).stream().map(Subnet::toString).toList(),
				local.networks()
					.stream()
					.filter((network) -> networks.contains(network.id()))
					.flatMap((network) -> local.fixedAddresses(network).stream())
					.toList());
	}

	private static String findMissingRight() {
		if (!hasCapability()) {
			return "its node lacks the capability CAP_NET_ADMIN: start it with the unit of "
					+ "the package, or as docs/networks.md says for the jar and the image";
		}
		return Stream.of("ip", "bridge", FirewallChain.program("-restore"))
			.filter((program) -> NetworkPrograms.find(program) == null)
			.map((program) -> "its node lacks the program " + program + ": install iproute2 and iptables")
			.findFirst()
			.orElse("");
	}

	private static boolean hasCapability() {
		try {
			Matcher effective = EFFECTIVE.matcher(Files.readString(Path.of("/proc/self/status")));
			return effective.find() && (Long.parseUnsignedLong(effective.group(1), 16) & CAP_NET_ADMIN) != 0;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Examines this host, if the cluster has overlays or somebody asked for one. Takes
	 * two seconds if a neighbour does not answer, and two more if the daemon is slow.
	 * @return the problems, each with its remedy after the last colon
	 */
	public List<String> findProblems() {
		Map<String, Overlay> all = this.attachments.directory().overlays();
		if (all.isEmpty() && !this.isWanted) {
			return List.of();
		}
		Set<String> problems = new LinkedHashSet<>();
		try {
			OverlayHost host = describe(all.values().stream().map(Overlay::id).toList(),
					EngineRequest.of("GET", OverlayHost.PATH, RequestContext.ofNode(), Deadline.in(PROBE_TIME)));
			problems.addAll(List.of(host.rights(), host.encrypts() ? host.wireGuard() : ""));
			all.values().forEach((overlay) -> problems.add(Objects.toString(host.refuse(overlay), "")));
			problems.remove("");
		}
		catch (EngineException ex) {
			// another finding names the daemon that is down
			return List.of();
		}
		if (problems.isEmpty()) {
			problems.addAll(this.overlays.failures().values());
			List<String> unreached = probeNeighbours();
			problems.addAll(findMissingRules());
			problems.addAll(ForwardPolicy.findProblems(this.subnets.daemon()));
			problems.addAll(unreached);
			problems.addAll(this.masks.findCollisions(Deadline.in(PROBE_TIME)));
			problems.addAll(this.addresses.findHints(Deadline.in(LIST_TIME)));
		}
		if (!all.isEmpty()) {
			problems.addAll(new DnsSettings(this.attachments.resolvers()).findProblems());
		}
		return List.copyOf(problems);
	}

	/** Explains the result of {@link #findProblems} that a node has reported. */
	public static List<Finding> findings(String node, List<String> problems) {
		return problems.stream().map((problem) -> {
			int colon = problem.lastIndexOf(": ");
			String what = "On " + node + ", " + ((colon < 0) ? problem : problem.substring(0, colon));
			String fix = (colon < 0) ? "look into its log: journalctl -u dockermod" : problem.substring(colon + 2);
			if (problem.contains(ReleasedPhrases.NO_LASTING_ADDRESS)) {
				return new Finding(Finding.Severity.HINT, "overlay", node, what,
						"Such a container can get another address at each start. It gets a lasting one when it is next replaced.",
						fix);
			}
			return problem.startsWith(ReleasedPhrases.OF_CONTAINER) ? Finding.warning("overlay", node, what,
					"This container can miss a service, or reach a wrong one.", fix)
					: Finding.error("overlay", node, what, "Spread networks do not work there.", fix);
		}).toList();
	}

	/** Tries one overlay of each kind with each neighbour whose node answers. */
	private List<String> probeNeighbours() {
		Map<String, String> gateways = new TreeMap<>();
		Deadline others = Deadline.in(OTHER_PROBES);
		for (LocalNetwork network : this.attachments.local().networks()) {
			for (Neighbour neighbour : this.attachments.neighbours().all()) {
				Segment segment = neighbour.report().segment(network.id());
				if (segment != null && neighbour.state() == Neighbour.State.FOLLOWED) {
					int port = network.overlay().encrypted() ? KernelState.WIREGUARD_PORT : KernelState.PLAIN_PORT;
					String problem = "packets do not pass between it and " + neighbour.name()
							+ ": unless another finding names a missing rule, let the UDP port " + port
							+ " through the firewalls of both hosts";
					if (gateways.putIfAbsent(problem, segment.gateway()) == null
							&& !neighbour.address().isUnresolved()) {
						DroppedPackets.knock(new InetSocketAddress(neighbour.address().getAddress(), port),
								segment.gateway());
					}
				}
			}
		}
		Map<String, String> outcomes = PortProbe.outcomes(gateways,
				(gateway) -> this.transport.reaches(gateway, PROBE_TIME) ? "" : gateway);
		if (!gateways.isEmpty()) {
			LockSupport.parkNanos(others.remaining().toNanos());
		}
		return outcomes.entrySet()
			.stream()
			.filter((outcome) -> !outcome.getValue().isEmpty())
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Reports the rules that the firewall lacks. Checks only the neighbours whose nodes
	 * answer, because only they have sent fresh packets.
	 */
	private List<String> findMissingRules() {
		List<String> hosts = this.attachments.neighbours()
			.all()
			.stream()
			.filter((neighbour) -> neighbour.state() == Neighbour.State.FOLLOWED)
			.map(Neighbour::address)
			.filter((address) -> !address.isUnresolved())
			.map((address) -> address.getAddress().getHostAddress())
			.toList();
		return DroppedPackets.OF_THIS_HOST.findMissingRules(hosts)
			.stream()
			.map((rule) -> "the firewall has dropped the last packet to " + rule.packets() + ": "
					+ rule.remedy(FirewallKind.ofThisHost()))
			.toList();
	}

}
