package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.placement.HostSuccessors;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.backups.records.OverdueBackups;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/**
 * Knows whether the cluster expects a backup each night, and how the last night has
 * ended. Thread-safe.
 */
public record NightlyBackups(BackupRecords records, Nodes nodes, Clock clock) implements ProblemSource, HostSuccessors {

	/**
	 * Returns the id in the cluster's snapshots, or an empty string before the first
	 * night.
	 */
	String clusterId() {
		BackupRecord.Nightly nightly = this.records.get(BackupSubject.CLUSTER).nightly();
		return (nightly != null) ? nightly.cluster() : "";
	}

	/**
	 * Declining gives a cluster no id, with which it could no longer take that of a lost
	 * one.
	 */
	void expect(boolean expected) {
		this.records.setDeclined(!expected);
		if (expected || !clusterId().isEmpty()) {
			setExpected(expected);
		}
	}

	/** Returns {@code expected}, {@code declined}, or {@code undecided}. */
	String state() {
		BackupRecord.Nightly nightly = this.records.get(BackupSubject.CLUSTER).nightly();
		return (nightly != null && nightly.expected()) ? "expected"
				: this.records.isDeclined() ? "declined" : "undecided";
	}

	private void setExpected(boolean expected) {
		BackupRecord.Nightly known = this.records.get(BackupSubject.CLUSTER).nightly();
		if (known != null && known.expected() == expected) {
			return;
		}
		cluster().write((last) -> last.withoutError()
			.with(Objects.requireNonNullElseGet(last.nightly(), () -> BackupRecord.Nightly.blank(randomId()))
				.expecting(expected)));
	}

	private ClusterRecord cluster() {
		return new ClusterRecord(this.records, this.nodes);
	}

	private static String randomId() {
		return UUID.randomUUID().toString().substring(24);
	}

	/**
	 * Records a copy before it exists, and returns its name, which nobody could know
	 * before.
	 */
	String addCopy(String owner, String node) {
		BackupRecord.Copy copy = new BackupRecord.Copy("try-" + randomId(), owner, this.nodes.get(node).name().value());
		changeCopies((copies) -> Stream.concat(copies, Stream.of(copy)));
		return copy.name();
	}

	void forget(BackupRecord.Copy removed) {
		changeCopies((copies) -> copies.filter((copy) -> !copy.equals(removed)));
	}

	private void changeCopies(UnaryOperator<Stream<BackupRecord.Copy>> change) {
		cluster().amend(nightly((before) -> before.withCopies(change.apply(before.copies().stream()).toList())));
	}

	/** A node also gets the names that its predecessor had got in an earlier restore. */
	void addSuccessors(Map<String, String> added) {
		added.values().forEach(this.nodes::get);
		// a cluster whose backups are files has no record yet
		if (clusterId().isEmpty()) {
			setExpected(false);
		}
		cluster().decide(nightly((before) -> {
			Map<String, String> all = new TreeMap<>(before.successors());
			all.replaceAll((former, node) -> added.getOrDefault(node, node));
			all.putAll(added);
			all.entrySet().removeIf((one) -> one.getKey().equals(one.getValue()));
			return before.withSuccessors(all);
		}));
	}

	@Override
	public Map<String, String> successors() {
		BackupRecord.Nightly nightly = cluster().get().nightly();
		if (nightly == null || nightly.successors().isEmpty()) {
			return Map.of();
		}
		Map<String, String> successors = new TreeMap<>(nightly.successors());
		this.nodes.allKnown().forEach((node) -> successors.remove(node.name().value()));
		return successors;
	}

	BackupRecord.Recovery recovery() {
		BackupRecord.Nightly nightly = cluster().get().nightly();
		return (nightly != null && nightly.recovery() != null) ? nightly.recovery()
				: new BackupRecord.Recovery("", List.of());
	}

	void await(String at, List<BackupSubject> subjects) {
		cluster().decide(awaiting(at, subjects));
	}

	private static UnaryOperator<BackupRecord> awaiting(String at, List<BackupSubject> subjects) {
		return nightly((before) -> before.withRecovery(new BackupRecord.Recovery(at, subjects)));
	}

	private static UnaryOperator<BackupRecord> nightly(UnaryOperator<BackupRecord.Nightly> change) {
		return (last) -> {
			if (last.nightly() == null) {
				throw new EngineException(ErrorCode.CONFLICT, null,
						"The cluster has no nightly backup: run 'dockermod backups setup' first");
			}
			return last.with(change.apply(last.nightly()));
		};
	}

	/**
	 * A night exports the cluster before it ends, so with the result of the night before.
	 */
	void forgetImportedFailure() {
		cluster().amend(BackupRecord::withoutError);
	}

	void ended(String error) {
		if (!clusterId().isEmpty()) {
			cluster().write((last) -> last.ended(this.clock.millis(), error, null));
		}
	}

	void restored(BackupSubject subject, boolean worked, String error, String untried) {
		this.records.noteRestore(subject, worked, error, untried);
		BackupRecord.Recovery recovery = recovery();
		if (worked && recovery.awaited().contains(subject)) {
			cluster().amend(awaiting(recovery.at(),
					recovery.awaited().stream().filter((one) -> !one.equals(subject)).toList()));
		}
	}

	@Override
	public List<Problem> problems() {
		BackupRecord last = this.records.get(BackupSubject.CLUSTER);
		if (last.nightly() == null || !last.nightly().expected()) {
			return List.of();
		}
		Instant ended = Instant.ofEpochMilli(last.changed());
		if (!ended.plus(OverdueBackups.NIGHT).isAfter(this.clock.instant())) {
			return problem(Problem.Kind.BACKUP_OVERDUE, ended.plus(OverdueBackups.NIGHT),
					"no nightly backup has ended since " + ended.truncatedTo(ChronoUnit.MINUTES)
							+ ": read 'journalctl -u dockermod-nightly' on its host, or run 'dockermod backups setup' on another one",
					"");
		}
		return last.error().isEmpty() ? List.of() : problem(Problem.Kind.BACKUP_FAILED, ended,
				"the nightly backup has failed: fix the error, and repeat 'dockermod backups run'", last.error());
	}

	/** All nodes must name the same one, or they would report different problems. */
	private List<Problem> problem(Problem.Kind kind, Instant since, String reason, String output) {
		NodeName first = this.nodes.all()
			.stream()
			.map(Node::name)
			.min(Comparator.comparing(NodeName::value))
			.orElseGet(this.nodes::self);
		return List.of(Problem.of(kind, first, "the cluster", "", since, reason, output));
	}

}
