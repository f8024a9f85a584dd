package com.deblox.dockermod.core.index;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.KnownHosts;
import com.deblox.dockermod.cluster.membership.NodePool;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Keeps the drains, the other hosts and their part of the index on this node's disk. So
 * the names of a host stay taken if it does not return from a stop of all hosts. Each
 * node has all this in memory, and a durable map would send and hold it once more.
 * <p>
 * To write 50,000 containers takes most of a second, and all nodes would do it at the
 * same moment. So the file is a log: its first text has everything, and each further one
 * the changes. Thread-safe.
 */
final class OtherHostsFile implements AutoCloseable {

	static final String NAME = "other-hosts";

	private static final Logger logger = LoggerFactory.getLogger(OtherHostsFile.class);

	/** A change of the index waits this long for others. */
	private static final Duration DELAY = Duration.ofSeconds(2);

	/** After a failed write, as on a full disk, each try writes the whole index. */
	private static final Duration RETRY = Duration.ofSeconds(30);

	private final Nodes nodes;

	private final NodePool pool;

	private final ShardedMap<ContainerEntry> containers;

	private final ShardedMap<ResourceEntry> resources;

	private final Set<String> ownCopies;

	private final SealedFile file;

	private final IndexChanges changes = new IndexChanges();

	/** Nothing reports a new secret. A long run would hold up other virtual threads. */
	private final BackgroundTask task = BackgroundTask.of(NAME, this::save)
		.every(Duration.ofMinutes(1))
		.onPlatformThread();

	private volatile KnownHosts saved = KnownHosts.NONE;

	private volatile List<String> savedCopies = List.of();

	private volatile boolean hasFailed;

	/** The characters that further texts may have: at first as many as the first text. */
	private int room;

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
		restore(this.file.read());
		this.nodes.addListener(() -> {
			if (!this.pool.known().equals(this.saved)) {
				this.task.wake();
			}
		});
		this.containers.addListener((id, before, now) -> {
			StoredHosts.Container former = (before != null) ? StoredHosts.Container.of(before) : null;
			StoredHosts.Container present = (now != null) ? StoredHosts.Container.of(now) : null;
			if (!Objects.equals(former, present)) {
				indexChanged(former, present);
			}
		});
		this.resources
			.addListener((key, before, now) -> indexChanged((before != null) ? StoredHosts.Resource.of(before) : null,
					(now != null) ? StoredHosts.Resource.of(now) : null));
		this.task.start();
	}

	private void indexChanged(StoredHosts.@Nullable Entry before, StoredHosts.@Nullable Entry now) {
		StoredHosts.Entry entry = (now != null) ? now : before;
		if (entry != null && isOfOtherHost(entry)) {
			this.changes.add(before, now);
		}
		// also for this host's containers, with which the own copies change
		this.task.wakeAfter(this.hasFailed ? RETRY : DELAY);
	}

	private boolean isOfOtherHost(StoredHosts.Entry entry) {
		return !entry.node().equals(this.nodes.self().value());
	}

	private void restore(List<String> texts) {
		try {
			StoredHosts stored = StoredHosts.decode(texts);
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
		StoredHosts changed = this.changes.take(known, copies);
		boolean isOutdated = changed == null || changed.hasIndex() || !copies.equals(this.savedCopies) || this.hasFailed
				|| !this.file.isCurrent();
		if (known.equals(this.saved) && !isOutdated) {
			return;
		}
		if (known.equals(this.saved) && known.equals(KnownHosts.NONE)) {
			// the file lacks these changes now
			this.room = 0;
		}
		else if ((changed != null && append(changed)) || rewrite(known, copies)) {
			this.saved = known;
			this.savedCopies = copies;
		}
	}

	private boolean append(StoredHosts changed) {
		if (this.room <= 0 || !this.file.isCurrent()) {
			return false;
		}
		String text = changed.encode();
		this.room -= text.length();
		return this.room > 0 && this.file.append(Map.of(NAME, text));
	}

	private boolean rewrite(KnownHosts known, List<String> copies) {
		this.room = 0;
		StoredHosts stored = new StoredHosts(known,
				this.containers.values().stream().map(StoredHosts.Container::of).filter(this::isOfOtherHost).toList(),
				this.resources.values().stream().map(StoredHosts.Resource::of).filter(this::isOfOtherHost).toList(),
				copies, null);
		String text = stored.encode();
		this.room = text.length();
		this.hasFailed = !this.file.write(Map.of(NAME, text));
		return !this.hasFailed;
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
		if (this.file.isStored()) {
			save();
		}
	}

}
