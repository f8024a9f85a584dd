package com.deblox.dockermod.core.recreation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides whether a new replica gets {@link EarlyChecks}. At a first start, a check can
 * mean something else, or do harm: it can pass at the temporary server of a database, or
 * create a file with the wrong owner.
 *
 * @param isAwaited whether another service waits until this one is healthy
 */
public record EarlyCheckChoice(ImageDetails image, boolean isAwaited) {

	/**
	 * With a later first check, a deploy would reach its time limit before the second.
	 */
	private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

	/**
	 * Asks the host for early checks, if they are safe.
	 * @param spec the spec with all its mounts, which is changed
	 * @param old the replica whose data it takes over, or {@code null}
	 */
	public void applyTo(ObjectNode spec, @Nullable ContainerDetails old) {
		if (spec.get(SpecValue.LABELS) instanceof ObjectNode labels && labels.has(Labels.NUMBER)
				&& (!isFirstStart(new CreateRequest(spec), old) || wouldTimeOut(spec))) {
			ObjectNode request = spec.objectNode();
			Optional.ofNullable(old)
				.flatMap((one) -> new EarlyChecks(one).findCost())
				.ifPresent((cost) -> request.put(EarlyChecks.COST, cost));
			labels.put(Labels.EARLY_CHECKS, request.toString());
		}
	}

	private boolean isFirstStart(CreateRequest spec, @Nullable ContainerDetails old) {
		Map<String, String> storage = storageOf(spec);
		if (old == null || !old.isWell()) {
			return this.isAwaited || !storage.isEmpty() || !spec.settings().volumesFrom().isEmpty();
		}
		old.mounts()
			.filter((mount) -> mount.isVolume() || mount.isBind())
			.forEach((mount) -> storage.remove(mount.destination(), mount.sourceInSpec()));
		return !storage.isEmpty();
	}

	/**
	 * Returns the source of each path that can hold data. A new anonymous volume has an
	 * empty one, and so has a tmpfs in the place of the image's volume.
	 */
	private Map<String, String> storageOf(CreateRequest spec) {
		Map<String, String> sources = new HashMap<>();
		Stream.concat(this.image.volumePaths().stream(), spec.volumePaths().stream())
			.forEach((path) -> sources.put(UnixPaths.clean(path), ""));
		for (String bind : spec.settings().binds()) {
			String[] parts = (bind + "::").split(":", -1);
			boolean isReadOnly = List.of(parts[2].split(",", -1)).contains("ro");
			sources.compute(UnixPaths.clean(parts[1]), (_, _) -> isReadOnly ? null : UnixPaths.clean(parts[0]));
		}
		for (MountRequest mount : spec.settings().mounts()) {
			if (mount.isVolume() || mount.isBind()) {
				sources.compute(UnixPaths.clean(mount.target()), (_, _) -> mount.isReadOnly() ? null : mount.source());
			}
		}
		return sources;
	}

	private boolean wouldTimeOut(JsonNode spec) {
		JsonNode check = EarlyCheckFilter.merge(this.image.config(), spec);
		return !check.has(EarlyChecks.START_PERIOD) && check.path("Interval").asLong(0) > LONGEST_WAIT.toNanos();
	}

}
