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

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.IdField;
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

	private static final IdField ID = new IdField("Id", ImageIds.ALGORITHM);

	private static final List<IdField> OTHER_IDS = List.of(new IdField("ID", ImageIds.ALGORITHM),
			new IdField("Image", ImageIds.ALGORITHM));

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

	private volatile ImageIds translation = new ImageIds(0, Map.of(), Map.of());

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

	ImageIds inCluster() {
		ImageIds translation = this.translation;
		return (translation.changes() == this.changes.get()) ? translation : refresh();
	}

	/** Without the lock, a translation of the former images could replace a newer one. */
	private synchronized ImageIds refresh() {
		if (this.translation.changes() != this.changes.get()) {
			this.translation = translate();
		}
		return this.translation;
	}

	private ImageIds translate() {
		long changes = this.changes.get();
		Map<String, String> ids = new HashMap<>();
		Map<String, ImageIds.Tag> tags = new HashMap<>();
		this.images.forEach((own, images) -> {
			String id = idOf(images, own);
			if (!id.equals(own)) {
				ids.put(own, id);
			}
			for (String image : images) {
				String idOfTag = idOf(List.of(image), id);
				if (!idOfTag.equals(id)) {
					tags.put(image.substring(0, image.indexOf(' ')), new ImageIds.Tag(own, idOfTag));
				}
			}
		});
		return new ImageIds(changes, ids, tags);
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.isBelow("images", "containers");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		String manifests = isInspect(request) ? request.path().parameter(MANIFESTS) : null;
		return translate(
				(manifests != null && !manifests.equals(ImageDetails.OWN_MANIFESTS) && this.isMixed.getAsBoolean())
						? request.withPath(request.path().without(MANIFESTS)) : request,
				next);
	}

	private static boolean isInspect(EngineRequest request) {
		List<String> segments = request.path().segments();
		return segments.size() > 2 && segments.getFirst().equals("images") && segments.getLast().equals("json");
	}

	private EngineResponse translate(EngineRequest request, Engine next) {
		ImageIds ids = inCluster();
		List<String> segments = request.path().segments();
		boolean isList = request.operation().isContainerList();
		boolean isMixedList = isList && this.isMixed.getAsBoolean();
		if ((ids.isEmpty() && !isMixedList) || segments.size() < 2) {
			return next.execute(request);
		}
		boolean isImage = segments.getFirst().equals("images");
		EngineRequest own = inQuery(isImage ? inPath(request, ids) : inBody(request, ids), ids);
		EngineResponse response = next.execute(own);
		if (response.isError() || !segments.getLast().equals("json")) {
			return response;
		}
		if (!isImage) {
			ComposeImage shown = new ComposeImage(ids, isMixedList);
			return IdField.replaceIn(response, request, isList ? shown::inList : shown::inInspect);
		}
		String name = String.join("/", own.path().segments().subList(1, segments.size() - 1));
		return IdField.replaceIn(response, request, (body) -> {
			ID.replace(body, 0, body.length, (id) -> ids.inCluster(id, name));
			OTHER_IDS.forEach((field) -> field.replace(body, 0, body.length, ids::inCluster));
		});
	}

	private static EngineRequest inPath(EngineRequest request, ImageIds ids) {
		List<String> segments = new ArrayList<>(request.path().segments());
		// an archive that is saved by a tag would also set that tag when it is loaded
		segments.set(1,
				segments.getLast().equals("get") ? ids.idOfDaemon(segments.get(1)) : ids.ofDaemon(segments.get(1)));
		return request.withPath(new DockerPath(request.path().version(), segments, request.path().query()));
	}

	private static EngineRequest inQuery(EngineRequest request, ImageIds ids) {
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

	private static EngineRequest inBody(EngineRequest request, ImageIds ids) {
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

}
