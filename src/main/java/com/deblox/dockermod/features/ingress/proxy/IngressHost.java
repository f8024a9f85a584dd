package com.deblox.dockermod.features.ingress.proxy;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.features.ingress.certificates.ChallengeResponder;
import com.deblox.dockermod.features.ingress.probes.ProtocolProbe;
import com.deblox.dockermod.features.ingress.replicas.LocalReplicas;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.IngressProblem.Subject;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.sites.TrustedProxies;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the proxy of this host running with the current routes and certificates. One
 * thread changes it, and any thread may read its state.
 */
public final class IngressHost implements AutoCloseable {

	private static final Duration CONNECT_TIME = Duration.ofMillis(700);

	/** The time between the checks of an unchanged proxy, and between two starts. */
	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

	private final IngressStore store;

	private final Sites sites;

	private final LocalReplicas local;

	private final ProxyContainer proxy;

	private final Routes routes;

	private final ChallengeResponder challenges;

	private Deadline nextStart = Deadline.in(Duration.ZERO);

	private final ProxyTurn turn;

	private final PathHandover paths = new PathHandover();

	private volatile Map<String, String> mismatches = Map.of();

	private volatile @Nullable TrustedProxies trusted;

	private volatile Deadline nextCheck = Deadline.in(Duration.ZERO);

	private volatile @Nullable TraefikFile served;

	private volatile @Nullable IngressProblem failure;

	private volatile List<IngressProblem> unreachable = List.of();

	private volatile List<String> reached = List.of();

	/** An earlier process can have left a proxy. */
	private boolean mayHaveProxy = true;

	IngressHost(NodeName self, IngressStore store, Sites sites, LocalReplicas local, ProxyContainer proxy,
			Departures departures, Clock clock) {
		this.store = store;
		this.sites = sites;
		this.local = local;
		this.proxy = proxy;
		this.turn = new ProxyTurn(self, clock);
		this.routes = new Routes(self, new ReplicaProbes((target) -> PortProbe.failure(target, CONNECT_TIME).isEmpty(),
				new ReplicaProtocols((replica) -> new ProtocolProbe(replica.target(), replica.site().serverName())
					.findOtherThan(replica.scheme())),
				clock), departures::has, sites::isMember, new HashMap<>(), clock);
		this.challenges = new ChallengeResponder(store::account);
	}

	public boolean isServing() {
		return this.served != null;
	}

	/** Returns those with which the proxy has started, if they are known. */
	public @Nullable TrustedProxies trusted() {
		return this.trusted;
	}

	public List<String> reached() {
		return isServing() ? this.reached : List.of();
	}

	public Map<String, String> mismatches() {
		return this.mismatches;
	}

	public boolean isReplacing() {
		return this.turn.isClaimed();
	}

	public Stream<IngressProblem> problems() {
		return Stream.concat(Stream.ofNullable(this.failure), this.unreachable.stream());
	}

	/** Makes the next round look at the container. */
	public void distrust() {
		this.nextCheck = Deadline.in(Duration.ZERO);
	}

	public void serve() {
		this.mayHaveProxy = true;
		try {
			reconcile();
			this.reached = this.routes.probes().workingIds();
			this.mismatches = this.routes.probes().mismatches();
		}
		catch (IngressException ex) {
			fail(ex);
		}
		catch (EngineException | DaemonError ex) {
			fail(new IngressException("its proxy gets no routes (" + ex.getMessage() + ")",
					"check the Docker engine of that host"));
		}
	}

	private void fail(IngressException ex) {
		this.turn.release();
		this.failure = problemOf(ex);
		this.served = null;
	}

	private IngressProblem problemOf(IngressException ex) {
		NodeName self = this.routes.self();
		return ex.toProblem(Subject.HOST, self, self.value(), this.failure, this.routes.clock().instant());
	}

	private void reconcile() {
		TrustedProxies wanted = this.store.trusted();
		TraefikFile file = currentFile(wanted);
		if (file.equals(this.served) && !this.nextCheck.isExpired() && !this.turn.isClaimed()) {
			return;
		}
		this.nextCheck = Deadline.in(CHECK_INTERVAL);
		ProxyContainer.State state = this.proxy.state(wanted);
		if (mustStart(state)) {
			this.served = null;
			if (!this.nextStart.isExpired() || !this.proxy.hasImage()) {
				return;
			}
			this.nextStart = Deadline.in(CHECK_INTERVAL);
			// a daemon that has restarted has given out other addresses
			this.local.refresh();
			file = currentFile(wanted);
			this.proxy.start(file, wanted);
			if (state == ProxyContainer.State.OUTDATED) {
				this.turn.started();
			}
			state = this.proxy.state(wanted);
		}
		else if (!this.proxy.serves(file)) {
			this.proxy.update(file);
		}
		if (state == ProxyContainer.State.CURRENT) {
			this.trusted = wanted;
		}
		IngressException refusal = this.proxy.refusal();
		this.served = file;
		this.failure = (refusal != null) ? problemOf(refusal) : null;
	}

	private boolean mustStart(ProxyContainer.State state) {
		if (state == ProxyContainer.State.OUTDATED) {
			return this.turn.ask(this.sites.reportsOfHosts());
		}
		this.turn.release();
		return state == ProxyContainer.State.STOPPED;
	}

	private TraefikFile currentFile(TrustedProxies trusted) {
		LocalReplicas.Snapshot host = Objects.requireNonNullElseGet(this.local.snapshot(), this.local::refresh);
		List<Site> all = this.sites.with(host.replicas());
		Map<SiteAddress, List<Replica>> targets = this.routes.choose(all, host);
		this.unreachable = all.stream()
			.flatMap((site) -> Stream.concat(this.routes.outageOf(site).stream(),
					site.replicas()
						.stream()
						.filter((replica) -> this.sites.isMember(replica.node()))
						.flatMap((replica) -> this.routes.problemOf(replica).stream())))
			.toList();
		return TraefikFile.of(
				this.paths.select(all, this.routes.probes()::works,
						(name) -> Middleware.protects(this.store.middleware(name))),
				targets, this.store.middlewares().toList(),
				this.store.certificatesFor(all.stream().map((site) -> site.address().domain())),
				this.store.grants().toList(), trusted, this.challenges.open());
	}

	/** Removes the proxy of a host that is no ingress host. */
	public void retire() {
		if (this.mayHaveProxy) {
			this.served = null;
			this.failure = null;
			this.proxy.remove();
			this.challenges.close();
			this.mayHaveProxy = false;
		}
	}

	/** Leaves the proxy running. */
	@Override
	public void close() {
		this.challenges.close();
	}

}
