package com.deblox.dockermod.features.updates;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The versions of a service in the registry of the lab. No host has built them: this
 * class writes them into the registry, on the layers of busybox, and as an index of
 * platforms.
 */
public final class Releases {

	/** Stops at once. */
	public static final String SERVER = "trap 'exit 0' TERM; touch /ready; sleep 100000 & wait";

	private static final String MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";

	private static final String INDEX = "application/vnd.docker.distribution.manifest.list.v2+json";

	private final String name;

	private final String uri;

	public Releases(Lab lab, String repository) {
		this.name = lab.registry() + "/" + repository;
		this.uri = "http://" + lab.registry() + "/v2/" + repository;
		LabDaemon engine = lab.engine("node1");
		engine.post("/images/busybox/tag?repo=" + this.name + "&tag=base", "");
		assertThat(Http
			.send("POST", engine.uri() + "/images/" + this.name + "/push?tag=base", "", "X-Registry-Auth", "e30=")
			.text()).contains("digest").doesNotContain("errorDetail");
		engine.delete("/images/" + this.name + ":base");
	}

	public String image() {
		return this.name + ":1";
	}

	/**
	 * Gives the tag to a new image with the label "version". It is healthy when its
	 * script has created the file /ready.
	 */
	public void publish(String version, String script, String... volumes) {
		ObjectNode manifest = (ObjectNode) Http.send("GET", this.uri + "/manifests/base", null, "Accept", MANIFEST)
			.json();
		ObjectNode image = (ObjectNode) Http
			.send("GET", this.uri + "/blobs/" + manifest.at("/config/digest").asString(), null)
			.json();
		ObjectNode config = image.putObject("config");
		config.putObject("Labels").put("version", version).put("release", this.name);
		Stream.of(volumes).forEach((path) -> config.withObjectProperty("Volumes").putObject(path));
		config.putArray("Cmd").add("sh").add("-c").add(script);
		config.putObject("Healthcheck")
			.put("Interval", 1_000_000_000)
			.put("Retries", 5)
			.putArray("Test")
			.add("CMD")
			.add("ls")
			.add("/ready");
		String upload = Http.send("POST", this.uri + "/blobs/uploads/", "")
			.response()
			.headers()
			.firstValue("Location")
			.orElseThrow();
		put(upload + "&digest=" + describe(image, manifest.withObject("/config")), image, "application/octet-stream");
		ObjectNode index = Http.JSON.createObjectNode().put("schemaVersion", 2).put("mediaType", INDEX);
		ObjectNode entry = index.putArray("manifests").addObject().put("mediaType", MANIFEST);
		entry.putObject("platform").put("os", "linux").set("architecture", image.path("architecture"));
		put(this.uri + "/manifests/" + describe(manifest, entry), manifest, MANIFEST);
		put(this.uri + "/manifests/1", index, INDEX);
	}

	/** Changes the index of the tag, and nothing of the platform that the hosts run. */
	void publishOtherPlatform(String architecture) {
		ObjectNode index = (ObjectNode) Http.send("GET", this.uri + "/manifests/1", null, "Accept", INDEX).json();
		ObjectNode entry = (ObjectNode) index.at("/manifests/0").deepCopy();
		entry.withObjectProperty("platform").put("architecture", architecture);
		index.withArrayProperty("manifests").add(entry);
		put(this.uri + "/manifests/1", index, INDEX);
	}

	private static String describe(JsonNode content, ObjectNode descriptor) {
		String digest = "sha256:" + Sha256.hex(content.toString());
		descriptor.put("digest", digest).put("size", content.toString().getBytes(StandardCharsets.UTF_8).length);
		return digest;
	}

	private static void put(String uri, JsonNode content, String type) {
		Answer answer = Http.send("PUT", uri, content.toString(), "Content-Type", type);
		assertThat(answer.status()).as(answer.toString()).isEqualTo(201);
	}

	/** Removes all containers, and the images of all releases. */
	public static void clear(Lab lab) {
		for (LabDaemon engine : lab.engines()) {
			engine.clear();
			engine.get("/images/json")
				.json()
				.valueStream()
				// the containerd store can list a pulled image without its labels
				.filter((image) -> image.path("Labels").has("release")
						|| image.path("RepoTags").toString().contains(lab.registry()))
				.forEach((image) -> engine.delete("/images/" + image.path("Id").asString() + "?force=1"));
			engine.post("/images/prune", "");
		}
	}

}
