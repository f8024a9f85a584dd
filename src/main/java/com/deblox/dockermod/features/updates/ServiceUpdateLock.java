package com.deblox.dockermod.features.updates;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.routing.Claim;
import com.deblox.dockermod.core.routing.Cluster;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.map.IMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the cluster update only one container of a service at a time. The container's node
 * locks the service's key in a shared map. If that node dies, Hazelcast frees the lock
 * although the container may still be down. So the node also stores a claim, and removes
 * it only after a success. A node that finds a claim asks that container's daemon whether
 * the update has ended.
 */
final class ServiceUpdateLock implements UpdateLock {

	private static final Logger logger = LoggerFactory.getLogger(ServiceUpdateLock.class);

	private static final Duration QUESTION = Duration.ofSeconds(20);

	private final IMap<String, Claim> claims;

	private final Cluster cluster;

	private final Duration patience;

	ServiceUpdateLock(IMap<String, Claim> claims, Cluster cluster, Duration patience) {
		this.claims = claims;
		this.cluster = cluster;
		this.patience = patience;
	}

	@Override
	public <T> T take(ContainerDetails container, RequestContext context, Supplier<T> recreation) {
		UpdateTarget target = UpdateTarget.of(this.cluster.self(), container);
		String key = "service/" + target.service();
		return locked(key, target, () -> {
			Claim last = this.claims.get(key);
			if (last != null && isUnavailable(last, context)) {
				throw new EngineException(ErrorCode.CONFLICT, target.node(),
						"The update of " + last.container() + " on " + last.node() + " may not have ended, and "
								+ target.name() + " belongs to the same service: try again when " + last.node()
								+ " has repaired it. If " + last.node()
								+ " is gone for good, run 'dockermod nodes unregister " + last.node() + "'");
			}
			Claim own = claim(target, context.id().value());
			this.claims.set(key, own, 7, TimeUnit.DAYS);
			T result = recreation.get();
			release(() -> this.claims.remove(key, own));
			return result;
		});
	}

	private boolean isUnavailable(Claim claim, RequestContext context) {
		return this.cluster.nodes().stream().anyMatch((node) -> node.name().equals(claim.node()))
				// Ask for OLD before NEW, or a rollback between the two could hide both.
				&& Stream.of(TemporaryName.OLD, TemporaryName.NEW)
					.map((name) -> UpdateTargets.inspect(name.of(claim.container()), context.privileged(),
							Deadline.in(QUESTION)))
					.anyMatch((inspect) -> this.cluster.executeOn(List.of(claim.node()), inspect)
						.getFirst()
						.status() != ErrorCode.NOT_FOUND.status());
	}

	/**
	 * Runs an automatic update, unless one of the same service and tag has failed in this
	 * round, on any node. The death of a node counts as a failure.
	 * @param round identifies the round on all nodes
	 * @throws EngineException if the update was not tried
	 */
	NodeResponse untilFirstFailure(UpdateTarget target, String round, Supplier<NodeResponse> update) {
		String key = "automatic/" + target.service() + "/" + target.tag();
		return locked(key, target, () -> {
			Claim failed = this.claims.get(key);
			if (failed != null && failed.request().equals(round)) {
				throw new EngineException(ErrorCode.CONFLICT, target.node(),
						"The update of " + failed.container() + " on " + failed.node()
								+ " failed, and it belongs to the same service: see the log of " + failed.node());
			}
			this.claims.set(key, claim(target, round), 2, TimeUnit.DAYS);
			NodeResponse response = update.get();
			if (!response.isError()) {
				release(() -> this.claims.delete(key));
			}
			return response;
		});
	}

	private static Claim claim(UpdateTarget target, String request) {
		return new Claim(target.node(), target.name(), request);
	}

	private <T> T locked(String key, UpdateTarget target, Supplier<T> action) {
		try {
			if (!this.claims.tryLock(key, this.patience.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new EngineException(ErrorCode.CONFLICT, target.node(), "Other containers of the service of "
						+ target.name() + " are still being updated: try again later");
			}
			return action.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
		catch (HazelcastException | HazelcastInstanceNotActiveException ex) {
			throw new EngineException(
					ErrorCode.NOT_ALL_ASKED, target.node(), target.node()
							+ " cannot ask the other nodes whether it is the turn of " + target.name() + ": try again",
					ex);
		}
		finally {
			// Always unlock, because even a failed tryLock may have taken the lock.
			release(() -> this.claims.unlock(key));
		}
	}

	/**
	 * Releases a lock or a claim, and ignores a failure: a split of the cluster drops
	 * locks, and the update's result still holds.
	 */
	private static void release(Runnable step) {
		try {
			step.run();
		}
		catch (IllegalMonitorStateException | HazelcastException | HazelcastInstanceNotActiveException ex) {
			logger.debug("This node does not have the turn of a service: {}", ex.toString());
		}
	}

}
