package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Answers another node's request for an image with an {@link ImageExport}, whose blobs
 * all targets share for a minute. If that fails or gains nothing, the daemon saves the
 * image. Thread-safe.
 */
public final class ImageExportFilter implements EngineFilter, AutoCloseable {

	/** The header with the name of the node that gets the copy. */
	public static final String TARGET = "X-DockerMod-Copy-To";

	private static final Logger logger = LoggerFactory.getLogger(ImageExportFilter.class);

	/** A daemon saves a smaller image faster than it pushes one layer. */
	private static final long SMALL = 4L << 20;

	/** The classic store may not compress a larger image within {@link #PUSH_TIME}. */
	private static final long HUGE = 2L << 30;

	private static final Duration PUSH_TIME = Duration.ofMinutes(3);

	private static final Duration KEPT = Duration.ofMinutes(1);

	private final NodeName self;

	private final EngineClient daemon;

	private final Predicate<NodeName> hasClassicStore;

	/**
	 * While it exists, an image can still have the name of a push, also after a crash.
	 */
	private final Path folder;

	private final Map<String, Shared> exports = new HashMap<>();

	private final BackgroundTask cleaner = BackgroundTask.untilFinished("image-exports", KEPT.dividedBy(2),
			this::clean);

	private @Nullable LoopbackRegistry registry;

	ImageExportFilter(NodeName self, Engine daemon, Predicate<NodeName> hasClassicStore, Path folder) {
		this.self = self;
		this.daemon = EngineClient.ofNode(daemon, Duration.ofSeconds(30));
		this.hasClassicStore = hasClassicStore;
		this.folder = folder;
	}

	void start() {
		this.cleaner.start();
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("GET /images/**/get");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		String target = request.header(TARGET);
		if (target == null || !NodeName.isValid(target) || !request.caller().isAdmin()) {
			return next.execute(request);
		}
		String id = request.path().segments().get(1);
		Set<String> present = ImageCopyRequests.presentLayers(request);
		try {
			ImageDetails image = this.daemon.findImage(id);
			if (isWorthPushing(image, new NodeName(target), present, request.caller())) {
				InputStream archive = export(image, present, () -> save(request, next));
				return new EngineResponse(this.self, 200, Map.of("Content-Type", List.of("application/x-tar")), archive,
						() -> IOUtils.closeQuietly(archive));
			}
		}
		catch (IOException | DaemonError | EngineException | JacksonException ex) {
			logger.info("This host reads the whole image {} for its copy: {}", id, ex.getMessage());
		}
		return next.execute(request);
	}

	private boolean isWorthPushing(ImageDetails image, NodeName target, Set<String> present, Caller caller) {
		// an image without a name would be removed together with the name of the push
		if (image.size() < SMALL || image.tags().isEmpty()) {
			return false;
		}
		if (image.hasDescriptor()) {
			return true;
		}
		// The classic store compresses each layer that has never been in a registry,
		// once. A first copy does that for the next version, unless a failover waits.
		boolean preparesNext = image.digests().findAny().isEmpty() && image.size() < HUGE
				&& !caller.equals(Caller.NODE);
		// its manifest lacks the sizes of the layers that it skips, which containerd
		// needs
		return this.hasClassicStore.test(this.self) && this.hasClassicStore.test(target)
				&& (!present.isEmpty() || preparesNext);
	}

	private static InputStream save(EngineRequest request, Engine next) {
		EngineResponse saved = next.execute(request);
		if (saved.isError()) {
			throw new DaemonError(NodeResponse.Answered.of(saved));
		}
		return new BulkStream.Filter(saved.body()) {
			@Override
			public void close() {
				saved.close();
			}
		};
	}

	private InputStream export(ImageDetails image, Set<String> present, Supplier<InputStream> save) throws IOException {
		Deadline deadline = Deadline.in(PUSH_TIME);
		Shared shared = join(image);
		try {
			// the wait ends at the latest with the deadline of an earlier request
			synchronized (shared) {
				if (present.isEmpty() && !shared.blobs.hasRoomFor(image.size())) {
					throw new IOException(this.folder + " has no room for it");
				}
				try (ImagePush push = new ImagePush(this.daemon, image.id(), registry(), shared.blobs, deadline)) {
					return shared.export.archive(present, push, save);
				}
			}
		}
		finally {
			leave(shared);
		}
	}

	private synchronized LoopbackRegistry registry() throws IOException {
		if (this.registry == null) {
			this.registry = new LoopbackRegistry();
		}
		return this.registry;
	}

	private synchronized Shared join(ImageDetails image) throws IOException {
		Shared shared = this.exports.get(image.id());
		if (shared == null) {
			shared = new Shared(image, new PushedBlobs(this.folder.resolve(UUID.randomUUID().toString())));
			this.exports.put(image.id(), shared);
		}
		shared.users++;
		return shared;
	}

	private synchronized void leave(Shared shared) {
		shared.users--;
		shared.end = Deadline.in(KEPT);
		this.cleaner.wake();
	}

	/**
	 * Deletes the unused blobs, and the names that pushes have left. Returns whether all
	 * are gone.
	 */
	private synchronized boolean clean() {
		for (Shared shared : List.copyOf(this.exports.values())) {
			if (shared.users == 0 && shared.end.isExpired()) {
				shared.blobs.delete();
				this.exports.values().remove(shared);
			}
		}
		if (this.exports.isEmpty() && Files.exists(this.folder) && removeNames()) {
			FileSystemUtils.deleteRecursively(this.folder.toFile());
		}
		return this.exports.isEmpty() && !Files.exists(this.folder);
	}

	private boolean removeNames() {
		boolean areGone = true;
		for (JsonNode image : this.daemon.get(DockerPath.of("images", "json"))) {
			for (String name : DockerFormat.texts(image.path("RepoTags"))) {
				areGone &= !ImageReference.isOfCopy(name) || ImagePush.removeName(this.daemon, name);
			}
		}
		return areGone;
	}

	@Override
	public void close() {
		this.cleaner.close();
		synchronized (this) {
			IOUtils.closeQuietly(this.registry);
			this.exports.values().forEach((shared) -> shared.blobs.delete());
		}
	}

	/** An export, and the requests that use it. */
	private static final class Shared {

		private final PushedBlobs blobs;

		private final ImageExport export;

		private int users;

		private Deadline end = Deadline.in(KEPT);

		Shared(ImageDetails image, PushedBlobs blobs) {
			this.blobs = blobs;
			this.export = new ImageExport(image, blobs);
		}

	}

}
