package com.deblox.dockermod.features.failover;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.provisioning.OverlayPlanners;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.features.leases.Guard;
import com.deblox.dockermod.features.leases.Lease;
import com.deblox.dockermod.features.leases.LeaseAcquirer;
import com.deblox.dockermod.features.leases.LeaseProperties;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * This package on the host {@code a}, with a {@link FailoverDaemon} and a lease that the
 * tests end. No thread runs, so the reconciler runs only after a request, or when a test
 * says so.
 */
final class TestHost {

	static final String SIMPLE = "on-node-failure-or-split";

	static final String STRONG = "on-node-failure";

	final CopyFixtures records = new CopyFixtures("a");

	final TestClock clock = this.records.clock;

	final CopyRecords copies = this.records.copies;

	final FailoverDaemon daemon = new FailoverDaemon(this.clock);

	/** The other hosts that answer a claim with a container, by lineage. */
	final Map<String, String> holders = new HashMap<>();

	/** The lineages that this host has acquired in its term. */
	final Set<String> held = new HashSet<>();

	/** Whether the daemon puts containers below the guard. */
	boolean confines = true;

	final CopyReconciler reconciler;

	final HostNotices notices;

	private final FailoverFilter filter;

	private final Path group;

	private int term;

	private boolean isOpen;

	TestHost(RoutingCluster cluster, Path group) {
		this.group = group;
		this.notices = cluster.nodeA.notices;
		cluster.nodeA.engine.answers(this.daemon);
		FailoverConfiguration beans = new FailoverConfiguration();
		Map<String, FailoverFilter.Services> services = new HashMap<>();
		this.filter = new FailoverFilter(this.copies, () -> Objects.requireNonNull(services.get("")));
		LocalCopies local = beans.localCopies(RoutingCluster.A, this::execute, this.copies, cluster.nodeA.nodes);
		LineageLocks locks = new LineageLocks();
		GuardedCopies guarded = new GuardedCopies(lease(), acquirer(), local, locks);
		ImageSupply.Sources images = new ImageSupply.Sources(cluster.images, cluster.nodeA.nodes, cluster.fanOut,
				cluster.deadlines, cluster.copies);
		RegistryLogins logins = new RegistryLogins(null, RoutingCluster.A);
		Rescheduler rescheduler = beans.rescheduler(this.copies, cluster.placement, images, cluster.nodeA.engines,
				logins);
		Takeover takeover = beans.takeover(local, guarded,
				new LeaseProperties(List.of(), Duration.ofSeconds(20), group), images,
				new NetworkSupply(cluster.fanOut::askNames, cluster.networkUse(), cluster.deadlines::quick,
						OverlayPlanners.idle()),
				cluster.index, cluster.places, logins);
		this.reconciler = beans.reconciler(takeover, rescheduler, cluster.nodeA.notices);
		services.put("",
				beans.failoverServices(takeover, this.reconciler,
						new ReconcileTrigger(this.reconciler, local, guarded, locks, rescheduler.pending(),
								cluster.nodeA.identity),
						locks, rescheduler, new PlacementProperties(PlacementProperties.NewProjects.ASKED_NODE,
								PlacementProperties.NewNetworks.LEAST_LOADED, List.of(), List.of())));
	}

	private Lease lease() {
		Lease lease = mock();
		given(lease.requireGuard())
			.willReturn(new Guard.Status(true, false, "-", this.group, "/dockermod.slice/dockermod-guarded.slice"));
		given(lease.begin()).willAnswer((call) -> "term" + this.term);
		given(lease.openTerm()).willAnswer((call) -> this.isOpen ? "term" + this.term : null);
		given(lease.holds(any())).willAnswer((call) -> this.held.contains(call.<String>getArgument(0)));
		willAnswer((call) -> this.isOpen = true).given(lease).open(any());
		willAnswer((call) -> this.held.remove(call.<String>getArgument(0))).given(lease).release(any());
		return lease;
	}

	private LeaseAcquirer acquirer() {
		LeaseAcquirer acquirer = mock();
		willAnswer((call) -> this.held.add(call.getArgument(1))).given(acquirer).take(any(), any(), any());
		willAnswer((call) -> {
			Set<String> wanted = call.getArgument(1);
			wanted.stream().filter((lineage) -> !this.holders.containsKey(lineage)).forEach(this.held::add);
			Map<String, String> others = new HashMap<>(this.holders);
			others.keySet().retainAll(wanted);
			return others;
		}).given(acquirer).claim(any(), any(), any());
		return acquirer;
	}

	/** Ends the lease. The test plays the guard. */
	void endTerm() {
		this.term++;
		this.isOpen = false;
		this.held.clear();
	}

	/** Creates and starts a container, and forgets these changes. */
	CopyRecord run(String name, String policy) {
		create(name, spec(policy), Requests.ORIGIN);
		post(name, "start");
		this.daemon.changes.clear();
		return copyOf(name);
	}

	/**
	 * Gives a container to another host, returns its record there, and forgets these
	 * changes.
	 */
	CopyRecord handOver(CopyRecord own, String node) {
		CopyRecord next = CopyFixtures.next(own, node);
		this.copies.put(next);
		look(next);
		this.daemon.changes.clear();
		return next;
	}

	/** Orders a takeover, and returns the status of the response. */
	int adopt(CopyRecord old, boolean isForced) {
		return send(FailoverFilter.request(FailoverFilter.ADOPT,
				new Rescheduler.Order(old.lineage(), old.node(), "it was lost", isForced, false),
				Duration.ofMinutes(1)));
	}

	/** Returns a spec as the node that received the request sends it. */
	static ObjectNode spec(String policy) {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.putArray("Env").add("KEY=1").add("reschedule:" + policy);
		ReschedulePolicy.moveToLabels(spec);
		spec.withObjectProperty("Labels").put(RequestId.LABEL, RequestId.random().value());
		return spec;
	}

	int create(String name, JsonNode spec, RequestContext context) {
		return send(EngineRequest
			.of("POST", DockerPath.of("containers", "create").with("name", name), context,
					Deadline.in(Duration.ofMinutes(1)))
			.withBody(Requests.bytes(spec.toString())));
	}

	int post(String container, String verb) {
		return send(Requests.post("containers", container, verb));
	}

	void rename(String container, String name) {
		send(Requests.request("POST", DockerPath.of("containers", container, "rename").with("name", name)));
	}

	void remove(String container) {
		send(Requests.request("DELETE", DockerPath.of("containers", container)));
	}

	/** Sends a request through the filter, and returns the status of the response. */
	int send(EngineRequest request) {
		try (EngineResponse response = execute(request)) {
			return response.status();
		}
	}

	private EngineResponse execute(EngineRequest request) {
		return this.filter.before(this::atDaemon).execute(request);
	}

	private EngineResponse atDaemon(EngineRequest request) {
		EngineResponse response = this.daemon.execute(request);
		if (this.confines) {
			this.daemon.containers.keySet().forEach((id) -> this.group.resolve(id).toFile().mkdir());
		}
		return response;
	}

	/** Returns the record of a container of this host. */
	CopyRecord copyOf(String name) {
		return Objects.requireNonNull(this.copies.findOwn(this.daemon.get(name).path("Id").asString("")), name);
	}

	/** Returns the current record of the same container. */
	CopyRecord current(CopyRecord copy) {
		return Objects.requireNonNull(this.copies.current(copy.lineage()));
	}

	boolean look(CopyRecord copy) {
		return this.reconciler.reconcile(copy.lineage());
	}

}
