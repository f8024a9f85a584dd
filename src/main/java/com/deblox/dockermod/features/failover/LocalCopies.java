package com.deblox.dockermod.features.failover;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.events.Relocation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The containers of this host that have a {@link FailoverLabel}, and their records. The
 * caller holds the lock of the lineage.
 *
 * @param client the client of this host, for the node's own work
 * @param engine the last known id of the daemon, or an empty string
 */
record LocalCopies(NodeName self, EngineClient client, AtomicReference<String> engine, CopyRecords copies,
		Nodes nodes) {

	/** The identity for the node's own work. No token can have this name. */
	static final Caller RECONCILER = new Caller("node/restarts");

	private static final int MOST_RELOCATIONS = 10;

	String engineId() {
		String known = this.engine.get();
		return known.isEmpty() ? readEngineId() : known;
	}

	/** Asks the daemon for its id, which changes if the daemon loses its disk. */
	String readEngineId() {
		String id = this.client.get(DockerPath.of("info")).path("ID").asString("");
		this.engine.set(id);
		return id;
	}

	/** Lists the containers that have a lineage label. */
	List<ContainerSummary> list() {
		return this.client.list("label", Labels.LINEAGE);
	}

	/** Returns the containers of a lineage. During an update, there are two. */
	List<Local> of(String lineage) {
		return this.client.list("label", Labels.LINEAGE + "=" + lineage)
			.stream()
			.map((row) -> find(row.id()))
			.filter(Objects::nonNull)
			.toList();
	}

	/** Returns {@code null} if the container is missing, or has no failover label. */
	@Nullable Local find(String reference) {
		ContainerDetails container = this.client.find(reference);
		FailoverLabel label = (container != null) ? labelOf(container) : null;
		return (container != null && label != null) ? new Local(container, label) : null;
	}

	/**
	 * Returns the failover label of a listed or inspected container, or {@code null}
	 * unless a node has written it for this host. So it ignores a container that has the
	 * labels or the id of one on another host, as on a clone. It accepts the record of
	 * another node only if that node is this host under a former name.
	 */
	@Nullable FailoverLabel labelOf(ContainerView container) {
		FailoverLabel label = FailoverLabel.of(container.labels());
		String id = container.id();
		if (label == null || this.copies.findOwn(id) != null) {
			return label;
		}
		CopyRecord other = this.copies.find(null, id);
		if (other != null) {
			return (isOfThisEngine(other) && this.nodes.member(other.host()) == null) ? label : null;
		}
		ContainerDetails inspected = (container instanceof ContainerDetails details) ? details : this.client.find(id);
		return (inspected != null && label.engine().equals(engineId()) && isGenuine(label, inspected)) ? label : null;
	}

	/**
	 * Whether a node has written a label. A user could forge one through the labels of an
	 * image, or name the lineage of another owner.
	 */
	private boolean isGenuine(FailoverLabel label, ContainerDetails container) {
		String owner = container.owner();
		return !Provenance.isOfNode(container.name(), owner)
				&& Stream.concat(Stream.of(label.lineage()), Stream.ofNullable(label.previous()))
					.map(this.copies::current)
					.allMatch((copy) -> copy == null || copy.owner().equals(owner))
				&& Provenance.isRequested(Labels.FAILOVER, container, this.client);
	}

	boolean isOfThisEngine(CopyRecord copy) {
		return copy.label().engine().equals(engineId());
	}

	/**
	 * Writes the first record of a container. It inherits the files and the history of
	 * the copy before it.
	 */
	CopyRecord record(Local local, FailoverLabel label, CopyRecord.State state) {
		CopyRecord before = this.copies.current(label.lineage());
		if (before == null && label.previous() != null) {
			before = this.copies.current(label.previous());
		}
		List<Relocation> relocations = Stream
			.concat((before != null) ? before.relocations().stream() : Stream.empty(),
					Stream.ofNullable(label.relocation()))
			.distinct()
			.toList();
		PortableSpec portable = PortableSpec.of(local.details(), this.client);
		// date the record before another daemon's copy of the same generation, so that a
		// newly discovered container never replaces that copy
		long born = (before != null && before.lineage().equals(label.lineage()) && !before.host().equals(this.self)
				&& before.label().generation() == label.generation() && !isOfThisEngine(before)) ? before.born() - 1
						: this.copies.now();
		CopyRecord copy = new CopyRecord(this.self.value(), label.on(engineId()), born, 0, state, local.id(),
				portable.summary(local.details()),
				relocations.subList(Math.max(relocations.size() - MOST_RELOCATIONS, 0), relocations.size()),
				RecordCompression.pack(portable), (before != null) ? before.files() : "");
		this.copies.put(copy);
		return copy;
	}

	void update(CopyRecord own, Local local, CopyRecord.State state) {
		PortableSpec portable = PortableSpec.of(local.details(), this.client);
		this.copies.put(own.with(state)
			.with(own.label().on(engineId()))
			.withContainer(local.id(), portable.summary(local.details()), RecordCompression.pack(portable)));
	}

	/**
	 * Removes the containers of a lineage, and keeps a record that can bring one back.
	 */
	void vacate(String lineage) {
		List<Local> found = of(lineage);
		CopyRecord own = this.copies.own(lineage);
		if (own != null && this.copies.isCurrent(own)) {
			// clear the id first, or the reconciler would take the removal for a user's,
			// and end the record
			this.copies.put(own.withoutContainer());
		}
		found.forEach(this::remove);
	}

	/**
	 * Whether the daemon remembers that somebody removed a container. It keeps its last
	 * 256 events, until it stops.
	 */
	boolean hasSeenRemoval(String id) {
		DockerPath path = DockerPath.of("events")
			.with("since", 1)
			.with("until", DockerFormat.unixTime(Instant.ofEpochMilli(this.copies.now())))
			.with("filters", JsonMapper.shared()
				.writeValueAsString(Map.of("container", List.of(id), "event", List.of("destroy"))));
		return !this.client.get(path).isMissingNode();
	}

	/** Removes a container, but none of its volumes. */
	void remove(Local local) {
		this.client.removeKeepingLog(local.id());
	}

	/** A container of this host, with its verified label. */
	record Local(ContainerDetails details, FailoverLabel label) {

		String id() {
			return this.details.id();
		}

		String name() {
			return this.details.name();
		}

		/** A container that Docker is about to restart counts as running. */
		boolean isRunning() {
			return this.details.isRunningOrRestarting();
		}

		boolean hasStatus(String status) {
			return this.details.status().equals(status);
		}

		boolean isMoving() {
			return name().equals(TemporaryName.MOVED.of(TemporaryName.original(name())));
		}

		boolean isUpdating() {
			return !TemporaryName.original(name()).equals(name()) && !isMoving();
		}

	}

}
