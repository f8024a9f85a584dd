package com.deblox.dockermod.features.ingress.proxy;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.IngressProblem.Subject;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import org.jspecify.annotations.Nullable;

/**
 * Brings the proxy's image and the overlays of the replicas to this ingress host. Both
 * can take long, so they have another thread than the routes.
 */
public final class ProxySupply {

	/** Registries count pulls. */
	private static final Duration PULL_PAUSE = Duration.ofMinutes(1);

	private final NodeName self;

	private final ProxyContainer proxy;

	private final NetworkSupply networks;

	private final Clock clock;

	private Deadline nextPull = Deadline.in(Duration.ZERO);

	private volatile @Nullable IngressProblem imageProblem;

	private volatile List<IngressProblem> networkProblems = List.of();

	ProxySupply(NodeName self, ProxyContainer proxy, NetworkSupply networks, Clock clock) {
		this.self = self;
		this.proxy = proxy;
		this.networks = networks;
		this.clock = clock;
	}

	public Stream<IngressProblem> problems() {
		return Stream.concat(Stream.ofNullable(this.imageProblem), this.networkProblems.stream());
	}

	/** A host that becomes an ingress host again must not report its old failures. */
	public void retire() {
		this.nextPull = Deadline.in(Duration.ZERO);
		this.imageProblem = null;
		this.networkProblems = List.of();
	}

	public void supplyImage() {
		try {
			if (this.nextPull.isExpired() || this.proxy.hasImage()) {
				this.proxy.ensureImage();
				this.imageProblem = null;
			}
		}
		catch (IngressException ex) {
			this.nextPull = Deadline.in(PULL_PAUSE);
			this.imageProblem = ex.toProblem(Subject.HOST, this.self, this.self.value(), this.imageProblem,
					this.clock.instant());
		}
	}

	/**
	 * Creates the overlays of the running replicas, except those with the ids that this
	 * host has.
	 */
	public void supplyNetworks(List<Site> sites, Set<String> present) {
		Map<String, String> failures = new HashMap<>();
		List<IngressProblem> problems = new ArrayList<>();
		for (Replica replica : sites.stream().flatMap((site) -> site.replicas().stream()).toList()) {
			Replica.Endpoint endpoint = replica.endpoint();
			if (endpoint != null && !endpoint.overlay().isEmpty() && !present.contains(endpoint.overlay())) {
				String failure = failures.computeIfAbsent(endpoint.overlay(), (id) -> create(endpoint));
				if (!failure.isEmpty()) {
					problems.add(replica.problem(this.self.value(), replica.claimed(),
							this.self + " cannot join the network " + endpoint.network(), failure));
				}
			}
		}
		this.networkProblems = problems;
	}

	/** Returns the failure, or an empty string. */
	private String create(Replica.Endpoint endpoint) {
		NetworkDefinition definition = this.networks.use().definition(endpoint.network(), Caller.NODE);
		if (definition == null) {
			// it was removed, or the index lags
			return "";
		}
		if (!definition.id().equals(endpoint.overlay())) {
			return "remove the other network of this name";
		}
		try {
			this.networks.ensure(endpoint.network(), this.self, definition.json(), RequestContext.ofNode());
			return "";
		}
		catch (EngineException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

}
