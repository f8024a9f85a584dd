package com.deblox.dockermod.features.ingress.proxy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.ingress.replicas.LocalReplicas;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;

/**
 * Chooses the replicas to which this ingress host sends requests. For one thread.
 *
 * @param isLeaving whether the container with an id is leaving the traffic
 * @param isMember whether the node with a name is in the cluster
 * @param down since when each site has had no ready replica
 */
record Routes(NodeName self, ReplicaProbes probes, Predicate<String> isLeaving, Predicate<String> isMember,
		Map<SiteAddress, Instant> down, Clock clock) {

	/** How long an application may take to open its port before that is a problem. */
	private static final Duration START_TIME = Duration.ofSeconds(20);

	/**
	 * Probes the replicas, and returns the targets of each site.
	 */
	Map<SiteAddress, List<Replica>> choose(List<Site> sites, LocalReplicas.Snapshot host) {
		Predicate<Replica> isUsable = (replica) -> replica.canServe() && replica.endpoint() != null
				&& !host.addresses().contains(replica.endpoint().address())
				&& (isLocal(replica) || host.overlays().contains(replica.endpoint().overlay()));
		Predicate<Replica> leaves = (replica) -> this.isLeaving.test(replica.id());
		this.probes.probe(sites.stream()
			.flatMap((site) -> site.replicas().stream())
			.filter(isUsable.and(leaves.negate()))
			.toList());
		Map<SiteAddress, List<Replica>> targets = new LinkedHashMap<>();
		for (Site site : sites) {
			// the last replica serves to its end, and a lost probe takes no site down
			targets.put(site.address(),
					Stream.of(isUsable.and(this.probes::works), isUsable.and(leaves), isUsable.and(this::mayLive))
						.map((test) -> site.replicas().stream().filter(test).toList())
						.filter((found) -> !found.isEmpty())
						.findFirst()
						.orElse(List.of()));
		}
		List<SiteAddress> idle = sites.stream()
			.filter((site) -> site.replicas().stream().noneMatch((replica) -> replica.canServe() && mayLive(replica)))
			.map(Site::address)
			.toList();
		this.down.keySet().retainAll(Set.copyOf(idle));
		idle.forEach((address) -> this.down.putIfAbsent(address, this.clock.instant()));
		return targets;
	}

	private boolean mayLive(Replica replica) {
		return this.isMember.test(replica.node()) || this.probes.answers(replica);
	}

	private boolean isLongAgo(Instant time) {
		return time.plus(START_TIME).isBefore(this.clock.instant());
	}

	Optional<IngressProblem> outageOf(Site site) {
		return Optional.ofNullable(this.down.get(site.address()))
			.filter(this::isLongAgo)
			.map((since) -> site.replicas()
				.getFirst()
				.problem(this.self.value(), since.getEpochSecond(), "it has no ready replica",
						"see in 'dockermod ps -a' whether its containers are stopped, unhealthy or lost. Remove them if the site is closed"));
	}

	private boolean isLocal(Replica replica) {
		return replica.node().equals(this.self.value());
	}

	/** Says why this host does not reach a replica, if it does not. */
	Optional<IngressProblem> problemOf(Replica replica) {
		Replica.Endpoint endpoint = replica.endpoint();
		if (endpoint == null) {
			return Optional.empty();
		}
		String what = this.self + " cannot reach " + replica.title() + " on " + replica.node();
		if (!isLocal(replica) && endpoint.overlay().isEmpty()) {
			return Optional.of(replica.problem(this.self.value(), replica.claimed(),
					what + ", whose network " + endpoint.network() + " is not spread",
					"put it into a network with the label " + Labels.PLACEMENT + "=" + Labels.SPREAD));
		}
		return Optional.ofNullable(this.probes.silentSince(replica))
			.filter(this::isLongAgo)
			.map((since) -> replica.problem(this.self.value(), since.getEpochSecond(), what + " at port " + endpoint
				.applicationPort(), this.probes.answers(replica)
						? "it accepts connections, but answers no request. Read its log, or name another port in the label "
								+ Labels.PORT
						: "let it listen at 0.0.0.0, and name its port in the label " + Labels.PORT
								+ ". 'dockermod doctor' checks the network"))
			.or(() -> this.probes.findMismatch(replica)
				.map((mismatch) -> replica.problem(this.self.value(), replica.claimed(),
						what + ", because " + mismatch.what(), mismatch.fix())));
	}
}
