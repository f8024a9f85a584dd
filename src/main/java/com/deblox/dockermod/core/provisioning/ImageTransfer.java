package com.deblox.dockermod.core.provisioning;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.images.CheckedImageArchive;
import com.deblox.dockermod.core.images.ImageExportFilter;
import com.deblox.dockermod.core.images.ImageTagFilter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

/**
 * One copy of an image: sends the response of {@code GET /images/{id}/get} to
 * {@code POST /images/load} as it arrives, and stores nothing. The copy gets its tag
 * last, so a broken one changes nothing. Interrupting its thread closes both connections.
 */
final class ImageTransfer implements Callable<@Nullable String> {

	/** A daemon writes the whole image to its disk before it sends the first byte. */
	private static final Duration MAX_PREPARATION = Duration.ofMinutes(10);

	private static final int ERROR_LIMIT = 64 * 1024;

	/** The system's error text for a full disk, which daemons repeat. */
	private static final String NO_SPACE = "no space left on device";

	private final String image;

	private final Engine source;

	private final Engine target;

	private final NodeName targetName;

	private final RequestContext context;

	private final Deadline deadline;

	private final LongAdder copied;

	private final UnaryOperator<EngineRequest> login;

	private final LongAdder sent = new LongAdder();

	private volatile @Nullable String id;

	private volatile long lastByte = System.nanoTime();

	private volatile boolean started;

	private volatile @Nullable String sourceFailure;

	/**
	 * Creates a transfer that has not started.
	 * @param image the name of the image, which the copy gets, too; or its id
	 * @param deadline limits the time without a byte
	 * @param copied counts the bytes
	 */
	ImageTransfer(String image, Engine source, Engine target, NodeName targetName, RequestContext context,
			Deadline deadline, LongAdder copied, UnaryOperator<EngineRequest> login) {
		this.image = image;
		this.source = source;
		this.target = target;
		this.targetName = targetName;
		this.context = context;
		this.deadline = deadline;
		this.copied = copied;
		this.login = login;
	}

	String progress() {
		return this.started ? this.sent.sum() / 1_000_000 + " MB sent" : "reading its layers";
	}

	boolean isStalled() {
		Duration silence = this.started ? this.deadline.idleTimeout() : MAX_PREPARATION;
		return this.deadline.isExpired() || (silence != null && System.nanoTime() - this.lastByte > silence.toNanos());
	}

	/**
	 * Returns the id of the copy on the target, or {@code null} if it has the name of the
	 * image. A digest cannot name a copy: only a registry can assign one.
	 */
	@Nullable String id() {
		return this.id;
	}

	/**
	 * Returns the error of a daemon, or {@code null} if the target has the image now.
	 */
	@Override
	public @Nullable String call() {
		ImageDetails original;
		try (EngineResponse inspected = this.source.execute(request("GET", ImageDetails.withManifests(this.image)))) {
			if (inspected.isError()) {
				return message(inspected);
			}
			original = new ImageDetails(JsonMapper.shared().readTree(inspected.readBody()));
		}
		String id = original.id();
		if (tagOf(id) == null && isOnTarget(original)) {
			this.id = id;
			return null;
		}
		if (original.isPartial()) {
			List<String> whole = original.wholePlatforms();
			return pull(original, (original.platform() == null && whole.size() == 1) ? whole.getFirst() : null,
					"the containerd image store has not kept all its layers");
		}
		List<String> present = present(original.layers());
		String failure = transfer(original, present);
		// the target may have removed these layers meanwhile, or have another compression
		return (failure != null && !present.isEmpty() && !failure.contains(NO_SPACE)) ? transfer(original, List.of())
				: failure;
	}

	/** A failed copy can have left a partial image. */
	private boolean isOnTarget(ImageDetails original) {
		ImageDetails copy = findOnTarget(original.id());
		return !copy.isMissing() && (!copy.isPartial() || original.isPartial());
	}

	/** An id prefix looks like a name. */
	private @Nullable String tagOf(String id) {
		boolean isId = this.image.length() >= DockerFormat.SHORT_ID && id.startsWith("sha256:" + this.image);
		return isId ? null : ImageReference.toTag(this.image);
	}

	private @Nullable String idOnTarget(String reference) {
		ImageDetails image = findOnTarget(reference);
		return image.isMissing() ? null : image.id();
	}

	private ImageDetails findOnTarget(String reference) {
		try (EngineResponse inspected = this.target.execute(request("GET", ImageDetails.withManifests(reference)))) {
			return new ImageDetails(inspected.isError() ? MissingNode.getInstance()
					: JsonMapper.shared().readTree(inspected.readBody()));
		}
	}

	/** Pulls what the source cannot send. A digest means exactly the same image. */
	private @Nullable String pull(ImageDetails original, @Nullable String platform, String reason) {
		String error = "it has no name in a registry";
		for (String digest : original.digests().filter((name) -> !ImageReference.isPrivate(name)).toList()) {
			EngineRequest pull = request("POST",
					DockerPath.of("images", "create").with("fromImage", digest).with("platform", platform));
			try (EngineResponse pulled = this.target
				.execute(this.login.apply(pull.withStreaming(StreamOptions.ANSWER)))) {
				error = pulled.isError() ? message(pulled)
						: PullResponse.read(new MonitoredStream(pulled.body(), false)).error();
			}
			String copy = idOnTarget(digest);
			// the target can have the same digest for another platform
			if (copy != null && (platform == null || error == null)) {
				return tag(original.id(), copy);
			}
		}
		return reason + ", and a pull failed (" + error + "): pull the image on all nodes, or build it again";
	}

