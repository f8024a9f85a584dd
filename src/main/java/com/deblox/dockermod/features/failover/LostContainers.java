package com.deblox.dockermod.features.failover;

import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.HostNotice.Kind;
import com.deblox.dockermod.cluster.membership.HostNotices;

/**
 * Reports the containers with a failover policy that are missing on this host, although
 * neither its node nor its daemon has seen their removal. Thread-safe.
 */
final class LostContainers {

	private final NodeName self;

	private final HostNotices notices;

	private final Set<String> ended = new TreeSet<>();

	LostContainers(NodeName self, HostNotices notices) {
		this.self = self;
		this.notices = notices;
	}

	/**
	 * Reports a container.
	 * @param isRolledBack whether the node's own files are also older than the container.
	 * Only that proves that nobody has removed it, so only then does the node create it
	 * again
	 */
	synchronized void report(String name, boolean isRolledBack) {
		if (!isRolledBack) {
			this.ended.add(name);
			this.notices.set(Kind.CONTAINER_LOST,
					this.self + " lacks containers with a failover policy, and has not seen their removal: "
							+ HostNotices.list(this.ended),
					"create them again if Docker's folder went back to a snapshot. If somebody removed them while the node was stopped, nothing is wrong");
		}
		else if (!this.notices.has(Kind.ROLLED_BACK)) {
			this.notices.set(Kind.ROLLED_BACK,
					this.self + " is back in an earlier state, as after a return to a snapshot, and creates " + name
							+ " again",
					"deploy the containers without a failover policy again, and check the data of its volumes");
		}
	}

}
