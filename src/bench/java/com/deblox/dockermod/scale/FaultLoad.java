package com.deblox.dockermod.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The clients of the fault test. They create, remove and inspect containers through
 * random nodes, change others directly at the stand-ins, and compare each answer with the
 * stand-ins. A call may fail, but no answer may be wrong.
 */
final class FaultLoad {

	private static final Duration INTERVAL = Duration.ofMillis(40);

	/** Calls that wait for a hanging node must not stop the others. */
	private static final int MOST_CALLS = 500;

	/** The label with the number of the request that created a container. */
	private static final String REQUEST = "request";

	private final Fleet fleet;

	private final Symptoms findings;

	/** Containers that must exist: somebody saw them created, and nobody removed them. */
	private final List<StandInContainer> kept;

	private final List<StandInContainer> removed = new CopyOnWriteArrayList<>();

	private final Map<String, StandInContainer> byRequest = new ConcurrentHashMap<>();

	private final AtomicInteger requests = new AtomicInteger();

	private final Semaphore calls = new Semaphore(MOST_CALLS);

	private volatile boolean finished;

	private volatile boolean changing = true;

	FaultLoad(Fleet fleet, Symptoms findings) {
		this.fleet = fleet;
		this.findings = findings;
		this.kept = new CopyOnWriteArrayList<>(fleet.containers());
		fleet.daemons().forEach((daemon) -> daemon.onCreate(this::created));
	}

	void start(Random random) {
		Thread.startVirtualThread(() -> {
			while (!this.finished) {
				Random own = new Random(random.nextLong());
				if (this.calls.tryAcquire()) {
					Thread.startVirtualThread(() -> act(own));
				}
				Time.pause(INTERVAL);
			}
		});
	}

	/** Without changes, only the inspects go on. */
	void setChanging(boolean changing) {
		this.changing = changing;
	}

	/** Waits for the last calls, and checks that no container has disappeared. */
	void finish() throws IOException {
		this.finished = true;
		Time.await(() -> (this.calls.availablePermits() == MOST_CALLS) ? null : "some calls have not ended");
		this.kept.forEach((container) -> this.findings.check(exists(container), "containers that are still there",
				"a container is lost", container.name()));
	}

	private void act(Random random) {
		try {
			ScaleNode asked = pick(this.fleet.nodes(), random);
			StandInContainer container = pick(this.kept, random);
			switch (this.changing ? random.nextInt(12) : 11) {
				case 0, 1 -> create(asked, random.nextBoolean());
				case 2, 3 -> remove(asked, container);
				case 4 -> this.kept.add(Objects.requireNonNull(pick(this.fleet.daemons(), random)
					.create("direct-" + this.requests.incrementAndGet(), Map.of())));
				case 5 -> removeDirectly(container);
				case 6 -> this.fleet.daemonOf(container).setRunning(container.id(), random.nextBoolean());
				case 7 -> inspectRemoved(asked, random);
				default -> inspect(asked, random.nextBoolean() ? container : this.kept.getLast(), random);
			}
		}
		catch (RuntimeException ex) {
			this.findings.fault("an answer could not be checked", ex.toString());
		}
		finally {
			this.calls.release();
		}
	}

	private void create(ScaleNode asked, boolean named) {
		String request = Integer.toString(this.requests.incrementAndGet());
		Answer answer = asked.call("POST", "/containers/create" + (named ? "?name=made-" + request : ""),
				"{\"Image\":\"%s\",\"Labels\":{\"%s\":\"%s\"}}".formatted(StandInContainer.IMAGE, REQUEST, request));
		StandInContainer created = this.byRequest.get(request);
		if (answer.body().contains("already in use")) {
			this.findings.fault("a new name counts as taken", "through " + asked + ": " + answer);
		}
		else if (!answer.isOk()) {
			this.findings.count("create: " + answer.status() + ((created != null) ? ", but created" : ""));
		}
		else if (created != null && created.id().equals(answer.json().path("Id").asString())) {
			this.findings.count("create: " + answer.status());
			this.kept.add(created);
		}
		else {
			this.findings.fault("a create names another container", "through " + asked + ": " + answer);
		}
	}

	/** Called by the stand-ins, so it also sees creates whose answer got lost. */
	private void created(StandInContainer container) {
		String request = container.labels().get(REQUEST);
		StandInContainer first = (request != null) ? this.byRequest.put(request, container) : null;
		if (first != null) {
			this.findings.fault("one request created two containers", first + " and " + container);
		}
	}

	private void remove(ScaleNode asked, StandInContainer container) {
		if (!this.kept.remove(container)) {
			return;
		}
		Answer answer = asked.call("DELETE", "/containers/" + container.id() + "?force=1", "");
		boolean saysGone = answer.isOk() || answer.status() == 404;
		this.findings.check(!saysGone || !exists(container), "remove: " + answer.status(),
				"remove says " + answer.status() + ", but the container exists", detail(container, asked, answer));
		if (!exists(container)) {
			this.removed.add(container);
		}
	}

	private void removeDirectly(StandInContainer container) {
		if (this.kept.remove(container)) {
			this.fleet.daemonOf(container).remove(container.id());
			this.removed.add(container);
		}
	}

	/** No id and no name returns, so a container that exists afterwards always did. */
	private void inspect(ScaleNode asked, StandInContainer container, Random random) {
		Answer answer = asked.inspect(reference(container, random));
		String detail = detail(container, asked, answer);
		if (answer.isOk()) {
			this.findings.check(answer.json().path("Id").asString().equals(container.id()), "inspect: 200",
					"an answer about another container", detail);
		}
		else {
			this.findings.check(answer.status() != 404 || !exists(container), "inspect: " + answer.status(),
					"404 for an existing container", detail);
		}
	}

	private void inspectRemoved(ScaleNode asked, Random random) {
		if (!this.removed.isEmpty()) {
			StandInContainer container = this.removed.getLast();
			Answer answer = asked.inspect(reference(container, random));
			this.findings.check(!answer.isOk(), "inspect of a removed one: " + answer.status(),
					"an answer about a removed container", detail(container, asked, answer));
		}
	}

	private boolean exists(StandInContainer container) {
		return this.fleet.daemonOf(container).byId(container.id()) != null;
	}

	private static String reference(StandInContainer container, Random random) {
		return pick(List.of(container.id(), container.id().substring(0, 12), container.name()), random);
	}

	private static String detail(StandInContainer container, ScaleNode asked, Answer answer) {
		return container.node() + "/" + container.name() + " through " + asked + ": " + answer;
	}

	private static <T> T pick(List<T> items, Random random) {
		// another call can shorten the list meanwhile
		List<T> copy = List.copyOf(items);
		return copy.get(random.nextInt(copy.size()));
	}

}
