package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.EventDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.docker.EventLines;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the images of one daemon, and the events that tag them. For one thread at a time.
 */
final class DaemonImages {

	private static final Duration TIME = Duration.ofSeconds(30);

	private static final String FILTERS = "{\"type\":[\"image\"],\"event\":[\"tag\",\"pull\",\"push\"]}";

	/** Testcontainers starts its containers on the host where it has built an image. */
	private static final String FOR_TESTS = "org.testcontainers";

	private static final int MOST_UNLISTED = 50;

	private static final int LONGEST_EVENT = 4096;

	private static final String NO_NAME = "<none>";

	/**
	 * Of the classic store, only this storage driver skips the layers that it already has
	 * when it loads an image.
	 */
	static final String LAYERED_STORE = "overlay2";

	private final EngineClient daemon;

	private final NodeName self;

	private final Clock clock;

	private final BooleanSupplier isMixed;

	/**
	 * The contents by the daemon's image ids. Only that of a partial image changes, when
	 * a load adds the missing layers. Until then, it is the id itself.
	 */
	private final Map<String, Content> contents = new HashMap<>();

	/** The ids of the newest images that {@link #list()} has left out. */
	private List<String> unlisted = List.of();

	/** The time of the last event, in nanoseconds since 1970. */
	private long seen;

	/**
	 * Starts with the events from now on.
	 * @param clock the clock of this host
	 * @param isMixed whether the daemons of the cluster have different image stores
	 */
	DaemonImages(Engine daemon, NodeName self, Clock clock, BooleanSupplier isMixed) {
		this.daemon = EngineClient.ofNode(daemon, TIME);
		this.self = self;
		this.clock = clock;
		this.isMixed = isMixed;
		this.seen = nanos(clock.instant());
	}

	/**
	 * Lists the tags and their images, except those that tests have built. If the daemons
	 * have different image stores, the list also has the names with digests, since images
	 * need the same ids under them.
	 */
	List<Tagged> list() {
		List<Tagged> tagged = new ArrayList<>();
		Set<String> ids = new HashSet<>();
		List<String> unlisted = new ArrayList<>();
		Iterator<JsonNode> images = read(DockerPath.of("images", "json"));
		while (images.hasNext()) {
			ImageSummary image = new ImageSummary(images.next());
			String id = image.id();
			boolean isForTests = image.label(FOR_TESTS).equals("true");
			for (String name : names(image)) {
				// nodes find the images of a user in the index
				if (!isForTests || ImageReference.isPrivate(name)) {
					ids.add(id);
					tagged.add(new Tagged(name, id, digests(image, name)));
				}
			}
			if (unlisted.size() < MOST_UNLISTED && ids.add(id)) {
				unlisted.add(id);
			}
		}
		this.unlisted = unlisted;
		this.contents.keySet().retainAll(ids);
		this.contents.entrySet().removeIf((known) -> known.getValue().identity().equals(known.getKey()));
		return tagged;
	}

	private List<String> names(ImageSummary image) {
		List<String> digests = this.isMixed.getAsBoolean() ? image.digests() : List.of();
		return Stream.concat(image.tags().stream(), digests.stream())
			.filter((name) -> !name.isEmpty() && !name.startsWith(NO_NAME))
			.toList();
	}

	/** The digests of an image in the repository of a tag. */
	private static List<String> digests(ImageSummary image, String tag) {
		String repository = ImageReference.parse(tag).name() + "@";
		return image.digests()
			.stream()
			.filter((digest) -> digest.startsWith(repository))
			.map((digest) -> digest.substring(repository.length()))
			.toList();
	}

	/**
	 * Returns where an image comes from. In Docker's older image store, only a registry
	 * gives an image a digest. In the containerd image store, the id of each image is its
	 * digest, and newer daemons name the repositories of pulls and pushes.
	 */
	ImageOrigin origin(Tagged image) {
		Content content = this.contents.get(image.id());
		if (image.digests().isEmpty()) {
			return ImageOrigin.CLUSTER;
		}
		if (image.tag().indexOf('@') >= 0 || image.digests().stream().anyMatch((digest) -> !digest.equals(image.id()))
				|| (content != null && content.repositories().contains(ImageReference.parse(image.tag()).name()))) {
			return ImageOrigin.REGISTRY;
		}
		return ImageOrigin.UNKNOWN;
	}

	/** Returns the content of an image, or {@code null} if it was just removed. */
	@Nullable Content content(String id) {
		Content known = this.contents.get(id);
		if (known == null) {
			try (EngineResponse response = this.daemon.open("GET", DockerPath.of("images", id, "json"), null)) {
				if (response.isError()) {
					return null;
				}
				known = Content.of(JsonMapper.shared().readTree(response.readBody()));
				this.contents.put(id, known);
			}
		}
		return known;
	}

