package com.deblox.dockermod.core.index;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.cluster.membership.HostNotice.Kind;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the containers that exist on this host because its disk was cloned from another
 * host. Their labels name the home of the original's projects, so the index marks them as
 * {@linkplain ContainerEntry#CLONED_FROM cloned}. A file remembers them, because nothing
 * else tells once the original host has replaced its containers. For one thread at a
 * time.
 */
final class ClonedContainers {

	private static final Logger logger = LoggerFactory.getLogger(ClonedContainers.class);

	private final Nodes nodes;

	private final IdentityGuard identity;

	private final HostNotices notices;

	private final ShardedMap<ContainerEntry> map;

	private final DurableFile file;

	/** The node of the original, by the id of the container. */
	private final Map<String, String> originals = new HashMap<>();

	private boolean isFirstList = true;

	ClonedContainers(Nodes nodes, IdentityGuard identity, HostNotices notices, ShardedMap<ContainerEntry> map,
			DurableFile file) {
		this.nodes = nodes;
		this.identity = identity;
		this.notices = notices;
		this.map = map;
		this.file = file;
		try {
			file.read()
				.stream()
				.map((line) -> line.split(" ", -1))
				.filter((fields) -> fields.length == 2 && NodeName.isValid(fields[1]))
				.forEach((fields) -> this.originals.put(fields[0], fields[1]));
		}
		catch (IOException ex) {
			logger.warn("This node cannot read {} ({}): make the file readable", file, ex.toString());
		}
	}

	/**
	 * Marks the cloned containers among some containers of this host.
	 * @param entries the containers, by id
	 * @param isAll whether the host has no others
	 */
	void mark(Map<String, ContainerEntry> entries, boolean isAll) {
		Map<String, String> before = Map.copyOf(this.originals);
		NodeName stateOf = (isAll && this.isFirstList) ? this.identity.stateOf() : null;
		if (isAll) {
			this.isFirstList = false;
			this.originals.keySet().retainAll(entries.keySet());
		}
		// a clone can take the name of an original that is gone for good
		this.originals.values().removeIf(this.nodes.self().value()::equals);
		entries.replaceAll((id, entry) -> {
			NodeName found = (stateOf != null) ? stateOf : findOriginal(entry);
			String original = (found != null) ? this.originals.merge(id, found.value(), (known, same) -> known)
					: this.originals.get(id);
			return (original != null) ? entry.withLabel(ContainerEntry.CLONED_FROM, original) : entry;
		});
		if (!before.equals(this.originals)) {
			store();
		}
	}

	private @Nullable NodeName findOriginal(ContainerEntry own) {
		for (ContainerEntry other : this.map.everywhere(own.id())) {
			if (!other.node().equals(own.node()) && !other.isCloned() && isAnotherHost(other.node())
					&& isOriginal(other, own)) {
				return other.node();
			}
		}
		return null;
	}

	/** The index can still have this host under its former name. */
	private boolean isAnotherHost(NodeName name) {
		return this.nodes.find(name) != null && !this.identity.hasEngineOf(name);
	}

	/** A project has no containers outside its home, unless it spans hosts. */
	private boolean isOriginal(ContainerEntry other, ContainerEntry own) {
		String home = own.labels().getOrDefault(Labels.HOME, "");
		return home.equals(other.node().value())
				|| (!home.equals(own.node().value()) && this.nodes.isYounger(own.node(), other.node()));
	}

	private void store() {
		try {
			if (this.originals.isEmpty()) {
				this.file.delete();
			}
			else {
				this.file.writeToDisk(
						this.originals.entrySet().stream().map((one) -> one.getKey() + " " + one.getValue()).toList());
			}
		}
		catch (IOException ex) {
			logger.warn("This node cannot write {} ({}): {}", this.file, ex.toString(), FullDisk.remedy(ex));
		}
	}

	/** Reports the copies whose originals can still exist. */
	void report() {
		List<ContainerEntry> copies = this.originals.entrySet()
			.stream()
			.filter((one) -> this.nodes.find(new NodeName(one.getValue())) != null)
			.map((one) -> this.map.own(one.getKey()))
			.filter(Objects::nonNull)
			.toList();
		if (copies.isEmpty()) {
			this.notices.clear(Kind.CLONED);
			return;
		}
		NodeName self = this.nodes.self();
		String original = HostNotices.list(
				copies.stream().map((copy) -> this.originals.getOrDefault(copy.id(), "")).collect(Collectors.toSet()));
		this.notices.set(Kind.CLONED,
				self + " is a clone of " + original + ", and has copies of its containers: "
						+ HostNotices.list(copies.stream().map(ContainerEntry::name).toList()),
				"remove the copies, as in 'docker rm -f " + self + "/NAME'");
	}

}
