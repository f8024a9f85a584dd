package com.deblox.dockermod.features.nightly;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecord.Nightly;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the record of {@link BackupSubject#CLUSTER}. Each successor and the
 * recovery also have a record of their own, so that a night that ends on the other side
 * of a split cannot erase them. Thread-safe.
 * <p>
 * Those records count, unless the cluster's record lacks {@link Nightly#separate}: then
 * its writer knew only that one, and the next change takes its values over. Each of them
 * is a {@link Nightly}, because such a writer neither shows nor removes one.
 */
record ClusterRecord(BackupRecords records, Nodes nodes) {

	private static final String KIND = BackupSubject.CLUSTER.kind();

	private static final String SUCCESSOR = "successor";

	private static final BackupSubject RECOVERY = new BackupSubject(KIND, "recovery", "", "");

	BackupRecord get() {
		BackupRecord last = this.records.get(BackupSubject.CLUSTER);
		Nightly nightly = last.nightly();
		if (nightly == null) {
			return last;
		}
		boolean isSeparate = Boolean.TRUE.equals(nightly.separate());
		Map<String, String> successors = new TreeMap<>(nightly.successors());
		separateSuccessors().forEach((former, node) -> {
			// a successor is only ever removed for a host that is back
			if (isSeparate || !(successors.containsKey(former) || isUp(former))) {
				successors.put(former, node);
			}
		});
		successors.entrySet().removeIf((one) -> one.getKey().equals(one.getValue()));
		BackupRecord.Recovery recovery = separateRecovery();
		return last.with(nightly.withSuccessors(successors)
			.withRecovery(
					(recovery != null && (isSeparate || nightly.recovery() == null)) ? recovery : nightly.recovery()));
	}

	private boolean isUp(String host) {
		return this.nodes.up().stream().anyMatch((name) -> name.value().equals(host));
	}

	/** A host that is its own successor has none any more. */
	private Map<String, String> separateSuccessors() {
		Map<String, String> successors = new TreeMap<>();
		this.records.ofKind(KIND)
			.stream()
			.filter((one) -> one.subject().name().equals(SUCCESSOR))
			.flatMap((one) -> Stream.ofNullable(one.nightly()))
			.forEach((one) -> successors.putAll(one.successors()));
		return successors;
	}

	private BackupRecord.@Nullable Recovery separateRecovery() {
		Nightly nightly = this.records.get(RECOVERY).nightly();
		return (nightly != null) ? nightly.recovery() : null;
	}

	/** Starts the time from which the next night is expected. */
	void write(UnaryOperator<BackupRecord> change) {
		change(change, this.records::write, this.records::amend);
	}

	/** Keeps that time, and loses against any later change. */
	void amend(UnaryOperator<BackupRecord> change) {
		change(change, this.records::amend, this.records::amend);
	}

	/** Keeps that time, but its successors and its recovery are new facts. */
	void decide(UnaryOperator<BackupRecord> change) {
		change(change, this.records::amend, this.records::write);
	}

	private void change(UnaryOperator<BackupRecord> change, Store ofCluster, Store ofParts) {
		synchronized (this.records) {
			BackupRecord before = get();
			BackupRecord next = change.apply(before);
			separate(before.nightly(), this.records::amend);
			separate(next.nightly(), ofParts);
			ofCluster.accept(BackupSubject.CLUSTER, (last) -> next);
		}
	}

	private void separate(@Nullable Nightly nightly, Store store) {
		if (nightly == null) {
			return;
		}
		Nightly blank = Nightly.blank("");
		Map<String, String> stored = separateSuccessors();
		Set<String> hosts = new TreeSet<>(stored.keySet());
		hosts.addAll(nightly.successors().keySet());
		for (String former : hosts) {
			String node = nightly.successors().getOrDefault(former, former);
			if (!node.equals(stored.get(former))) {
				store.accept(new BackupSubject(KIND, SUCCESSOR, "", former),
						(last) -> last.with(blank.withSuccessors(Map.of(former, node))));
			}
		}
		if (nightly.recovery() != null && !nightly.recovery().equals(separateRecovery())) {
			store.accept(RECOVERY, (last) -> last.with(blank.withRecovery(nightly.recovery())));
		}
	}

	/** One of the two ways in which {@link BackupRecords} changes a record. */
	private interface Store extends BiConsumer<BackupSubject, UnaryOperator<BackupRecord>> {

	}

}
