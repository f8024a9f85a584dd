package com.deblox.dockermod.features.overlay;

import java.util.List;
import java.util.Objects;
import java.util.Random;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.Mockito.mock;

/**
 * Tests that {@link Attachments} accepts only addresses, and that {@link KernelState}
 * passes nothing else to the {@link Firewall}.
 */
class OverlayAddressesTests {

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.9.0.0/16"));

	private static final LocalNetwork NETWORK = new LocalNetwork("shop", "cd".repeat(32), 1370, "", false, false,
			new Overlay("ab".repeat(32), SUBNET, SUBNET, "fd00:1::/64", 0, false, 1370));

	private static final KernelState.Host HOST = new KernelState.Host("b", "192.0.2.2", "");

	private final Attachments attachments = new Attachments(mock(), mock(), mock(), mock());

	@ParameterizedTest
	@ValueSource(strings = { "10.9.7.7 -j RETURN\n-A INPUT", "10.9.7.7\n", "300.1.1.1", "10.8.0.1", "10.9.7.0/24",
			"10.9.7.7/32", "10.9.7.08", "10.9.7", "name", "fd00:1:0:1::7", "fd00:1::7%1", "[fd00:1::7]" })
	void textThatIsNoAddressOfTheNetworkIsRefused(String text) {
		for (String field : List.of("IPv4Address", "IPv6Address")) {
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> connect(field, text))
				.withMessageContainingAll(field, "is not an address of the network shop")
				.extracting(EngineException::errorCode)
				.isEqualTo(ErrorCode.BAD_REQUEST);
		}
	}

	@Test
	void changeEndpointAcceptsTheAddressesOfTheNetwork() {
		assertThatNoException().isThrownBy(() -> {
			connect("IPv4Address", "");
			connect("IPv4Address", "10.9.255.7");
			connect("IPv6Address", "FD00:1::ffff:0:0:7");
		});
	}

	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 1, 2 })
	void randomTextMakesRulesOnlyIfItIsAnAddress(long seed) {
		Random random = new Random(seed);
		String characters = "0129./ \n\r-,!#\"x:";
		for (int i = 0; i < 300; i++) {
			StringBuilder changed = new StringBuilder("10.9.7.7");
			random.ints(random.nextInt(3), 0, characters.length())
				.forEach((index) -> changed.insert(random.nextInt(changed.length() + 1), characters.charAt(index)));
			String text = changed.toString();
			boolean isAddress = (text + ".").matches("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)\\.){4}");
			assertThat(String.join("\n", rules(new KernelState.Host("b", text, ""))).contains(text)).as(text)
				.isEqualTo(isAddress);
		}
	}

	@Test
	void queriesReachTheNameServerOnlyFromTheBridgeOfTheirSource() {
		assertThat(rules(HOST)).contains("-i br-+ -d 10.9.0.1 -p udp --dport 53 -j REDIRECT --to-ports 5753",
				"! -i br-+ -p udp --dport 5753 -j DROP",
				"! -i " + NETWORK.bridge() + " -s 10.9.0.0/16 -p udp --dport 5753 -j DROP",
				"! -i " + NETWORK.bridge() + " -s 10.9.0.0/16 -p tcp --dport 5753 -j DROP");
	}

	@Test
	void hostWithoutOverlaysHasNoRules() {
		assertThat(Firewall.chains(new KernelState("", List.of()))).isNotEmpty()
			.allMatch((chain) -> chain.rules().isEmpty());
	}

	@Test
	void hostKeepsOnlyAKeyOfWireGuard() {
		String key = "a+/0".repeat(10) + "AAA=";
		assertThat(new KernelState.Host("b", "192.0.2.2", key).key()).isEqualTo(key);
		assertThat(new KernelState.Host("b", "192.0.2.2", "no key").key()).isEmpty();
	}

	@Test
	void networkWhoseIdIsNoNameForABridgeIsNoOverlay() {
		ObjectNode network = JsonNodeFactory.instance.objectNode();
		NETWORK.overlay().writeLabels(network);
		assertThat(LocalNetwork.of(network.put("Id", NETWORK.idOfDaemon()))).isNotNull();
		assertThat(LocalNetwork.of(network.put("Id", "+ -j ACCEPT\n"))).isNull();
	}

	private void connect(String field, String address) {
		ObjectNode endpoint = JsonNodeFactory.instance.objectNode();
		endpoint.putObject("IPAMConfig").put(field, address);
		this.attachments.changeEndpoint(endpoint, NETWORK);
	}

	private static List<String> rules(KernelState.Host host) {
		return Firewall.chains(new KernelState("192.0.2.1", List.of(new KernelState.Network(NETWORK, List.of(host)))))
			.stream()
			.flatMap((chain) -> chain.rules().stream())
			.toList();
	}

}
