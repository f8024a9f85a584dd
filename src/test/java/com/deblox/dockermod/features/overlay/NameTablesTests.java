package com.deblox.dockermod.features.overlay;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.features.names.DnsRecords;
import com.deblox.dockermod.features.names.NameTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class NameTablesTests {

	private static final String OLD = "a".repeat(64);

	private static final String ASKER = "c".repeat(64);

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.9.0.0/16"));

	private static final LocalNetwork WIDE = network("wide", "1");

	private static final LocalNetwork BACK = network("back", "2");

	private final ContainerIndex index = IndexFixtures.index(IndexFixtures.containers("a"));

	private final Map<String, LocalContainer> containers = new TreeMap<>();

	private final Neighbours neighbours = mock();

	@Test
	void containerThatHasRestartedElsewhereLosesItsNames() {
		add(OLD, "", Map.of("wide", running("10.9.0.2")));
		add(ASKER, "", Map.of("wide", running("10.9.0.3")));
		assertThat(resolve(ASKER).get("web")).hasSize(2);
		this.index.addSuperseded((node, id) -> id.equals(OLD.substring(0, 12)));
		assertThat(resolve(ASKER)).containsEntry("web", Set.of("10.9.0.3")).doesNotContainKey(OLD.substring(0, 12));
		assertThat(resolve(OLD)).containsEntry("web", Set.of("10.9.0.3"));
	}

	@ParameterizedTest
	@CsvSource({ "'', READY", "none, READY", "healthy, READY", "starting, UNREADY", "unhealthy, UNREADY" })
	void stateFollowsTheHealth(String health, NameTable.State expected) {
		add(OLD, health, Map.of("wide", running("10.9.0.2")));
		assertThat(entries()).extracting(NameTable.Entry::state).containsExactly(expected);
	}

	@Test
	void stoppedContainerKeepsOnlyALastingAddressAndHidesItsNamesFromOlderNodes() {
		ObjectNode lasting = running("");
		lasting.putObject("IPAMConfig").put("IPv4Address", "10.9.0.200");
		add(OLD, "", Map.of("wide", lasting));
		add(ASKER, "", Map.of("wide", running("")));
		assertThat(entries()).singleElement().satisfies((entry) -> {
			assertThat(entry.state()).isEqualTo(NameTable.State.STOPPED);
			assertThat(entry.isLasting()).isTrue();
			assertThat(entry.names()).contains("web");
		});
		assertThat(this.containers.values()).flatMap((one) -> one.endpoints().values())
			.allMatch((one) -> one.names().isEmpty());
	}

	@ParameterizedTest
	@CsvSource({ "true, READY, 1", "false, SILENT, 0" })
	void containersOfASilentHostKeepTheirNames(boolean isAlive, NameTable.State expected, int asked) {
		Neighbour neighbour = mock();
		given(neighbour.isAlive()).willReturn(isAlive);
		given(neighbour.report()).willReturn(OverlayReport.of("", List.of(new Segment(WIDE.id(), "10.9.7.1", List.of(),
				List.of(new Segment.Endpoint("10.9.7.2", "", List.of("api"), Map.of(), null, null, null))))));
		given(this.neighbours.all()).willReturn(List.of(neighbour));
		assertThat(entries()).extracting(NameTable.Entry::state).containsExactly(expected);
		assertThat(build().networks().getFirst().neighbours()).hasSize(asked);
	}

	@ParameterizedTest
	@CsvSource({ "0, 10.9.0.3", "1, 10.9.0.2" })
	void containerPrefersTheOverlayThatDockerAsksFirst(int priority, String expected) {
		add(ASKER, "", Map.of("wide", running("10.9.0.2").put("GwPriority", priority), "back", running("10.9.0.3")));
		assertThat(resolve(ASKER)).containsEntry("web", Set.of(expected));
	}

	private static LocalNetwork network(String name, String digit) {
		return new LocalNetwork(name, digit.repeat(64), 1400, "", false, false,
				new Overlay(digit.repeat(64), SUBNET, SUBNET, "", 0, false, 0));
	}

	private static ObjectNode running(String address) {
		return JsonNodeFactory.instance.objectNode().put("IPAddress", address);
	}

	private void add(String id, String health, Map<String, ObjectNode> endpoints) {
		ObjectNode container = JsonNodeFactory.instance.objectNode().put("Id", id).put("Name", "/web");
		container.putObject("State").putObject("Health").put("Status", health);
		container.putObject("NetworkSettings").putObject("Networks").setAll(endpoints);
		this.containers.put(id, LocalContainer.of(container, List.of(WIDE, BACK)));
	}

	private List<NameTable.Entry> entries() {
		return build().networks().getFirst().entries();
	}

	private Map<String, Set<String>> resolve(String id) {
		return DnsRecords.ofContainer(build(), id).addresses();
	}

	private NameTable build() {
		LocalSegments local = mock();
		given(local.containers()).willReturn(this.containers);
		OverlayDirectory directory = new OverlayDirectory(mock(),
				IndexFixtures.resourceIndex(IndexFixtures.resources("a")), this.index);
		KernelState state = new KernelState("192.0.2.1",
				List.of(new KernelState.Network(WIDE, List.of()), new KernelState.Network(BACK, List.of())));
		return new NameTables(local, this.neighbours, directory, mock(), mock()).build(state, Set.of(), Set.of());
	}

}
