package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.routing.FakeCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * A deploy of the project shop fails after it has stopped containers.
 */
class ComposeUpRollbacksTests {

	private final FakeCluster cluster = new FakeCluster("a", "b");

	private final FakeEngine daemon = this.cluster.engine("a");

	private final ContainerIndex index = IndexFixtures.index(IndexFixtures.containers("a"));

	private ComposeUpRollbacks rollbacks = withLongestPause(Duration.ofDays(1));

	@Test
	void rollBackStartsInReverseOrderAndOnlyContainersThatRan() {
		stop("proxy", answers(204));
		stop("proxy", answers(304));
		stop("idle", answers(304));
		stop("web", answers(204));
		this.rollbacks
			.change(Requests.request("POST",
					DockerPath.of("containers", "web", "rename").with("name", "0123456789ab_web")), answers(204))
			.close();
		assertThat(fail(ErrorCode.NODE_LOST)).isEqualTo("No. These containers run again: proxy, web");
		assertThat(sent()).containsExactly("a/id-web rename", "a/id-web start", "a/id-proxy start");
	}

	@Test
	void rollBackWhenComposeHasReplacedOrRemovedContainersStartsTheSuccessorsAndNamesTheRest() {
		List.of("web", "orphan", "broken").forEach((name) -> stop(name, answers(204)));
		this.daemon.answers((request) -> this.daemon
			.answer(Map.of("web", 204, "a/id-broken", 500).getOrDefault(request.path().containerReference(), 404), ""));
		assertThat(fail(ErrorCode.NODE_LOST)).contains("run again: web", "has already removed orphan",
				"could not start broken again");
	}

	@Test
	void rollBackWhenTheClientLeftDuringAStopRestartsTheContainer() {
		this.cluster.engine("b").fails(ErrorCode.TIMEOUT);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> stop("web", this.cluster.engine("b")));
		this.cluster.engine("b").fails(ErrorCode.BUSY);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> stop("proxy", this.cluster.engine("b")));
		fail(ErrorCode.NODE_LOST);
		assertThat(sent()).containsExactly("a/id-web restart");
		assertThat(this.daemon.asked).noneMatch((request) -> request.deadline().isExpired());
	}

	@Test
	void rollBackWhenAStopStillRunsWaitsForItAndStartsOnce() throws Exception {
		List<FutureTask<String>> creates = List.of(new FutureTask<>(() -> fail(ErrorCode.NODE_LOST)),
				new FutureTask<>(() -> fail(ErrorCode.NODE_LOST)));
		stop("slow", (request) -> {
			List<Thread> threads = creates.stream().map(Thread.ofPlatform()::start).toList();
			await().until(() -> threads.stream().allMatch((one) -> one.getState() == Thread.State.TIMED_WAITING));
			// a second deploy starts
			this.rollbacks.begin("shop", request);
			assertThat(sent()).isEmpty();
			return this.daemon.answer(204, "");
		});
		for (FutureTask<String> create : creates) {
			assertThat(create.get(1, TimeUnit.MINUTES)).contains("run again: slow");
		}
		assertThat(sent()).containsExactly("a/id-slow start");
	}

	@Test
	void attemptWhenTheErrorOrTheClientIsAnotherStartsNothing() {
		stop("web", answers(204));
		fail(ErrorCode.NO_NODE);
		this.cluster.lose("b");
		fail(ErrorCode.FORBIDDEN);
		fail("shop", Requests.ofUser("ann"), ErrorCode.NODE_LOST);
		fail("blog", Requests.ORIGIN, ErrorCode.NODE_LOST);
		assertThat(sent()).isEmpty();
		assertThat(fail(ErrorCode.NO_NODE)).contains("run again: web");
		assertThat(this.daemon.asked).allMatch((request) -> request.caller().equals(Requests.ORIGIN.caller()));
	}

	@Test
	void stopsWhenALongPauseOrManyProjectsFollowAreForgotten() {
		stop("web", answers(204));
		for (int i = 0; i < ComposeUpRollbacks.MOST_DEPLOYS; i++) {
			fail("other" + i, Requests.ORIGIN, ErrorCode.FORBIDDEN);
		}
		fail(ErrorCode.NODE_LOST);
		this.rollbacks = withLongestPause(Duration.ofNanos(-1));
		stop("web", answers(204));
		fail(ErrorCode.NODE_LOST);
		assertThat(sent()).isEmpty();
	}

	private ComposeUpRollbacks withLongestPause(Duration pause) {
		return new ComposeUpRollbacks(this.cluster, this.index, Duration.ZERO, pause);
	}

	private Engine answers(int status) {
		return (request) -> this.daemon.answer(status, "");
	}

	private void stop(String name, Engine next) {
		this.index.add(new ContainerEntry("id-" + name, new NodeName("a"), List.of(name), "alpine", "running",
				Map.of(Labels.PROJECT, "shop"), 1, List.of()));
		this.rollbacks.change(Requests.post("containers", name, "stop"), next).close();
	}

	private String fail(ErrorCode code) {
		return fail("shop", Requests.ORIGIN, code);
	}

	/** The client of the create has disconnected. */
	private String fail(String project, RequestContext context, ErrorCode code) {
		EngineRequest create = EngineRequest.of("POST", DockerPath.of("containers", "create"), context,
				Deadline.in(Duration.ZERO));
		return assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.rollbacks.attempt(project, create, (deploy) -> {
				throw new EngineException(code, null, "No.");
			}))
			.actual()
			.getMessage();
	}

	private List<String> sent() {
		return this.daemon.asked.stream()
			.map((request) -> request.path().containerReference() + " " + request.path().segments().getLast())
			.toList();
	}

}
