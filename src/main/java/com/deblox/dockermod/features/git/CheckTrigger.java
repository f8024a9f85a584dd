package com.deblox.dockermod.features.git;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.helpers.DataHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the checks of the projects whose home is this host. Thread-safe. */
final class CheckTrigger implements AutoCloseable {

	/** With the time to the next round, that makes at most a minute. */
	private static final Duration INTERVAL = Duration.ofSeconds(55);

	private static final Duration INTERVAL_OF_PAUSE = Duration.ofMinutes(10);

	/** A node that has just started may not know yet who has stood in for it. */
	private static final Duration SETTLING = Duration.ofMinutes(1);

	private static final Duration LONGEST_WAIT = Duration.ofHours(1);

	private static final Logger logger = LoggerFactory.getLogger(CheckTrigger.class);

	private final GitStore store;

	private final ProjectStates states;

	private final Checker checker;

	private final GitHelpers helpers;

	private final Nodes nodes;

	private final Clock clock;

	private final Executor threads;

	/** The checks that run, each with its end. */
	private final Map<ProjectName, CountDownLatch> running = new ConcurrentHashMap<>();

	private final PermitPool clients = new PermitPool(null, "Too many clients wait for checks of branches", 32, 4);

	private final BackgroundTask task = BackgroundTask.of("git", this::startDue).every(Duration.ofSeconds(5));

	CheckTrigger(GitStore store, ProjectStates states, Checker checker, GitHelpers helpers, Nodes nodes, Clock clock,
			Executor threads) {
		this.store = store;
		this.states = states;
		this.checker = checker;
		this.helpers = helpers;
		this.nodes = nodes;
		this.clock = clock;
		this.threads = threads;
	}

	CheckTrigger start() {
		this.task.startIdle();
		return this;
	}

	void startDue() {
		List<Followed> own = this.store.all()
			.stream()
			.filter((one) -> (!one.isPaused() || one.isPausedForLong(this.clock.instant())) && isHome(one.source()))
			.toList();
		if (own.isEmpty() && this.clients.used() == 0 && this.running.isEmpty()) {
			this.helpers.release();
		}
		this.store.deploying().forEach((name) -> startAlone(name, () -> settle(name)));
		Node self = own.isEmpty() ? null : this.nodes.find(this.nodes.self());
		if (self == null || !self.isTracked() || self.leaving() || !hasPassed(self.since().toEpochMilli(), SETTLING)) {
			return;
		}
		own.stream()
			.filter((one) -> hasPassed(one.check().time(), one.isPaused() ? INTERVAL_OF_PAUSE : INTERVAL))
			.forEach((one) -> startAlone(one.source().name(), () -> check(one)));
	}

	private void check(Followed followed) {
		ProjectName name = followed.source().name();
		if (followed.isPaused()) {
			this.checker.look(followed.source());
		}
		else if (settle(name)) {
			this.checker.check(name, CheckOptions.NONE, new RunOutput(() -> {
			}));
		}
	}

	/** Does nothing while a check of the project runs. A check stores its own failure. */
	private void startAlone(ProjectName name, Runnable work) {
		if (this.running.putIfAbsent(name, new CountDownLatch(1)) == null) {
			this.threads.execute(() -> runAlone(name, work)
				.ifPresent((ex) -> logger.debug("The check of {} has ended with: {}", name.key(), ex.toString())));
		}
	}

	private boolean hasPassed(long since, Duration time) {
		return Math.abs(this.clock.millis() - since) >= time.toMillis();
	}

	private boolean isHome(GitSource source) {
		return this.states.findHome(source).equals(Optional.of(this.nodes.self()));
	}

	/** Checks now, after any check that runs. It goes on without the client. */
	RunOutput checkNow(ProjectName name, CheckOptions options, Caller caller) {
		RunOutput output = new RunOutput(this.clients.acquire(caller)::close);
		this.threads.execute(() -> {
			try {
				awaitTurn(name, output);
			}
			catch (EngineException ex) {
				output.end(ex);
				return;
			}
			output.end(runAlone(name, () -> {
				if (!isHome(this.store.get(name).source()) || !settle(name)) {
					throw DataHost.refusal("The project has just got another home: try again in a minute");
				}
				this.checker.check(name, options, output);
			}).orElse(null));
		});
		return output;
	}

	/** Makes the keys of a new connection. */
	GitSource.Access prepare(GitAddress server, Caller caller) {
		try (PermitPool.Permit _ = this.clients.acquire(caller)) {
			return this.helpers.shared().prepare(server);
		}
	}

	private void awaitTurn(ProjectName name, RunOutput output) {
		try {
			CountDownLatch other;
			while ((other = this.running.putIfAbsent(name, new CountDownLatch(1))) != null) {
				output.print("Another check runs, so this one waits for its end.");
				if (!other.await(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS)) {
					throw DataHost.refusal("The other check has not ended within an hour: try again later");
				}
			}
		}
		catch (InterruptedException ex) {
			throw EngineException.stopping();
		}
	}

	private Optional<RuntimeException> runAlone(ProjectName name, Runnable work) {
		try {
			work.run();
			return Optional.empty();
		}
		catch (RuntimeException ex) {
			return Optional.of(ex);
		}
		finally {
			Objects.requireNonNull(this.running.remove(name)).countDown();
		}
	}

	/**
	 * Ends the attempt of a node that has stopped meanwhile.
	 * @return {@code false} if another node may still run it
	 */
	private boolean settle(ProjectName name) {
		GitCheck.Attempt left = this.store.findCheck(name)
			.flatMap((check) -> check.attemptIn(GitCheck.State.RUNNING))
			.orElse(null);
		if (left == null) {
			return true;
		}
		NodeName runner = new NodeName(left.node());
		boolean isLeft = !this.nodes.up().contains(runner) && this.store.find(name)
			.map((followed) -> isHome(followed.source()))
			.orElseGet(() -> this.nodes.isGone(runner));
		if (!runner.equals(this.nodes.self()) && !isLeft) {
			return false;
		}
		this.checker.end(name, left, left.ended(GitCheck.State.FAILED, Checker.INTERRUPTED));
		return true;
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
	}

}
