package com.deblox.dockermod.features.charts;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ContainerOwners;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.index.ContainerIndex;

/**
 * Finds the marks of this host in the events of its daemon. Any thread delivers events,
 * and one thread calls {@link #run()}, which may wait for the daemon.
 */
final class Marker implements EventListener {

	private static final Set<String> ACTIONS = Set.of("create", "start", "oom", "rename", "destroy");

	private static final int MOST = 2000;

	private final HostHistory history;

	private final ContainerOwners owners;

	private final ContainerIndex index;

	private final Runnable wake;

	private final BlockingQueue<Event> waiting = new ArrayBlockingQueue<>(MOST);

	/** The containers that have never run, the oldest first. */
	private final SequencedSet<String> created = new LinkedHashSet<>();

	/** The first starts of the containers of projects, the oldest first. */
	private final SequencedMap<String, Event> deployed = new LinkedHashMap<>();

	Marker(HostHistory history, ContainerOwners owners, ContainerIndex index, Runnable wake) {
		this.history = history;
		this.owners = owners;
		this.index = index;
		this.wake = wake;
	}

	@Override
	public void event(DaemonEvent event) {
		Map<String, String> labels = event.attributes();
		String name = DockerFormat.withoutSlash(labels.getOrDefault("name", ""));
		if (event.type().equals("container") && ACTIONS.contains(event.action()) && !Provenance.isReserved(name)
				&& this.waiting.offer(new Event(event.action(), event.time(),
						Tracked.of(event.actorId(), name, null, labels.get(Labels.PROJECT)),
						name.equals(TemporaryName.MOVED.of(TemporaryName.original(name))),
						labels.containsKey(Labels.REPLACES), labels.containsKey(Caller.OWNER), name,
						DockerFormat.withoutSlash(labels.getOrDefault("oldName", "")),
						labels.getOrDefault(RequestId.LABEL, "")))) {
			this.wake.run();
		}
	}

	void run() {
		for (Event event = this.waiting.poll(); event != null; event = this.waiting.poll()) {
			String id = event.subject().id();
			switch (event.action()) {
				case "create" -> remember(id);
				case "destroy" -> removed(event);
				case "oom" -> mark(event, "out-of-memory");
				case "start" -> started(event);
				default -> {
					if (event.isLeaving()) {
						mark(event, "moved-away");
					}
					else if (TemporaryName.isRetired(event.oldName())) {
						renamedBack(event);
					}
				}
			}
		}
	}

	private void remember(String id) {
		this.created.add(id);
		if (this.created.size() > MOST) {
			this.created.removeFirst();
		}
	}

	/** A new replica that is removed under its temporary name has never taken over. */
	private void removed(Event event) {
		this.created.remove(event.subject().id());
		Event start = this.deployed.get(event.subject().id());
		if (start != null && TemporaryName.hasComposePrefix(start.name()) && start.name().equals(event.name())) {
			rolledBack(start.request()::equals);
		}
	}

	private void renamedBack(Event event) {
		rolledBack((request) -> request.length() >= DockerFormat.SHORT_ID
				&& event.oldName().equals(TemporaryName.retired(event.name(), request)));
	}

	/** Marks each container that a deploy has started here. */
	private void rolledBack(Predicate<String> isDeploy) {
		for (Event start : List.copyOf(this.deployed.values())) {
			if (isDeploy.test(start.request())) {
				this.deployed.remove(start.subject().id());
				mark(start, "deploy-failed");
			}
		}
	}

	/** During a move, the old container waits on its host under a temporary name. */
	private void started(Event event) {
		if (!this.created.remove(event.subject().id())) {
			mark(event, "restarted");
			return;
		}
		Tracked subject = withOwner(event);
		String from = this.index.byName(TemporaryName.MOVED.of(subject.name()))
			.stream()
			.filter((old) -> Objects.equals(old.owner(), subject.owner()))
			.map((old) -> old.node().value())
			.findFirst()
			.orElse(null);
		String kind = event.isReplacement() ? "updated" : (subject.project() != null) ? "deployed" : "started";
		this.history.add(new Mark(event.time(), (from != null) ? "moved" : kind, subject, from));
		if (kind.equals("deployed") && from == null && !event.request().isEmpty()) {
			this.deployed.put(subject.id(), event.with(subject));
			if (this.deployed.size() > MOST) {
				this.deployed.pollFirstEntry();
			}
		}
	}

	private void mark(Event event, String kind) {
		this.history.add(new Mark(event.time(), kind, withOwner(event), null));
	}

	/**
	 * A container that is gone before its owner is known counts as the administrators'.
	 */
	private Tracked withOwner(Event event) {
		Tracked subject = event.subject();
		return !event.mayHaveOwner() ? subject
				: new Tracked(subject.id(), subject.name(), this.owners.ownerOf(subject.id()), subject.project());
	}

	/** What counts of an event, without its labels, which can be large. */
	private record Event(String action, Instant time, Tracked subject, boolean isLeaving, boolean isReplacement,
			boolean mayHaveOwner, String name, String oldName, String request) {

		/** The owner of a container can no longer be read after its removal. */
		Event with(Tracked owned) {
			return new Event(this.action, this.time, owned, this.isLeaving, this.isReplacement, false, this.name,
					this.oldName, this.request);
		}

	}

}
