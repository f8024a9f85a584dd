package com.deblox.dockermod.core.images;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import tools.jackson.databind.json.JsonMapper;

/** A daemon with images, whose ids are their names. */
final class FakeImages implements Engine {

	private final NodeName node;

	/** The images by their tags. */
	final Map<String, String> tags = new TreeMap<>();

	/** The digests by tags, as a daemon lists them. */
	final Map<String, String> digests = new TreeMap<>();

	/** The sources of images that are equal to others but for their ids. */
	final Map<String, String> sources = new TreeMap<>();

	/** The answers to an inspect, by image. */
	final Map<String, String> answers = new TreeMap<>();

	/** The images that it cannot read, because it lacks layers. */
	final List<String> partial = new ArrayList<>();

	/** The repository from which an image was pulled, as far as the daemon tells. */
	String pulledFrom = "";

	private final List<String> events = new ArrayList<>();

	/** Whether pulls and saves answer with streams. */
	boolean streams;

	/** Gets the path of each request before it runs. */
	Consumer<String> onRequest = (path) -> {
	};

	FakeImages(NodeName node) {
		this.node = node;
	}

	static String content(String image) {
		return ImageContent.of(JsonMapper.shared().readTree(inspected(image)));
	}

	private static String inspected(String image) {
		return "{\"Id\":\"" + image + "\",\"RootFS\":{\"Layers\":[\"" + image + "\"]}}";
	}

	void tag(String tag, String image) {
		this.tags.put(tag, image);
		add("tag", tag, image);
	}

	void add(String action, String tag, String image) {
		Instant now = Instant.now();
		this.events.add("{\"Type\":\"image\",\"Action\":\"" + action + "\",\"Actor\":{\"ID\":\"" + image
				+ "\",\"Attributes\":{\"name\":\"" + tag + "\"}},\"timeNano\":" + now.getEpochSecond()
				+ String.format("%09d", now.getNano()) + "}\n");
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		this.onRequest.accept(request.path().toString());
		List<String> segments = request.path().segments();
		if (segments.getFirst().equals("events")) {
			return answer(200, String.join("", this.events));
		}
		if (segments.equals(List.of("images", "json"))) {
			return answer(200,
					this.tags.entrySet()
						.stream()
						.map((tag) -> "{\"Id\":\"" + tag.getValue() + "\",\"RepoTags\":[\"" + tag.getKey()
								+ "\"],\"RepoDigests\":[\"" + this.digests.getOrDefault(tag.getKey(), "") + "\"]}")
						.collect(Collectors.joining(",", "[", "]")));
		}
		if (segments.getLast().equals("tag")) {
			tag(request.path().parameter("repo") + ":" + request.path().parameter("tag"), segments.get(1));
			return answer(201, "");
		}
		if (request.method().equals("DELETE")) {
			this.tags.remove(segments.getLast());
			return answer(200, "[]");
		}
		if (segments.getFirst().equals("commit")) {
			tag("web:1", "committed");
			return new EngineResponse(this.node, 201, Map.of("Content-Length", List.of("2")),
					new ByteArrayInputStream(Requests.bytes("{}")), () -> {
					});
		}
		if (this.streams && List.of("get", "create").contains(segments.getLast())) {
			return new EngineResponse(this.node, 200, Map.of(), InputStream.nullInputStream(), () -> {
			});
		}
		String image = segments.getLast().equals("json") ? segments.get(1) : "";
		String id = this.tags.getOrDefault(image, image);
		if (this.answers.containsKey(id)) {
			return answer(200, this.answers.get(id));
		}
		if (this.partial.contains(id)) {
			return answer(200, "{\"Id\":\"" + id + "\",\"Descriptor\":{}}");
		}
		return answer(200, inspected(this.sources.getOrDefault(id, id)).replaceFirst("\"Id\":\"[^\"]*\"",
				"\"Id\":\"" + id + "\",\"Identity\":{\"Pull\":[{\"Repository\":\"" + this.pulledFrom + "\"}]}"));
	}

	private EngineResponse answer(int status, String body) {
		return EngineResponse.of(this.node, status, Map.of(), Requests.bytes(body));
	}

}
