package com.deblox.dockermod.features.overlay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link NameMasks} and {@link MaskLinks}. The container {@code app} is in the
 * overlay {@code blog}, which has the service {@code db}, and in the ordinary network
 * {@code proxy}.
 */
class NameMasksTests {

	private static final String ID = "a".repeat(64);

	private static final String PLACEHOLDER = "dockermod-interrupted-start." + ID + ".proxy";

	private static final NodeName NODE = new NodeName("a");

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.9.0.0/16"));

	private static final LocalNetwork BLOG = new LocalNetwork("blog", "1", 1400, "", false, false,
			new Overlay("1", SUBNET, SUBNET, "", 0, false, 1400));

	private final ObjectNode app = json("""
			{"Id": "%s", "Name": "/app", "State": {"Status": "created"}, "Config": {"Hostname": "aaaaaaaaaaaa"},
			"HostConfig": {"Dns": ["10.9.0.1"]}, "NetworkSettings": {"Networks": {"blog": {"Links": null},
			"proxy": {"Aliases": ["site"], "Links": null, "IPAMConfig": {"IPv4Address": "172.20.0.9"}, "Gateway": ""}}}}
			""".formatted(ID));

	private final ObjectNode proxy = json("{\"Name\": \"proxy\"}");

	private final Map<String, JsonNode> objects = new HashMap<>(
			Map.of(ID, this.app, "proxy", this.proxy, "json", JsonMapper.shared().createArrayNode()));

	private final List<String> changes = new ArrayList<>();

	private final LocalSegments local = mock();

	private final OverlayDirectory directory = mock();

	private final NameMasks masks = new NameMasks(new Attachments(this.local, mock(), this.directory, mock()),
			new LastingAddresses(this::answer, NODE, this.local, mock(), mock()), this::answer);

	@BeforeEach
	void describeHost() {
		given(this.local.find("blog")).willReturn(BLOG);
		given(this.directory.self()).willReturn(NODE);
		given(this.local.has(ID)).willReturn(true);
		given(this.local.containers()).willAnswer((call) -> Map.of(ID, LocalContainer.of(this.app, List.of(BLOG))));
		given(this.directory.namesIn(BLOG)).willAnswer((call) -> Stream.of("db", ""));
	}

	@Test
	void beforeStartMasksTheNamesOfTheOverlayInALaterNetworkOnceAndKeepsItsSettings() {
		start();
		start();
		assertThat(this.changes).containsExactly("connect " + PLACEHOLDER, "disconnect proxy", "connect proxy",
				"disconnect " + PLACEHOLDER);
		assertThat(endpoint("proxy")).isEqualTo(json("""
				{"Aliases": ["site"], "IPAMConfig": {"IPv4Address": "172.20.0.9"},
				"Links": ["dockermod-mask.invalid:db", "db:db.proxy"]}"""));
	}

	@Test
	void beforeStartKeepsAChosenAddressInAReconnection() {
		this.app.withObject("/Config").put("Hostname", "site");
		ChosenAddresses.write(endpoint("blog"), "10.9.0.254");
		start();
		assertThat(this.changes).contains("disconnect blog");
		assertThat(endpoint("blog").at("/IPAMConfig/IPv4Address").asString()).isEqualTo("10.9.0.254");
		assertThat(ChosenAddresses.isMarked(endpoint("blog"))).isTrue();
	}

	@Test
	void beforeStartAfterAnInterruptionGoesOnOnlyIfTheContainerHasItsNetwork() {
		ObjectNode endpoints = this.app.withObject("/NetworkSettings/Networks");
		endpoints.putObject(PLACEHOLDER);
		start();
		assertThat(endpoints.propertyNames()).containsExactlyInAnyOrder("blog", "proxy");
		assertThat(endpoint("proxy").path("Links")).hasSize(2);
		endpoints.putObject(PLACEHOLDER);
		endpoints.remove("proxy");
		assertThatExceptionOfType(EngineException.class).isThrownBy(this::start)
			.withMessageContaining("no longer in the network proxy");
	}

	@Test
	void findCollisionsNamesAContainerThatHasKeptItsNdots() {
		this.app.withObject("/State").put("Running", true);
		this.app.withObject("/HostConfig").putArray("DnsOptions").add("ndots:2");
		assertThat(collisions()).singleElement().asString().contains("the container app has the DNS option ndots");
	}

	@Test
	void beforeStartWhenTheOtherNetworkComesFirstChangesNothing() {
		endpoint("proxy").put("GwPriority", 1);
		start();
		endpoint("proxy").put("GwPriority", 0);
		this.proxy.put("EnableIPv6", true);
		start();
		assertThat(this.changes).isEmpty();
		this.proxy.put("Internal", true);
		start();
		assertThat(this.changes).isNotEmpty();
	}

	@Test
	void beforeStartLeavesAContainerThatCouldLoseSomething() {
		endpoint("proxy").put("MacAddress", "02:00:00:00:00:01");
		start();
		endpoint("proxy").put("MacAddress", "");
		this.app.putObject("State").put("Status", "exited");
		start();
		this.app.putObject("State").put("Status", "created").put("Error", "port is already allocated");
		start();
		this.app.putObject("State").put("Status", "created");
		this.app.withObject("/HostConfig").putArray("DnsOptions").add("ndots:2");
		start();
		this.app.putObject("HostConfig");
		start();
		assertThat(this.changes).isEmpty();
	}

