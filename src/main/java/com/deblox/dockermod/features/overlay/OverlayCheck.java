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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.linux.FirewallChain;
import com.deblox.dockermod.base.linux.FirewallKind;
import com.deblox.dockermod.base.linux.NetworkPrograms;
import com.deblox.dockermod.base.linux.WireGuardDevice;
import com.deblox.dockermod.core.networks.FreeSubnets;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.core.networks.OverlayProperties;
import com.deblox.dockermod.core.networks.PathReport;
import com.deblox.dockermod.core.networks.Subnet;

/**
 * Finds out whether this host can have overlays, and what is wrong with those that it
 * has. Thread-safe.
 */
public final class OverlayCheck {

	private static final long CAP_NET_ADMIN = 1 << 12;

	private static final Pattern EFFECTIVE = Pattern.compile("CapEff:\\s*(\\p{XDigit}+)");

	/** The time for the calls of one check to the daemon. */
	private static final Duration CALL_TIME = Duration.ofSeconds(2);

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

	private final DockerRules rules;

	private final LookedUpAddresses lookedUp;

	/**
	 * Whether somebody has asked this host for an overlay. Until then, a cluster without
	 * overlays skips the check.
	 */
	private volatile boolean isWanted;

	OverlayCheck(FreeSubnets subnets, OverlayProperties properties, Attachments attachments, Overlays overlays,
			Neighbour.Transport transport, NameMasks masks, LastingAddresses addresses, DockerRules rules,
			LookedUpAddresses lookedUp) {
		this.lookedUp = lookedUp;
		this.rules = rules;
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
		List<LocalNetwork> asked = this.attachments.local()
			.networks()
			.stream()
			.filter((network) -> networks.contains(network.id()))
			.toList();
		String rights = findMissingRight();
		String wireGuard = (!rights.isEmpty() || WireGuardDevice.isInKernel()) ? ""
				: "its kernel lacks WireGuard: install the module (Linux has it since 5.6), or, if you trust the wire "
						+ "between the hosts, set dockermod.overlay.encrypted=false on all nodes";
		return new OverlayHost(rights, wireGuard, this.properties.encrypted(),
				KernelReconciler.mtuAt(this.attachments.directory().ownAddress().getAddress()),
				this.subnets.taken(networks, request).stream().map(Subnet::toString).toList(),
				this.addresses.findFixed(asked, Deadline.in(LIST_TIME)), this.lookedUp.in(asked));
	}

	static String findMissingRight() {
		if (!hasCapability()) {
			return "its node lacks the capability CAP_NET_ADMIN: start it with the unit of "
					+ "the package, or as docs/reference/network-details.md says for the jar and the image";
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
	 * four seconds if a neighbour does not answer, and two more if the daemon is slow.
	 * @return the problems, each with its remedy after the last colon
	 */
	public List<String> findProblems() {
		Map<String, Overlay> all = this.attachments.directory().overlays();
		List<String> ofDocker = this.rules.areLost() ? List.of(PathReport.LOST_RULES) : List.of();
		if (all.isEmpty() && !this.isWanted) {
			return ofDocker;
		}
		Set<String> problems = new LinkedHashSet<>();
		try {
			OverlayHost host = describe(all.values().stream().map(Overlay::id).toList(),
					EngineRequest.of("GET", OverlayHost.PATH, RequestContext.ofNode(), Deadline.in(CALL_TIME)));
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
			List<String> ofPolicy = ForwardPolicy.findProblems(this.subnets.daemon());
			boolean isUnexplained = ofPolicy.isEmpty() && ofDocker.isEmpty() && this.attachments.isForwardingDropped();
			problems.addAll(isUnexplained ? List.of(PathReport.DROPS) : ofPolicy);
			problems.addAll(unreached);
			problems.addAll(this.masks.findCollisions(Deadline.in(CALL_TIME)));
			problems.addAll(this.addresses.findHints(Deadline.in(LIST_TIME)));
		}
		problems.addAll(ofDocker);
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
			if (problem.contains(MatchedPhrases.NO_LASTING_ADDRESS)) {
				return new Finding(Finding.Severity.HINT, "overlay", node, what,
						"Such a container can get another address at each start. It gets a lasting one when it is next replaced.",
						fix);
			}
			return problem.startsWith(MatchedPhrases.OF_CONTAINER) ? Finding.warning("overlay", node, what,
					"This container can miss a service, or reach a wrong one.", fix)
					: Finding.error("overlay", node, what, "Spread networks do not work there.", fix);
		}).toList();
	}

	/** Measures each path once, as the {@link PathWatch} does. */
	private List<String> probeNeighbours() {
		Deadline others = Deadline.in(OTHER_PROBES);
		List<HostPath> paths = this.attachments.paths();
		List<CompletableFuture<List<String>>> problems = paths.stream()
			.map((path) -> CompletableFuture.supplyAsync(() -> probe(path), Thread::startVirtualThread))
			.toList();
		if (!paths.isEmpty()) {
			LockSupport.parkNanos(others.remaining().toNanos());
		}
		return problems.stream().flatMap((found) -> found.join().stream()).toList();
	}

	private List<String> probe(HostPath path) {
		InetSocketAddress host = path.neighbour().address();
		if (!host.isUnresolved()) {
			DroppedPackets.knock(new InetSocketAddress(host.getAddress(), path.port()), path.gateway());
		}
		// a firewall can drop the probe, and let the measurement pass
		int largest = path.answersProbe(this.transport) ? path.measure(this.transport) : 0;
		PathReport.Path broken = path.broken(largest, 0);
		return broken.networks().isEmpty() ? List.of() : List.of(broken.describe("it and " + path.neighbour().name()));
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
