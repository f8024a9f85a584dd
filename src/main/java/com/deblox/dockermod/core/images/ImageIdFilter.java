package com.deblox.dockermod.core.images;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.IdField;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Translates the image ids in the requests and responses of this host's daemon. A daemon
 * with the other image store gives the same image another id, and clients compare ids:
 * compose would recreate a container whenever it connects to another node. So all nodes
 * show the id of the first daemon that had the image, and none shows the manifests that
 * only one store has. If all daemons have the same store, this class changes nothing.
 * Thread-safe.
 */
public final class ImageIdFilter implements EngineFilter {

	private static final String ALGORITHM = "sha256:";

	private static final IdField ID = new IdField("Id", ALGORITHM);

	private static final List<IdField> FIELDS = List.of(ID, new IdField("ID", ALGORITHM),
			new IdField("Image", ALGORITHM), new IdField("ImageID", ALGORITHM),
			new IdField(Labels.COMPOSE_IMAGE, ALGORITHM));

	private static final Pattern REFERENCE = Pattern.compile("(?:sha256:)?[0-9a-f]{4,64}");

	/** An id in the JSON of a filter such as {@code ancestor}. */
	private static final Pattern QUOTED = Pattern.compile("\"((?:sha256:)?[0-9a-f]{12,64})\"");

	private static final String MANIFESTS = "manifests";

	private final BooleanSupplier isMixed;

	/**
	 * The ids in the cluster, by {@link ImageTag#image()}, each with the number of its
	 * index entries.
	 */
	private final Map<String, NavigableMap<String, Integer>> clusterIds = new HashMap<>();

	/** Counts the changes of tags: each one can change the ids. */
	private final AtomicLong changes = new AtomicLong();

	/** The images of the daemon: their {@link ImageTag#image()}s by their ids. */
	private volatile Map<String, Set<String>> images = Map.of();

	private volatile Translation translation = new Translation(0, Map.of(), Map.of());

	/**
	 * Follows the index of tags.
	 * @param isMixed whether the daemons of the cluster have different image stores
	 */
	ImageIdFilter(ShardedMap<ImageTag> tags, BooleanSupplier isMixed) {
		this.isMixed = isMixed;
		tags.addListener((key, before, now) -> {
			count(before, -1);
			count(now, 1);
			this.changes.incrementAndGet();
		});
	}

	private void count(@Nullable ImageTag entry, int difference) {
		if (entry != null) {
			synchronized (this.clusterIds) {
				NavigableMap<String, Integer> counts = this.clusterIds.computeIfAbsent(entry.image(),
						(image) -> new TreeMap<>());
				counts.merge(entry.id(), difference, (sum, more) -> (sum + more != 0) ? sum + more : null);
				if (counts.isEmpty()) {
					this.clusterIds.remove(entry.image());
				}
			}
		}
	}

	/**
	 * Returns the id that clients see for an image, or the given id for a new one. Two
	 * builds of the same source have the same content, and in one of the stores an id
	 * each, so the tag counts, too.
	 * @param images the image under each of its tags
	 */
	String idOf(Collection<String> images, String ownId) {
		synchronized (this.clusterIds) {
			return images.stream()
				.map(this.clusterIds::get)
				.filter(Objects::nonNull)
				.map(NavigableMap::firstKey)
				.min(Comparator.naturalOrder())
				.orElse(ownId);
		}
	}

	/** Adds an image that the daemon got from another one, before clients can find it. */
	synchronized void add(String id, String image) {
		Map<String, Set<String>> images = new HashMap<>(this.images);
		images.merge(id, Set.of(image),
				(known, more) -> Stream.concat(known.stream(), more.stream()).collect(Collectors.toSet()));
		set(images);
	}

	/** Sets the images of the daemon: the image under each of its tags, by id. */
	synchronized void set(Map<String, Set<String>> images) {
		this.images = Map.copyOf(images);
		this.translation = translate();
	}

	private Translation inCluster() {
		Translation translation = this.translation;
		return (translation.changes() == this.changes.get()) ? translation : refresh();
	}

	/** Without the lock, a translation of the former images could replace a newer one. */
	private synchronized Translation refresh() {
		if (this.translation.changes() != this.changes.get()) {
			this.translation = translate();
		}
		return this.translation;
	}

	private Translation translate() {
		long changes = this.changes.get();
		Map<String, String> ids = new HashMap<>();
		Map<String, String> tags = new HashMap<>();
		this.images.forEach((own, images) -> {
			String id = idOf(images, own);
			if (!id.equals(own)) {
				ids.put(own, id);
			}
			for (String image : images) {
				String idOfTag = idOf(List.of(image), id);
				if (!idOfTag.equals(id)) {
					tags.put(image.substring(0, image.indexOf(' ')), idOfTag);
				}
			}
		});
		return new Translation(changes, ids, tags);
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.isBelow("images", "containers");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (request.operation().isContainerList() && this.isMixed.getAsBoolean()) {
			return translate(request, (own) -> {
				EngineResponse list = next.execute(own);
				return list.isError() ? list : IdField.replaceIn(list, own, new ManifestLabels());
			});
		}
		return translate(
				isInspect(request) && request.path().parameter(MANIFESTS) != null && this.isMixed.getAsBoolean()
						? request.withPath(request.path().without(MANIFESTS)) : request,
				next);
	}

