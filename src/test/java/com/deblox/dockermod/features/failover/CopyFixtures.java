package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.cluster.replication.MemoryMap;

/**
 * The records of one node, in a map without a network and without a disk.
 */
final class CopyFixtures {

	final TestClock clock = new TestClock();

	final CopyRecords copies;

	private final MemoryMap<CopyRecord> records = new MemoryMap<>();

	/** The keys of the records that only the other nodes had. */
	final Set<String> received = this.records.received;

	CopyFixtures(String self) {
		this.records.clock = this.clock;
		this.copies = new CopyRecords(this.records.map, new NodeName(self), this.clock);
	}

	void tidy() {
		this.records.tidy();
	}

	/** Stores a copy that runs, and is created now. */
	CopyRecord put(String lineage, int generation, String node) {
		CopyRecord copy = copy(mark(lineage, generation), node, this.clock.millis(), summary(lineage, Map.of()));
		this.copies.put(copy);
		return copy;
	}

	static FailoverLabel mark(String lineage, int generation, String... witnesses) {
		return new FailoverLabel(lineage, generation,
				(witnesses.length > 0) ? ReschedulePolicy.EXCLUSIVE : ReschedulePolicy.AVAILABLE, List.of(witnesses),
				"engine", "request", null, null, false);
	}

	static CopyRecord.Summary summary(String name, Map<String, String> labels, String... bridges) {
		return new CopyRecord.Summary(name, "alpine", "sha256:1", labels, List.of(bridges), false);
	}

	static CopyRecord copy(FailoverLabel label, String node, long born, CopyRecord.Summary summary) {
		return new CopyRecord(node, label, born, 0, CopyRecord.State.RUNNING,
				Sha256.hex(label.lineage() + label.generation() + node), summary, List.of(), "spec", "");
	}

	/** Returns the copy that another host creates of a container. */
	static CopyRecord next(CopyRecord old, String node) {
		FailoverLabel label = mark(old.lineage(), old.label().generation() + 1,
				old.label().witnesses().toArray(String[]::new));
		CopyRecord next = copy(label.on("engine of " + node), node, old.born() + 1, old.summary());
		return next.withContainer(next.id(), old.summary(), old.blueprint()).withFiles(old.files());
	}

}
