package com.deblox.dockermod.recreation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import com.deblox.dockermod.engine.RequestId;
import com.deblox.dockermod.engine.ReschedulePolicy;
import com.deblox.dockermod.engine.TemporaryName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces one container: creates the new one beside it, stops the old one, and starts
 * the new one under the old name. If that fails, the old one runs again. The names and
 * the label of the new container show how far it came, so {@link Repair} can go on after
 * a crash at any step. At no time do both have a restart policy, so a daemon that starts
 * again never runs both.
 */
final class Recreation {

	private static final String IMAGE_OF_COMPOSE = "com.docker.compose.image";

	private static final String IMAGE = "Image";

	private static final String LABELS = "Labels";

	private static final String HOST_CONFIG = "HostConfig";

	private static final String RESTART_POLICY = "RestartPolicy";

	private static final String AUTO_REMOVE = "AutoRemove";

	private static final int BAD_REQUEST = 400;

	private static final int CONFLICT = 409;

	private final Containers containers;

	private final Startup startup;

	Recreation(Containers containers) {
		this.containers = containers;
		this.startup = new Startup(containers);
	}

	/**
	 * Replaces a container.
	 * @param old the inspected container
	 * @param change the changes
	 * @param dependents the containers that follow it
	 * @return the new container
	 * @throws DaemonError if the old container is as before
	 */
	Result run(JsonNode old, Change change, Dependents dependents) {
		check(old);
		Pair pair = create(old, change);
		try {
			swap(old, pair);
		}
		catch (DaemonError ex) {
			// the limits of a user could refuse the start of what ran until now
			undo(pair, this.containers.privileged()::start);
			restart(dependents.of(old));
			throw new DaemonError(CONFLICT, "The new container of " + pair.name()
					+ " does not run, so the old one is back: " + ex.getMessage());
		}
		return new Result(pair.id(), finish(pair, old, dependents));
	}

	/** Whether a container has the image that its tag means on this host. */
	boolean isNewest(JsonNode container) {
		return this.containers.image(container.path("Config").path(IMAGE).asString(""))
			.path("Id")
			.equals(container.path(IMAGE));
	}

	private static void check(JsonNode old) {
		String name = Containers.nameOf(old);
		if (old.path(HOST_CONFIG).path(AUTO_REMOVE).asBoolean()) {
			throw new DaemonError(CONFLICT, name
					+ " was started with --rm, so Docker removes it when it stops, and nothing could undo an update: run it again instead");
		}
		if (OwnContainer.read().is(Containers.idOf(old))) {
			throw new DaemonError(CONFLICT, "The node itself runs in " + name
					+ ", and could not end the update after the stop: replace it with docker on its host");
		}
		if (old.path("State").path("Paused").asBoolean()) {
			throw new DaemonError(CONFLICT, name + " is paused: unpause it first");
		}
	}

	private Pair create(JsonNode old, Change change) {
		String oldImage = old.path("Image").asString("");
		ObjectNode spec = CreateSpec.of(old, ImageDefaults.of(old, this.containers));
		String reference = spec.path(IMAGE).asString("");
		change.apply(spec);
		ReschedulePolicy.followChange(old.path("Config"), spec);
		CreateSpec.exposeBoundPorts(spec);
		JsonNode image = this.containers.image(spec.path(IMAGE).asString(""));
		if (spec.path(LABELS).path(IMAGE_OF_COMPOSE).asString("").equals(oldImage)
				&& spec.path(IMAGE).asString("").equals(reference)) {
			// compose would create the container again
			spec.withObject("/" + LABELS).set(IMAGE_OF_COMPOSE, image.path("Id"));
		}
		ObjectNode hostConfig = spec.withObject("/" + HOST_CONFIG);
		if (hostConfig.path(AUTO_REMOVE).asBoolean()) {
			throw new DaemonError(BAD_REQUEST,
					"A container with AutoRemove cannot be updated: leave the field out, or run the container anew");
		}
		JsonNode state = old.path("State");
		RecreationRecord record = new RecreationRecord(Containers.idOf(old), Containers.nameOf(old),
				state.path("Running").asBoolean() || state.path("Restarting").asBoolean(),
				old.path(HOST_CONFIG).path(RESTART_POLICY), hostConfig.path(RESTART_POLICY).deepCopy());
		record.write(spec);
		spec.withObject("/" + LABELS).put(RequestId.LABEL, this.containers.context().id().value());
		if (!this.containers.context().caller().isAdmin()) {
			removeDefaults(hostConfig);
		}
		hostConfig.set(RESTART_POLICY, noRestart());
		Endpoints endpoints = Endpoints.takeFrom(spec);
		String id = this.containers.create(TemporaryName.NEW.of(record.name()), spec);
		try {
			endpoints.connectOthers(id, this.containers);
			CopiedFiles files = new CopiedFiles(this.containers);
			files.copy(Containers.idOf(old), files.find(old), this.containers, id);
			return new Pair(id, record);
		}
		catch (RuntimeException ex) {
			this.containers.remove(id, true);
			throw ex;
		}
	}

