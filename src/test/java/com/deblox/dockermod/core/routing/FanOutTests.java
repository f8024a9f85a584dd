package com.deblox.dockermod.core.routing;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@ExtendWith(SharedCluster.class)
class FanOutTests {

	private static final int MEGABYTE = 1024 * 1024;

	private final RoutingCluster cluster;

	FanOutTests(RoutingCluster cluster) {
		this.cluster = cluster;
	}

	@Test
	void askWhenAnswersOfPersonAreUnreadRefusesOnlyThatPerson() {
		this.cluster.nodeA.engine.answers(200, " ".repeat(9 * MEGABYTE));
		AnswerBudget budget = new AnswerBudget(Duration.ZERO);
		try (FanOut fanOut = new FanOut(this.cluster.nodeA.engines)) {
			EngineResponse unread = list(fanOut, budget, "ann");
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> list(fanOut, budget, "ann"))
				.withMessageStartingWith("This node holds too many KiB of answers");
			assertThat(list(fanOut, budget, "bob").status()).isEqualTo(200);
			unread.close();
			assertThat(list(fanOut, budget, "ann").status()).isEqualTo(200);
		}
	}

	@Test
	void askGivesMoreTimeOnlyToTheListOfASlowDaemon() {
		FakeEngine daemon = new FakeEngine("a");
		daemon.answers(200, "[]");
		Deadline deadline = Deadline.in(Duration.ofMinutes(5));
		try (FanOut fanOut = new FanOut((node) -> daemon,
				(node) -> Duration.ofHours(node.equals(RoutingCluster.A) ? 1 : 0), MEGABYTE)) {
			var _ = fanOut.askOne(RoutingCluster.A, Requests.get("images", "json").withDeadline(deadline));
			var _ = fanOut.askOne(RoutingCluster.B, Requests.get("containers", "json").withDeadline(deadline));
			var _ = fanOut.askOne(RoutingCluster.A, Requests.get("containers", "json").withDeadline(deadline));
		}
		assertThat(daemon.asked).extracting(EngineRequest::deadline).startsWith(deadline, deadline);
		assertThat(daemon.asked.getLast().deadline().remaining()).isGreaterThan(deadline.remaining())
			.isLessThanOrEqualTo(Duration.ofSeconds(330));
	}

	private static EngineResponse list(FanOut fanOut, AnswerBudget budget, String user) {
		try (AnswerBudget.Account account = budget.open(Requests.ofUser(user).caller())) {
			NodeResponse part = fanOut.askNames(List.of(RoutingCluster.A), Requests.get("containers", "json"))
				.getFirst();
			EngineResponse merged = EngineResponse.of(RoutingCluster.A, part.status(), Map.of(), new byte[0]);
			account.keepUntilClosed(merged);
			return merged;
		}
	}

	@Slow
	@Test
	void askWhenTheAnswersAreTooLargeTogetherRefusesAReadAndNoChange() {
		List<NodeName> all = List.of(RoutingCluster.A, RoutingCluster.B, RoutingCluster.C);
		List.of(this.cluster.nodeA, this.cluster.nodeB, this.cluster.nodeC)
			.forEach((node) -> node.engine.answers(200, " ".repeat(MEGABYTE)));
		DockerPath list = DockerPath.of("containers", "json");
		try (FanOut fanOut = new FanOut(this.cluster.nodeA.engines::of, (node) -> Duration.ZERO, 2L * MEGABYTE)) {
			assertThat(fanOut.askNames(all.subList(0, 2), Requests.request("GET", list))).hasSize(2);
			assertThatExceptionOfType(EngineException.class)
				.isThrownBy(() -> fanOut.askNames(all, Requests.request("GET", list)))
				.withMessageStartingWith(
						"The answers of all Docker engines have 3 MB, and this node merges at most 2 MB");
			assertThat(fanOut.askNames(all, Requests.request("POST", DockerPath.of("containers", "prune")))).hasSize(3);
		}
	}

}
