package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.features.names.NameTable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link OverlayReport}, {@link ReportStream} and {@link Neighbours}: how the
 * names get from one host to another.
 */
class OverlayReportTests {

	private static final NodeName OTHER = new NodeName("b");

	private static final String ID = "ab".repeat(32);

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.208.0.0/20"));

	private static final LocalNetwork NETWORK = new LocalNetwork("shop", "cd".repeat(32), 1370, "", false, false,
			new Overlay(ID, SUBNET, SUBNET, "", 0, true, 1370));

	/** Nodes keep such lines, so every later version must read them. */
	private static final String STORED = """
			{"name":"b","host":"127.0.0.1","port":5700,"report":{"key":"k","networks":["%s"],"segments":[{"network":"%s",\
			"gateway":"10.208.15.193","linked":["a"],"endpoints":[{"address":"10.208.15.194","address6":"",\
			"names":["db"],"links":{}}]}]}}"""
		.formatted(ID, ID);

	private final long seed = QuickRun.seed();

	private final Random random = new Random(this.seed);

	private final ChangeSignal changes = new ChangeSignal();

	private final OverlayDirectory directory = mock();

	private volatile OverlayReport report = OverlayReport.NONE;

	private volatile boolean nodeAnswers = true;

	private volatile boolean kernelAnswers;

	private volatile @Nullable ReportStream stream;

	@TempDir
	private Path folder;

	@Slow
	@Test
	void neighbourHasTheLastReportAfterRandomChangesAndBrokenConnections() {
		try (Neighbour neighbour = new Neighbour(OTHER, new InetSocketAddress(0), List.of("0", "1", "2"),
				OverlayReport.NONE, new FakeWire(), new ChangeSignal())
			.start()) {
			for (int i = 1; i <= 200; i++) {
				this.report = randomReport();
				this.changes.send();
				ReportStream open = this.stream;
				if (open != null && this.random.nextInt(50) == 0) {
					open.close();
				}
				if (i % 10 == 0) {
					await().untilAsserted(
							() -> assertThat(neighbour.report()).as("seed %d", this.seed).isEqualTo(this.report));
				}
			}
		}
	}

	@Test
	void streamWhenItsThreadIsInterruptedEnds() throws IOException {
		try (ReportStream lines = new ReportStream(() -> OverlayReport.NONE, this.changes)) {
			Thread.currentThread().interrupt();
			assertThat(lines.readNBytes(1000)).hasSizeLessThan(1000);
		}
		finally {
			Thread.interrupted();
		}
	}

	private OverlayReport randomReport() {
		List<Segment> segments = new ArrayList<>();
		for (int network = 0; network < 3; network++) {
			if (this.random.nextInt(4) > 0) {
				segments.add(new Segment(Integer.toString(network), "10.0.0.1", List.of(),
						List.of(new Segment.Endpoint("10.0.0." + this.random.nextInt(2), "", List.of("a\n\"ä"),
								Map.of("link", "name"), this.random.nextBoolean() ? "starting" : null, null, null))));
			}
		}
		return OverlayReport.of("key" + this.random.nextInt(2), segments);
	}

	@Slow
	@Test
	void storedNamesCountOnlyWhileTheKernelOfTheirHostAnswers() throws IOException {
		this.nodeAnswers = false;
		try (Neighbours neighbours = load(STORED)) {
			Neighbour neighbour = neighbours.of(NETWORK).getFirst();
			await().until(() -> neighbour.state() == Neighbour.State.SILENT);
			NameTables tables = new NameTables(mock(), neighbours, this.directory, mock(), mock());
			KernelState state = new KernelState("", List.of(new KernelState.Network(NETWORK, List.of())));
			assertThat(tables.build(state, Set.of(), Set.of()).networks().getFirst().entries())
				.extracting(NameTable.Entry::state)
				.containsExactly(NameTable.State.SILENT);
			this.kernelAnswers = true;
			await().until(neighbour::isAlive);
			assertThat(tables.build(state, Set.of(), Set.of()).networks().getFirst().entries())
				.extracting((entry) -> entry.address() + " " + entry.state())
				.containsExactly("10.208.15.194 READY");
		}
	}

	@Test
	void neighbourGoesWhenSomebodyUnregistersItsNode() throws IOException {
		this.nodeAnswers = false;
		try (Neighbours neighbours = load(STORED)) {
			given(this.directory.isForgotten(OTHER)).willReturn(true);
			neighbours.update(List.of(NETWORK));
			neighbours.store();
			assertThat(neighbours.all()).isEmpty();
			assertThat(this.folder.resolve("neighbours")).isEmptyFile();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "{", "null", "{}", "{\"name\":\"b\",\"host\":\"127.0.0.1\",\"port\":1}" })
	void damagedFileIsIgnored(String line) throws IOException {
		try (Neighbours neighbours = load(line)) {
			assertThat(neighbours.all()).isEmpty();
		}
	}

	private Neighbours load(String line) throws IOException {
		Neighbours neighbours = new Neighbours(this.directory, new FakeWire(), new ChangeSignal(),
				new DurableFile(Files.writeString(this.folder.resolve("neighbours"), line + "\n")));
		neighbours.update(List.of(NETWORK));
		return neighbours;
	}

	private static ConditionFactory await() {
		return Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(10));
	}

	/** Leads to the report of this test. */
	private final class FakeWire implements Neighbour.Transport {

		@Override
		public int echo(String gateway, int mtu) {
			return 0;
		}

		@Override
		public void knock(String container) {
			throw new UnsupportedOperationException();
		}

		@Override
		public InputStream follow(NodeName node, InetSocketAddress address, List<String> networks) throws IOException {
			if (!OverlayReportTests.this.nodeAnswers) {
				throw new IOException("refused");
			}
			ReportStream stream = new ReportStream(() -> OverlayReportTests.this.report.only(networks),
					OverlayReportTests.this.changes);
			OverlayReportTests.this.stream = stream;
			return stream;
		}

		@Override
		public boolean reaches(String gateway, Duration timeout) {
			return OverlayReportTests.this.kernelAnswers;
		}

	}

}