	private static boolean isInspect(EngineRequest request) {
		List<String> segments = request.path().segments();
		return segments.size() > 2 && segments.getFirst().equals("images") && segments.getLast().equals("json");
	}

	private EngineResponse translate(EngineRequest request, Engine next) {
		Translation ids = inCluster();
		List<String> segments = request.path().segments();
		if (ids.isEmpty() || segments.size() < 2) {
			return next.execute(request);
		}
		EngineRequest own = inQuery(segments.getFirst().equals("images") ? inPath(request, ids) : inBody(request, ids),
				ids);
		EngineResponse response = next.execute(own);
		return segments.getLast().equals("json") ? replace(response, request, ids, ids.ofTag(segments)) : response;
	}

	private static EngineRequest inPath(EngineRequest request, Translation ids) {
		List<String> segments = new ArrayList<>(request.path().segments());
		segments.set(1, ids.ofDaemon(segments.get(1)));
		return request.withPath(new DockerPath(request.path().version(), segments, request.path().query()));
	}

	private static EngineRequest inQuery(EngineRequest request, Translation ids) {
		List<DockerPath.Parameter> query = request.path()
			.query()
			.stream()
			.map((parameter) -> new DockerPath.Parameter(parameter.name(), switch (parameter.name()) {
				case "names" -> ids.ofDaemon(parameter.value());
				case "filters" ->
					QUOTED.matcher(parameter.value()).replaceAll((quoted) -> '"' + ids.ofDaemon(quoted.group(1)) + '"');
				default -> parameter.value();
			}))
			.toList();
		return request.withPath(new DockerPath(request.path().version(), request.path().segments(), query));
	}

	private static EngineRequest inBody(EngineRequest request, Translation ids) {
		byte[] body = request.body();
		if (body == null || !request.path().segments().getLast().equals("create")) {
			return request;
		}
		try {
			JsonNode spec = JsonMapper.shared().readTree(body);
			return SpecImages.replace(spec, ids::ofDaemon)
					? request.withBody(JsonMapper.shared().writeValueAsBytes(spec)) : request;
		}
		catch (JacksonException ex) {
			// the daemon reports the error
			return request;
		}
	}

	private static EngineResponse replace(EngineResponse response, EngineRequest request, Translation ids,
			@Nullable String idOfTag) {
		if (response.isError()) {
			return response;
		}
		return IdField.replaceIn(response, request, (body) -> {
			FIELDS.forEach((field) -> field.replace(body, 0, body.length, ids::inCluster));
			if (idOfTag != null) {
				ID.replace(body, 0, body.length, (id) -> idOfTag.substring(ALGORITHM.length()));
			}
		});
	}

	/**
	 * A snapshot of the id mapping.
	 *
	 * @param changes the number of changes of the tags until then
	 * @param ids the ids in the cluster by those of the daemon, where they differ
	 * @param tags the ids in the cluster by tags, where the tags of one image have
	 * different ids
	 */
	private record Translation(long changes, Map<String, String> ids, Map<String, String> tags) {

		boolean isEmpty() {
			return this.ids.isEmpty() && this.tags.isEmpty();
		}

		/** Returns the id in the cluster for an id of the daemon, both as digits. */
		String inCluster(String digits) {
			String id = this.ids.get(ALGORITHM + digits);
			return (id != null) ? id.substring(ALGORITHM.length()) : digits;
		}

		/** The id for the path of an inspected image, if its tag has one of its own. */
		@Nullable String ofTag(List<String> segments) {
			return (segments.size() > 2 && segments.getFirst().equals("images"))
					? this.tags.get(asListed(String.join("/", segments.subList(1, segments.size() - 1)))) : null;
		}

		/** Writes a name as daemons list it: with a tag, or with a digest. */
		private static String asListed(String reference) {
			int digest = reference.indexOf('@');
			String tag = ImageReference.toTag((digest < 0) ? reference : reference.substring(0, digest));
			return (tag == null || digest < 0) ? String.valueOf(tag)
					: ImageReference.parse(tag).name() + reference.substring(digest);
		}

		/**
		 * Returns the daemon's id or tag for an id in the cluster, or for a prefix of
		 * one; any other reference stays.
		 */
		String ofDaemon(String reference) {
			if (!REFERENCE.matcher(reference).matches()) {
				return reference;
			}
			String beginning = reference.startsWith(ALGORITHM) ? reference : ALGORITHM + reference;
			return Stream.concat(this.ids.entrySet().stream(), this.tags.entrySet().stream())
				.filter((id) -> id.getValue().startsWith(beginning))
				.map(Map.Entry::getKey)
				.findFirst()
				.orElse(reference);
		}

	}

}
