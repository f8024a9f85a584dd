package com.deblox.dockermod.features.moves;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.helpers.DataHost;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The progress of one move, as clients see it. Thread-safe.
 */
final class MoveStatus {

	private static final double NANOS = 1e9;

	private final MoveJournal journal;

	private final NodeName source;

	private final Set<String> warnings = new LinkedHashSet<>();

	/** The warnings of the plan, which the status omits after a rollback. */
	private List<String> consequences = List.of();

	private List<String> oldVolumes = List.of();

	private MoveJournal.@Nullable Phase phase;

	private int pass;

	private long bytes;

	private long totalBytes;

	private long passBegan;

	private @Nullable Long downSince;

	private @Nullable Double downtimeSeconds;

	private @Nullable String waiting;

	private @Nullable String error;

	private @Nullable String cancelledBy;

	private boolean mayCancel = true;

	private boolean isOver;

	private boolean isComplete = true;

	MoveStatus(MoveJournal journal, NodeName source) {
		this.journal = journal;
		this.source = source;
	}

	String id() {
		return this.journal.id();
	}

	MoveJournal journal() {
		return this.journal;
	}

	synchronized void enter(MoveJournal.Phase phase) {
		if (phase != this.phase) {
			this.waiting = null;
		}
		this.phase = phase;
	}

	synchronized void expect(MovePlan plan) {
		this.totalBytes = plan.bytes();
		this.consequences = plan.warnings();
		this.isComplete = plan.isComplete();
	}

	synchronized void beginPass(long bytes) {
		this.pass++;
		this.bytes = 0;
		this.totalBytes = bytes;
		this.passBegan = System.nanoTime();
	}

	/** Adds to the progress, and caps it, because an archive is larger than its files. */
	synchronized void sent(long bytes) {
		this.bytes = Math.min(this.totalBytes, this.bytes + bytes);
	}

	synchronized void endPass() {
		this.bytes = this.totalBytes;
	}

	synchronized void beginDowntime() {
		if (this.journal.members().stream().anyMatch(MoveJournal.Member::runs)) {
			this.downSince = System.nanoTime();
		}
	}

	synchronized void endDowntime() {
		if (this.downSince != null) {
			this.downtimeSeconds = Math.round((System.nanoTime() - this.downSince) / NANOS * 10) / 10.0;
		}
	}

	synchronized void warn(String warning) {
		this.warnings.add(warning);
	}

	synchronized void warnOfLoss(String warning) {
		warn(warning);
		this.isComplete = false;
	}

	synchronized void kept(List<String> oldVolumes) {
		this.oldVolumes = oldVolumes;
	}

	/** Records why the move waits, and returns whether the reason is new. */
	synchronized boolean waitFor(String reason) {
		boolean isNew = !reason.equals(this.waiting);
		this.waiting = reason;
		return isNew;
	}

	synchronized void endWait() {
		this.waiting = null;
	}

	/** Records the first failure, which clients see only if the move is rolled back. */
	synchronized void fail(String reason) {
		this.error = Objects.requireNonNullElse(this.error, reason);
	}

	synchronized void cancel(Caller caller) {
		if (!this.mayCancel) {
			throw DataHost.refusal("The move of " + this.journal.subject().name()
					+ " cannot be cancelled at this step, or is over: cancel it while the new copy starts, or move it back after its end");
		}
		this.cancelledBy = caller.name();
		fail(caller.name() + " has cancelled the move");
	}

	/** Throws if somebody has cancelled the move. */
	synchronized void checkWanted() {
		if (this.cancelledBy != null && this.mayCancel) {
			throw DataHost.refusal(this.cancelledBy + " has cancelled the move");
		}
	}

	/** Refuses all later cancels, and throws if somebody has cancelled already. */
	synchronized void refuseCancel() {
		checkWanted();
		refuseCancelQuietly();
	}

	synchronized void allowCancel() {
		this.mayCancel = true;
	}

	synchronized boolean mayCancel() {
		return this.mayCancel;
	}

	synchronized boolean isCancelled() {
		return this.cancelledBy != null;
	}

	synchronized void refuseCancelQuietly() {
		this.mayCancel = false;
	}

	synchronized void end() {
		this.isOver = true;
		this.waiting = null;
	}

	synchronized boolean isOver() {
		return this.isOver;
	}

	synchronized ObjectNode toJson() {
		MoveJournal.Subject subject = this.journal.subject();
		boolean isMoved = this.phase == MoveJournal.Phase.FINISHING;
		ObjectNode json = JsonNodeFactory.instance.objectNode()
			.put("id", id())
			.put("kind", subject.kind())
			.put("name", subject.name())
			.put("from", this.source.value())
			.put("to", this.journal.target())
			.put("by", subject.by())
			.put("began", subject.began())
			.put("state", !this.isOver ? "running" : isMoved ? "moved" : "undone")
			.put("step", this.isOver ? "done" : step())
			.put("pass", this.pass)
			.put("bytes", this.bytes)
			.put("totalBytes", this.totalBytes);
		if (!this.isOver && this.bytes > 0 && this.bytes < this.totalBytes) {
			double seconds = (System.nanoTime() - this.passBegan) / NANOS;
			json.put("remainingSeconds", (long) Math.ceil(seconds * (this.totalBytes - this.bytes) / this.bytes));
		}
		if (this.downtimeSeconds != null) {
			json.put("awaySeconds", this.downtimeSeconds);
		}
		if (!this.isComplete) {
			json.put("complete", false);
		}
		if (this.waiting != null) {
			json.put("waiting", this.waiting);
		}
		if (this.isOver ? !isMoved : step().equals("undoing")) {
			json.put("error",
					Objects.requireNonNullElse(this.error, "The node of " + this.source + " ended during the move"));
		}
		Stream.concat(json.has("error") ? Stream.empty() : this.consequences.stream(), this.warnings.stream())
			.forEach(json.putArray("warnings")::add);
		this.oldVolumes.forEach(json.putArray("oldVolumes")::add);
		return json;
	}

	private String step() {
		return switch (this.phase) {
			case null -> "preparing";
			case RETURNING, UNDOING, FAILED, REVIVING, RETIRING -> "undoing";
			case COPYING, STOPPING, STARTING, FINISHING -> this.phase.name().toLowerCase(Locale.ROOT);
		};
	}

}
