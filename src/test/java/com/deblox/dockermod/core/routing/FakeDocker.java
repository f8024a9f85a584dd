package com.deblox.dockermod.core.routing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.engine.StreamOptions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A daemon with containers and images, as far as finding and creating them goes.
 */
public final class FakeDocker implements Engine {

	public final Map<String, String> containers = new ConcurrentSkipListMap<>();

	public final Set<String> images = ConcurrentHashMap.newKeySet();

	public final List<JsonNode> specs = new CopyOnWriteArrayList<>();

	private final NodeName node;

	private final FakeEngine engine;

	private final AtomicInteger made = new AtomicInteger();

	FakeDocker(FakeEngine engine, NodeName node) {
		this.engine = engine;
		this.node = node;
	}

	/** Removes the containers and all images but alpine, and forgets the requests. */
	void reset() {
		this.containers.clear();
		this.images.clear();
		this.images.add("alpine");
		this.specs.clear();
		this.engine.asked.clear();
		this.engine.answers(this);
	}

	public NodeName node() {
		return this.node;
	}

	public FakeEngine engine() {
		return this.engine;
	}

	/** The paths that were asked, in order, without the pings. */
	public List<String> asked() {
		return this.engine.asked.stream()
			.map((request) -> request.method() + " " + request.path())
			.filter((asked) -> !asked.equals("GET /_ping"))
			.toList();
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		DockerPath path = request.path();
		String kind = path.segments().getFirst();
		if (request.operation().isOnContainer()) {
			return onContainer(request);
		}
		if (request.method().equals("POST") && kind.equals("containers")) {
			return create(request);
		}
		return kind.equals("images") && path.segments().size() > 1 ? onImages(request) : answer(200, "[]");
	}

	private EngineResponse onImages(EngineRequest request) {
		DockerPath path = request.path();
		if (path.segments().getLast().equals("load")) {
			return load(request);
		}
		if (path.segments().getLast().equals("get")) {
			return save(name(path.segments().get(1)));
		}
		if (path.segments().getLast().equals("tag")) {
			String name = String.valueOf(path.parameter("repo"));
			this.images.add("latest".equals(path.parameter("tag")) ? name : name + ":" + path.parameter("tag"));
			return answer(201, "");
		}
		if (request.method().equals("POST")) {
			this.images.add(String.valueOf(path.parameter("fromImage")));
			String tag = String.valueOf(path.parameter("tag"));
			this.images.add(path.parameter("fromImage") + ((tag.indexOf(':') < 0) ? ":" : "@") + tag);
			return answer(200, "{\"status\":\"Pulling\"}\n{\"status\":\"Done\"}");
		}
		if (path.segments().size() > 2) {
			String image = path.segments().get(1);
			return this.images.contains(image) ? answer(200, "{\"Id\":\"" + id(image) + "\"}")
					: answer(404, "{\"message\":\"No such image: " + image + "\"}");
		}
		return answer(200, "[]");
	}

	/** The archive of an image has only its name and a manifest. */
	private EngineResponse save(String image) {
		ByteArrayOutputStream tar = new ByteArrayOutputStream();
		new TreeMap<>(Map.of("config", image, "manifest.json", "[{\"Config\": \"config\"}]")).forEach((name, text) -> {
			tar.writeBytes(TarHeaders.of(TarHeaders.file(name, text.length(), 0, 0, 0, 0)));
			tar.writeBytes(Arrays.copyOf(Requests.bytes(text), TarHeaders.BLOCK));
		});
		tar.writeBytes(new byte[TarHeaders.END]);
		return EngineResponse.of(this.node, 200, Map.of(), tar.toByteArray());
	}

	private EngineResponse load(EngineRequest request) {
		StreamOptions streaming = request.streaming();
		InputStream upload = (streaming != null) ? streaming.upload() : null;
		if (upload == null) {
			return answer(400, "{\"message\":\"nothing to load\"}");
		}
		try {
			String image = new String(upload.readAllBytes(), TarHeaders.BLOCK, TarHeaders.BLOCK, StandardCharsets.UTF_8)
				.trim();
			this.images.add(id(image));
			return answer(200, "{\"stream\":\"Loaded image ID: " + id(image) + "\"}\n");
		}
		catch (IOException ex) {
			throw EngineException.brokeOff(this.node, ex);
		}
	}

	/** The id of an image contains its name, which has at most 32 characters. */
	public static String id(String image) {
		return String.format("sha256:%064x", new BigInteger(1, Requests.bytes(image)));
	}

	private static String name(String id) {
		return new String(new BigInteger(id.substring("sha256:".length()), 16).toByteArray(), StandardCharsets.UTF_8);
	}

	private EngineResponse onContainer(EngineRequest request) {
		String reference = request.path().containerReference();
		List<String> ids = find(reference);
		if (ids.size() > 1) {
			return answer(500, "{\"message\":\"Multiple IDs found with provided prefix: " + reference + "\"}");
		}
		if (ids.isEmpty()) {
			return answer(404, "{\"message\":\"No such container: " + reference + "\"}");
		}
		String id = ids.getFirst();
		if (request.path().segments().getLast().equals("rename")) {
			this.containers.put(id, String.valueOf(request.path().parameter("name")));
		}
		return request.method().equals("GET")
				? answer(200, "{\"Id\":\"" + id + "\",\"Name\":\"/" + this.containers.get(id) + "\"}")
				: answer(204, "");
	}

	/** In Docker's order: id, name, id prefix. */
	private List<String> find(String reference) {
		if (this.containers.containsKey(reference)) {
			return List.of(reference);
		}
		List<String> named = ids((entry) -> entry.getValue().equals(reference));
		return named.isEmpty() ? ids((entry) -> entry.getKey().startsWith(reference)) : named;
	}

	private List<String> ids(java.util.function.Predicate<Map.Entry<String, String>> filter) {
		return this.containers.entrySet().stream().filter(filter).map(Map.Entry::getKey).toList();
	}

	private EngineResponse create(EngineRequest request) {
		byte[] body = request.body();
		JsonNode spec = JsonMapper.shared().readTree((body != null) ? body : new byte[0]);
		String image = spec.path("Image").asString("");
		if (!this.images.contains(image)) {
			return answer(404, "{\"message\":\"No such image: " + image + "\"}");
		}
		String name = request.path().parameter("name");
		String id = "made" + this.made.incrementAndGet() + "on" + this.node;
		this.specs.add(spec);
		this.containers.put(id, (name != null) ? name : "chosen" + id);
		return answer(201, "{\"Id\":\"" + id + "\",\"Warnings\":[]}");
	}

	private EngineResponse answer(int status, String body) {
		return EngineResponse.of(this.node, status, Map.of(), Requests.bytes(body));
	}

}
