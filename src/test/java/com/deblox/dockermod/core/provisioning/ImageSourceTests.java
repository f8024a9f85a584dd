package com.deblox.dockermod.core.provisioning;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonSamples;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.images.ImageFixtures;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.images.ImageTagFilter;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.routing.FakeDocker;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.spy;

/** A copy comes from a host that has all of the image, for the platform of the target. */
@ExtendWith(SharedCluster.class)
class ImageSourceTests {

	private static final String IMAGE = "shop:1";

	private static final String LOAD = "POST /images/load?quiet=0";

	private final RoutingCluster cluster;

	private final Nodes nodes;

	private ImageIndex index;

	ImageSourceTests(RoutingCluster cluster) {
		this.cluster = cluster;
		this.nodes = spy(cluster.nodeA.nodes);
		this.index = cluster.images;
	}

	@Test
	void createWhenOneHolderLacksALayerCopiesFromAnother() {
		has(this.cluster.dockerA, DaemonSamples.image("29-partial"));
		has(this.cluster.dockerC, DaemonSamples.image("29-containerd"));
		assertThat(createOnB().status()).isEqualTo(201);
		assertThat(sources()).containsExactly(RoutingCluster.C);
	}

	@Test
	void createWhenTheSourceSavesOnlyAManifestFails() {
		FakeDocker source = this.cluster.dockerC;
		source.images.add(IMAGE);
		source.engine()
			.answers((request) -> request.path().toString().endsWith("/get")
					? EngineResponse.of(source.node(), 200, Map.of(), DaemonSamples.bytes("save-29-partial.tar.gz"))
					: source.execute(request));
		assertThat(createOnB().errorMessage()).contains("from c to b: the saved image lacks 1 of its 1 layers");
		assertThat(this.cluster.dockerB.images).doesNotContain(IMAGE);
	}

	@ParameterizedTest
	@CsvSource({ "29-containerd, 1", "29-partial, 2" })
	void createWhenTheTargetHasALayerSendsItOnlyIfTheCopyIsPartial(String copy, int loads) {
		ObjectNode image = DaemonSamples.image(copy);
		has(this.cluster.dockerC, DaemonSamples.image("29-built"));
		FakeDocker target = this.cluster.dockerB;
		target.engine().answers((request) -> {
			List<String> path = request.path().segments();
			if (path.equals(List.of("images", "json"))) {
				return EngineResponse.json(target.node(),
						List.of(Map.of(ImageTagFilter.UNPACKED, image.at("/RootFS/Layers"))));
			}
			return path.equals(List.of("images", FakeDocker.id(IMAGE), "json"))
					? EngineResponse.json(target.node(), image) : target.execute(request);
		});
		assertThat(createOnB().status()).isEqualTo(201);
		assertThat(target.asked()).filteredOn(LOAD::equals).hasSize(loads);
	}

	@Test
	void createCopiesFromTheHostOfTheSamePlatform() {
		mixPlatforms();
		has(this.cluster.dockerC, DaemonSamples.image("29-built").put("Architecture", "arm64"));
		assertThat(createOnB().status()).isEqualTo(201);
		assertThat(sources()).containsExactly(RoutingCluster.C);
	}

	@Test
	void createWhenOnlyAnotherPlatformHasPulledTheImagePullsIt() {
		mixPlatforms();
		assertThat(createOnB().status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).contains("POST /images/create?fromImage=shop&tag=1")
			.doesNotContain(LOAD);
	}

	@Test
	void createWhenAnotherPlatformHasBuiltTheImageNeitherCopiesNorPulls() {
		mixPlatforms();
		this.index = ImageFixtures.index(Map.of(IMAGE, RoutingCluster.A));
		assertThat(createOnB().errorMessage())
			.startsWith("The image shop:1 on a is for linux/amd64, which b cannot run");
		assertThat(this.cluster.dockerB.asked()).noneMatch((request) -> request.startsWith("POST /images/"));
	}

	@Test
	void createWhenTheImageWasBuiltForTheTargetOnAnotherPlatformCopiesIt() {
		mixPlatforms();
		has(this.cluster.dockerA, DaemonSamples.image("29-built").put("Architecture", "arm64"));
		assertThat(createOnB().status()).isEqualTo(201);
		assertThat(sources()).containsExactly(RoutingCluster.A);
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void createWhenTheSourceCannotSaveAnotherPlatformPullsItsDigest(boolean isInRegistry) {
		ObjectNode image = DaemonSamples.image("29-containerd");
		String digest = image.at("/RepoDigests/0").asString();
		FakeDocker source = this.cluster.dockerC;
		source.engine()
			.answers((request) -> request.path().toString().endsWith("/get")
					? EngineResponse.error(source.node(), 404, "content digest not found")
					: request.path().equals(ImageDetails.withManifests(IMAGE))
							? EngineResponse.json(source.node(), image) : source.execute(request));
		FakeDocker target = this.cluster.dockerB;
		target.engine().answers((request) -> {
			if (digest.equals(request.path().parameter("fromImage"))) {
				return (isInRegistry && "linux/amd64".equals(request.path().parameter("platform")))
						? EngineResponse.json(target.node(), Map.of())
						: EngineResponse.error(target.node(), 404, "no such manifest");
			}
			if (request.path().segments().getLast().equals("tag")) {
				target.images.add(IMAGE);
				return EngineResponse.json(target.node(), Map.of());
			}
			return request.path().equals(ImageDetails.withManifests(digest)) ? EngineResponse.json(target.node(), image)
					: target.execute(request);
		});
		NodeResponse created = createOnB();
		if (isInRegistry) {
			assertThat(created.status()).isEqualTo(201);
		}
		else {
			assertThat(created.errorMessage()).contains("content digest not found", "no such manifest");
		}
	}

	/** Only the first host is amd64, and has the image for that platform. */
	private void mixPlatforms() {
		for (FakeDocker docker : this.cluster.dockers()) {
			DaemonInfo engine = new DaemonInfo("id", "29", "1.55", "1.40", "", 1, 1, "",
					docker.node().equals(RoutingCluster.A) ? "x86_64" : "aarch64", "", "overlay2", "linux", Map.of());
			willReturn(NodeFixtures.node(docker.node(), NodeState.UP, Instant.EPOCH, true, false, "", Map.of(), engine))
				.given(this.nodes)
				.find(docker.node());
		}
		has(this.cluster.dockerA, DaemonSamples.image("29-built"));
	}

	private static void has(FakeDocker docker, ObjectNode image) {
		image.put("Id", FakeDocker.id(IMAGE));
		docker.engine()
			.answers((request) -> request.path().equals(ImageDetails.withManifests(IMAGE))
					? EngineResponse.json(docker.node(), image) : docker.execute(request));
	}

	private Stream<NodeName> sources() {
		return this.cluster.dockers()
			.stream()
			.filter((docker) -> docker.asked().stream().anyMatch((request) -> request.endsWith("/get")))
			.map(FakeDocker::node);
	}

	private NodeResponse createOnB() {
		try (ContainerCreator creator = this.cluster.creator(this.index, this.nodes)) {
			return creator
				.create(new CreateOrder(RoutingCluster.spec(IMAGE), null, null, PullPolicy.NEVER, RoutingCluster.B,
						null, Requests.ORIGIN))
				.getFirst();
		}
	}

}
