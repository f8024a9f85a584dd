package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.base.bytes.Sha256;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class LoopbackRegistryTests {

	private static final String LAYER = "sha256:" + Sha256.hex("layer");

	private final LoopbackRegistry registry = new LoopbackRegistry();

	private final PushedBlobs blobs;

	private final String uri;

	LoopbackRegistryTests(@TempDir Path folder) throws IOException {
		this.blobs = new PushedBlobs(folder);
		this.uri = "http://" + this.registry.open(this.blobs).replace("/", "/v2/");
	}

	@AfterEach
	void close() throws IOException {
		this.registry.close();
	}

	@Test
	void registryLacksOnlyAWantedBlobUntilItsContentArrives() throws Exception {
		assertThat(send("HEAD", "/blobs/" + LAYER, "")).isEqualTo(200);
		this.blobs.want(List.of(LAYER));
		send("PUT", "/blobs/uploads/next?digest=" + LAYER, "another");
		assertThat(send("HEAD", "/blobs/" + LAYER, "")).isEqualTo(404);

		assertThat(send("PATCH", "/blobs/uploads/next", "layer")).isEqualTo(202);

		assertThat(send("HEAD", "/blobs/" + LAYER, "")).isEqualTo(200);
		assertThat(this.blobs.file(LAYER)).hasContent("layer");
	}

	@Test
	void registryServesNothingAndTakesNothingAfterThePush() throws Exception {
		assertThat(send("PUT", "/manifests/1", "layer")).isEqualTo(201);
		assertThat(send("GET", "/blobs/" + LAYER, "")).isEqualTo(404);
		assertThat(send("GET", "/manifests/" + LAYER, "")).isEqualTo(404);
		this.registry.release(this.blobs);
		assertThat(send("PUT", "/manifests/1", "layer")).isEqualTo(404);
	}

	private int send(String method, String path, String body) throws Exception {
		try (HttpClient client = HttpClient.newHttpClient()) {
			return client
				.send(HttpRequest.newBuilder(URI.create(this.uri + path))
					.method(method, HttpRequest.BodyPublishers.ofString(body))
					.build(), HttpResponse.BodyHandlers.discarding())
				.statusCode();
		}
	}

}
