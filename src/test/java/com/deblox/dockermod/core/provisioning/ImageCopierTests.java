package com.deblox.dockermod.core.provisioning;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.images.ImageFixtures;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.routing.FakeDocker;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(SharedCluster.class)
class ImageCopierTests {

	private static final String SAVE = "GET /images/" + FakeDocker.id("shop:1").replace(":", "%3A") + "/get";

	private static final String LOAD = "POST /images/load?quiet=0";

	private static final String DIGEST = "shop@sha256:1";

	private final RoutingCluster cluster;

	private final ContainerCreator creator;

	ImageCopierTests(RoutingCluster cluster, ContainerCreator creator) {
		this.cluster = cluster;
		this.creator = creator;
	}

	@AfterEach
	void stop() {
		this.cluster.copies.close();
	}

	@Test
	void createWhenRequestedNodeLacksTheImageCopiesIt() {
		this.cluster.dockerC.images.add("shop:1");
		assertThat(create("shop:1", 1, RoutingCluster.B)).extracting(NodeResponse::status).containsOnly(201);
		assertThat(this.cluster.dockerC.asked()).contains(SAVE);
		assertThat(this.cluster.dockerB.asked()).containsSubsequence("POST /containers/create", LOAD,
				"POST /containers/create");
		assertThat(this.cluster.dockerB.images).contains("shop:1");
	}

	@Test
	void createPrefersNodesThatHaveTheImage() {
		this.cluster.dockerC.images.add("shop:1");
		assertThat(create("shop:1", 4, null)).extracting(NodeResponse::status).containsOnly(201);
		assertThat(this.cluster.dockerC.specs).hasSize(4);
		assertThat(this.cluster.asked()).doesNotContain(SAVE, LOAD);
	}

	@Test
	void createWhenNoNodeHasTheImageReturnsTheErrorOfTheDaemon() {
		NodeResponse answer = create("shop:1", 1, RoutingCluster.B).getFirst();
		assertThat(answer.status()).isEqualTo(404);
		assertThat(((NodeResponse.Answered) answer).errorMessage()).isEqualTo("No such image: shop:1");
		assertThat(this.cluster.asked()).doesNotContain(SAVE, LOAD);
	}

