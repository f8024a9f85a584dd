package com.deblox.dockermod.features.failover;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.events.Relocation;
import org.jspecify.annotations.Nullable;

/**
 * The record of the copy that one host has of a container. Its host writes it. Of all
 * copies of a lineage, the {@linkplain #AGE newest} one is <em>current</em>, and the
 * hosts of the others remove theirs. Its JSON is the format between nodes and on their
 * disks: other versions read the names of the components.
 *
 * @param mark the failover label of the container
 * @param born the time at which the host got it, in milliseconds since 1970
 * @param changed the time of the last change of this record
 * @param state the state that the container should have
 * @param id the id of the container; empty if the host has lost it, and must create it
 * again
 * @param summary the facts that lists and decisions need
 * @param relocations the last relocations, the oldest first
 * @param blueprint the packed {@link PortableSpec}; empty once the copy is removed
 * @param files the packed {@link InitialFiles}, or an empty string
 */
record CopyRecord(String node, FailoverLabel mark, long born, long changed, State state, String id, Summary summary,
		List<Relocation> relocations, String blueprint, String files) implements DurableMap.Value {

	/**
	 * Orders copies from oldest to newest. Both sides of a network split can create the
	 * same generation, so time and node name break ties.
	 */
	static final Comparator<CopyRecord> AGE = Comparator.comparingInt((CopyRecord copy) -> copy.mark.generation())
		.thenComparingLong(CopyRecord::born)
		.thenComparing(CopyRecord::node);

	/** The node name in the record of a container that was given up. */
	private static final String NO_NODE = "forgotten.invalid";

	@Override
	public String key() {
		return lineage() + "/" + this.node;
	}

	/** Returns the failover label, which the stored format calls {@code mark}. */
	FailoverLabel label() {
		return this.mark;
	}

	String lineage() {
		return this.mark.lineage();
	}

	String name() {
		return this.summary.name();
	}

	NodeName host() {
		return new NodeName(this.node);
	}

	/** Returns the verified owner, or an empty string for the administrators. */
	String owner() {
		return ProjectName.ownerOfLabel(this.summary.owner());
	}

	boolean runs() {
		return this.state == State.RUNNING;
	}

	boolean isEnded() {
		return this.state == State.ENDED;
	}

	/**
	 * Whether this record stands for a container that was given up, and so belongs to no
	 * host.
	 */
	boolean isForgotten() {
		return this.node.equals(NO_NODE);
	}

	CopyRecord with(State state) {
		boolean isEnd = state == State.ENDED;
		return new CopyRecord(this.node, this.mark, this.born, this.changed, state, this.id, this.summary,
				this.relocations, isEnd ? "" : this.blueprint, isEnd ? "" : this.files);
	}

	CopyRecord withContainer(String id, Summary summary, String packedSpec) {
		return new CopyRecord(this.node, this.mark, this.born, this.changed, this.state, id, summary, this.relocations,
				packedSpec, this.files);
	}

	CopyRecord withoutContainer() {
		return withContainer("", this.summary, this.blueprint);
	}

	/** Returns a tombstone of the next generation, which supersedes this copy. */
	CopyRecord forgotten(long now) {
		return new CopyRecord(NO_NODE, this.mark.after(this.mark), now, now, State.ENDED, "", this.summary, List.of(),
				"", "");
	}

	CopyRecord with(FailoverLabel label) {
		return new CopyRecord(this.node, label, this.born, this.changed, this.state, this.id, this.summary,
				this.relocations, this.blueprint, this.files);
	}

	CopyRecord withFiles(String files) {
		return new CopyRecord(this.node, this.mark, this.born, this.changed, this.state, this.id, this.summary,
				this.relocations, this.blueprint, files);
	}

	CopyRecord at(long changed) {
		return new CopyRecord(this.node, this.mark, this.born, changed, this.state, this.id, this.summary,
				this.relocations, this.blueprint, this.files);
	}

	FailoverStatus toStatus() {
		return new FailoverStatus(this.id, name(), host(), this.summary.image(), this.summary.labels(),
				this.summary.owner(), this.mark.policy(), runs(),
				this.mark.witnesses().stream().map(NodeName::new).toList(), this.relocations, null);
	}

	/** Leaves out the spec, which can hold secrets. */
	@Override
	public String toString() {
		return "CopyRecord[" + key() + "]";
	}

	/** The states that a copy should have. */
	enum State {

		RUNNING, STOPPED,

		/** Its container is removed. */
		ENDED

	}

	/**
	 * The facts about a container that hold no secrets.
	 *
	 * @param image the name of its image
	 * @param labels those of its labels that the index has. The owner is verified
	 * @param bridges its networks that do not span hosts
	 * @param spansHosts whether it has a network that does
	 */
	record Summary(String name, String image, String imageId, Map<String, String> labels, List<String> bridges,
			boolean spansHosts) {

		@Nullable String owner() {
			return this.labels.get(Caller.OWNER);
		}

		/** Returns its compose project as the index names it, or an empty string. */
		String project() {
			return ProjectName.of(owner(), this.labels.getOrDefault(Labels.PROJECT, "")).key();
		}

	}

}
