package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.formats.DockerFormat;

/**
 * Pushes an image to the {@link LoopbackRegistry}. The image has a second name from the
 * first push until the close. For one thread.
 */
final class ImagePush implements AutoCloseable {

	private static final Pattern RESULT = Pattern.compile(": digest: (sha256:[0-9a-f]{64}) size");

	/** An empty login, without which older daemons refuse a push. */
	private static final String NO_LOGIN = "e30=";

	private final EngineClient daemon;

	private final String id;

	private final LoopbackRegistry registry;

	private final PushedBlobs blobs;

	private final String repository;

	private final Deadline deadline;

	private boolean isTagged;

	ImagePush(EngineClient daemon, String id, LoopbackRegistry registry, PushedBlobs blobs, Deadline deadline) {
		this.daemon = daemon;
		this.id = id;
		this.registry = registry;
		this.blobs = blobs;
		this.repository = registry.open(blobs);
		this.deadline = deadline;
	}

	/** Returns the digest of the index or the manifest. */
	String run() throws IOException {
		if (!this.isTagged) {
			checkReach();
			this.isTagged = true;
			this.daemon.post(DockerPath.of("images", this.id, "tag").with("repo", this.repository).with("tag", tag()),
					null);
		}
		EngineRequest push = EngineRequest
			.of("POST", DockerPath.of("images", this.repository, "push").with("tag", tag()), this.daemon.context(),
					this.deadline)
			.withHeader(EngineRequest.REGISTRY_AUTH, NO_LOGIN);
		String progress = new String(this.daemon.engine().execute(push).takeBody(), StandardCharsets.UTF_8).strip();
		Matcher result = RESULT.matcher(progress);
		if (!result.find()) {
			throw new IOException(progress.substring(progress.lastIndexOf('\n') + 1));
		}
		return result.group(1);
	}

	private String tag() {
		return PushedBlobs.digits(this.id).substring(0, DockerFormat.SHORT_ID);
	}

	/**
	 * A daemon with another loopback would give the image to whoever has the port there.
	 */
	private void checkReach() throws IOException {
		this.daemon.tryGet(DockerPath.of("distribution", this.repository, "json"));
		if (!this.blobs.isReached()) {
			throw new IOException("the daemon does not reach this node at 127.0.0.1");
		}
	}

	/**
	 * Returns whether the name is gone. A daemon keeps the last name of a container's
	 * image.
	 */
	static boolean removeName(EngineClient daemon, String name) {
		try {
			daemon.executeIfFound("DELETE", DockerPath.of("images", name).with("noprune", 1));
			return true;
		}
		catch (DaemonError | EngineException ex) {
			return false;
		}
	}

	@Override
	public void close() {
		if (this.isTagged) {
			removeName(this.daemon, this.repository + ":" + tag());
		}
		this.registry.release(this.blobs);
	}

}
