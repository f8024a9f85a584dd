package com.deblox.dockermod.features.ingress;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.features.ingress.certificates.DnsOrders;
import com.deblox.dockermod.features.ingress.certificates.Renewals;
import com.deblox.dockermod.features.ingress.probes.LostHosts;
import com.deblox.dockermod.features.ingress.proxy.IngressHost;
import com.deblox.dockermod.features.ingress.proxy.ProxySupply;
import com.deblox.dockermod.features.ingress.replicas.LocalReplicas;
import com.deblox.dockermod.features.ingress.requests.AccessLog;
import com.deblox.dockermod.features.ingress.requests.LogCollector;
import com.deblox.dockermod.features.ingress.settings.IngressProperties;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.TrustedProxies;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Report;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.features.problems.OwnProblems;
import com.deblox.dockermod.features.problems.Problem;

/**
 * Decides when the parts of this feature run. Each has a thread of its own, so that
 * neither a silent peer, nor a registry, nor a CA delays the routes.
 */
final class IngressTasks implements EventListener, Departures.Listener, AutoCloseable {

	private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

	private static final Duration INTERVAL = Duration.ofSeconds(10);

	private static final Pattern CHANGES = Pattern
		.compile("create|start|die|destroy|rename|pause|unpause|connect|disconnect|health_status.*");

	private final BackgroundTask reading = task("ingress-replicas", this::read);

	private final BackgroundTask publishing = task("ingress-report", this::publish);

	private final BackgroundTask supplying = task("ingress-supply", this::supply);

	private final BackgroundTask routing = task("ingress-routes", this::route);

	private final BackgroundTask renewing = task("ingress-certificates", this::renew);

	private final BackgroundTask ordering = task("ingress-dns-orders", this::renewOrders);

	private final BackgroundTask opening = task("ingress-ports", this::openPorts);

	private final BackgroundTask logging = task("ingress-log", this::collectLog);

	private final BackgroundTask disconnecting = task("ingress-lost-hosts", this::disconnect);

	private final List<BackgroundTask> all = List.of(this.reading, this.publishing, this.supplying, this.routing,
			this.renewing, this.ordering, this.opening, this.logging, this.disconnecting);

	private final LostHosts lostHosts = LostHosts.create();

	/** Opens at the end of the next round of the routes that begins. */
	private final AtomicReference<CountDownLatch> nextRound = new AtomicReference<>(new CountDownLatch(1));

	private final Parts parts;

	private final IngressStore store;

	private final IdentityGuard identity;

	private final NodeName self;

	IngressTasks(Parts parts, IngressStore store, IdentityGuard identity, NodeName self) {
		this.parts = parts;
		this.store = store;
		this.identity = identity;
		this.self = self;
	}

	private static BackgroundTask task(String name, BackgroundTask.Work work) {
		return BackgroundTask.of(name, work).retryAfter(Duration.ofSeconds(3));
	}

	void start() {
		this.store.onSetupChange(() -> this.all.forEach(BackgroundTask::wake));
		this.store.onChange(this::changed);
		this.all.forEach(BackgroundTask::startIdle);
	}

	private void changed() {
		if (this.store.isOwnHost()) {
			List.of(this.routing, this.supplying, this.renewing, this.ordering).forEach(BackgroundTask::wake);
		}
	}

	@Override
	public void subscribed() {
		if (!this.store.hosts().isEmpty()) {
			this.reading.wake();
		}
	}

	@Override
	public void event(DaemonEvent event) {
		boolean isOfProxy = event.attributes().containsKey(Labels.INGRESS);
		if ((isOfProxy || event.type().equals("network") || event.attributes().containsKey(Labels.DOMAIN))
				&& !this.store.hosts().isEmpty() && CHANGES.matcher(event.action()).matches()) {
			if (isOfProxy) {
				this.parts.host().distrust();
			}
			this.reading.wake();
			// the daemon's list can lag behind its events
			this.reading.postpone(PROBE_INTERVAL);
		}
	}

	private void read() {
		if (this.store.hosts().isEmpty()) {
			this.parts.local().forget();
			return;
		}
		this.reading.wakeAfter(INTERVAL);
		LocalReplicas.Snapshot before = this.parts.local().snapshot();
		if (!this.parts.local().refresh().equals(before)) {
			changed();
		}
		this.opening.wake();
		this.publishing.wake();
	}

	private void openPorts() {
		if (this.parts.local().snapshot() != null) {
			(this.parts.local().openPorts() ? this.reading : this.routing).wake();
		}
	}

	private void collectLog() {
		if (!this.parts.properties().accessLog() || !isActive(this.logging, PROBE_INTERVAL)) {
			this.parts.collector().close();
			this.parts.log().follow(Map.of(), Map.of());
			this.parts.problems().report(Problem.Kind.SITE_FAILING, List.of());
			return;
		}
		LocalReplicas.Snapshot host = this.parts.local().snapshot();
		if (host != null && this.parts.host().isServing()) {
			List<Site> sites = this.parts.sites().with(host.replicas());
			Map<String, Site> named = sites.stream().collect(Collectors.toMap(Site::name, Function.identity()));
			this.parts.log()
				.follow(named.entrySet()
					.stream()
					.collect(Collectors.toMap(Map.Entry::getKey, (site) -> site.getValue().address().toString())),
						sites.stream()
							.flatMap((site) -> site.replicas().stream())
							.filter((replica) -> replica.isInOverlay()
									|| (replica.endpoint() != null && replica.node().equals(this.self.value())))
							.collect(Collectors.toMap(Replica::target, Replica::place, (first, second) -> first)));
			TrustedProxies trusted = this.store.trusted();
			this.parts.collector().collect((line) -> this.parts.log().add(line, trusted::visitorIn));
			this.parts.problems()
				.report(Problem.Kind.SITE_FAILING,
						named.entrySet()
							.stream()
							.flatMap((site) -> this.parts.log()
								.outage(site.getKey())
								.map((outage) -> DomainProblems.describe(site.getValue(), outage, this.self))
								.stream())
							.toList());
		}
	}

