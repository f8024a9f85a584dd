package com.deblox.dockermod.core.index;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.KnownHosts;
import com.deblox.dockermod.cluster.membership.NodePool;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Keeps the drains, the other hosts and their part of the index on this node's disk. So
 * the names of a host stay taken if it does not return from a stop of all hosts. Each
 * node has all this in memory, and a durable map would send and hold it once more.
 * Thread-safe.
 */
final class OtherHostsFile implements AutoCloseable {

	static final String NAME = "other-hosts";

	private static final Logger logger = LoggerFactory.getLogger(OtherHostsFile.class);

	/**
	 * A change of the index waits this long for others, and longer in a large cluster.
	 */
	private static final Duration DELAY = Duration.ofSeconds(2);

	private static final int CONTAINERS_PER_SECOND = 1000;

	private final Nodes nodes;

	private final NodePool pool;

	private final ShardedMap<ContainerEntry> containers;

	private final ShardedMap<ResourceEntry> resources;

	private final Set<String> ownCopies;

	private final SealedFile file;

	private final AtomicBoolean isIndexChanged = new AtomicBoolean();

	/** Nothing reports a new secret. */
	private final BackgroundTask task = BackgroundTask.of(NAME, this::save).every(Duration.ofMinutes(1));

	private volatile KnownHosts saved = KnownHosts.NONE;

	private volatile List<String> savedCopies = List.of();

	private volatile Duration delay = DELAY;

	OtherHostsFile(Nodes nodes, NodePool pool, ShardedMap<ContainerEntry> containers,
			ShardedMap<ResourceEntry> resources, Set<String> ownCopies, SealedFile file) {
		this.ownCopies = ownCopies;
		this.nodes = nodes;
		this.pool = pool;
		this.containers = containers;
		this.resources = resources;
		this.file = file;
	}

	/** Restores what the cluster has lost, before this node serves. Blocks. */
	void start() {
		if (!this.file.isStored()) {
			return;
		}
		this.file.read().forEach(this::restore);
		this.task.start();
		this.nodes.addListener(() -> {
			if (!this.pool.known().equals(this.saved)) {
				this.task.wake();
			}
		});
		this.containers.addListener((id, before, now) -> {
			if (before == null || now == null
					|| !StoredHosts.Container.of(before).equals(StoredHosts.Container.of(now))) {
				indexChanged();
			}
		});
		this.resources.addListener((key, before, now) -> indexChanged());
	}

	private void indexChanged() {
		if (!this.isIndexChanged.getAndSet(true)) {
			this.task.wakeAfter(this.delay);
		}
	}

	private void restore(String text) {
		try {
			StoredHosts stored = StoredHosts.decode(text);
			this.saved = stored.known();
			this.ownCopies.addAll(stored.ownCopies());
			for (NodeName host : this.pool.remember(stored.known())) {
				this.containers.restore(host,
						stored.containers()
							.stream()
							.filter((one) -> one.node().equals(host.value()))
							.map(StoredHosts.Container::entry)
							.toList(),
						ContainerEntry::id);
				this.resources.restore(host,
						stored.resources()
							.stream()
							.filter((one) -> one.node().equals(host.value()))
							.map(StoredHosts.Resource::entry)
							.toList(),
						ResourceEntry::key);
			}
		}
		catch (IOException | JacksonException ex) {
			logger.warn("This node cannot read its file {} ({}): check the drains with 'dockermod nodes'", NAME,
					ex.toString());
		}
	}

	private synchronized void save() {
		KnownHosts known = this.pool.known();
		List<String> copies = this.ownCopies.stream().sorted().toList();
		boolean isOutdated = this.isIndexChanged.getAndSet(false) || !copies.equals(this.savedCopies)
				|| !this.file.isCurrent();
		if (known.equals(this.saved) && (!isOutdated || known.equals(KnownHosts.NONE))) {
			return;
		}
		NodeName self = this.nodes.self();
		StoredHosts stored = new StoredHosts(known,
				this.containers.values()
					.stream()
					.filter((one) -> !one.node().equals(self))
					.map(StoredHosts.Container::of)
					.toList(),
				this.resources.values()
					.stream()
					.filter((one) -> !one.node().equals(self))
					.map(StoredHosts.Resource::of)
					.toList(),
				copies);
		this.delay = DELAY.plusSeconds(stored.containers().size() / CONTAINERS_PER_SECOND);
		try {
			if (this.file.write(Map.of(NAME, stored.encode()))) {
				this.saved = known;
				this.savedCopies = copies;
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
		if (this.file.isStored()) {
			save();
		}
	}

}
