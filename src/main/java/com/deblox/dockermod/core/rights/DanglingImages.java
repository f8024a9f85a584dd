package com.deblox.dockermod.core.rights;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Removes the users' images on this host that have lost their last private name, as soon
 * as no container uses them. No user sees such an image, so no user could remove it. A
 * daemon does not know the former names of an image, so this class remembers them.
 * Thread-safe.
 */
final class DanglingImages implements EventListener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(DanglingImages.class);

	private static final Duration INTERVAL = Duration.ofMinutes(1);

	private static final int MOST = 50_000;

	private final EngineClient daemon;

	private final BackgroundTask task = BackgroundTask.of("dangling-images", this::sweep)
		.every(INTERVAL)
		.onFailure((ex) -> logger.debug("Earlier builds are not removed now: {}", ex.toString()));

	/** The last private name of each image that had one, by id. */
	private final Map<String, String> built = VerifiedOwners.memory(MOST);

	DanglingImages(Engine daemon) {
		this.daemon = EngineClient.ofNode(daemon, INTERVAL);
	}

	void start() {
		this.task.start();
	}

	/** An image can get and lose its name between two lists. */
	@Override
	public void event(DaemonEvent event) {
		String name = event.attributes().getOrDefault("name", "");
		if (event.type().equals("image") && event.action().equals("tag") && UserImageNames.isPrivate(name)) {
			this.built.put(event.actorId(), name);
		}
	}

	void sweep() {
		try (EngineResponse response = this.daemon.open("GET", DockerPath.of("images", "json"), null)) {
			if (!response.isError()) {
				JsonMapper.shared().readTree(response.readBody()).forEach(this::sweep);
			}
		}
	}

	private void sweep(JsonNode image) {
		String id = DockerObject.of(image).id();
		List<String> tags = VisibleImages.names(image, VisibleImages.TAGS);
		tags.stream().filter(UserImageNames::isPrivate).forEach((tag) -> this.built.put(id, tag));
		// an image with a digest of a registry is shared by all users
		if (tags.isEmpty() && this.built.containsKey(id)
				&& VisibleImages.names(image, "RepoDigests").stream().allMatch(UserImageNames::isPrivate)) {
			// the daemon refuses if a container uses the image
			try (EngineResponse response = this.daemon.open("DELETE", DockerPath.of("images", id), null)) {
				if (!response.isError()) {
					logger.info("This host removed an earlier build of {}", this.built.remove(id));
				}
			}
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

}
