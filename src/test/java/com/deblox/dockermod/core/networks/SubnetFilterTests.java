package com.deblox.dockermod.core.networks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.routing.FakeCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SubnetFilter} and its subnets, on a daemon without address pools.
 */
class SubnetFilterTests {

	private static final String NO_POOL = "{\"message\":\"all predefined address pools have been fully subnetted\"}";

	private final Set<String> subnets = new ConcurrentSkipListSet<>();

	private final FakeEngine daemon = new FakeEngine("a");

	@TempDir
	private Path folder;

	@BeforeEach
	void start() {
		this.daemon.answers((request) -> {
			if (request.method().equals("GET")) {
				return this.daemon.answer(200,
						this.subnets.stream()
							.map("{\"IPAM\":{\"Config\":[{\"Subnet\":\"%s\"}]}}"::formatted)
							.collect(Collectors.joining(",", "[", "]")));
			}
			String subnet = subnetOf(request);
			if (subnet.isEmpty() || subnet.startsWith("0.0.0.0/")) {
				return this.daemon.answer(404, NO_POOL);
			}
			return this.subnets.add(subnet) ? this.daemon.answer(201, "{}")
					: this.daemon.answer(403, "{\"message\":\"Pool overlaps with other one on this address space\"}");
		});
	}

	@Test
	void createWhenTheDaemonHasNoPoolTakesTheNextFreeSubnet() throws IOException {
		String routes = """
				Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU\tWindow\tIRTT
				eth0\t00000000\t0100000A\t0003\t0\t0\t0\t00000000\t0\t0\t0
				wg0\t000212C6\t00000000\t0001\t0\t0\t0\t00FEFFFF\t0\t0\t0
				""";
		Engine engine = engine(routes, "198.18.0.0/15");
		this.subnets.add("198.18.0.0/24");
		assertThat(create(engine, "{\"Name\":\"net\"}").status()).isEqualTo(201);
		assertThat(
				create(engine, "{\"Name\":\"net\",\"Driver\":\"bridge\",\"IPAM\":{\"Driver\":\"default\"}}").status())
			.isEqualTo(201);
		assertThat(this.subnets).as("198.18.2.0/23 is behind wg0")
			.containsExactly("198.18.0.0/24", "198.18.1.0/24", "198.18.4.0/24");
	}

	@ParameterizedTest
	@CsvSource({ "0.0.0.0/24, 198.18.0.0/24", "0.0.0.0/16, ''" })
	void createWhenTheClientAsksOnlyForASizeTakesASubnetOfThatSize(String asked, String taken) throws IOException {
		create(engine("", "198.18.0.0/15"), "{\"IPAM\":{\"Config\":[{\"Subnet\":\"" + asked + "\"}]}}").close();
		assertThat(String.join(" ", this.subnets)).isEqualTo(taken);
	}

	@Test
	void createWhenTheGuardRefusesTheChosenSubnetsTakesAnother() throws IOException {
		NetworkGuardFilter guard = new NetworkGuardFilter(new NodeName("a"),
				() -> List.of(FakeCluster.node("b", NodeState.UP)));
		byte[] harmful = Requests.bytes("{\"IPAM\":{\"Config\":[{\"Subnet\":\"10.0.0.0/24\"}]}}");
		this.daemon.answers((request) -> request.isRead() ? this.daemon.answer(200, "[]")
				: subnetOf(request).equals("198.18.1.0/24") ? this.daemon.answer(201, "{}")
						: guard.execute(request.withBody(harmful), this.daemon));
		assertThat(create(engine("", "198.18.0.0/15"), "{}").status()).isEqualTo(201);
	}

	@Test
	void createWhenManyComeAtOnceGivesEachItsOwnSubnet() throws IOException {
		Engine engine = engine("", "198.18.0.0/15");
		assertThat(IntStream.range(0, 100).parallel().map((i) -> create(engine, "{}").status()).distinct())
			.containsExactly(201);
		assertThat(this.subnets).hasSize(100);
	}