	private @Nullable String transfer(ImageDetails original, List<String> present) {
		this.started = false;
		EngineRequest save = request("GET", DockerPath.of("images", original.id(), "get"))
			.withStreaming(StreamOptions.ANSWER)
			.withHeader(ImageTagFilter.COPY, "1")
			.withHeader(ImageExportFilter.TARGET, this.targetName.value());
		try (EngineResponse saved = this.source
			.execute(present.isEmpty() ? save : save.withHeader(ImageTagFilter.WITHOUT, String.join(",", present)))) {
			return saved.isError() ? pullUnsaved(original, saved) : load(saved, original, present);
		}
	}

	/**
	 * The containerd store cannot save an image that it has pulled only for another
	 * platform than its own.
	 */
	private @Nullable String pullUnsaved(ImageDetails original, EngineResponse refusal) {
		String platform = original.platform();
		if (platform == null || (refusal.status() != 404 && refusal.status() != 500)
				|| original.digests().allMatch(ImageReference::isPrivate)) {
			return message(refusal);
		}
		return pull(original, platform + (original.variant().isEmpty() ? "" : "/" + original.variant()),
				message(refusal));
	}

	/** Returns the digests of the lowest layers, as far as the target has them. */
	private List<String> present(JsonNode layers) {
		int most = 0;
		try (EngineResponse listed = this.target
			.execute(request("GET", DockerPath.of("images", "json")).withHeader(ImageTagFilter.COPY, "1"))) {
			for (JsonNode image : listed.isError() ? JsonNodeFactory.instance.arrayNode()
					: JsonMapper.shared().readTree(listed.readBody())) {
				int same = 0;
				JsonNode others = image.path(image.has("Layers") ? "Layers" : ImageTagFilter.UNPACKED);
				while (same < layers.size() && layers.get(same).equals(others.get(same))) {
					same++;
				}
				most = Math.max(most, same);
			}
		}
		// an archive has one file for a layer that occurs twice, such as an empty one
		List<JsonNode> missing = layers.valueStream().skip(most).toList();
		return layers.valueStream()
			.limit(most)
			.distinct()
			.filter((layer) -> !missing.contains(layer))
			.map(ImageTransfer::digits)
			.toList();
	}

	private static String digits(JsonNode layer) {
		return layer.asString("").substring(layer.asString("").indexOf(':') + 1);
	}

	private @Nullable String load(EngineResponse saved, ImageDetails original, List<String> present) {
		CheckedImageArchive archive = new CheckedImageArchive(new MonitoredStream(saved.body(), true),
				(layer) -> present.contains(digits(original.layers().path(layer))));
		PullResponse.Progress progress = send(archive, saved.node());
		String copy = progress.loadedId();
		if (archive.flaw() != null) {
			return archive.flaw() + ": pull or build it again";
		}
		if (copy == null) {
			return progress.loadError();
		}
		return (present.isEmpty() || findOnTarget(copy).isWhole()) ? tag(original.id(), copy) : "the copy lacks layers";
	}

	private PullResponse.Progress send(CheckedImageArchive archive, NodeName source) {
		EngineRequest load = request("POST", DockerPath.of("images", "load").with("quiet", "0"))
			.withHeader("Content-Type", "application/x-tar")
			.withStreaming(StreamOptions.of(archive));
		try (EngineResponse loaded = this.target.execute(load)) {
			return loaded.isError() ? new PullResponse.Progress(message(loaded), "")
					: PullResponse.read(new MonitoredStream(loaded.body(), false));
		}
		catch (EngineException ex) {
			// the target only saw that its request ended early
			String reason = this.sourceFailure;
			if (reason != null) {
				throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, source, reason, ex);
			}
			if (archive.flaw() == null) {
				throw ex;
			}
			return new PullResponse.Progress(archive.flaw(), "");
		}
	}

	private @Nullable String tag(String original, String copy) {
		String tag = tagOf(original);
		if (tag == null) {
			this.id = copy;
			return null;
		}
		ImageReference reference = ImageReference.parse(tag);
		try (EngineResponse tagged = this.target.execute(request("POST",
				DockerPath.of("images", copy, "tag").with("repo", reference.name()).with("tag", reference.tag()))
			.withHeader(ImageTagFilter.COPY, "1"))) {
			return tagged.isError() ? message(tagged) : null;
		}
	}

	private EngineRequest request(String method, DockerPath path) {
		return EngineRequest.of(method, path, this.context, this.deadline);
	}

	private static String message(EngineResponse refused) {
		return new NodeResponse.Answered(refused.node(), refused.status(), refused.headers(),
				refused.readBody(ERROR_LIMIT))
			.errorMessage();
	}

	/** Records the time of the last byte. */
	private final class MonitoredStream extends BulkStream.Filter {

		private final boolean isSource;

		private MonitoredStream(InputStream in, boolean isSource) {
			super(in);
			this.isSource = isSource;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			try {
				int read = super.read(bytes, offset, length);
				ImageTransfer.this.lastByte = System.nanoTime();
				ImageTransfer.this.started = true;
				if (this.isSource && read > 0) {
					ImageTransfer.this.copied.add(read);
					ImageTransfer.this.sent.add(read);
				}
				return read;
			}
			catch (IOException ex) {
				if (this.isSource) {
					ImageTransfer.this.sourceFailure = "its source broke off before the image was whole";
				}
				throw ex;
			}
		}

	}

}
