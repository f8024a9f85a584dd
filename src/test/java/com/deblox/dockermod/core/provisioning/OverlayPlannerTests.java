package com.deblox.dockermod.core.provisioning;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.core.networks.OverlayProperties;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.core.routing.NetworkUse;
import com.deblox.dockermod.core.routing.PlaceClaims;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link OverlayPlanner} and {@link OverlaySpec}.
 */
class OverlayPlannerTests {

	private static final NodeName A = new NodeName("a");

	private static final NodeName B = new NodeName("b");

	private static final String SPREAD = "\"Labels\": {\"dockermod.placement\": \"spread\", \"dockermod.network\": \""
			+ "1".repeat(64) + "\"}";

	private final Map<NodeName, OverlayHost> hosts = new HashMap<>(Map.of(A, host("", 1500), B, host("", 1460)));

	private final OverlayPlanner.Hosts asked = mock();

	private final PlaceClaims claims = mock();

	private boolean settingSpreads;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			"Driver": "macvlan" | remove the driver
			"EnableIPv4": false | remove --ipv4=false
			"Options": {"com.docker.network.bridge.name": "mine"} | remove the option
			"IPAM": {"Config": [{"Subnet": "10.1.0.0/28"}]} | use a /27 at least
			"IPAM": {"Config": [{"Subnet": "10.1.0.0/24", "Gateway": "10.1.0.254"}]} | remove the gateway 10.1.0.254
			"IPAM": {"Config": [{"Subnet": "10.1.0.0/24", "IPRange": "10.2.0.0/25"}]} | holds its range
			"IPAM": {"Config": [{"Subnet": "10.1.0.0/24"}, {"Subnet": "10.2.0.0/24"}]} | one IPv4 subnet
			"IPAM": {"Config": [{"Subnet": "ten"}]} | write it as in
			"IPAM": {"Config": [{"Subnet": "fd00::/112"}]} | use a /64
			"IPAM": {"Config": [{"Subnet": "::/32"}]} | use a /64
			"IPAM": {"Config": [{"Subnet": "0.0.0.0/28"}]} | use a /27 at least
			"IPAM": {"Config": [{"Subnet": "0.0.0.0/24", "IPRange": "0.0.0.0/25"}]} | remove the range
			"IPAM": {"Config": [{"Subnet": "0.0.0.0/24"}, {"Subnet": "10.2.0.0/24"}]} | one IPv4 subnet
			""")
	void createWhenTheNetworkCannotSpanHostsNamesTheRemedy(String field, String remedy) {
		assertThatThrownBy(() -> create(spec(SPREAD + ", " + field))).hasMessageContaining(remedy);
	}

	@Test
	void createWhenOnlyTheSettingAsksForItMakesAnOrdinaryNetworkWithAWarning() {
		this.settingSpreads = true;
		ObjectNode spec = spec("\"Driver\": \"macvlan\"");
		assertThat(create(spec).readBody()).asString().contains("\"Warning\":\"This network cannot be spread");
		assertThat(spec).isEqualTo(spec("\"Driver\": \"macvlan\""));
	}

	@Test
	void createWhenTheFirstHostLacksRightsMakesAnOrdinaryNetworkWithAWarning() {
		this.hosts.put(A, host("it lacks rights", 1500));
		ObjectNode spec = spec(SPREAD);
		assertThat(create(spec).readBody()).asString().contains("cannot be spread, because it lacks rights");
		assertThat(spec).isEqualTo(spec(SPREAD));
	}

	@Test
	void createAvoidsTheRoutesOfAllHostsAndFitsTheSmallestPackets() {
		this.hosts.put(B, new OverlayHost("", "", true, 1460, List.of("10.208.3.0/24"), List.of(), List.of()));
		ObjectNode spec = spec(SPREAD + ", \"EnableIPv6\": true");
		create(spec);
		assertThat(Overlay.of(spec)).isEqualTo(new Overlay("1".repeat(64), subnet("10.208.16.0/20"),
				subnet("10.208.16.0/20"), "fd11:1111:1111::/64", 0, true, 1330));
	}

	@ParameterizedTest
	@CsvSource({ "0.0.0.0/24, ::/56, 10.208.17.0/24, fd11:1111:1111::/56",
			"0.0.0.0/0, ::/0, 10.208.16.0/20, fd11:1111:1111::/64" })
	void createWhenASubnetHasOnlyASizeChoosesAFreeOne(String asked, String asked6, String chosen, String chosen6) {
		this.hosts.put(B, new OverlayHost("", "", true, 1460, List.of("10.208.0.0/20"), List.of(), List.of()));
		ObjectNode spec = spec(SPREAD + ", \"IPAM\": {\"Config\": [{\"Subnet\": \"" + asked + "\"}, {\"Subnet\": \""
				+ asked6 + "\"}]}");
		create(spec);
		assertThat(Overlay.of(spec))
			.isEqualTo(new Overlay("1".repeat(64), subnet(chosen), subnet(chosen), chosen6, 0, true, 1330));
	}

	@Test
	void createWhenNoSubnetIsFreeNamesTheSetting() {
		this.hosts.put(B, new OverlayHost("", "", true, 1500, List.of("10.0.0.0/8"), List.of(), List.of()));
		assertThatThrownBy(() -> create(spec(SPREAD))).hasMessageContaining("set dockermod.overlay.subnets");
	}

	@Test
	void chooseSliceLeavesOutFixedAddressesAndTheClaimsOfOthers() {
		Overlay first = new Overlay("1".repeat(64), subnet("10.1.0.0/24"), subnet("10.1.0.0/24"), "", 0, true, 1370);
		given(this.asked.askHolders(any(), any(), any()))
			.willReturn(List.of(new OverlayHost("", "", true, 1500, List.of(), List.of("10.1.0.250"), null)));
		given(this.claims.claim(any(), any(), any(), any()))
			.willAnswer((call) -> call.<String>getArgument(1).endsWith("/14") ? A : B);
		ObjectNode spec = spec(SPREAD);
		planner().chooseSlice(spec, first, B, RequestContext.ofNode());
		assertThat(Overlay.of(spec)).isEqualTo(first.withSlice(13));
	}

	@Test
	void chooseSliceTakesASliceThatAContainerHasLookedUpOnlyIfNoOtherIsFree() {
		keepClaims();
		given(this.asked.askHolders(any(), any(), any())).willReturn(
				List.of(new OverlayHost("", "", true, 1500, List.of(), List.of(), List.of("10.1.0.30", "10.1.0.20"))));
		Overlay first = new Overlay("1".repeat(64), subnet("10.1.0.0/27"), subnet("10.1.0.0/27"), "", 0, true, 1370);
		ObjectNode spec = spec(SPREAD);
		planner().chooseSlice(spec, first, B, RequestContext.ofNode());
		assertThat(Overlay.of(spec)).isEqualTo(first.withSlice(1));
		planner().chooseSlice(spec, first, new NodeName("c"), RequestContext.ofNode());
		assertThat(Overlay.of(spec)).isEqualTo(first.withSlice(3));
	}

	@Test
	void chooseSliceTakesASliceWithAReservedAddressLast() {
		keepClaims();
		ObjectNode spec = spec(SPREAD + ", \"IPAM\": {\"Config\": [{\"Subnet\": \"10.1.0.0/27\"}]}");
		planner().reserve(spec, List.of("10.1.0.30", "10.1.0.20", "10.2.0.1"), A, RequestContext.ofNode());
		Overlay first = new Overlay("1".repeat(64), subnet("10.1.0.0/27"), subnet("10.1.0.0/27"), "", 0, true, 1370);
		planner().chooseSlice(spec, first, B, RequestContext.ofNode());
		assertThat(Overlay.of(spec)).isEqualTo(first.withSlice(1));
		planner().chooseSlice(spec, first, new NodeName("c"), RequestContext.ofNode());
		assertThat(Overlay.of(spec)).isEqualTo(first.withSlice(3));
	}

	@Test
	void previewRefusesASubnetOfTheFirstHostUnlessTheReplacedNetworkHasIt() {
		this.hosts.put(A, new OverlayHost("", "", true, 1500, List.of("10.1.0.0/24"), List.of(), List.of()));
		ObjectNode spec = spec("\"IPAM\": {\"Config\": [{\"Subnet\": \"10.1.0.0/20\"}]}");
		assertThatThrownBy(() -> planner().preview(spec, A, RequestContext.ofNode()))
			.hasMessageContaining("give the network another subnet");
		given(this.asked.subnetsOf(any(), any(), any())).willReturn(List.of(subnet("10.1.0.0/24")));
		assertThat(planner().preview(spec, A, RequestContext.ofNode())).extracting(Overlay::capacity).isEqualTo(61);
	}

	@Test
	void hostsBeginWithDifferentSlicesAndTryAllButTheFirst() {
		assertThat(IntStream.range(0, 63).mapToObj((rank) -> OverlayPlanner.slicesInOrder(64, rank).getFirst()))
			.doesNotHaveDuplicates();
		assertThat(OverlayPlanner.slicesInOrder(4, 100)).containsExactlyInAnyOrder(1, 2, 3);
	}

	private EngineResponse create(ObjectNode spec) {
		return planner().create(spec, A, RequestContext.ofNode(),
				() -> EngineResponse.of(A, 201, Map.of(), "{\"Id\":\"1\"}".getBytes(StandardCharsets.UTF_8)));
	}

	private OverlayPlanner planner() {
		NetworkUse use = mock();
		given(use.createLocked(any(), any())).willAnswer((call) -> call.<Supplier<?>>getArgument(1).get());
		given(this.asked.askAll(any(), any())).willReturn(this.hosts);
		return new OverlayPlanner(this.asked, mock(), use, this.claims,
				new OverlayProperties(List.of("10.208.0.0/19"), true), (spec, caller) -> this.settingSpreads);
	}

	private void keepClaims() {
		Map<String, NodeName> claimed = new HashMap<>();
		given(this.claims.claim(any(), any(), any(), any()))
			.willAnswer((call) -> claimed.computeIfAbsent(call.getArgument(1), (name) -> call.getArgument(2)));
		given(this.claims.find(any(), any())).willAnswer((call) -> claimed.get(call.<String>getArgument(1)));
	}

	private static OverlayHost host(String rights, int mtu) {
		return new OverlayHost(rights, "", true, mtu, List.of(), List.of(), List.of());
	}

	private static Subnet subnet(String text) {
		return Objects.requireNonNull(Subnet.parse(text));
	}

	private static ObjectNode spec(String fields) {
		return (ObjectNode) JsonMapper.shared().readTree("{\"Name\": \"net\", " + fields + "}");
	}

}
