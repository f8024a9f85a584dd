package com.deblox.dockermod.core.holds;

import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the holds of all nodes, and knows on which of its own this process works. A full
 * disk refuses no hold, because a move or a removal may be what frees it. Thread-safe.
 */
final class HoldStore {

	private static final Logger logger = LoggerFactory.getLogger(HoldStore.class);

	private static final int LONGEST_TROUBLE = 1000;

	private final DurableMap<HoldRecord> map;

	private final NodeName self;

	private final Clock clock;

	private final Set<Integer> inUse = new HashSet<>();

	/** Whether the other nodes may lack a record. */
	private final AtomicBoolean isUnshared = new AtomicBoolean();

	private volatile Runnable onEnd = () -> {
	};

	HoldStore(DurableMap<HoldRecord> map, NodeName self, Clock clock) {
		this.map = map;
		this.self = self;
		this.clock = clock;
	}

	/** Sets what runs when a change has ended, or was interrupted. It must not block. */
	void onEnd(Runnable action) {
		this.onEnd = action;
	}

	Stream<HoldRecord> all() {
		return this.map.copy().all().values().stream().filter((one) -> one.state() != HoldRecord.State.FREE);
	}

	boolean isOwn(HoldRecord record) {
		return record.node().equals(this.self.value());
	}

	/** Returns the holds of this node on which nothing works, as after a crash. */
	synchronized List<HoldRecord> abandoned() {
		return all().filter((one) -> isOwn(one) && !this.inUse.contains(one.slot())).toList();
	}

	/** Takes a free slot, and writes nothing yet. */
	synchronized Hold open(ProjectChange change) {
		Set<Integer> taken = abandoned().stream().map(HoldRecord::slot).collect(Collectors.toSet());
		int slot = 0;
		while (taken.contains(slot) || !this.inUse.add(slot)) {
			slot++;
		}
		return new Hold(this, slot, change, this.clock.millis());
	}

	/** Goes on with an abandoned hold, which keeps its user and its time. */
	synchronized Hold reopen(HoldRecord record, ProjectChange found) {
		this.inUse.add(record.slot());
		ProjectChange known = record.change();
		return new Hold(this, record.slot(),
				new ProjectChange(known.kind(), found.id(), known.by(),
						Stream.concat(known.scopes().stream(), found.scopes().stream()).toList(), false),
				record.since());
	}

	void leave(int slot, boolean isNews) {
		synchronized (this) {
			this.inUse.remove(slot);
		}
		if (isNews) {
			this.onEnd.run();
		}
	}

	/** Changes the state of an abandoned hold. */
	void mark(HoldRecord record, HoldRecord.State state) {
		write(record.slot(), record.change(), state, record.since(), record.trouble());
	}

	/** Never fails: {@link #share} makes up for a cluster that does not answer. */
	void write(int slot, ProjectChange change, HoldRecord.State state, long since, String trouble) {
		// the hold of a client that has left must end, too
		boolean isInterrupted = Thread.interrupted();
		try {
			this.map.write(new HoldRecord(this.self.value(), slot, change, state, since, 0,
					trouble.substring(0, Math.min(trouble.length(), LONGEST_TROUBLE))));
		}
		catch (HazelcastException | HazelcastInstanceNotActiveException ex) {
			logger.debug("The other nodes learn of a hold later: {}", ex.toString());
			this.isUnshared.set(true);
		}
		finally {
			if (isInterrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	boolean isUnshared() {
		return this.isUnshared.get();
	}

	/**
	 * Makes sure that the other nodes can read all holds of this one, and reads theirs.
	 */
	void share() {
		try {
			if (this.isUnshared.getAndSet(false)) {
				this.map.restore();
			}
			this.map.refresh();
		}
		catch (HazelcastException | HazelcastInstanceNotActiveException ex) {
			this.isUnshared.set(true);
			throw new EngineException(ErrorCode.NOT_ALL_ASKED, this.self,
					this.self + " cannot ask the other nodes which changes they run: try again", ex);
		}
	}

}
