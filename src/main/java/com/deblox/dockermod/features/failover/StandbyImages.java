package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Nodes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that a second host has the image of each container of this host, because
 * this host cannot send it when it is lost.
 */
final class StandbyImages implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(StandbyImages.class);

	/**
	 * How often the node checks the second host again, because a prune directly at its
	 * daemon removes the unused image.
	 */
	private static final Duration INTERVAL = Duration.ofMinutes(1);

	private final CopyRecords copies;

	private final Nodes nodes;

	private final FailoverImages images;

	private final FailoverTargets targets;

	private final BackgroundTask task = BackgroundTask.untilFinished("standby-images", INTERVAL, this::run);

	/** The host that had each image at the last check, by the id of the image. */
	private Map<String, NodeName> spares = Map.of();

	private Deadline nextLook = Deadline.in(INTERVAL);

	StandbyImages(CopyRecords copies, Nodes nodes, FailoverImages images, FailoverTargets targets) {
		this.copies = copies;
		this.nodes = nodes;
		this.images = images;
		this.targets = targets;
	}

	void start() {
		this.copies.addListener((key, before, now) -> {
			if (now != null && now.host().equals(this.nodes.self())) {
				this.task.wake();
			}
		});
		this.task.start();
	}

	private boolean run() {
		boolean isDue = this.nextLook.isExpired();
		this.nextLook = isDue ? Deadline.in(INTERVAL) : this.nextLook;
		Map<String, CopyRecord> users = new HashMap<>();
		this.copies.ownLineages()
			.stream()
			.map(this.copies::own)
			.filter(Objects::nonNull)
			.forEach((own) -> users.put(own.summary().imageId(), own));
		Map<String, NodeName> spares = new HashMap<>();
		users.forEach((image, copy) -> {
			NodeName known = this.spares.get(image);
			boolean isThere = known != null && (!isDue || !this.images.holders(copy, List.of(known)).isEmpty());
			NodeName spare = isThere ? known : provide(copy);
			if (spare != null) {
				spares.put(image, spare);
			}
		});
		this.spares = spares;
		return users.isEmpty();
	}

	private @Nullable NodeName provide(CopyRecord copy) {
		try {
			List<NodeName> candidates = this.targets.preview(copy);
			List<NodeName> holders = this.images.holders(copy, candidates);
			if (!holders.isEmpty() || candidates.isEmpty()) {
				return holders.stream().findFirst().orElse(null);
			}
			this.images.bring(copy, candidates.getFirst());
			return candidates.getFirst();
		}
		catch (EngineException ex) {
			logger.info("No second host has the image of {} yet: {}", copy.name(), ex.getMessage());
			return null;
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

}