	@Test
	void createWhenTheNetworkIsNoBridgeKeepsTheErrorOfTheDaemon() throws IOException {
		EngineResponse response = create(engine("", "198.18.0.0/15"), "{\"Driver\":\"macvlan\"}");
		assertThat(response.status()).isEqualTo(404);
		assertThat(Requests.text(response)).isEqualTo(NO_POOL);
	}

	@Test
	void createWhenTheRangesAreUsedUpKeepsTheErrorOfTheDaemon() throws IOException {
		Engine engine = engine("", "198.18.0.0/23");
		assertThat(IntStream.range(0, 3).map((i) -> create(engine, "{}").status())).containsExactly(201, 201, 404);
		assertThat(create(engine(""), "{}").status()).isEqualTo(404);
	}

	@Test
	void findNeverOverlapsWhatIsTaken() throws IOException {
		long seed = QuickRun.seed();
		Random random = new Random(seed);
		for (int i = 0; i < 200; i++) {
			this.subnets.clear();
			List<Subnet> taken = random.ints(20, 0, 1 << 17)
				.mapToObj((offset) -> new Subnet(0xC6120000L + offset, 18 + random.nextInt(14)))
				.toList();
			taken.forEach((subnet) -> this.subnets.add(subnet.toString()));
			FreeSubnets free = free("", "198.18.0.0/15");
			Subnet found = free.find(List.of(), Requests.post("networks", "create"));
			if (found != null) {
				assertThat(taken).as("seed %d", seed).noneMatch(found::overlaps);
				assertThat(found.overlaps(Objects.requireNonNull(Subnet.parse("198.18.0.0/15")))).isTrue();
			}
			else {
				assertThat(taken.stream().mapToLong((subnet) -> subnet.end() - subnet.first()).sum())
					.as("seed %d", seed)
					.isGreaterThan((1 << 17) / 300);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "10.1.2.3/16, 10.1.0.0/16", "255.255.255.255, 255.255.255.255/32", "0.0.0.0/0, 0.0.0.0/0",
			"10.1.2.3/33,", "10.1.2.256/24,", "fd00::/64,", "10.1.2/24,", "'',", "10.1.2.3/24/1," })
	void parseReadsOnlyRangesOfIpv4(String text, @Nullable String subnet) {
		Subnet parsed = Subnet.parse(text);
		assertThat((parsed != null) ? parsed.toString() : null).isEqualTo(subnet);
	}

	@ParameterizedTest
	@CsvSource({ "0000000A, 0100000A, 000000FF, ''", "00000080, 0100000A, 00000080, ''",
			"0000000A, 00000000, 000000FF, 10.0.0.0/8", "0000D00A, 0100000A, 0000F0FF, 10.208.0.0/12",
			"0000D10A, 0100000A, 0000FFFF, 10.209.0.0/16" })
	void takenLeavesOutOnlyAWideRouteThroughAGateway(String destination, String gateway, String mask, String taken)
			throws IOException {
		FreeSubnets free = free("Iface\neth1 %s %s 0003 0 0 0 %s 0 0 0".formatted(destination, gateway, mask),
				"198.18.0.0/15");
		assertThat(free.taken(List.of(), Requests.post("networks", "create"))).hasToString("[" + taken + "]");
	}

	private Engine engine(String routes, String... ranges) throws IOException {
		return new SubnetFilter(free(routes, ranges)).before(this.daemon);
	}

	private FreeSubnets free(String routes, String... ranges) throws IOException {
		Path file = Files.writeString(this.folder.resolve("route"), routes);
		return new FreeSubnets(this.daemon, new NetworksProperties(List.of(ranges)).ranges(),
				new OverlayProperties(List.of("10.208.0.0/12"), true).ranges(), file);
	}

	private static EngineResponse create(Engine engine, String spec) {
		return engine.execute(Requests.post("networks", "create").withBody(Requests.bytes(spec)));
	}

	private static String subnetOf(EngineRequest request) {
		return DockerFormat.readLeniently(request.body())
			.path("IPAM")
			.path("Config")
			.path(0)
			.path("Subnet")
			.asString("");
	}

}
