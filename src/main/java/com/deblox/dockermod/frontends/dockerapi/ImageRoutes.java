package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.images.ImageTagFilter;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The routes of images and builds. A change is done on every node, so that each node has
 * the same images; a read goes to one node that has the image.
 */
final class ImageRoutes {

	private static final Duration REMOVE_TIMEOUT = Duration.ofMinutes(10);

	/** The time that a registry may keep a daemon waiting for its first response. */
	private static final Duration PULL_TIMEOUT = Duration.ofSeconds(60);

	private static final int MAX_PULL_BODY = 64 * 1024;

	private static final String OUTDATED = "OutdatedTags";

	private final ClusterRequests requests;

	private final Engine build;

	private final BiPredicate<String, NodeName> isOutdated;

	private final Function<String, List<NodeName>> onlyHolders;

	private final ImageResolver names;

	private final boolean usersBuild;

	/**
	 * Creates the routes.
	 * @param isOutdated whether a node has an older image under a tag
	 * @param onlyHolders returns the nodes that have an image, if no registry has it
	 * @param names finds a user's own image of a name
	 * @param usersBuild whether users can have images
	 */
	ImageRoutes(ClusterRequests requests, NetworkNames networks, BuildHandler.BuildPlacement placement,
			BiPredicate<String, NodeName> isOutdated, Function<String, List<NodeName>> onlyHolders, ImageResolver names,
			boolean usersBuild) {
		this.names = names;
		this.usersBuild = usersBuild;
		this.requests = requests;
		this.build = new BuildHandler(requests, networks, placement);
		this.isOutdated = isOutdated;
		this.onlyHolders = onlyHolders;
	}

	Map<String, Engine> handlers() {
		Cluster cluster = this.requests.cluster();
		ResourceHolders holders = new ResourceHolders(this.requests);
		Engine one = resolving(holders.one((path) -> List.of(image(name(path))), this::checkHolders));
		Engine all = resolving(holders.all(REMOVE_TIMEOUT));
		Engine thisNode = (request) -> cluster.execute(this.requests.toNode(request));
		// "docker system prune" also asks for these two, also if users have no images
		Engine prune = (request) -> request.caller().isAdmin() ? SumHandler.prune(cluster).execute(request)
				: EngineResponse.json(cluster.self(), Map.of("SpaceReclaimed", 0));
		return Map.ofEntries(
				Map.entry("GET /images/json",
						(request) -> new ResponseMerger(cluster).merge(request,
								(parts) -> mergeLists(parts, request.caller()))),
				Map.entry("POST /images/prune", this.usersBuild ? SumHandler.prune(cluster) : prune),
				Map.entry("POST /build/prune", prune),
				Map.entry("POST /images/create",
						(request) -> (request.path().parameter("fromSrc") != null) ? thisNode.execute(request)
								: pull(request)),
				Map.entry("POST /images/load", this::load),
				Map.entry("GET /images/get", holders.one(ImageRoutes::saved)), Map.entry("GET /images/**/get", one),
				Map.entry("GET /images/**/json", one), Map.entry("GET /images/**/attestations", one),
				Map.entry("GET /images/**/history", one),
				Map.entry("POST /images/**/push", holders.one(ImageRoutes::pushed)),
				Map.entry("POST /images/**/tag", all), Map.entry("DELETE /images/**", all),
				Map.entry("POST /build", this.build), Map.entry("POST /session", thisNode),
				Map.entry("POST /grpc", thisNode), Map.entry("POST /commit", this::commit));
	}

	/**
	 * Resolves the image name once, so that all hosts mean the same image by it, even
	 * while they remove it.
	 */
	private Engine resolving(Engine handler) {
		return (request) -> {
			DockerPath path = request.path();
			List<String> segments = new ArrayList<>(path.segments());
			List<String> parts = segments.subList(1, segments.size() - (request.method().equals("DELETE") ? 0 : 1));
			String name = String.join("/", parts);
			String full = this.names.resolve(name, request.caller());
			if (full.equals(name)) {
				return handler.execute(request);
			}
			parts.clear();
			parts.add(full);
			return handler.execute(request.withPath(new DockerPath(path.version(), segments, path.query())));
		};
	}

	/**
	 * Prevents a 404 if a node has the image and did not answer. Clients would pull
	 * somebody else's image of this name.
	 */
	private void checkHolders(DockerPath path, List<NodeResponse> errors) {
		for (NodeName holder : this.onlyHolders.apply(name(path))) {
			if (errors.stream().anyMatch((error) -> holder.equals(error.node()) && error.status() != 404)) {
				throw ImageTagFilter.holderUnavailable(name(path), holder);
			}
		}
	}

	/** The path that inspects an image. */
	static DockerPath image(String name) {
		return DockerPath.of("images", name, "json");
	}

	private static String name(DockerPath path) {
		List<String> segments = path.segments();
		return String.join("/", segments.subList(1, segments.size() - 1));
	}

	private static List<DockerPath> pushed(DockerPath path) {
		String tag = path.parameter("tag");
		return List.of(image((tag != null && !tag.isEmpty()) ? name(path) + ":" + tag : name(path)));
	}

