package com.deblox.dockermod.core.rights;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.images.ImageFixtures;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A daemon with images and containers, whose tags are in an index. */
final class ImageDaemon {

	static final NodeName NODE = new NodeName("node1");

	final FakeEngine engine = new FakeEngine(NODE.value());

	final ImageFixtures.Built index = new ImageFixtures.Built();

	/** The lines that {@code GET /events} returns. */
	String events = "";

	private final List<ObjectNode> images = new ArrayList<>();

	private final List<ObjectNode> containers = new ArrayList<>();

	ImageDaemon() {
		this.engine.answers(this::answer);
	}

	static String id(char digit) {
		return "sha256:" + String.valueOf(digit).repeat(64);
	}

	/**
	 * Adds an image as the containerd image store lists it, with a digest for each tag.
	 */
	ObjectNode image(char digit, String... tags) {
		ObjectNode image = JsonNodeFactory.instance.objectNode()
			.put("Id", id(digit))
			.put("Size", 5)
			.put("ParentId", id('e'));
		image.putObject("Labels").put("secret", "label-" + digit);
		image.putArray("RepoTags");
		image.putArray("RepoDigests");
		for (String tag : tags) {
			image.withArray("RepoTags").add(tag);
			image.withArray("RepoDigests").add(ImageReference.parse(tag).name() + "@" + id(digit));
			this.index.build(tag, NODE);
		}
		this.images.add(image);
		return image;
	}

	void container(String owner, char image) {
		ObjectNode container = JsonNodeFactory.instance.objectNode()
			.put("Id", String.valueOf(this.containers.size()).repeat(64))
			.put("ImageID", id(image));
		Provenance.writeOwner(owner, container);
		this.containers.add(container);
	}

	/** The requests that change something. */
	List<String> changes() {
		return this.engine.asked.stream()
			.filter((request) -> !request.method().equals("GET"))
			.map((request) -> request.method() + " "
					+ URLDecoder.decode(request.path().toString(), StandardCharsets.UTF_8))
			.toList();
	}

	private EngineResponse answer(EngineRequest request) {
		String name = request.path().segments().stream().skip(1).findFirst().orElse("");
		return switch (request.operation().name()) {
			case "GET /images/json" -> ok(this.images);
			case "GET /containers/json" -> ok(this.containers);
			case "GET /events" -> ok(this.events);
			case "GET /system/df" -> ok("{\"LayersSize\":999,\"Images\":" + this.images + "}");
			case "GET /containers/{id}/json" -> ok(this.containers.get(name.charAt(0) - '0'));
			case "GET /images/**/json" -> find(name).map(this::ok)
				.orElseGet(() -> this.engine.answer(404, "{\"message\":\"the daemon's words\"}"));
			case "GET /images/**/history" -> ok(this.images.stream()
				.map((image) -> "{\"Id\":" + image.path("Id") + ",\"Tags\":" + image.path("RepoTags") + "}")
				.toList());
			case "DELETE /images/**" -> remove(find(name).orElseThrow(), request.flag("force"));
			default -> this.engine.answer(201, "{}");
		};
	}

	private EngineResponse remove(ObjectNode image, boolean force) {
		boolean isUsed = this.containers.stream().anyMatch((row) -> row.path("ImageID").equals(image.path("Id")));
		return (isUsed && !force) ? this.engine.answer(409, "{\"message\":\"container 000000000000 is using it\"}")
				: ok("[{\"Deleted\":" + image.path("Id") + "}]");
	}

	private Optional<ObjectNode> find(String name) {
		return this.images.stream()
			.filter((image) -> VisibleImages.names(image, "RepoTags").contains(ImageReference.toTag(name))
					|| image.path("Id").asString().startsWith("sha256:" + name.replaceFirst(".*sha256:", "")))
			.findFirst();
	}

	private EngineResponse ok(Object body) {
		return this.engine.answer(200, body.toString());
	}

}