	/**
	 * Returns the layers of each image, the lowest first, if {@code docker load} can skip
	 * them.
	 */
	List<Map<String, List<String>>> layers() {
		// a move or a failover can leave an image without a tag
		this.unlisted.forEach(this::content);
		return this.contents.values().stream().map(Content::layers).filter((layers) -> !layers.isEmpty()).toList();
	}

	/**
	 * Returns the tags that clients have set, pulled or pushed since the last call.
	 * Loading a copy from another node causes no such event.
	 */
	List<Given> given() {
		Instant now = this.clock.instant();
		List<Given> given = new ArrayList<>();
		List<JsonNode> events = events(DockerPath.of("events")
			.with("since", seconds(this.seen))
			.with("until", seconds(nanos(now)))
			.with("filters", FILTERS));
		long last = this.seen;
		for (JsonNode event : events) {
			long time = event.path("timeNano").asLong(0);
			if (time > this.seen) {
				EventDetails details = new EventDetails(event);
				String name = details.action().equals("tag") ? details.attribute("name") : details.actorId();
				given.add(new Given(String.valueOf(ImageReference.toTag(name)), details.actorId(), details.action()));
				last = Math.max(last, time);
			}
		}
		this.seen = last;
		return given;
	}

	/** Gives a tag to its image again. */
	void tag(Given given) {
		ImageReference reference = ImageReference.parse(given.tag());
		DockerPath path = DockerPath.of("images", given.id(), "tag")
			.with("repo", reference.name())
			.with("tag", reference.tag());
		this.daemon.open("POST", path, null).close();
	}

	private static long nanos(Instant time) {
		return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
	}

	private static String seconds(long nanos) {
		return DockerFormat.unixTime(Instant.ofEpochSecond(0, nanos));
	}

	/** An event has all labels of its image, and the daemon keeps 256 events. */
	private List<JsonNode> events(DockerPath path) {
		List<JsonNode> events = new ArrayList<>();
		try (EngineResponse response = open(path)) {
			EventLines lines = new EventLines(response.body(), LONGEST_EVENT);
			for (byte[] line = lines.next(); line != null; line = lines.next()) {
				events.add(JsonMapper.shared().readTree(line));
			}
			return events;
		}
		catch (IOException | JacksonException ex) {
			throw EngineException.brokeOff(this.self, ex);
		}
	}

	private EngineResponse open(DockerPath path) {
		EngineResponse response = this.daemon.open("GET", path, null);
		if (response.isError()) {
			response.close();
			throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, this.self,
					"The Docker engine of " + this.self + " answered " + response.status() + " to GET " + path);
		}
		return response;
	}

	/** Reads an array. */
	private Iterator<JsonNode> read(DockerPath path) {
		try (EngineResponse response = open(path)) {
			return JsonMapper.shared().readerFor(JsonNode.class).<JsonNode>readValues(response.readBody());
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(this.self, ex);
		}
	}

	/**
	 * The content of an image.
	 *
	 * @param identity its {@link ImageContent}
	 * @param spellings its {@linkplain ImageContent#spellings identities in the index}
	 * @param layers its layers that need not be loaded again, under their field in a list
	 * for copies
	 * @param repositories the repositories that it was pulled from or pushed to, as far
	 * as the daemon knows them
	 */
	record Content(String identity, List<String> spellings, Map<String, List<String>> layers,
			Set<String> repositories) {

		static Content of(JsonNode image) {
			boolean skips = image.path("GraphDriver").path("Name").asString("").equals(LAYERED_STORE);
			ImageDetails details = new ImageDetails(image);
			return new Content(ImageContent.of(image), ImageContent.spellings(image),
					(skips || details.hasDescriptor())
							? Map.of(skips ? "Layers" : ImageTagFilter.UNPACKED, DockerFormat.texts(details.layers()))
							: Map.of(),
					image.path("Identity")
						.path("Pull")
						.valueStream()
						.map((pull) -> ImageReference.toTag(pull.path("Repository").asString("")))
						.filter(Objects::nonNull)
						.map((tag) -> ImageReference.parse(tag).name())
						.collect(Collectors.toSet()));
		}

	}

	/**
	 * A tag of the daemon.
	 *
	 * @param tag the repository and the tag
	 * @param digests the digests of the image in the repository of the tag
	 */
	record Tagged(String tag, String id, List<String> digests) {
	}

	/**
	 * An event in which a client tagged, pulled or pushed an image.
	 *
	 * @param tag the repository and the tag
	 * @param id the id of the image; after a pull or a push, the tag
	 * @param action {@code tag}, {@code pull} or {@code push}
	 */
	record Given(String tag, String id, String action) {

		boolean isPull() {
			return this.action.equals("pull");
		}

		boolean isPush() {
			return this.action.equals("push");
		}

	}

}
