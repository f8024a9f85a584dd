package com.deblox.dockermod.features.failover;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.Engines;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.core.events.RelocationListener;
import com.deblox.dockermod.core.images.NeededImages;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.leases.LeaseAcquirer;
import com.deblox.dockermod.features.leases.LeaseProperties;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@Import({ FailoverController.class, RelocationAudit.class, LineageLocks.class, ClusterFailovers.class,
		GuardedCopies.class, HostProbes.class })
class FailoverConfiguration {

	/** Adds the listeners here, before any takeover can run. */
	@Bean
	CopyRecords copies(DurableMaps maps, NodeName self, Clock clock, List<RelocationListener> listeners) {
		CopyRecords copies = new CopyRecords(maps.open("restarts", CopyRecord.class), self, clock);
		listeners.forEach(copies::addRelocationListener);
		return copies;
	}

	@Bean
	Leftovers leftovers(DurableMaps maps, CopyRecords copies, ContainerIndex index, ResourceIndex resources,
			Nodes nodes) {
		Leftovers leftovers = new Leftovers(maps.open("leftovers", Leftover.class), copies, index, resources);
		leftovers.expireWith(nodes);
		index.addSuperseded((node, id) -> copies.isSuperseded(node, id) || leftovers.isSuperseded(node, id));
		index.setFailedOver(copies::hasFailedOver);
		return leftovers;
	}

	@Bean(initMethod = "start")
	LeftoverRemoval leftoverRemoval(Leftovers leftovers, LocalCopies local) {
		return new LeftoverRemoval(leftovers, local.self(), local.client());
	}

	@Bean
	MissingReplicas missingReplicas(Cluster cluster, ContainerIndex index, ResourceIndex resources, Locations locations,
			CopyRecords copies, Leftovers leftovers) {
		return new MissingReplicas(cluster, index, resources, locations, copies, leftovers);
	}

	@Bean
	ComposeUpFilter composeUpFilter(Cluster cluster, ContainerIndex index, MissingReplicas missing,
			DeployInputs inputs) {
		return new ComposeUpFilter(missing, new ComposeUpRollbacks(cluster, index),
				new ReplacementCheck(cluster, index, inputs));
	}

	@Bean
	FailoverFilter failoverFilter(CopyRecords copies, ObjectProvider<FailoverFilter.Services> services) {
		return new FailoverFilter(copies, SingletonSupplier.of(services::getObject));
	}

	@Bean
	LocalCopies localCopies(NodeName self, @Qualifier("hostEngine") Engine engine, CopyRecords copies, Nodes nodes) {
		return new LocalCopies(self,
				new EngineClient(engine, new RequestContext(LocalCopies.RECONCILER, RequestId.random())),
				new AtomicReference<>(""), copies, nodes);
	}

	@Bean
	Rescheduler rescheduler(CopyRecords copies, Placement placement, ImageSupply.Sources images, Engines engines,
			RegistryLogins logins) {
		return new Rescheduler(copies, new FailoverTargets(placement), new FailoverImages(images, logins), engines,
				new PendingReasons());
	}

	@Bean
	Takeover takeover(LocalCopies local, GuardedCopies guarded, LeaseProperties properties, ImageSupply.Sources images,
			NetworkSupply networks, ContainerIndex index, PlaceClaims claims, RegistryLogins logins) {
		return new Takeover(local, guarded, new WitnessSelector(properties.witnesses(), images.nodes(), local.copies()),
				new FailoverImages(images, logins), networks, index, claims);
	}

	@Bean
	CopyReconciler reconciler(Takeover takeover, Rescheduler rescheduler, HostNotices notices) {
		return new CopyReconciler(takeover.local(), takeover.guarded(), takeover, rescheduler.pending(),
				new LostContainers(takeover.local().self(), notices));
	}

	/**
	 * Starts after the lease renewer, because the trigger can wait for the daemon, and
	 * the lease must not expire meanwhile.
	 */
	@Bean(initMethod = "start")
	@DependsOn("leaseRenewer")
	ReconcileTrigger reconcileTrigger(CopyReconciler reconciler, Takeover takeover, LineageLocks locks,
			Rescheduler rescheduler, DaemonSubscription events, IdentityGuard identity) {
		ReconcileTrigger trigger = new ReconcileTrigger(reconciler, takeover.local(), takeover.guarded(), locks,
				rescheduler.pending(), identity);
		events.addListener(trigger);
		return trigger;
	}

	@Bean
	FailoverFilter.Services failoverServices(Takeover takeover, CopyReconciler reconciler, ReconcileTrigger trigger,
			LineageLocks locks, Rescheduler rescheduler, PlacementProperties placement) {
		FailoverAdmission admission = new FailoverAdmission(takeover.local(), takeover.guarded(), takeover.witnesses(),
				placement);
		return new FailoverFilter.Services(takeover.local(), admission, takeover.guarded(), takeover, reconciler,
				trigger, locks, rescheduler.pending());
	}

	@Bean
	NeededImages imagesOfFailovers(Rescheduler rescheduler) {
		return () -> rescheduler.copies().living().map((copy) -> copy.summary().imageId());
	}

	@Bean(initMethod = "start")
	StandbyImages standbyImages(Rescheduler rescheduler, Nodes nodes) {
		return new StandbyImages(rescheduler.copies(), nodes, rescheduler.images(), rescheduler.targets());
	}

	@Bean(initMethod = "start")
	FailoverCoordinator coordinator(IdentityGuard identity, HostNotices notices, Rescheduler rescheduler,
			HostProbes probes, LeaseAcquirer acquirer, ContainerIndex index) {
		return new FailoverCoordinator(identity, notices, rescheduler, probes, acquirer, index);
	}

	@Bean
	FailoverCheck failoverCheck(Failovers failovers, Nodes nodes) {
		return new FailoverCheck(() -> failovers.list(RequestContext.ofNode()), nodes::find);
	}

}
