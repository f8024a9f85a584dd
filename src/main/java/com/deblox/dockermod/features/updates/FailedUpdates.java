package com.deblox.dockermod.features.updates;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which containers of the cluster failed with a newer image. Thread-safe.
 */
public final class FailedUpdates implements UpdateListener, ProblemSource {

	private static final Logger logger = LoggerFactory.getLogger(FailedUpdates.class);

	/** The most entries of one owner. */
	private static final int MOST = 200;

	private static final int LONGEST_TEXT = 1000;

	/** After this time, an entry expires unless it is still a problem. */
	private static final Duration KEPT = Duration.ofDays(90);

	private final DurableMap<FailedUpdate> map;

	private final ContainerIndex index;

	private final NodeName self;

	FailedUpdates(DurableMap<FailedUpdate> map, ContainerIndex index, NodeName self, Clock clock) {
		this.map = map;
		this.index = index;
		this.self = self;

		map.expire((update) -> update.changed() < clock.millis() - KEPT.toMillis() && containerOf(update) == null);
	}

	@Override
	public void failed(ContainerDetails container, String image, String reason) {
		UpdateTarget target = UpdateTarget.of(this.self, container);
		ContainerEntry entry = this.index.on(target.node(), target.id());
		if (entry == null) {
			return;
		}
		String owner = ownerOf(entry);
		FailedUpdate before = this.map.copy().get(target.reference());
		boolean hasRoom = (before != null && before.owner().equals(owner))
				|| all().stream().filter((update) -> update.owner().equals(owner)).count() < MOST;
		if (!hasRoom || target.name().length() + target.image().length() > LONGEST_TEXT) {
			logger.warn("The failed update of the container {} is not among the problems, because its owner has {} "
					+ "already, or its name is too long", target.id(), MOST);
			return;
		}
		put(new FailedUpdate(this.self.value(), target.name(), owner, target.service(), target.image(), image,
				reason.substring(0, Math.min(reason.length(), LONGEST_TEXT)), true, 0));
	}

	@Override
	public void succeeded(ContainerDetails container, boolean keepsImage) {
		UpdateTarget target = UpdateTarget.of(this.self, container);
		for (FailedUpdate update : bad()) {
			boolean isOfContainer = update.name().equals(target.name()) && update.service().equals(target.service())
					&& (update.node().equals(this.self.value()) || atItsNode(update) == null);
			if (isOfContainer) {
				put(update.closed(keepsImage));
			}
		}
	}

	/**
	 * Stores an entry. If the replication fails, this method only logs that, because the
	 * client must still get the result of the update.
	 */
	private void put(FailedUpdate update) {
		try {
			this.map.write(update);
		}
		catch (EngineException | HazelcastException | HazelcastInstanceNotActiveException ex) {
			logger.warn("The other nodes learn the result of the update of {} later: {}", update.name(), ex.toString());
		}
	}

	private Collection<FailedUpdate> all() {
		return this.map.copy().all().values();
	}

	/** Returns the failures whose images still count as bad. */
	List<FailedUpdate> bad() {
		return all().stream().filter((update) -> !update.imageId().isEmpty()).toList();
	}

	@Override
	public List<Problem> problems() {
		return all().stream()
			.flatMap(
					(update) -> Stream.ofNullable(containerOf(update)).map((container) -> problemOf(update, container)))
			.toList();
	}

	private static Problem problemOf(FailedUpdate update, ContainerEntry container) {
		return Problem.of(Problem.Kind.UPDATE_FAILED, container, TimeUnit.MILLISECONDS.toSeconds(update
			.changed()), 0, "it did not run with the newer " + update.image()
					+ ", and has the old image again. Update it when the tag is fixed, or accept the old image with 'dockermod update --keep-image'",
				update.reason());
	}

	/**
	 * Returns the container that still has a failure, or {@code null} if somebody has
	 * updated it, removed it or created it again on its host. A newer container on
	 * another host inherits the failure, because a move or a failover keeps the old
	 * image.
	 */
	private @Nullable ContainerEntry containerOf(FailedUpdate update) {
		if (!update.open()) {
			return null;
		}
		long failure = TimeUnit.MILLISECONDS.toSeconds(update.changed());
		ContainerEntry same = atItsNode(update);
		if (same != null) {
			return (same.created() <= failure && ownerOf(same).equals(update.owner())) ? same : null;
		}
		return this.index.byName(update.name())
			.stream()
			.filter((entry) -> entry.created() >= failure && ownerOf(entry).equals(update.owner())
					&& entry.image().equals(update.image()))
			.findFirst()
			.orElse(null);
	}

	private @Nullable ContainerEntry atItsNode(FailedUpdate update) {
		return this.index.byName(update.name())
			.stream()
			.filter((entry) -> entry.node().value().equals(update.node()))
			.findFirst()
			.orElse(null);
	}

	private static String ownerOf(ContainerEntry entry) {
		return ProjectName.ownerOfLabel(entry.owner());
	}

}
