package com.deblox.dockermod.features.overlay;

import java.time.Clock;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.PathReport;
import com.deblox.dockermod.core.networks.Subnet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class PathWatchTests {

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.9.0.0/16"));

	private static final LocalNetwork LARGE = network("large", 1450);

	private static final LocalNetwork SMALL = network("small", 1300);

	private final Neighbour neighbour = mock();

	/** The results of the next echoes, of which the last one repeats. */
	private final Deque<Integer> echoes = new ConcurrentLinkedDeque<>(List.of(1450));

	private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1000));

	private volatile boolean kernelAnswers;

	private volatile boolean lacksRules;

	private volatile PathReport report = new PathReport(0, List.of(), null);

	private final PathWatch watch = watch();

	@ParameterizedTest
	@CsvSource({ "0, false, large small, let the UDP port 5703", "1350, true, large, the value 1350" })
	void brokenPathIsReportedUntilItWorks(int largest, boolean kernelAnswers, String networks, String remedy) {
		answer(largest);
		this.kernelAnswers = kernelAnswers;
		awaitPaths(1);
		assertThat(this.report.paths().getFirst().networks()).containsExactly(networks.split(" ", -1));
		assertThat(this.report.paths().getFirst().describe("it and b")).contains(remedy);
		answer(1450);
		awaitPaths(0);
	}

	@Test
	void lostPacketsAndADeadNameServerAreNoBrokenPath() {
		answer(0, 1000, 1450);
		assertThat(this.watch.refuse(LARGE)).isNull();
		answer(0);
		this.kernelAnswers = true;
		assertThat(watch().refuse(LARGE)).isNull();
	}

	@Test
	void firstContainerIsRefusedOnlyInANetworkThatSuffersAndWhileTheNeighbourLives() {
		answer(1350);
		assertThat(this.watch.refuse(LARGE)).contains("only packets of up to 1350 bytes pass between it and b",
				"at least 1500");
		assertThat(this.watch.refuse(SMALL)).isNull();
		given(this.neighbour.state()).willReturn(Neighbour.State.SILENT);
		assertThat(this.watch.refuse(LARGE)).isNull();
	}

	@Test
	void rulesCountAsLostFromTheSecondLook() {
		this.lacksRules = true;
		assertThat(List.of(run(0), run(5), run(5))).map(PathReport::rulesLostSince).containsExactly(0L, 1005L, 1005L);
		this.lacksRules = false;
		assertThat(run(5).lacksRules()).isFalse();
	}

	private void answer(Integer... sizes) {
		int before = this.echoes.size();
		this.echoes.addAll(List.of(sizes));
		IntStream.range(0, before).forEach((i) -> this.echoes.poll());
	}

	private void awaitPaths(int count) {
		await().until(() -> run(5).paths().size() == count);
	}

	private PathReport run(int seconds) {
		this.now.updateAndGet((time) -> time.plusSeconds(seconds));
		this.watch.run();
		return this.report;
	}

	private static LocalNetwork network(String name, int mtu) {
		return new LocalNetwork(name, name, mtu, "", false, false,
				new Overlay(name, SUBNET, SUBNET, "", 0, false, mtu));
	}

	private PathWatch watch() {
		Segment.Endpoint endpoint = new Segment.Endpoint("10.9.7.2", "", List.of("db"), Map.of(), null, null, null);
		given(this.neighbour.name()).willReturn(new NodeName("b"));
		given(this.neighbour.state()).willReturn(Neighbour.State.FOLLOWED);
		given(this.neighbour.report()).willReturn(OverlayReport.of("",
				Stream.of("large", "small")
					.map((id) -> new Segment(id, "10.9.7.1", List.of("a"), List.of(endpoint)))
					.toList()));
		Neighbours neighbours = mock();
		given(neighbours.all()).willReturn(List.of(this.neighbour));
		List<HostPath> paths = HostPath.all(List.of(SMALL, LARGE), neighbours, new NodeName("a"));
		Neighbour.Transport transport = mock();
		given(transport.echo(any(), anyInt()))
			.willAnswer((call) -> (this.echoes.size() > 1) ? this.echoes.poll() : this.echoes.peek());
		given(transport.reaches(any(), any())).willAnswer((call) -> this.kernelAnswers);
		Clock clock = mock();
		given(clock.instant()).willAnswer((call) -> this.now.get());
		return new PathWatch(() -> paths, transport, () -> this.lacksRules, () -> false,
				(report) -> this.report = report, clock);
	}

}
