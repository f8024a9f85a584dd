package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The steps that would roll back the latest command of compose in one project. Docker's
 * API has no id for a command, so a command is a series of requests without a long pause.
 * Thread-safe.
 */
final class RollbackSteps {

	private static final int MOST_STEPS = 1000;

	/** The longest wait for the other requests of a failed command. */
	private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

	private final Duration quiet;

	private final Duration longestPause;

	private final SequencedSet<Step> steps = new LinkedHashSet<>();

	/** The result of the rollback, by the name of the container. */
	private final Map<String, String> results = new TreeMap<>();

	private int active;

	/** The number of active requests that only wait for the others to finish. */
	private int waiting;

	private long lastRequest = System.nanoTime();

	/**
	 * Starts without any steps.
	 * @param quiet the time without a request after which compose only waits for answers
	 * @param longestPause the time without a request after which a command is over
	 */
	RollbackSteps(Duration quiet, Duration longestPause) {
		this.quiet = quiet;
		this.longestPause = longestPause;
	}

	/** Executes a request of the command. */
	<T> T during(Supplier<T> request) {
		enter();
		try {
			T response = request.get();
			touch();
			return response;
		}
		finally {
			leave();
		}
	}

	private synchronized void enter() {
		if (idleNanos() > this.longestPause.toNanos()) {
			forget();
		}
		this.active++;
		touch();
	}

	private synchronized void touch() {
		this.lastRequest = System.nanoTime();
	}

	private synchronized void leave() {
		this.active--;
		notifyAll();
	}

	private synchronized long idleNanos() {
		return System.nanoTime() - this.lastRequest;
	}

	/** Forgets the command, unless it still runs. */
	synchronized void forget() {
		if (this.active == 0) {
			this.steps.clear();
			this.results.clear();
		}
	}

	synchronized void add(Step step) {
		if (this.steps.size() < MOST_STEPS) {
			this.steps.add(step);
		}
	}

	synchronized void remove(Step step) {
		this.steps.remove(step);
	}

	synchronized boolean hasStopped() {
		return !this.steps.isEmpty() || !this.results.isEmpty();
	}

	/**
	 * Rolls the command back, from within one of its requests. Compose keeps sending
	 * requests in parallel until it gets an error, so this method first waits until all
	 * others have finished or wait here, too. Any stop that arrives after the error then
	 * belongs to another command.
	 * @param execute executes a step, and returns its result or {@code null}
	 * @return the results of the whole command, as sentences that follow an error
	 */
	String rollBack(Function<Step, @Nullable String> execute) {
		Deadline limit = Deadline.in(LONGEST_WAIT);
		touch();
		List<Step> due;
		do {
			due = takeWhenQuiet(limit);
			due.forEach((step) -> note(step.name(), execute.apply(step)));
		}
		while (!due.isEmpty() && !limit.isExpired());
		return describe();
	}

	private synchronized List<Step> takeWhenQuiet(Deadline limit) {
		this.waiting++;
		try {
			while (!limit.isExpired() && (this.waiting < this.active || idleNanos() < this.quiet.toNanos())) {
				TimeUnit.NANOSECONDS.timedWait(this, (this.waiting < this.active) ? limit.remaining().toNanos()
						: this.quiet.toNanos() - idleNanos());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
		finally {
			this.waiting--;
		}
		// reverse the steps, so that each container starts after those that it depends on
		List<Step> due = List.copyOf(this.steps.reversed());
		this.steps.clear();
		return due;
	}

	private synchronized void note(String name, @Nullable String result) {
		if (result != null && this.results.size() < MOST_STEPS) {
			this.results.put(name, result);
		}
	}

	private synchronized String describe() {
		return this.results.entrySet()
			.stream()
			.collect(Collectors.groupingBy(Map.Entry::getValue, TreeMap::new,
					Collectors.mapping(Map.Entry::getKey, Collectors.joining(", "))))
			.entrySet()
			.stream()
			.map((result) -> ". " + result.getKey().formatted(result.getValue()))
			.collect(Collectors.joining());
	}

	/**
	 * One step of a rollback.
	 *
	 * @param name its name before the command
	 */
	record Step(Action action, NodeName node, String id, String name) {
	}

	/**
	 * What a step does. {@code RESTART} follows a stop that the daemon may still execute.
	 */
	enum Action {

		START, RESTART, RENAME

	}

}
