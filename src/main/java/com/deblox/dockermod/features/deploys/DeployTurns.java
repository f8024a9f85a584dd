package com.deblox.dockermod.features.deploys;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * Lets a client wait for the hold of a project, and keeps it for that client while it
 * builds. A turn ends with its connection, or when its deploy has begun. Thread-safe.
 */
final class DeployTurns {

	private static final Duration LONGEST_WAIT = Duration.ofHours(6);

	/** Longer than the command lets a build run. */
	private static final Duration LONGEST_TURN = Duration.ofMinutes(130);

	private final Holds holds;

	private final DeployHolds deploys;

	private final PermitPool permits = new PermitPool(null, "Too many deploys build or wait at this node", 64, 8);

	/** The current turns, by their ids. */
	private final Map<String, Turn> turns = new ConcurrentHashMap<>();

	DeployTurns(Holds holds, DeployHolds deploys) {
		this.holds = holds;
		this.deploys = deploys;
	}

	/**
	 * Answers with lines that say what the client waits for, and then with the id of its
	 * turn.
	 */
	EngineResponse open(NodeName self, ProjectId project, ProjectChange.Kind kind, Duration patience,
			RequestContext context) {
		if (patience.isNegative() || patience.compareTo(LONGEST_WAIT) > 0) {
			throw BadRequests
				.badRequest("The time to wait is " + patience.toSeconds() + " s: use 0 to " + LONGEST_WAIT.toSeconds());
		}
		String id = UUID.randomUUID().toString();
		ProjectChange change = this.deploys.changeOf(project, kind, id, context).asReservation();
		RunOutput progress = new RunOutput(this.permits.acquire(context.caller())::close);
		CountDownLatch over = new CountDownLatch(1);
		Thread.ofVirtual().name("deploy-turn").start(() -> progress.end(keep(id, change, patience, over, progress)));
		return EngineResponse.ndjson(self, progress.follow(), over::countDown).withHeader("X-Accel-Buffering", "no");
	}

	private @Nullable RuntimeException keep(String id, ProjectChange change, Duration patience, CountDownLatch over,
			RunOutput progress) {
		Set<String> told = new HashSet<>();
		try (Hold hold = this.holds.await(change, patience, (reason) -> {
			if (over.getCount() == 0) {
				throw new CancellationException("The client left");
			}
			if (patience.isPositive() && told.add(reason)) {
				progress.print(reason + ", so this one waits for up to " + patience.toSeconds() + " s.");
			}
		})) {
			this.turns.put(id, new Turn(hold, over));
			progress.add(Map.of("turn", id));
			return over.await(LONGEST_TURN.toSeconds(), TimeUnit.SECONDS) ? null
					: new DeployFailure("The turn has expired");
		}
		catch (RuntimeException ex) {
			return ex;
		}
		catch (InterruptedException ex) {
			return EngineException.stopping();
		}
		finally {
			this.turns.remove(id);
		}
	}

	/** Ends a turn, if this node has given it. */
	void end(String id) {
		Optional.ofNullable(this.turns.get(id)).ifPresent(Turn::end);
	}

	private record Turn(Hold hold, CountDownLatch over) {

		void end() {
			this.hold.close();
			this.over.countDown();
		}

	}

}