	@Test
	void beforeStartWhenAFixedMacAddressPreventsANeededMaskRefuses() {
		endpoint("proxy").put("MacAddress", "02:00:00:00:00:01");
		addForeignDatabase();
		assertThatExceptionOfType(EngineException.class).isThrownBy(this::start)
			.withMessageContainingAll("name db from the network proxy", "fixed MAC address");
	}

	@Test
	void beforeStartMasksAChosenHostNameInItsOverlayWhereNoNeighbourTakesItForALink() {
		this.app.putObject("Config").put("Hostname", "web");
		start();
		assertThat(endpoint("blog").path("Links")).map(JsonNode::asString)
			.containsExactly("dockermod-mask.invalid:web");
		assertThat(Segment.Endpoint.of(this.app, endpoint("blog").put("IPAddress", "10.9.0.2")).links()).isEmpty();
	}

	@Test
	void beforeStartLeavesAContainerWhoseOwnNameIsInTwoOverlays() {
		LocalNetwork second = new LocalNetwork("proxy", "2", 1400, "", false, false,
				new Overlay("2", SUBNET, SUBNET, "", 0, false, 1400));
		given(this.local.find("proxy")).willReturn(second);
		given(this.local.containers()).willReturn(Map.of(ID, LocalContainer.of(this.app, List.of(BLOG, second))));
		given(this.directory.namesIn(BLOG)).willAnswer((call) -> Stream.of("db", "app"));
		start();
		assertThat(this.changes).isEmpty();
	}

	@Test
	void beforeConnectAddsMasksButKeepsALinkOfTheUser() {
		this.app.withObject("/NetworkSettings/Networks").remove("proxy");
		ObjectNode body = json("{\"EndpointConfig\": null}").put("Container", ID);
		assertThat(this.masks.beforeConnect("proxy", body, this::answer)).isTrue();
		assertThat(body.at("/EndpointConfig/Links")).hasSize(2);
		body.putObject("EndpointConfig").putArray("Links").add("other:db");
		assertThat(this.masks.beforeConnect("proxy", body, this::answer)).isFalse();
	}

	@Test
	void hideLeavesTheLinksOfTheUser() {
		endpoint("proxy").putArray("Links").add("other:store");
		this.app.putObject("Config").put("Hostname", "web");
		start();
		JsonNode shown = DockerFormat.readLeniently(MaskLinks.hide(EngineResponse.json(NODE, this.app)).bodyInMemory());
		assertThat(shown.at("/NetworkSettings/Networks/proxy/Links")).map(JsonNode::asString)
			.containsExactly("other:store");
		assertThat(shown.at("/NetworkSettings/Networks/blog/Links").isNull()).isTrue();
	}

	@Test
	void hideRemovesTheLinkInUpperCaseThatAnExistingContainerHas() {
		endpoint("blog").putArray("Links").add("dockermod-mask.invalid:web").add("web:WEB");
		JsonNode shown = DockerFormat.readLeniently(MaskLinks.hide(EngineResponse.json(NODE, this.app)).bodyInMemory());
		assertThat(shown.at("/NetworkSettings/Networks/blog/Links").isNull()).isTrue();
	}

	@Test
	void findCollisionsNamesOnlyANameThatTheOtherNetworkHasAndNoMaskHides() {
		this.app.withObject("/State").put("Running", true);
		assertThat(collisions()).isEmpty();
		addForeignDatabase();
		assertThat(collisions()).singleElement()
			.asString()
			.contains("the container app gets the name db from the network proxy");
		start();
		assertThat(collisions()).isEmpty();
	}

	private void addForeignDatabase() {
		this.proxy.putObject("Containers").putObject("other");
		this.objects.put("other", json("{\"NetworkSettings\": {\"Networks\": {\"proxy\": {\"Aliases\": [\"db\"]}}}}"));
	}

	private List<String> collisions() {
		return this.masks.findCollisions(Deadline.in(Duration.ofMinutes(1)));
	}

	private void start() {
		this.masks.beforeStart(ID, this::answer);
	}

	private ObjectNode endpoint(String network) {
		return this.app.withObject("/NetworkSettings/Networks/" + network);
	}

	private EngineResponse answer(EngineRequest request) {
		List<String> path = request.path().segments();
		if (request.method().equals("GET")) {
			return EngineResponse.json(NODE, Objects.requireNonNull(this.objects.get(path.get(1))));
		}
		this.changes.add(path.getLast() + " " + path.get(1));
		ObjectNode endpoints = this.app.withObject("/NetworkSettings/Networks");
		if (path.getLast().equals("connect")) {
			endpoints.putIfAbsent(path.get(1), DockerFormat.readLeniently(request.body()).path("EndpointConfig"));
		}
		else {
			endpoints.remove(path.get(1));
		}
		return EngineResponse.json(NODE, Map.of());
	}

	private static ObjectNode json(String text) {
		return (ObjectNode) JsonMapper.shared().readTree(text);
	}

}