	private static List<DockerPath> saved(DockerPath path) {
		return path.values("names").stream().map(ImageRoutes::image).toList();
	}

	/** All registered nodes pull at once. */
	private EngineResponse pull(EngineRequest request) {
		EngineRequest addressed = this.requests.toNode(request);
		if (ClusterRequests.namesNode(request)) {
			return this.requests.execute(addressed);
		}
		readToEnd(request.streaming());
		EngineRequest pull = addressed.withDeadline(Deadline.in(PULL_TIMEOUT)).withStreaming(StreamOptions.ANSWER);
		List<NodeName> nodes = this.requests.nodesAwake(request);
		return MergedProgress.ofPull(this.requests, shownOf(nodes)).start(nodes, pull::withNode, (node) -> {
		});
	}

	private NodeName shownOf(List<NodeName> nodes) {
		NodeName self = this.requests.cluster().self();
		return nodes.contains(self) ? self : nodes.getFirst();
	}

	/** The route streams a body, since an import has one; a pull has none. */
	private static void readToEnd(@Nullable StreamOptions streaming) {
		InputStream upload = (streaming != null) ? streaming.upload() : null;
		try {
			if (upload != null && upload.readNBytes(MAX_PULL_BODY).length == MAX_PULL_BODY) {
				throw new EngineException(ErrorCode.TOO_LARGE, null, "A pull has no body");
			}
		}
		catch (IOException ex) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The request broke off", ex);
		}
	}

	/**
	 * All registered nodes load the image from one upload. The client sees the progress
	 * of one node, and the errors of all.
	 */
	private EngineResponse load(EngineRequest request) {
		EngineRequest addressed = this.requests.toNode(request);
		InputStream upload = (request.streaming() != null) ? request.streaming().upload() : null;
		if (ClusterRequests.namesNode(request) || upload == null) {
			return this.requests.execute(addressed);
		}
		List<NodeName> nodes = this.requests.nodesAwake(request);
		NodeName shown = shownOf(nodes);
		UploadTee tee = new UploadTee(upload, nodes);
		tee.start();
		return new MergedProgress(this.requests, shown::equals).start(nodes,
				(node) -> addressed.withStreaming(StreamOptions.of(tee.copyFor(node))), tee::leaveOut);
	}

	/** The query names the container. */
	private EngineResponse commit(EngineRequest request) {
		String reference = request.path().parameter("container");
		if (reference == null || reference.isEmpty()) {
			return this.requests.execute(request);
		}
		ClusterRequests.Container container = this.requests.inspect(reference, request);
		DockerPath path = request.path().without("container").with("container", container.id());
		return this.requests.execute(request.withPath(path).withNode(container.node()));
	}

	/** An image that several nodes have is one row, with all its tags and nodes. */
	private JsonNode mergeLists(List<ResponseMerger.Part<JsonNode>> parts, Caller caller) {
		Map<String, ObjectNode> rows = new LinkedHashMap<>();
		for (ResponseMerger.Part<JsonNode> part : parts) {
			for (JsonNode item : part.content()) {
				if (item instanceof ObjectNode row) {
					separateOutdatedTags(row, part.node(), caller);
					ObjectNode first = rows.putIfAbsent(new ImageSummary(row).id(), row);
					if (first == null) {
						row.putArray("Nodes").add(part.node().value());
					}
					else {
						mergeRows(first, row, part.node());
					}
				}
			}
		}
		List<ObjectNode> newestFirst = new ArrayList<>(rows.values());
		newestFirst.sort(Comparator.comparingLong((ObjectNode row) -> new ImageSummary(row).created()).reversed());
		return JsonNodeFactory.instance.arrayNode().addAll(newestFirst);
	}

	/**
	 * A tag means the newest image, so the row of an older one lists it under
	 * {@code OutdatedTags} instead.
	 */
	private void separateOutdatedTags(ObjectNode row, NodeName node, Caller caller) {
		if (row.get("RepoTags") instanceof ArrayNode tags) {
			List<JsonNode> outdated = tags.valueStream()
				.filter((tag) -> this.isOutdated
					.test(Objects.requireNonNullElse(this.names.find(tag.asString(""), caller), ""), node))
				.toList();
			if (!outdated.isEmpty()) {
				tags.removeIf(outdated::contains);
				row.putArray(OUTDATED).addAll(outdated);
			}
		}
	}

	private static void mergeRows(ObjectNode first, ObjectNode other, NodeName node) {
		first.withArray("Nodes").add(node.value());
		for (String field : List.of("RepoTags", "RepoDigests", OUTDATED)) {
			if (other.get(field) instanceof ArrayNode values) {
				ArrayNode merged = (first.get(field) instanceof ArrayNode array) ? array : first.putArray(field);
				Set<JsonNode> known = new HashSet<>();
				merged.forEach(known::add);
				values.valueStream().filter(known::add).forEach(merged::add);
			}
		}
		long containers = other.path("Containers").asLong(-1);
		if (containers >= 0) {
			first.put("Containers", containers + Math.max(0, first.path("Containers").asLong(0)));
		}
	}

}
