package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests the choice of addresses in a share of 13, from 10.9.0.2 to 10.9.0.14.
 */
class LastingAddressesTests {

	private static final NodeName NODE = new NodeName("a");

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.9.0.0/24"));

	private static final LocalNetwork NET = new LocalNetwork("net", "cd".repeat(32), 1370, "", false, false,
			new Overlay("ab".repeat(32), SUBNET, SUBNET, "", 0, false, 1370));

	private final List<ObjectNode> rows = new ArrayList<>();

	private final LocalSegments local = mock();

	private final Path file;

	private LastingAddresses addresses;

	private int count;

	LastingAddressesTests(@TempDir Path folder) {
		this.file = folder.resolve("addresses");
		given(this.local.networks()).willReturn(List.of(NET));
		this.addresses = restart();
	}

	@Test
	void giveTakesTheServicesOwnThenUnusedThenTheOldestAndTheLowestLast() {
		List<ObjectNode> first = List.of(create("a"), create("b"), create("c"));
		assertThat(first).map(LastingAddressesTests::last).containsExactly(14, 13, 12);
		this.rows.remove(first.get(1));
		assertThat(last(create("d"))).isEqualTo(11);
		this.rows.removeAll(first);
		this.addresses = restart();
		assertThat(last(create("c"))).isEqualTo(12);
		for (int expected : List.of(10, 9, 8, 7, 6, 5, 13, 14, 4, 3, 2)) {
			assertThat(last(create("e"))).isEqualTo(expected);
		}
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> create("e"))
			.withMessageContainingAll("network net has no free address", "remove stopped containers", "wider subnet");
	}

	@Test
	void giveHandsAnAddressOnlyToASuccessorOfTheSameServiceThatStopsFirst() {
		ObjectNode old = create("web");
		String temporary = old.path("Id").asString().substring(0, 12) + "_web";
		assertThat(last(add(row(temporary, "web"), ""))).as("starts first").isEqualTo(13);
		assertThat(last(add(replacing(row(temporary, "admin")), ""))).isEqualTo(12);
		assertThat(last(add(replacing(row(temporary, "web")), ""))).isEqualTo(14);
		assertThat(last(add(row(old.path("Name").asString() + ".dockermod-new", "web"), ""))).isEqualTo(14);
	}

	@Test
	void giveLeavesToDockerTheOneOffsAndAsManyLowAddressesAsItHasGivenOut() {
		ObjectNode run = row("run", "web");
		run.withObject("/Labels").put(Labels.ONE_OFF, "True");
		assertThat(endpoint(add(run, "")).json()).isEmpty();
		run.withObject("/NetworkSettings/Networks/net").put("IPAddress", "10.9.0.14");
		for (int expected = 13; expected > 2; expected--) {
			assertThat(last(create("web"))).isEqualTo(expected);
		}
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> create("web"));
		assertThat(endpoint(add(row("run.dockermod-new", "web"), "")).json()).as("its successor").isEmpty();
	}

	@Test
	void giveKeepsAnAddressDuringItsRequestAndFreesItAfterAFailure() {
		assertThatIllegalStateException().isThrownBy(() -> this.addresses.give(applicant(row("slow", "web")),
				Map.of(NET, JsonNodeFactory.instance.objectNode()), () -> {
					assertThat(last(create("web"))).isEqualTo(13);
					throw new IllegalStateException();
				}));
		assertThat(last(create("web"))).isEqualTo(14);
	}

	@Test
	void fixedAddressDisplacesOnlyAContainerThatHasNeverRun() {
		ObjectNode early = create("web");
		assertThat(this.addresses.isTaken(new ContainerDetails(early), NET)).isFalse();
		ObjectNode fixed = add(row("db", "db"), "10.9.0.14");
		assertThat(this.addresses.isTaken(new ContainerDetails(early), NET)).isTrue();
		assertThat(this.addresses.isTaken(new ContainerDetails(fixed), NET)).isFalse();
		early.put("State", "exited");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> add(row("db2", "db"), "10.9.0.14"))
			.withMessageContaining("the container web-0 has it");
	}

	@Test
	void noTwoContainersShareAnAddressWhateverHappensToTheLedger() throws IOException {
		long seed = QuickRun.seed();
		Random random = new Random(seed);
		for (int step = 0; step < 300; step++) {
			String service = "s" + random.nextInt(6);
			int action = random.nextInt(10);
			if (action == 0) {
				byte[] bytes = Files.exists(this.file) ? Files.readAllBytes(this.file) : new byte[1];
				random.ints(5, 0, bytes.length).forEach((at) -> bytes[at] = (byte) random.nextInt(140));
				Files.write(this.file, bytes);
				this.addresses = restart();
			}
			else if (action < 5 && !this.rows.isEmpty()) {
				this.rows.remove(random.nextInt(this.rows.size()));
			}
			else if (this.rows.size() == 13) {
				assertThatExceptionOfType(EngineException.class).as("seed %d", seed).isThrownBy(() -> create(service));
			}
			else {
				assertThat(last(create(service))).as("seed %d", seed).isBetween(2, 14);
			}
			assertThat(this.rows).as("seed %d", seed).map(LastingAddressesTests::last).doesNotHaveDuplicates();
		}
	}

	@Test
	void explainAddsTheRemedyToDockersOwnError() {
		String full = "no available IPv4 addresses on this network's address pools: %s (cdcd)";
		assertThat(this.addresses.explain(EngineResponse.error(NODE, 500, full.formatted("net"))).takeBody()).asString()
			.contains("no available IPv4 addresses", "wider subnet");
		assertThat(this.addresses.explain(EngineResponse.error(NODE, 500, full.formatted("plain"))).takeBody())
			.asString()
			.contains("no available IPv4 addresses")
			.doesNotContain("wider subnet");
	}

	@Test
	void findFixedHasTheAddressesOutsideTheShareOfContainersThatDoNotRun() {
		create("web");
		add(row("db", "db"), "10.9.0.230");
		assertThat(this.addresses.findFixed(List.of(NET), Deadline.in(Duration.ofSeconds(30))))
			.containsExactly("10.9.0.230");
	}

	private LastingAddresses restart() {
		return new LastingAddresses(this::answer, NODE, this.local, new ChosenAddresses(this::answer),
				new AddressLedger(new DurableFile(this.file)));
	}

	private EngineResponse answer(EngineRequest request) {
		List<String> path = request.path().segments();
		return EngineResponse.json(NODE,
				path.equals(List.of("containers", "json")) ? this.rows
						: this.rows.stream()
							.filter((row) -> row.path("Id").asString().equals(path.get(1)))
							.findFirst()
							.orElseGet(JsonNodeFactory.instance::objectNode));
	}

	private ObjectNode create(String service) {
		return add(row(service + "-" + this.count, service), "");
	}

	private ObjectNode row(String name, String service) {
		ObjectNode row = JsonNodeFactory.instance.objectNode()
			.put("Id", Sha256.hex("container " + this.count++))
			.put("Name", name)
			.put("State", "created");
		row.putObject("Labels").put(Labels.PROJECT, "shop").put(Labels.SERVICE, service).put(Labels.ONE_OFF, "False");
		return row;
	}

	private static ObjectNode replacing(ObjectNode row) {
		row.withObject("/Labels").put(Labels.COMPOSE_REPLACE, "web-1");
		return row;
	}

	private ObjectNode add(ObjectNode row, String fixed) {
		ObjectNode endpoint = row.withObject("/NetworkSettings/Networks/net");
		if (!fixed.isEmpty()) {
			endpoint.putObject("IPAMConfig").put("IPv4Address", fixed);
		}
		this.addresses.give(applicant(row), Map.of(NET, endpoint), () -> this.rows.add(row));
		return row;
	}

	private static Applicant applicant(JsonNode row) {
		return new Applicant(row.path("Name").asString(), new CreateRequest(row));
	}

	private static EndpointSettings endpoint(JsonNode row) {
		return new ContainerDetails(row).endpoint("net");
	}

	/** Returns the last number of a container's address. */
	private static int last(JsonNode row) {
		return Integer.parseInt(endpoint(row).fixedAddress().substring("10.9.0.".length()));
	}

}