	@Test
	void createWhenAClientBuildsANewerImageMeanwhileCopiesThatOne() {
		this.cluster.dockerC.images.add("shop:1");
		AtomicInteger refused = new AtomicInteger();
		this.cluster.dockerB.engine().answers((request) -> {
			if (request.path().segments().getLast().equals("tag") && refused.getAndIncrement() == 0) {
				this.cluster.dockerC.images.remove("shop:1");
				this.cluster.dockerA.images.add("shop:1");
				return this.cluster.nodeB.engine.answer(201, "");
			}
			return this.cluster.dockerB.execute(request);
		});
		assertThat(create("shop:1", 1, RoutingCluster.B).getFirst().status()).isEqualTo(201);
		assertThat(this.cluster.dockerC.asked()).contains(SAVE);
		assertThat(this.cluster.dockerA.asked()).contains(SAVE);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void createWhenANewerImageReplacesThatOfTheSourceUsesIt(boolean isOnTarget) {
		this.cluster.dockerC.images.add("shop:1");
		this.cluster.dockerC.engine().answers((request) -> {
			if (request.path().toString().endsWith("/get")) {
				this.cluster.dockerC.images.remove("shop:1");
				(isOnTarget ? this.cluster.dockerB : this.cluster.dockerA).images.add("shop:1");
				return this.cluster.nodeC.engine.answer(404, "{\"message\":\"No such image: shop:1\"}");
			}
			return this.cluster.dockerC.execute(request);
		});
		assertThat(create("shop:1", 1, RoutingCluster.B).getFirst().status()).isEqualTo(201);
		assertThat(this.cluster.dockerA.asked().contains(SAVE)).isEqualTo(!isOnTarget);
	}

	@Test
	void createWhenTheNodeRefusesEachCopyEnds() {
		this.cluster.dockerC.images.add("shop:1");
		this.cluster.dockerB.engine()
			.answers((request) -> request.path().segments().getLast().equals("tag")
					? this.cluster.nodeB.engine.answer(201, "") : this.cluster.dockerB.execute(request));
		assertThat(failure(create("shop:1", 1, RoutingCluster.B).getFirst()))
			.hasMessageStartingWith("b got a copy of the image shop:1, but does not take it");
		assertThat(this.cluster.dockerB.asked()).filteredOn(LOAD::equals).hasSize(3);
	}

	@Test
	void createWhenTheOnlyHolderDoesNotAnswerNamesIt() {
		ImageIndex index = ImageFixtures.index(Map.of("shop:1", RoutingCluster.C));
		CreateOrder order = new CreateOrder(RoutingCluster.spec("shop:1"), null, 1, PullPolicy.NEVER, RoutingCluster.B,
				null, Requests.ORIGIN);
		try (ContainerCreator creator = this.cluster.creator(index)) {
			assertThat(creator.create(order).getFirst().status()).as("removed a moment ago").isEqualTo(404);
			this.cluster.dockerC.engine().fails(ErrorCode.NODE_LOST);
			EngineException failure = failure(creator.create(order).getFirst());
			assertThat(failure.errorCode()).isEqualTo(ErrorCode.NOT_ALL_ASKED);
			assertThat(failure).hasMessageStartingWith("The newest image shop:1 is on c, which does not answer");
		}
	}

	@Test
	void createWhenPullFailsCopiesTheImage() {
		this.cluster.dockerC.images.add("shop:1");
		refusePulls(this.cluster.dockerB);
		assertThat(create(PullPolicy.MISSING, RoutingCluster.B).status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).contains(LOAD);
		this.cluster.dockerB.images.clear();
		assertThat(create(PullPolicy.ALWAYS, RoutingCluster.B).status()).as("always means from the registry")
			.isEqualTo(500);
	}

	@Test
	void createWhenPullFailsAndNoNodeHasTheImageReturnsTheErrorOfThePull() {
		refusePulls(this.cluster.dockerB);
		NodeResponse answer = create(PullPolicy.MISSING, RoutingCluster.B);
		assertThat(((NodeResponse.Answered) answer).errorMessage()).isEqualTo("no route to host");
	}

	@Test
	void createWhenOrderIsLargeMakesOneCopy() {
		this.cluster.dockerC.images.add("shop:1");
		assertThat(create("shop:1", 20, RoutingCluster.B)).extracting(NodeResponse::status).containsOnly(201);
		assertThat(this.cluster.dockerB.asked()).filteredOn(LOAD::equals).hasSize(1);
	}

	@Test
	void copyWhenOneIsInFlightSharesIt() throws Exception {
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch go = new CountDownLatch(1);
		this.cluster.dockerC.images.add("shop:1");
		this.cluster.dockerC.engine().answers((request) -> {
			if (request.path().toString().endsWith("/get")) {
				begun.countDown();
				await(go);
			}
			return this.cluster.dockerC.execute(request);
		});
		CompletableFuture<@Nullable EngineException> first = CompletableFuture.supplyAsync(this::copy);
		await(begun);
		CompletableFuture<@Nullable EngineException> second = new CompletableFuture<>();
		Thread waiting = Thread.ofPlatform().start(() -> second.complete(copy()));
		Awaitility.await()
			.until(() -> Arrays.stream(waiting.getStackTrace())
				.anyMatch((frame) -> frame.getMethodName().equals("join")));
		go.countDown();
		assertThat(first.get(1, TimeUnit.MINUTES)).isNull();
		assertThat(second.get(1, TimeUnit.MINUTES)).isNull();
		assertThat(this.cluster.dockerC.asked()).filteredOn(SAVE::equals).hasSize(1);
	}

	@Test
	void copyWhenTheImageIsAShortIdGivesNoTag() {
		String id = FakeDocker.id("shop:1").substring("sha256:".length()).substring(0, 12);
		this.cluster.dockerC.engine()
			.answers((request) -> request.path().segments().contains(id)
					? this.cluster.nodeC.engine.answer(200, "{\"Id\":\"" + FakeDocker.id("shop:1") + "\"}")
					: this.cluster.dockerC.execute(request));
		assertThat(this.cluster.copies.copy(id, RoutingCluster.C, RoutingCluster.B, Requests.ORIGIN).failure())
			.isNull();
		assertThat(this.cluster.dockerB.asked()).contains(LOAD).noneMatch((asked) -> asked.contains("/tag?"));
	}

	@Test
	void copyWhenNothingMovesTimesOut() throws Exception {
		CountDownLatch closed = new CountDownLatch(1);
		InputStream stuck = new SequenceInputStream(new ByteArrayInputStream(new byte[1]), new InputStream() {

			@Override
			public int read() throws IOException {
				return read(new byte[1], 0, 1);
			}

			@Override
			public int read(byte[] bytes, int offset, int length) throws IOException {
				try {
					new CountDownLatch(1).await();
					return -1;
				}
				catch (InterruptedException ex) {
					throw new IOException(ex);
				}
			}

		});
		this.cluster.dockerC.engine()
			.answers((request) -> request.path().toString().endsWith("/get")
					? new EngineResponse(RoutingCluster.C, 200, Map.of(), stuck, closed::countDown)
					: this.cluster.dockerC.execute(request));
		this.cluster.dockerC.images.add("shop:1");
		try (ImageCopier copies = new ImageCopier(
				(node) -> (node.equals(RoutingCluster.C) ? this.cluster.dockerC : this.cluster.dockerB).engine(),
				() -> Deadline.whileActive(Duration.ofMillis(50)), (pull) -> pull)) {
			EngineException failure = copies.copy("shop:1", RoutingCluster.C, RoutingCluster.B, Requests.ORIGIN)
				.failure();
			assertThat(failure)
				.hasMessage("The image shop:1 could not be copied from c to b: nothing moved for too long");
			assertThat(closed.await(1, TimeUnit.MINUTES)).as("the source is let go").isTrue();
		}
	}

	@Test
	void createWhenImageIsADigestPullsIt() {
		this.cluster.dockerC.images.add(DIGEST);
		assertThat(create(DIGEST, 1, RoutingCluster.B).getFirst().status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).contains("POST /images/create?fromImage=shop&tag=sha256%3A1")
			.doesNotContain(LOAD);
	}

	@Test
	void createWhenNoRegistryHasTheDigestUsesTheIdOfACopy() {
		this.cluster.dockerC.images.add(DIGEST);
		refusePulls(this.cluster.dockerB);
		assertThat(create(DIGEST, 2, RoutingCluster.B)).extracting(NodeResponse::status).containsOnly(201);
		assertThat(this.cluster.dockerB.specs).hasSize(2)
			.allMatch((spec) -> spec.path("Image").asString("").equals(FakeDocker.id(DIGEST)));
		assertThat(this.cluster.dockerB.asked()).filteredOn(LOAD::equals).hasSize(1);
	}

	@Test
	void createWhenAMountedImageIsOnAnotherNodeCopiesIt() {
		this.cluster.dockerC.images.add("files:1");
		assertThat(createWithMount("files:1").status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.images).contains("files:1");
		assertThat(this.cluster.dockerB.specs.getFirst().at("/HostConfig/Mounts/0/Source").asString())
			.isEqualTo("files:1");
	}

	@Test
	void createWhenNoNodeHasTheMountedImageNamesIt() {
		EngineException failure = failure(createWithMount("files:1"));
		assertThat(failure.errorCode()).as("after a 404, clients pull the container's own image")
			.isEqualTo(ErrorCode.BAD_REQUEST);
		assertThat(failure).hasMessage("The container mounts the image files:1, and no host has it: pull it first");
		assertThat(this.cluster.dockerB.specs).isEmpty();
	}

	private NodeResponse createWithMount(String image) {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.withArray("/HostConfig/Mounts").addObject().put("Type", "image").put("Source", image).put("Target", "/f");
		return this.creator
			.create(new CreateOrder(spec, null, null, PullPolicy.NEVER, RoutingCluster.B, null, Requests.ORIGIN))
			.getFirst();
	}

	@Test
	void createWhenTargetCannotLoadReturnsItsError() {
		this.cluster.dockerC.images.add("shop:1");
		this.cluster.dockerB.engine()
			.answers((request) -> request.path().toString().startsWith("/images/load")
					? this.cluster.nodeB.engine.answer(200,
							"{\"status\":\"Loading\"}\n{\"errorDetail\":{\"message\":\"no space left on device\"}}")
					: this.cluster.dockerB.execute(request));
		EngineException failure = failure(create("shop:1", 1, RoutingCluster.B).getFirst());
		assertThat(failure.errorCode()).isEqualTo(ErrorCode.NOT_COPIED);
		assertThat(failure).hasMessage("The image shop:1 could not be copied from c to b: no space left on device");
	}

	@Test
	void createWhenSourceBreaksOffTriesAnother() {
		this.cluster.dockerA.images.add("shop:1");
		this.cluster.dockerC.images.add("shop:1");
		breaksOff(this.cluster.dockerA);
		assertThat(create("shop:1", 1, RoutingCluster.B).getFirst().status()).isEqualTo(201);
		this.cluster.dockerB.images.remove("shop:1");
		breaksOff(this.cluster.dockerC);
		EngineException failure = failure(create("shop:1", 1, RoutingCluster.B).getFirst());
		assertThat(failure.errorCode()).isEqualTo(ErrorCode.ENGINE_BROKE_OFF);
		assertThat(failure).hasMessage(
				"The image shop:1 could not be copied from c to b: its source broke off before the image was whole");
	}

	private static void refusePulls(FakeDocker docker) {
		docker.engine()
			.answers((request) -> request.path().toString().startsWith("/images/create")
					? docker.engine().answer(500, "{\"message\":\"no route to host\"}") : docker.execute(request));
	}

	private void breaksOff(FakeDocker docker) {
		InputStream half = new InputStream() {

			@Override
			public int read() throws IOException {
				throw new IOException("gone");
			}

			@Override
			public int read(byte[] bytes, int offset, int length) throws IOException {
				throw new IOException("gone");
			}

		};
		docker.engine()
			.answers((request) -> request.path().toString().endsWith("/get")
					? new EngineResponse(docker.node(), 200, Map.of(), half, () -> {
					}) : docker.execute(request));
	}

	private @Nullable EngineException copy() {
		return this.cluster.copies.copy("shop:1", RoutingCluster.C, RoutingCluster.B, Requests.ORIGIN).failure();
	}

	private static void await(CountDownLatch latch) {
		try {
			assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static EngineException failure(NodeResponse answer) {
		return ((NodeResponse.Failed) answer).failure();
	}

	private NodeResponse create(PullPolicy pull, NodeName node) {
		return this.creator
			.create(new CreateOrder(RoutingCluster.spec("shop:1"), null, null, pull, node, null, Requests.ORIGIN))
			.getFirst();
	}

	private List<NodeResponse> create(String image, int instances, @Nullable NodeName node) {
		return this.creator.create(new CreateOrder(RoutingCluster.spec(image), null, instances, PullPolicy.NEVER, node,
				null, Requests.ORIGIN));
	}

}
