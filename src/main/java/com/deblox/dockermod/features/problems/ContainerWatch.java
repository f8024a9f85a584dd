package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.features.problems.Problem.Kind;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the problems of this host's containers in the shared map. It inspects a container
 * only after a change that looks wrong. One thread calls {@link #run()}, and any thread
 * the rest.
 */
final class ContainerWatch implements EventListener, OwnProblems, Runnable {

	/** The limit is for each owner, so that nobody hides the problems of others. */
	static final int MOST = 500;

	private static final int MOST_IN_A_RUN = 50;

	/**
	 * The delay of a check, in seconds. Within it, most new containers start, and most
	 * stopped ones are removed.
	 */
	private static final long SOON = 2;

	private static final long RETRY = 10;

	private static final long LATER = 60;

	private final NodeName self;

	private final EngineClient daemon;

	private final ShardedMap<ContainerEntry> containers;

	private final ShardedMap<Problem> shared;

	private final SecretStore secrets;

	private final Clock clock;

	/** The time of the next check of a container, in seconds since 1970. */
	private final Map<String, Long> due = new ConcurrentHashMap<>();

	private final Map<String, ExitHistory> exits = new ConcurrentHashMap<>();

	/** The problems by container. */
	private final Map<String, Problem> own = new ConcurrentHashMap<>();

	/** The problems that other features have found. */
	private final Map<Problem.Kind, List<Problem>> reported = new ConcurrentHashMap<>();

	/** The new containers that need no check, until the time of their first one. */
	private final Set<String> unstarted = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean isShared = new AtomicBoolean(true);

	ContainerWatch(NodeName self, EngineClient daemon, ShardedMap<ContainerEntry> containers,
			ShardedMap<Problem> shared, SecretStore secrets, Clock clock) {
		this.self = self;
		this.daemon = daemon;
		this.containers = containers;
		this.shared = shared;
		this.secrets = secrets;
		this.clock = clock;
		// the other nodes kept them while this node restarted
		shared.values().stream().filter(this::isOwn).forEach((problem) -> {
			if (!ProblemClassifier.KINDS.contains(problem.kind())) {
				this.reported.computeIfAbsent(problem.kind(), (kind) -> new ArrayList<>()).add(problem);
			}
			else {
				this.own.put(problem.containerId(), problem);
			}
			if (problem.kind() == Kind.OUT_OF_MEMORY) {
				this.exits.put(problem.containerId(), ExitHistory.ofManyKills(now()));
			}
		});
		this.own.keySet().forEach(this::lookSoon);
		containers.addListener(this::changed);
	}

	private void changed(String key, @Nullable ContainerEntry before, @Nullable ContainerEntry now) {
		String id = ((now != null) ? now : Objects.requireNonNull(before)).id();
		if (this.own.containsKey(id) || this.exits.containsKey(id)
				|| (now != null && now.node().equals(this.self) && ProblemClassifier.isSuspect(now))) {
			lookSoon(id);
		}
	}

	@Override
	public void event(DaemonEvent event) {
		if (event.type().equals("container") && ExitHistory.ACTIONS.contains(event.action())) {
			this.exits.compute(event.actorId(),
					(id, before) -> Objects.requireNonNullElse(before, ExitHistory.NONE).after(event));
			lookSoon(event.actorId());
		}
		else if (event.type().equals("network") && event.action().equals("disconnect")) {
			// the only sign of a failed start directly at the daemon
			String id = event.attributes().getOrDefault("container", "");
			this.unstarted.remove(id);
			lookSoon(id);
		}
	}

	@Override
	public void subscribed() {
		this.own.keySet().forEach(this::lookSoon);
	}

	@Override
	public void broken(String reason) {
		// the index reports the changes meanwhile
	}

	/**
	 * Reports a container that a client has created through a node. It needs no inspect,
	 * because the node also sees the start of that client fail.
	 */
	void created(String id) {
		this.unstarted.add(id);
		lookSoon(id);
	}

	/**
	 * Reports that a start has failed.
	 * @param ids the container, or none if it is too new for the index
	 */
	void startFailed(List<String> ids) {
		this.unstarted.clear();
		ids.forEach(this::lookSoon);
	}

	private void lookSoon(String id) {
		lookAt(id, now() + SOON);
	}

	private void lookAt(String id, long time) {
		this.due.merge(id, time, Math::min);
	}

	@Override
	public void report(Problem.Kind kind, List<Problem> found) {
		List<Problem> problems = found.stream().map((problem) -> problem.concealed(this.secrets)).toList();
		if (!problems.equals(Objects.requireNonNullElse(this.reported.put(kind, problems), List.of()))) {
			shareAgain();
		}
	}

	void shareAgain() {
		this.isShared.set(false);
	}

	@Override
	public void run() {
		long now = now();
		try {
			// the newest change first, so that it does not wait behind thousands
			this.due.entrySet()
				.stream()
				.filter((entry) -> entry.getValue() <= now)
				.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
				.limit(MOST_IN_A_RUN)
				.map(Map.Entry::getKey)
				.toList()
				.forEach(this::look);
		}
		finally {
			share();
		}
	}

	private void look(String id) {
		this.due.remove(id);
		try {
			Problem problem = find(id);
			Problem before = (problem != null) ? this.own.put(id, problem) : this.own.remove(id);
			if (!Objects.equals(problem, before)) {
				shareAgain();
			}
		}
		catch (RuntimeException ex) {
			lookAt(id, now() + RETRY);
			throw ex;
		}
	}

	private @Nullable Problem find(String id) {
		ContainerEntry container = this.containers.own(id);
		Problem before = this.own.get(id);
		boolean isUnstarted = this.unstarted.remove(id);
		if (container == null) {
			if (before != null && this.daemon.find(id) != null) {
				// the index can lack containers for a moment after a start
				lookAt(id, now() + RETRY);
				return before;
			}
			this.exits.remove(id);
			return null;
		}
		this.exits.remove(id, ExitHistory.NONE);
		if (before == null && !needsInspect(container, isUnstarted)) {
			return null;
		}
		if (before == null && isFull(container.owner())) {
			lookAt(id, now() + LATER);
			return null;
		}
		ContainerDetails inspected = this.daemon.find(id);
		if (inspected == null) {
			return null;
		}
		ProblemClassifier symptoms = new ProblemClassifier(container, inspected, exitsOf(id), before, now(),
				this.secrets.concealer(inspected));
		Problem problem = symptoms.problem();
		if (problem != null && mayChangeSilently(problem, inspected)) {
			// no event tells that an exit is old, or that a health check has a new output
			lookAt(id, (symptoms.recentUntil() > now()) ? symptoms.recentUntil() : now() + LATER);
		}
		return problem;
	}

	private boolean needsInspect(ContainerEntry container, boolean isUnstarted) {
		if (isUnstarted && container.state().equals("created")) {
			return false;
		}
		ExitHistory history = exitsOf(container.id());
		return (container.isRunning() && (history.count() > 0 || history.hasManyKills(now())))
				|| ProblemClassifier.isSuspect(container);
	}

	private static boolean mayChangeSilently(Problem problem, ContainerDetails inspected) {
		return problem.kind() != Kind.START_FAILED && !inspected.status().equals("exited");
	}

	private ExitHistory exitsOf(String id) {
		return this.exits.getOrDefault(id, ExitHistory.NONE);
	}

	private boolean isFull(@Nullable String owner) {
		return this.own.values().stream().filter((problem) -> Objects.equals(problem.owner(), owner)).count() >= MOST;
	}

	private void share() {
		if (!this.isShared.getAndSet(true)) {
			this.shared.replace(Problems
				.byKey(Stream.concat(this.own.values().stream(), this.reported.values().stream().flatMap(List::stream))
					.toList()), this.shared.ownKeys());
		}
	}

	private boolean isOwn(Problem problem) {
		return problem.node().equals(this.self);
	}

	private long now() {
		return this.clock.instant().getEpochSecond();
	}

}
