package com.deblox.dockermod.restarts;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import com.deblox.dockermod.engine.Caller;
import com.deblox.dockermod.engine.DockerPath;
import com.deblox.dockermod.engine.Labels;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.engine.TemporaryName;
import com.deblox.dockermod.recreation.Containers;
import com.deblox.dockermod.rights.ContainerOwners;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The containers of this host that have a {@link Mark}, and their records. The caller has
 * the lock of the lineage.
 *
 * @param self this node
 * @param containers the containers of this host, for the node's own work
 * @param engine the last known id of the daemon, or an empty text
 * @param owners verifies owners
 * @param copies the records
 */
record LocalCopies(NodeName self, Containers containers, AtomicReference<String> engine, ContainerOwners owners,
		Copies copies) {

	/** The caller of the node's own work. No token can have this name. */
	static final Caller KEEPER = new Caller("node/restarts");

	private static final int MOST_RELOCATIONS = 10;

	String engineId() {
		String known = this.engine.get();
		return known.isEmpty() ? readEngineId() : known;
	}

	/** The daemon can have lost its disk, and with it its id. */
	String readEngineId() {
		String id = this.containers.execute("GET", DockerPath.of("info"), null).path("ID").asString("");
		this.engine.set(id);
		return id;
	}

	/** Returns the rows of the containers with the label of any lineage. */
	List<JsonNode> list() {
		return list(Labels.LINEAGE);
	}

	private List<JsonNode> list(String label) {
		DockerPath path = DockerPath.of("containers", "json").with("all", 1).withFilter("label", List.of(label));
		return this.containers.execute("GET", path, null).valueStream().toList();
	}

	/** Returns the containers of a lineage. During an update, there are two. */
	List<Local> of(String lineage) {
		return list(Labels.LINEAGE + "=" + lineage).stream()
			.map((row) -> find(Containers.idOf(row)))
			.filter(Objects::nonNull)
			.toList();
	}

	/** Returns {@code null} if the container is missing, or has no mark. */
	@Nullable Local find(String reference) {
		JsonNode container = this.containers.find(reference);
		Mark mark = (container != null) ? markOf(container, container.path("Config").path("Labels")) : null;
		return (container != null && mark != null) ? new Local(container, mark) : null;
	}

	/**
	 * Returns {@code null} also for a container with the labels of one on another host.
	 */
	@Nullable Mark markOf(JsonNode container, JsonNode labels) {
		Mark mark = Mark.of(labels);
		return (mark != null
				&& (mark.engine().equals(engineId()) || this.copies.find(Containers.idOf(container)) != null)) ? mark
						: null;
	}

	/**
	 * Writes the first record of a container. It takes over the files and the history of
	 * the copy before it.
	 */
	Copy record(Local local, Mark mark, Copy.State state) {
		Copy before = this.copies.current(mark.lineage());
		if (before == null && mark.previous() != null) {
			before = this.copies.current(mark.previous());
		}
		List<Relocation> relocations = Stream
			.concat((before != null) ? before.relocations().stream() : Stream.empty(),
					Stream.ofNullable(mark.relocation()))
			.distinct()
			.toList();
		Blueprint blueprint = Blueprint.of(local.json(), this.containers);
		Copy copy = new Copy(this.self.value(), mark, this.copies.now(), 0, state, local.id(),
				blueprint.summary(local.json(), this.owners.ownerOf(local.id())),
				relocations.subList(Math.max(relocations.size() - MOST_RELOCATIONS, 0), relocations.size()),
				Packing.pack(blueprint), (before != null) ? before.files() : "");
		this.copies.put(copy);
		return copy;
	}

	/** Brings a record up to date. */
	void update(Copy own, Local local, Copy.State state) {
		Blueprint blueprint = Blueprint.of(local.json(), this.containers);
		this.copies.put(own.with(state)
			.with(own.mark().on(engineId()))
			.withContainer(local.id(), blueprint.summary(local.json(), this.owners.ownerOf(local.id())),
					Packing.pack(blueprint)));
	}

	/**
	 * Removes the containers of a lineage, and keeps a record that can bring one back.
	 */
	void vacate(String lineage) {
		List<Local> found = of(lineage);
		Copy own = this.copies.own(lineage);
		if (own != null && this.copies.isCurrent(own)) {
			// otherwise, the removal would look like that of a person
			this.copies.put(own.withoutContainer());
		}
		found.forEach(this::remove);
	}

	/** Never removes a volume. */
	void remove(Local local) {
		this.containers.remove(local.id(), false);
	}

	/**
	 * A container of this host.
	 *
	 * @param json the container, as inspected
	 * @param mark its mark
	 */
	record Local(JsonNode json, Mark mark) {

		String id() {
			return Containers.idOf(this.json);
		}

		String name() {
			return Containers.nameOf(this.json);
		}

		/** A container that Docker is about to restart counts as running. */
		boolean isRunning() {
			return this.json.path("State").path("Running").asBoolean()
					|| this.json.path("State").path("Restarting").asBoolean();
		}

		boolean hasStatus(String status) {
			return this.json.path("State").path("Status").asString("").equals(status);
		}

		boolean isMoving() {
			return name().equals(TemporaryName.MOVED.of(TemporaryName.original(name())));
		}

		boolean isUpdating() {
			return !TemporaryName.original(name()).equals(name()) && !isMoving();
		}

	}

}
