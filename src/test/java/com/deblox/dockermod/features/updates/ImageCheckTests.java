package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ImageCheck}. The registry has the digest {@code sha256:new}.
 */
class ImageCheckTests {

	private static final String TAG = "shop:1";

	private final FakeCluster cluster = new FakeCluster("a", "b", "c");

	private final ImageIndex index = mock(ImageIndex.class);

	private final Map<String, JsonNode> images = new HashMap<>();

	private final List<UpdateTarget> targets = new ArrayList<>();

	private final List<String> questions = new CopyOnWriteArrayList<>();

	private final List<FailedUpdate> failures = new ArrayList<>();

	private boolean hangs;

	private String tag = TAG;

	private String descriptor = "{\"digest\": \"sha256:new\"}";

	@Test
	void runMarksABadImageOnlyForItsServiceAndUntilTheRegistryHasAnother() {
		runs("a", "api", "1", "shop@sha256:old");
		this.targets.add(new UpdateTarget(new NodeName("a"), "worker", "worker", TAG, "api", "other", ""));
		this.failures.add(new FailedUpdate("a", "api", "", "", TAG, "bad", "it ended", true, 0));
		runs("a", "bad", "2", "shop@sha256:new");
		this.targets.removeLast();
		assertThat(check()).containsExactly("OUTDATED [worker]", "OUTDATED [api] failed");
		runs("a", "bad", "2", "shop@sha256:between");
		this.targets.removeLast();
		assertThat(check()).containsExactly("OUTDATED [api, worker]");
	}

	@Test
	void runWhenHostsHaveCopiesUsesTheDigestOfTheOriginal() {
		runs("a", "pulled", "2", "shop@sha256:new");
		runs("b", "copy", "2");
		runs("c", "containerd", "2", "shop@sha256:own");
		assertThat(check()).containsExactly("CURRENT [pulled, copy, containerd]");
		assertThat(this.questions).containsExactly(TAG);
	}

	@Test
	void runWhenAContainerIsOlderThanTheTagOfItsHostTellsThemApart() {
		runs("a", "old", "1");
		runs("a", "new", "2", "shop@sha256:new");
		assertThat(check()).containsExactly("OUTDATED [old]", "CURRENT [new]");
	}

	@Test
	void runWhenPlatformsDifferComparesTheirIndex() {
		runs("a", "amd", "amd", "shop@sha256:old", "shop@sha256:new");
		runs("b", "arm", "arm", "shop@sha256:new");
		runs("c", "riscv", "riscv", "shop@sha256:old");
		assertThat(check()).containsExactly("OUTDATED [riscv]", "CURRENT [amd, arm]");
	}

	@Test
	void runWhenOnlyAnotherPlatformHasChangedComparesTheOwnManifest() throws IOException {
		try (IndexRegistry registry = new IndexRegistry()) {
			String repository = registry.address() + "/shop";
			String old = repository + "@" + registry.add("amd64", "a1", "arm64", "b1");
			this.tag = repository + ":1";
			this.descriptor = "{\"mediaType\": \"%s\", \"digest\": \"%s\"}".formatted(RegistryIndexes.TYPES.getFirst(),
					registry.add("amd64", "a1", "arm64", "b2"));
			runs("a", "amd", "amd64", old);
			runs("a", "emulated", "amd64", old);
			runs("b", "copy", "amd64");
			runs("b", "arm", "arm64", old);
			runs("c", "unlisted", "riscv64", old);
			assertThat(check()).containsExactly("OUTDATED [emulated, arm, unlisted]", "CURRENT [amd, copy]");
			registry.redirects = true;
			assertThat(check()).containsExactly("OUTDATED [emulated, arm, unlisted]", "CURRENT [amd, copy]");
			registry.answerEachWith(registry.add("amd64", "a1"));
			assertThat(check()).as("the indexes do not match their digests")
				.containsExactly("OUTDATED [amd, emulated, copy, arm, unlisted]");
		}
	}

	@Test
	void runWhenOnlyACopyIsLeftDoesNotGuess() {
		runs("b", "copy", "2");
		assertThat(check()).containsExactly("UNKNOWN [copy]");
	}

	@Test
	void runWhenImagesAreBuiltOrPinnedAsksNoRegistry() {
		given(this.index.isOnlyInCluster("shop", "1")).willReturn(true);
		runs("a", "old", "1");
		runs("a", "new", "2");
		this.targets.add(new UpdateTarget(new NodeName("a"), "", "pinned", "shop:1@sha256:old", "", "", ""));
		assertThat(check()).containsExactly("OUTDATED [old]", "LOCAL [new]", "PINNED [pinned]");
		assertThat(this.questions).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "old, OUTDATED [web]", "own, LOCAL [web]" })
	void runWhenNobodyKnowsTheOriginAsksWhetherTheRegistryHasTheImage(String digest, String result) {
		given(this.index.isOnlyInCluster("shop", "1")).willReturn(true);
		given(this.index.isOriginUnknown(TAG)).willReturn(true);
		runs("a", "web", "1", "shop@sha256:" + digest);
		assertThat(check()).containsExactly(result);
	}

	@Test
	void runWhenARegistryHangsGivesUpItsOtherTags() {
		this.hangs = true;
		IntStream.range(0, 50)
			.forEach(
					(i) -> this.targets.add(new UpdateTarget(new NodeName("a"), "", "web", "shop:" + i, "id", "", "")));
		assertThat(check()).hasSize(50).containsOnly("UNKNOWN [web]");
		assertThat(this.questions).hasSizeBetween(1, UpdateTargets.AT_ONCE);
	}

	/** Gives the tag to a new image on a node, and runs a container of it. */
	private void runs(String node, String name, String layer, String... digests) {
		ObjectNode image = JsonNodeFactory.instance.objectNode()
			.put("Id", name)
			.put("Os", "linux")
			.put("Architecture", layer);
		image.putObject("RootFS").putArray("Layers").add(layer);
		Stream.of(digests).forEach(image.putArray("RepoDigests")::add);
		this.images.put(node + name, image);
		this.images.put(node + this.tag, image);
		this.targets.add(new UpdateTarget(new NodeName(node), name, name, this.tag, name, "", ""));
	}

	private List<String> check() {
		List.of("a", "b", "c").forEach((node) -> this.cluster.engine(node).answers((request) -> answer(node, request)));
		return new ImageCheck(new Registries(this.cluster, this.index, new RegistryLogins(null, this.cluster.self())),
				this.failures, Requests.ORIGIN)
			.run(this.targets)
			.stream()
			.map((version) -> version.status() + " " + version.containers().stream().map(UpdateTarget::name).toList()
					+ ((version.failure() != null) ? " failed" : ""))
			.toList();
	}

	private EngineResponse answer(String node, EngineRequest request) {
		String name = request.path().segments().get(1);
		if (request.path().segments().getFirst().equals("images")) {
			JsonNode image = this.images.get(node + name);
			return this.cluster.engine(node).answer((image != null) ? 200 : 404, String.valueOf(image));
		}
		if (request.path().segments().getLast().equals("platform")) {
			return this.cluster.engine(node)
				.answer(200, name.equals("emulated") ? "{\"platform\": \"linux/arm64\"}" : "{\"platform\": null}");
		}
		this.questions.add(name);
		if (this.hangs) {
			throw new EngineException(ErrorCode.TIMEOUT, null, "too late");
		}
		return this.cluster.engine(node)
			.answer(name.endsWith("own") ? 404 : 200, "{\"Descriptor\": " + this.descriptor + "}");
	}

}
