package com.deblox.dockermod.core.index;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.HostNotice.Kind;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this host was rolled back to a snapshot. A file has the time of the newest
 * container that this node has seen. If the cluster remembers newer ones, and the daemon
 * lacks them, the disk is older than the cluster's memory. For one thread at a time.
 */
final class SnapshotCheck {

	private static final Logger logger = LoggerFactory.getLogger(SnapshotCheck.class);

	private static final long UNKNOWN = -1;

	private final NodeName self;

	private final IdentityGuard identity;

	private final HostNotices notices;

	private final DurableFile file;

	private final AtomicBoolean isWritePending = new AtomicBoolean();

	/** In seconds since 1970. */
	private volatile long newest = UNKNOWN;

	private boolean isChecked;

	SnapshotCheck(NodeName self, IdentityGuard identity, HostNotices notices, DurableFile file) {
		this.self = self;
		this.identity = identity;
		this.notices = notices;
		// an outdated file would look like a snapshot
		this.file = file.neverOutdated();
		try {
			this.newest = file.read().stream().findFirst().map(Long::parseLong).orElse(UNKNOWN);
		}
		catch (IOException | NumberFormatException ex) {
			logger.debug("This node cannot read {}, and writes it again: {}", file, ex.toString());
		}
	}

	/**
	 * Compares the first list of the daemon with the index.
	 * @param missing the containers that the index has, and the daemon lacks
	 */
	void check(Collection<ContainerEntry> missing) {
		if (this.isChecked) {
			return;
		}
		this.isChecked = true;
		List<String> lost = missing.stream()
			.filter((container) -> container.created() > this.newest)
			.map(ContainerEntry::name)
			.toList();
		if (!lost.isEmpty() && this.newest != UNKNOWN && this.identity.isReturning()) {
			this.notices.set(Kind.ROLLED_BACK,
					this.self + " is back in an earlier state, as after a return to a snapshot, and lacks "
							+ HostNotices.list(lost),
					"deploy them again, unless they have a failover policy, and check the data of its volumes");
		}
		this.newest = Math.max(this.newest, 0);
		storeSoon();
	}

	/** Notes containers of this host, after the {@link #check}. Does not block. */
	void note(Collection<ContainerEntry> containers) {
		long created = containers.stream().mapToLong(ContainerEntry::created).max().orElse(0);
		if (this.isChecked && created > this.newest) {
			this.newest = created;
			storeSoon();
		}
	}

	private void storeSoon() {
		if (this.file.isStored() && this.isWritePending.compareAndSet(false, true)) {
			Thread.ofVirtual().name("store-newest").start(this::store);
		}
	}

	private synchronized void store() {
		this.isWritePending.set(false);
		try {
			this.file.writeToDisk(List.of(Long.toString(this.newest)));
		}
		catch (IOException ex) {
			logger.debug("This node cannot write {}: {}", this.file, ex.toString());
		}
	}

}
