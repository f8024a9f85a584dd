package com.deblox.dockermod.features.ingress.proxy;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ProxyTurnTests {

	private final TestClock clock = new TestClock();

	private final Map<String, ProxyTurn> turns = Map.of("a", new ProxyTurn(new NodeName("a"), this.clock), "b",
			new ProxyTurn(new NodeName("b"), this.clock));

	@ParameterizedTest
	@ValueSource(ints = { -5, -3, -1, 0, 1, 2, 3, 4, 5 })
	void askWheneverTwoHostsBeginKeepsTheirRestartsApart(int delayOfA) {
		Map<String, Integer> restarts = new HashMap<>();
		IntStream.range(-5, 60).forEach((second) -> {
			List<IngressEntry.Report> reports = this.turns.entrySet()
				.stream()
				.map((host) -> report(host.getKey(), true, host.getValue().isClaimed()))
				.toList();
			this.turns.forEach((host, turn) -> {
				if (restarts.containsKey(host) || second < (host.equals("a") ? delayOfA : 0)) {
					turn.release();
				}
				else if (turn.ask(reports)) {
					turn.started();
					restarts.put(host, second);
				}
			});
			this.clock.goOn(Duration.ofSeconds(1));
		});
		assertThat(restarts).hasSize(2);
		assertThat(Collections.max(restarts.values()) - Collections.min(restarts.values())).isGreaterThan(15);
	}

	@Test
	void askWhenAnOlderNodeStartsItsProxyWaits() {
		ProxyTurn turn = new ProxyTurn(new NodeName("a"), this.clock);
		assertThat(turn.ask(List.of(report("a", true, false), report("b", false, null)))).isFalse();
		assertThat(turn.isClaimed()).isFalse();
		assertThat(turn.ask(List.of(report("a", true, false)))).isTrue();
	}

	private static IngressEntry.Report report(String host, boolean serving, @Nullable Boolean replacing) {
		return new IngressEntry.Report(host, List.of(), serving, List.of(), null, null, null, null, replacing);
	}

}
