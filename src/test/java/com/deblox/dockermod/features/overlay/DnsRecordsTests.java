package com.deblox.dockermod.features.overlay;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class DnsRecordsTests {

	private static final String OLD = "a".repeat(64);

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.9.0.0/16"));

	private static final LocalNetwork NETWORK = new LocalNetwork("wide", "1", 1400, "", false,
			new Overlay("1", SUBNET, SUBNET, "", 0, false, 0));

	private final ContainerIndex index = IndexFixtures.index(IndexFixtures.containers("a"));

	@Test
	void findWhenContainerHasRestartedElsewhereLeavesOutItsOldAddress() {
		LocalSegments local = mock();
		given(local.endpoints("1"))
			.willReturn(List.of(endpoint(OLD, "10.9.0.2", ""), endpoint("b".repeat(64), "10.9.0.3", "")));
		OverlayDirectory directory = new OverlayDirectory(mock(),
				IndexFixtures.resourceIndex(IndexFixtures.resources("a")), this.index);
		try (Neighbours neighbours = new Neighbours(directory, mock(), new ChangeSignal(), new DurableFile(null))) {
			DnsRecords names = new DnsRecords(NETWORK, local, neighbours, new ChangeSignal(), mock(), mock());
			assertThat(find(names, "web")).hasSize(2);
			this.index.addSuperseded((node, id) -> id.equals(OLD.substring(0, 12)));
			assertThat(find(names, "web")).containsExactly(new byte[] { 10, 9, 0, 3 });
			assertThat(find(names, OLD.substring(0, 12))).isNull();
		}
	}

	@ParameterizedTest
	@CsvSource({ "healthy, starting, 2", "unhealthy, healthy, 3", "'', unhealthy, 2", "none, healthy, 2 3",
			"starting, unhealthy, 2 3" })
	void findLeavesOutReplicasThatAreNotReadyWhileAnotherIs(String first, String second, String expected) {
		LocalSegments local = mock();
		given(local.endpoints("1"))
			.willReturn(List.of(endpoint(OLD, "10.9.0.2", first), endpoint("b".repeat(64), "10.9.0.3", second)));
		DnsRecords names = new DnsRecords(NETWORK, local, mock(), new ChangeSignal(), mock(), mock());
		assertThat(find(names, "web")).extracting((address) -> Byte.toString(address[3]))
			.containsExactlyInAnyOrder(expected.split(" ", -1));
		assertThat(find(names, OLD.substring(0, 12))).as("a name of its own").hasSize(1);
	}

	@ParameterizedTest
	@CsvSource({ "false, true, 1", "true, true, 0", "false, false, 0" })
	void forwardersAreOnlyForContainersWithoutOwnServersOutsideInternalNetworks(boolean isInternal,
			boolean usesHostServers, int expected) {
		LocalSegments local = mock();
		given(local.containerAt("1", "10.9.0.9")).willReturn(new LocalContainer("a", "a", usesHostServers, Map.of()));
		HostResolvers resolvers = mock();
		given(resolvers.findForNode()).willReturn(List.of(InetAddress.getLoopbackAddress()));
		DnsRecords names = new DnsRecords(new LocalNetwork("wide", "1", 1400, "", isInternal, NETWORK.overlay()), local,
				mock(), new ChangeSignal(), resolvers, mock());
		assertThat(names.forwarders("10.9.0.9")).hasSize(expected);
		assertThat(names.forwarders("10.9.1.1")).as("a neighbour").isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "0, 3", "1, 2" })
	void findPrefersTheOverlayThatDockerAsksFirst(int priority, byte expected) {
		LocalNetwork other = new LocalNetwork("back", "2", 1400, "", false,
				new Overlay("2", SUBNET, SUBNET, "", 0, false, 0));
		ObjectNode asker = JsonNodeFactory.instance.objectNode();
		ObjectNode networks = asker.putObject("NetworkSettings").putObject("Networks");
		networks.putObject("wide").put("GwPriority", priority);
		networks.putObject("back");
		LocalSegments local = mock();
		given(local.networks()).willReturn(List.of(NETWORK, other));
		given(local.containerAt("1", "10.9.0.9")).willReturn(LocalContainer.of(asker, List.of(NETWORK, other)));
		given(local.endpoints("1")).willReturn(List.of(endpoint(OLD, "10.9.0.2", "")));
		given(local.endpoints("2")).willReturn(List.of(endpoint(OLD, "10.9.0.3", "")));
		assertThat(find(new DnsRecords(NETWORK, local, mock(), new ChangeSignal(), mock(), mock()), "web"))
			.containsExactly(new byte[] { 10, 9, 0, expected });
	}

	private static @Nullable List<byte[]> find(DnsRecords names, String name) {
		return names.find(new DnsQuestion(name, DnsQuestion.A, new byte[0]), "10.9.0.9");
	}

	private static Segment.Endpoint endpoint(String id, String address, String health) {
		ObjectNode container = JsonNodeFactory.instance.objectNode().put("Id", id).put("Name", "/web");
		container.putObject("State").putObject("Health").put("Status", health);
		return Segment.Endpoint.of(container, JsonNodeFactory.instance.objectNode().put("IPAddress", address));
	}

}
