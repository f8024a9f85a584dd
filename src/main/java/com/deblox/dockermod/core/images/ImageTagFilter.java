package com.deblox.dockermod.core.images;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes a tag mean the same image on this host as in the whole cluster. If another node
 * has a newer image of a tag, this host answers as if it did not have the tag, until the
 * newer image is copied. So each request uses the newest image, wherever it comes from.
 */
public final class ImageTagFilter implements EngineFilter {

	/**
	 * The header of the requests that copy an image from another node. A list of images
	 * then has their layers. Daemons ignore the header.
	 */
	public static final String COPY = "X-DockerMod-Copy";

	/**
	 * The header of a request for an image's archive with the layers to leave out, as
	 * digests in hexadecimal, separated by commas.
	 */
	public static final String WITHOUT = "X-DockerMod-Without-Layers";

	/**
	 * The field with the layers of an image in the containerd store. It can have a layer
	 * in another compression, and then needs it all the same.
	 */
	public static final String UNPACKED = "UnpackedLayers";

	private static final Logger logger = LoggerFactory.getLogger(ImageTagFilter.class);

	/**
	 * BuildKit's clients give up if the connection takes longer than 20 seconds.
	 */
	private static final Duration BUILDKIT_TIME = Duration.ofSeconds(15);

	private static final Duration BUILD_TIME = Duration.ofMinutes(10);

	private static final String CREATE = "POST /containers/create";

	private final NodeName self;

	private final ImageIndex index;

	private final ImageTracker tracker;

	private final ImageCopyRequests copies;

	/** The pulls and loads that clients are running on this host. */
	private final AtomicInteger arriving = new AtomicInteger();

	private volatile Consumer<Duration> beforeBuild = (longest) -> {
	};

	ImageTagFilter(NodeName self, ImageIndex index, ImageTracker tracker) {
		this.self = self;
		this.index = index;
		this.tracker = tracker;
		this.copies = new ImageCopyRequests(self, tracker, index);
	}

	/**
	 * Sets the action that provides images of other hosts before a build starts here. A
	 * node cannot see the {@code FROM} of a build with BuildKit.
	 * @param action the action, which gets the longest time that it may take
	 */
	public void beforeBuild(Consumer<Duration> action) {
		this.beforeBuild = action;
	}

	/**
	 * Whether clients pull or load images on this host at this moment. These can be the
	 * images that this host lacks.
	 */
	public boolean isReceiving() {
		return this.arriving.get() > 0;
	}

	/**
	 * Notes a push that this host's daemon has not seen, since a builder has sent it.
	 * @param tags the tags, which this host has
	 */
	public void pushed(Collection<String> tags) {
		this.tracker.publishPushed(tags);
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.isBelow("images", "build", "session", "grpc", "commit") || operation.name().equals(CREATE);
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		List<String> segments = request.path().segments();
		return switch (segments.getFirst()) {
			case "images" -> onImages(request, segments, next);
			case "containers" -> use(imagesOf(request.body()), request, next);
			case "build" -> {
				if (segments.size() == 1) {
					this.beforeBuild.accept(BUILD_TIME);
				}
				yield track(request, next);
			}
			case "session", "grpc" -> {
				this.beforeBuild.accept(BUILDKIT_TIME);
				EngineResponse response = next.execute(request);
				yield (response.hijacked() != null && segments.getFirst().equals("grpc"))
						? response.withStream(new BuildKitStream(response.body(), this::reconcile)) : response;
			}
			case "commit" -> track(request, next);
			default -> next.execute(request);
		};
	}

	private EngineResponse onImages(EngineRequest request, List<String> segments, Engine next) {
		if (request.header(COPY) != null) {
			return this.copies.execute(request, next);
		}
		String image = String.join("/", segments.subList(1, segments.size() - 1));
		if (request.method().equals("GET")) {
			return use(image.isEmpty() ? request.path().values("names") : List.of(image), request, next);
		}
		if (!request.method().equals("POST")) {
			this.copies.remove(String.join("/", segments.subList(1, segments.size())));
			return track(request, next);
		}
		return switch (segments.getLast()) {
			case "create", "load" -> ImageCopyRequests.count(this.arriving, () -> track(request, next));
			case "push" -> {
				String tag = request.path().parameter("tag");
				EngineResponse refusal = refuse((tag != null && !tag.isEmpty()) ? image + ":" + tag : image);
				yield (refusal != null) ? refusal : track(request, next);
			}
			default -> {
				EngineResponse refusal = refuse(image);
				yield (refusal != null) ? refusal : track(request, next);
			}
		};
	}

	private static List<String> imagesOf(byte @Nullable [] spec) {
		try {
			return (spec != null) ? SpecImages.all(JsonMapper.shared().readTree(spec)) : List.of();
		}
		catch (JacksonException ex) {
			// the daemon reports the error
			return List.of();
		}
	}

	private EngineResponse use(List<String> images, EngineRequest request, Engine next) {
		for (String image : images) {
			EngineResponse refusal = refuse(image);
			if (refusal != null) {
				return refusal;
			}
		}
		return next.execute(request);
	}

	/**
	 * Creates the error for an image that exists, and that no node can provide now. After
	 * a 404, clients would pull an unrelated image of this name from a registry.
	 * @param holder the node that has it, and does not answer
	 */
	public static EngineException holderUnavailable(String image, NodeName holder) {
		return new EngineException(ErrorCode.NOT_ALL_ASKED, holder,
				"The newest image " + image + " is on " + holder + ", which does not answer: wait until " + holder
						+ " is back, or build the image again. If " + holder
						+ " is gone for good, run 'dockermod nodes unregister " + holder + "'");
	}

	/** Returns the 404 response for an outdated image, or {@code null} to continue. */
	private @Nullable EngineResponse refuse(String image) {
		NodeName holder = this.index.onlyHolderIfUnavailable(image);
		if (holder != null) {
			throw holderUnavailable(image, holder);
		}
		return this.index.isOutdated(image, this.self) ? EngineResponse.error(this.self, 404, "No such image: " + image)
				: null;
	}

	/**
	 * Executes a request that can change tags. The other nodes know the change before the
	 * client sees the end of the response.
	 */
	private EngineResponse track(EngineRequest request, Engine next) {
		EngineResponse response = next.execute(request);
		if (response.bodyInMemory() != null || response.header("Content-Length") != null) {
			// the client sees the end of such a response at its last byte
			reconcile();
			return response;
		}
		return response.withStream(new TrackedStream(response.body()));
	}

	private void reconcile() {
		try {
			this.tracker.publish();
		}
		catch (RuntimeException ex) {
			// the request succeeded, and the tracker compares again soon
			logger.debug("The tags are not published: {}", ex.toString());
		}
	}

	/** Publishes the changed tags before it reports its end. */
	private final class TrackedStream extends FilterInputStream {

		private boolean isTracked;

		TrackedStream(InputStream body) {
			super(body);
		}

		@Override
		public int read() throws IOException {
			return track(super.read());
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			return track(super.read(bytes, offset, length));
		}

		private int track(int read) {
			if (read < 0 && !this.isTracked) {
				this.isTracked = true;
				reconcile();
			}
			return read;
		}

	}

}