	private void disconnect() {
		LocalReplicas.Snapshot host = this.parts.local().snapshot();
		if (isActive(this.disconnecting, PROBE_INTERVAL) && host != null) {
			this.lostHosts.check(this.store.reports()
				.filter((report) -> !this.parts.sites().isMember(report.node()))
				.flatMap((report) -> report.replicas().stream())
				.filter((replica) -> replica.endpoint() != null
						&& host.overlays().contains(replica.endpoint().overlay()))
				.collect(
						Collectors.groupingBy(Replica::node, Collectors.mapping(Replica::target, Collectors.toSet()))));
		}
	}

	private void publish() {
		// a clone must not report under the name of its original
		if (this.identity.isServing()) {
			this.store.followRename(this.parts.nodes()::presentName);
			this.store.publish(this.store.hosts().isEmpty() ? null : report());
		}
	}

	/** Until the daemon has answered, the replicas of the last report stay. */
	private Report report() {
		LocalReplicas.Snapshot host = this.parts.local().snapshot();
		Report last = this.store.report(this.self);
		List<Replica> known = (last != null) ? last.replicas() : List.of();
		Integer knownPort = (last != null) ? last.lastPort() : null;
		List<IngressProblem> problems = new ArrayList<>((host != null) ? host.problems() : List.of());
		if (this.store.isOwnHost()) {
			Stream.concat(this.parts.host().problems(), this.parts.supply().problems())
				.distinct()
				.forEach(problems::add);
		}
		return new Report(this.self.value(), (host != null) ? host.replicas() : known, this.parts.host().isServing(),
				problems, this.parts.host().reached(), (host != null) ? Integer.valueOf(host.lastPort()) : knownPort,
				this.parts.host().trusted(), this.parts.host().mismatches(), this.parts.host().isReplacing());
	}

	private void supply() {
		if (isActive(this.supplying, INTERVAL)) {
			LocalReplicas.Snapshot host = this.parts.local().snapshot();
			if (host != null) {
				this.parts.supply().supplyNetworks(this.parts.sites().with(host.replicas()), host.overlays());
			}
			this.parts.supply().supplyImage();
		}
		else if (!this.store.isOwnHost()) {
			this.parts.supply().retire();
		}
	}

	private void route() {
		CountDownLatch round = this.nextRound.getAndSet(new CountDownLatch(1));
		try {
			if (isActive(this.routing, PROBE_INTERVAL)) {
				this.parts.host().serve();
			}
			else if (!this.store.isOwnHost()) {
				this.parts.host().retire();
			}
		}
		finally {
			round.countDown();
			this.publishing.wake();
		}
	}

	private void renew() throws InterruptedException {
		if (isActive(this.renewing, INTERVAL)) {
			for (Site site : this.parts.sites().all()) {
				if (this.parts.host().isServing() && this.parts.sites().isOrdering()) {
					this.parts.renewals().renewIfDue(site);
				}
			}
		}
	}

	private void renewOrders() {
		if (isActive(this.ordering, INTERVAL)) {
			this.store.orders()
				.all()
				.filter((order) -> this.parts.host().isServing() && this.parts.sites().isOrdering())
				.forEach(this.parts.orders()::renewIfDue);
		}
	}

	/**
	 * Whether this node works as an ingress host. On such a host, it plans the next run
	 * of a task.
	 */
	private boolean isActive(BackgroundTask task, Duration interval) {
		if (!this.store.isOwnHost()) {
			return false;
		}
		task.wakeAfter(interval);
		return this.identity.isServing();
	}

	@Override
	public boolean leaving(List<String> ids) throws InterruptedException {
		if (!this.store.isOwnHost() || this.store.reports()
			.flatMap((report) -> report.replicas().stream())
			.noneMatch((replica) -> ids.contains(replica.id()))) {
			return false;
		}
		CountDownLatch round = Objects.requireNonNull(this.nextRound.get());
		this.routing.wake();
		round.await(Departures.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
		return true;
	}

	@Override
	public void close() {
		// an interrupt would close the file of the store
		this.publishing.closeWithoutInterrupt();
		this.renewing.closeWithoutInterrupt();
		this.ordering.closeWithoutInterrupt();
		List.of(this.reading, this.supplying, this.routing, this.opening, this.logging, this.disconnecting)
			.forEach(BackgroundTask::close);
	}

	/** What the tasks run. */
	record Parts(LocalReplicas local, Sites sites, IngressHost host, ProxySupply supply, Renewals renewals,
			DnsOrders orders, AccessLog log, LogCollector collector, IngressProperties properties, OwnProblems problems,
			Nodes nodes) {
	}

}
