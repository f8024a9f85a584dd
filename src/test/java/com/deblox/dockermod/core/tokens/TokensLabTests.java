package com.deblox.dockermod.core.tokens;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each node accepts the token of a person at once, and none does after its revocation.
 */
class TokensLabTests extends LabTests {

	@Test
	void revokedTokenEndsOpenStreamsAtAnotherNode() {
		String id = node1.create("dockerInstance", "node3");
		String token = issue("streaming").path("token").asString();
		try (HttpClient client = HttpClient.newHttpClient()) {
			List<CompletableFuture<?>> streams = Stream
				.of("/containers/" + id + "/logs?follow=1&stdout=1", "/containers/" + id + "/stats", "/events",
						"/cluster/events")
				.<CompletableFuture<?>>map((path) -> follow(client, token, path))
				.toList();
			assertThat(node1.send("DELETE", "/cluster/tokens/streaming").json().path("tokens")).hasSize(1);
			await(30).untilAsserted(() -> assertThat(streams).allMatch(CompletableFuture::isDone));
		}
	}

	/** Returns when the stream has started. The future ends with the stream. */
	private static CompletableFuture<?> follow(HttpClient client, String token, String path) {
		CompletableFuture<Integer> begun = new CompletableFuture<>();
		CompletableFuture<?> ended = client.sendAsync(HttpRequest.newBuilder(URI.create(node2.uri() + path))
			.header("Authorization", "Bearer " + token)
			.build(), (head) -> {
				begun.complete(head.statusCode());
				return HttpResponse.BodySubscribers.discarding();
			});
		assertThat(begun.join()).as(path).isEqualTo(200);
		return ended;
	}

	@Test
	@Tag("release-outages")
	void revokedTokenStaysRevokedWhenAllNodesWereKilled() {
		JsonNode kept = issue("kept");
		JsonNode revoked = issue("revoked");
		lab.nodes().forEach((node) -> {
			assertThat(me(node, kept).json().path("name").asString()).isEqualTo("kept");
			assertThat(me(node, revoked).status()).isEqualTo(200);
		});
		node2.send("DELETE", "/cluster/tokens/" + revoked.path("id").asString());
		await(30).until(() -> lab.nodes().stream().allMatch((node) -> me(node, revoked).status() == 401));
		Lab.NODES.forEach((name) -> breaks("kill", name));
		lab.repair();
		lab.nodes().forEach((node) -> {
			assertThat(me(node, kept).status()).isEqualTo(200);
			assertThat(me(node, revoked).error()).startsWith("This token of revoked was revoked");
		});
		await(30).until(() -> node3.send("GET", "/cluster/tokens").text().contains(kept.path("id").asString()));
	}

	private static JsonNode issue(String name) {
		Answer answer = node1.send("POST", "/cluster/tokens", "{\"name\": \"" + name + "\", \"role\": \"admin\"}");
		assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
		return answer.json();
	}

	private static Answer me(LabNode node, JsonNode token) {
		return Http.send("GET", node.uri() + "/cluster/me", null, "Authorization",
				"Bearer " + token.path("token").asString());
	}

}