	/**
	 * Daemons write their defaults into each container. Users may not send these fields,
	 * so their containers have no other values.
	 */
	private static void removeDefaults(ObjectNode hostConfig) {
		Map.of("Runtime", "runc", "CgroupnsMode", "host").forEach((name, value) -> {
			if (hostConfig.path(name).asString("").equals(value)) {
				hostConfig.remove(name);
			}
		});
		if (!hostConfig.path("MaskedPaths").isEmpty() && !hostConfig.path("ReadonlyPaths").isEmpty()) {
			hostConfig.remove(List.of("MaskedPaths", "ReadonlyPaths"));
		}
	}

	private void swap(JsonNode old, Pair pair) {
		this.containers.stop(old);
		// the daemon can refuse this while a container restarts
		this.containers.setRestartPolicy(pair.oldId(), noRestart());
		this.containers.rename(pair.oldId(), TemporaryName.OLD.of(pair.name()));
		this.containers.rename(pair.id(), pair.name());
		if (pair.record().runs()) {
			this.startup.run(pair.id());
		}
		this.containers.setRestartPolicy(pair.id(), pair.record().newPolicy());
	}

	private static ObjectNode noRestart() {
		return JsonNodeFactory.instance.objectNode().put("Name", "no");
	}

	/**
	 * Removes the new container, and brings the old one back. Each step can be repeated
	 * after a crash. The new one goes last, because its label is the record.
	 * @param starter starts the old container
	 */
	void undo(Pair pair, Consumer<String> starter) {
		JsonNode created = this.containers.find(pair.id());
		// "docker compose up" removes the new container
		if (created != null) {
			if (Containers.nameOf(created).equals(pair.name())) {
				this.containers.rename(pair.id(), TemporaryName.NEW.of(pair.name()));
			}
			this.containers.stop(created);
			this.containers.setRestartPolicy(pair.id(), noRestart());
		}
		JsonNode old = this.containers.inspect(pair.oldId());
		if (!Containers.nameOf(old).equals(pair.name())) {
			this.containers.rename(pair.oldId(), pair.name());
		}
		if (pair.record().runs()) {
			starter.accept(pair.oldId());
		}
		this.containers.setRestartPolicy(pair.oldId(), pair.record().oldPolicy());
		this.containers.remove(pair.id(), true);
	}

	/**
	 * Keeps the new container, and removes the old one. From the first step on, there is
	 * no way back: a half-removed container may not start again.
	 * @return the errors of the dependents
	 */
	List<String> finish(Pair pair, JsonNode replaced, Dependents dependents) {
		JsonNode old = this.containers.find(pair.oldId());
		if (old != null && !Containers.nameOf(old).equals(TemporaryName.DONE.of(pair.name()))) {
			this.containers.rename(pair.oldId(), TemporaryName.DONE.of(pair.name()));
		}
		List<String> warnings = new ArrayList<>();
		for (JsonNode dependent : dependents.of(replaced)) {
			try {
				warnings.addAll(run(this.containers.inspect(Containers.nameOf(dependent)),
						Dependents.change(dependent, pair.oldId(), pair.id()), dependents)
					.warnings());
			}
			catch (DaemonError ex) {
				warnings.add(Containers.nameOf(dependent) + " depends on " + pair.name() + ", and could not follow it: "
						+ ex.getMessage());
			}
		}
		this.containers.remove(pair.oldId(), false);
		return warnings;
	}

	/** They had the network of the old container, which has a new one now. */
	void restart(List<JsonNode> dependents) {
		for (JsonNode dependent : dependents) {
			if (dependent.path("State").path("Running").asBoolean()) {
				this.containers.restart(Containers.idOf(dependent));
			}
		}
	}

	/**
	 * A new container and the one that it replaces.
	 *
	 * @param id the id of the new one
	 * @param record the data about the old one
	 */
	record Pair(String id, RecreationRecord record) {

		String oldId() {
			return this.record.id();
		}

		String name() {
			return this.record.name();
		}

	}

	/**
	 * A replaced container.
	 *
	 * @param id the id of the new one
	 * @param warnings the errors of the containers that depend on it
	 */
	record Result(String id, List<String> warnings) {
	}

}
