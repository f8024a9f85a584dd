package com.deblox.dockermod.core.holds;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.replication.DurableMap;

/**
 * A hold, as all nodes see it. Its JSON is the format between nodes and on their disks:
 * other versions read these names.
 *
 * @param node the node that runs the change
 * @param slot tells the holds of a node apart. The node uses a free slot again, so the
 * map does not grow
 * @param since when the change began, in milliseconds since 1970
 * @param trouble why the last attempt to end the change has failed, or an empty string
 */
public record HoldRecord(String node, int slot, ProjectChange change, State state, long since, long changed,
		String trouble) implements DurableMap.Value {

	@Override
	public String key() {
		return this.node + "/" + this.slot;
	}

	/**
	 * Whether another change must not start, while the node of this hold is in a state.
	 */
	boolean blocks(ProjectChange other, NodeState host) {
		ProjectChange own = this.change;
		if (!own.overlaps(other) || own.runsWith(other)) {
			return false;
		}
		return switch (this.state) {
			case FREE, WAITING -> false;
			case CLEANING -> own.kind() == other.kind();
			case RUNNING, RECOVERING -> host != NodeState.LOST || !(own.reservation() || yieldsTo(other, host));
			case INTERRUPTED -> !yieldsTo(other, host);
		};
	}

	/**
	 * Whether another change can do without the end of this one. A move never yields,
	 * because only its source knows which copy of the data is valid.
	 */
	boolean yieldsTo(ProjectChange other, NodeState host) {
		return other.kind().definesProject() && (this.change.kind().definesProject()
				|| (host != NodeState.UP && this.change.kind() != ProjectChange.Kind.MOVE));
	}

	/**
	 * Says who changes what, and since when. It names only what the other change knows.
	 */
	String describe(ProjectChange other) {
		return "The " + this.change.kind().noun() + " of "
				+ other.sharedWith(this.change).map(HoldScope::name).findFirst().orElse("") + " that "
				+ this.change.by() + " started on " + this.node + " at "
				+ Instant.ofEpochMilli(this.since).truncatedTo(ChronoUnit.SECONDS)
				+ ((this.state == State.WAITING) ? " comes first" : " has not ended");
	}

	/** How far a change is. */
	public enum State {

		/** It waits its turn, and holds nothing yet. */
		WAITING,

		RUNNING,

		/** Its journal is left, and nothing works on it at the moment. */
		INTERRUPTED,

		/** Its node finishes it, or rolls it back. */
		RECOVERING,

		/** The containers are settled, and only leftovers of its own kind remain. */
		CLEANING,

		FREE

	}

}
