package com.deblox.dockermod.frontends.dockerapi;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.observability.RequestSubjects;
import com.deblox.dockermod.server.observability.Subject;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Tells the audit log which objects a request of Docker's API is about. It reads only the
 * request and the response, and asks no daemon. Thread-safe.
 */
final class DockerSubjects {

	private static final int MOST_EXECS = 1000;

	private static final String CREATE = "POST /containers/create";

	private static final Map<String, Subject.Kind> KINDS = Map.of("containers", Subject.Kind.CONTAINER, "networks",
			Subject.Kind.NETWORK, "volumes", Subject.Kind.VOLUME, "images", Subject.Kind.IMAGE, "build",
			Subject.Kind.CACHE, "secrets", Subject.Kind.SECRET);

	/**
	 * The container of each new exec, since the request that starts it has only its id.
	 */
	private final Map<String, String> execs = Collections.synchronizedMap(new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
			return size() > MOST_EXECS;
		}

	});

	/**
	 * Reports the operation, and the objects in its path before the request changes them.
	 */
	void observePath(RequestObservation observation, String method, Operation operation, DockerPath path) {
		observation.setOperation(operation.name(), operation.isChange(method));
		if (operation.isOnContainer()) {
			observation.setContainer(path.containerReference());
		}
		if (observation.isChanging()) {
			addOfPath(operation, path, observation.subjects());
		}
		else if (operation.name().equals("GET /containers/{id}/logs")) {
			observation.setReadsLogs();
		}
	}

	private void addOfPath(Operation operation, DockerPath path, RequestSubjects subjects) {
		List<String> segments = path.segments();
		switch (operation.name()) {
			case "POST /containers/{id}/rename" -> subjects.addNewName(parameter(path, "name"));
			case "POST /exec/{id}/start" ->
				subjects.add(Subject.Kind.CONTAINER, this.execs.getOrDefault(segments.get(1), ""));

			case "DELETE /networks/{id}", "POST /networks/{id}/connect", "POST /networks/{id}/disconnect" ->
				subjects.add(Subject.Kind.NETWORK, segments.get(1));
			case "DELETE /volumes/**", "PUT /volumes/**" -> subjects.add(Subject.Kind.VOLUME, segments.getLast());
			default -> addImages(operation, path, subjects);
		}
	}

	private static void addImages(Operation operation, DockerPath path, RequestSubjects subjects) {
		List<String> segments = path.segments();
		List<String> images = switch (operation.name()) {
			case "DELETE /images/**" -> List.of(String.join("/", segments.subList(1, segments.size())));
			case "POST /images/**/push" ->
				List.of(tagged(String.join("/", segments.subList(1, segments.size() - 1)), path));
			case "POST /images/**/tag" -> List.of(String.join("/", segments.subList(1, segments.size() - 1)),
					tagged(parameter(path, "repo"), path));
			case "POST /images/create" ->
				List.of(tagged(parameter(path, "fromImage"), path), tagged(parameter(path, "repo"), path));
			case "POST /build" -> path.values("t");
			case "POST /commit" -> {
				subjects.add(Subject.Kind.CONTAINER, parameter(path, "container"));
				yield List.of(tagged(parameter(path, "repo"), path));
			}
			default -> List.of();
		};
		images.stream().limit(10).forEach((image) -> subjects.add(Subject.Kind.IMAGE, image));
	}

	private static String tagged(String image, DockerPath path) {
		String tag = parameter(path, "tag");
		return (image.isEmpty() || tag.isEmpty()) ? image : image + (tag.contains(":") ? "@" : ":") + tag;
	}

	/** Adds the objects that the path does not name, before the request changes them. */
	static void addOfBody(EngineRequest request, RequestSubjects subjects) {
		if (request.operation().name().endsWith("/prune") && !request.operation().isBelow("images", "build")) {
			subjects.expectRemovals(kind(request.path()));
		}
		if (request.operation().name().startsWith("POST /networks/{id}/")) {
			subjects.add(Subject.Kind.CONTAINER, body(request).path("Container").asString(""));
		}
	}

	/** Adds the object of a failed create, as the client described it. */
	static void addRefused(EngineRequest request, RequestSubjects subjects) {
		if (isCreate(request)) {
			subjects.add(described(request));
		}
	}

	/**
	 * Adds the objects that a request has created or pruned.
	 * @return the response to use from now on
	 */
	EngineResponse addOfResponse(EngineRequest request, EngineResponse response, RequestSubjects subjects) {
		String operation = request.operation().name();
		if (response.isError()) {
			addRefused(request, subjects);
			return response;
		}
		boolean isPrune = operation.endsWith("/prune");
		if (!isPrune && !isCreate(request) && !operation.equals("POST /containers/{id}/exec")) {
			return response;
		}
		// the report of a single daemon comes as a stream
		EngineResponse whole = (response.bodyInMemory() != null) ? response : response.withBody(response.takeBody());
		JsonNode answer = read(whole.bodyInMemory());
		if (isPrune) {
			addPruned(kind(request.path()), answer, subjects);
		}
		else if (operation.equals(CREATE)) {
			subjects.add(Subject.Kind.CONTAINER, DockerObject.of(answer).id());
		}
		else if (isCreate(request)) {
			// a volume has no id, and the index has no anonymous volumes
			subjects.add(kind(request.path()),
					answer.path("Name").asString(DockerObject.of(body(request)).exactName()));
		}
		else {
			String container = request.path().containerReference();
			this.execs.put(DockerObject.of(answer).id(),
					whole.node() + "/" + container.substring(container.lastIndexOf('/') + 1));
		}
		return whole;
	}

	/**
	 * A prune report has one array: of strings, or for images of objects with one string
	 * each.
	 */
	private static void addPruned(Subject.Kind kind, JsonNode report, RequestSubjects subjects) {
		for (JsonNode item : report.valueStream().filter(JsonNode::isArray).flatMap(JsonNode::valueStream).toList()) {
			(item.isObject() ? item.valueStream() : Stream.of(item))
				.forEach((reference) -> subjects.add(kind, reference.asString("")));
		}
	}

	private static boolean isCreate(EngineRequest request) {
		return request.operation().name().endsWith("/create") && !request.operation().isBelow("images");
	}

	private static Subject described(EngineRequest request) {
		CreateRequest spec = new CreateRequest(body(request));
		String name = request.operation().name().equals(CREATE)
				? DockerFormat.withoutSlash(parameter(request.path(), "name")) : spec.exactName();
		return new Subject(kind(request.path()), name, "", spec.label(Labels.PROJECT), spec.label(Labels.SERVICE),
				spec.image(), "", "");
	}

	private static Subject.Kind kind(DockerPath path) {
		return Objects.requireNonNull(KINDS.get(path.segments().getFirst()));
	}

	private static String parameter(DockerPath path, String name) {
		return Objects.requireNonNullElse(path.parameter(name), "");
	}

	private static JsonNode body(EngineRequest request) {
		return read(request.body());
	}

	private static JsonNode read(byte @Nullable [] json) {
		try {
			return (json != null) ? DaemonJson.read(json) : MissingNode.getInstance();
		}
		catch (JacksonException ex) {
			// the handler or the client reports that
			return MissingNode.getInstance();
		}
	}

}
