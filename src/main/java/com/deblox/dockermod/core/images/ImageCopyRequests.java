package com.deblox.dockermod.core.images;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the requests with which another node copies an image from this host, or to it:
 * {@code GET /images/json} for the layers that need not be sent, {@code GET
 * /images/{id}/get} for the others, and {@code POST /images/{id}/tag}.
 */
final class ImageCopyRequests {

	/**
	 * The maximum number of concurrent background copies from this host; those that a
	 * client waits for are not limited. Each finished copy adds a host to copy from.
	 */
	private static final int MAX_COPIES = 4;

	private final NodeName self;

	private final ImageTracker tracker;

	private final ImageIndex index;

	/** The longest time that another node needs to publish a removal. */
	private static final Duration REMOVAL = Duration.ofSeconds(10);

	private final AtomicInteger leaving = new AtomicInteger();

	/** The recent removals by clients, by tag. */
	private final Map<String, Removal> removals = new ConcurrentHashMap<>();

	ImageCopyRequests(NodeName self, ImageTracker tracker, ImageIndex index) {
		this.self = self;
		this.tracker = tracker;
		this.index = index;
	}

	EngineResponse execute(EngineRequest request, Engine next) {
		return switch (request.path().segments().getLast()) {
			case "json" -> EngineResponse.json(this.self, this.tracker.layers());
			case "get" -> save(request, next);
			case "tag" -> tag(request, next);
			default -> next.execute(request);
		};
	}

	static Set<String> presentLayers(EngineRequest request) {
		String layers = request.header(ImageTagFilter.WITHOUT);
		return (layers != null) ? Set.copyOf(List.of(layers.split(",", -1))) : Set.of();
	}

	private EngineResponse save(EngineRequest request, Engine next) {
		if (request.caller().equals(Caller.NODE) && this.leaving.get() >= MAX_COPIES) {
			throw new EngineException(ErrorCode.BUSY, this.self, this.self + " already sends images to other hosts");
		}
		EngineResponse response = count(this.leaving, () -> next.execute(request));
		return response.isError() ? response
				: response.withStream(new ImageArchive(response.body(), presentLayers(request)));
	}

	/**
	 * Remembers that a client removes an image from all hosts. This host may get a copy
	 * of it at the same moment.
	 * @param reference the tag or the id
	 */
	void remove(String reference) {
		this.removals.values().removeIf((removal) -> !removal.isRecent());
		this.index.tags(reference)
			.forEach((tag) -> this.removals.put(tag, new Removal(this.index.lastChange(tag), System.nanoTime())));
	}

	/**
	 * Whether a client has removed a tag during a copy. The copy itself is no sign that
	 * the tag still exists.
	 * @param change the last change of the tag before the copy got it
	 */
	private boolean isRemoved(String tag, long change) {
		Removal removal = this.removals.get(tag);
		long last = this.index.lastChange(tag);
		return (!this.index.isKnownElsewhere(tag, this.self) && last <= change)
				|| (removal != null && removal.isRecent() && last <= removal.change());
	}

	/**
	 * A client can remove an image while it is being copied. Then the copy is removed,
	 * too, unless another client needs it for a container.
	 */
	private EngineResponse tag(EngineRequest request, Engine next) {
		String tag = request.path().parameter("repo") + ":" + request.path().parameter("tag");
		String id = request.path().segments().get(1);
		boolean isForClient = !request.caller().equals(Caller.NODE);
		long change = this.index.lastChange(tag);
		EngineResponse response = (isForClient || !isRemoved(tag, change))
				? this.tracker.tagCopy(tag, id, () -> next.execute(request)) : null;
		if (response != null) {
			if (!isForClient && isRemoved(tag, change)) {
				// it was removed between the check and the tagging
				remove(DockerPath.of("images", tag), request, next);
			}
			return response;
		}
		removeUntagged(id, request, next);
		return EngineResponse.of(this.self, 201, Map.of(), new byte[0]);
	}

	private void removeUntagged(String id, EngineRequest request, Engine next) {
		try (EngineResponse inspected = next.execute(
				EngineRequest.of("GET", DockerPath.of("images", id, "json"), request.context(), request.deadline()))) {
			if (!inspected.isError()
					&& new ImageDetails(JsonMapper.shared().readTree(inspected.readBody())).tags().isEmpty()) {
				// the daemon refuses if a container uses it
				remove(DockerPath.of("images", id), request, next);
			}
		}
	}

	private void remove(DockerPath image, EngineRequest request, Engine next) {
		next.execute(EngineRequest.of("DELETE", image, request.context(), request.deadline())).close();
	}

	/** Counts a request until its response ends. */
	static EngineResponse count(AtomicInteger active, Supplier<EngineResponse> request) {
		active.incrementAndGet();
		try {
			EngineResponse response = request.get();
			if (response.bodyInMemory() != null) {
				active.decrementAndGet();
			}
			else {
				response.whenClosed(active::decrementAndGet);
			}
			return response;
		}
		catch (RuntimeException ex) {
			active.decrementAndGet();
			throw ex;
		}
	}

	/**
	 * The removal of an image.
	 *
	 * @param change the last change of its tag before that
	 * @param time its time, by {@link System#nanoTime()}
	 */
	private record Removal(long change, long time) {

		boolean isRecent() {
			return System.nanoTime() - this.time < REMOVAL.toNanos();
		}

	}

}
