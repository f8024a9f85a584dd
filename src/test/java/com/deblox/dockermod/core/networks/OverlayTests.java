package com.deblox.dockermod.core.networks;

import java.util.List;
import java.util.Objects;
import java.util.Random;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Overlay} and {@link OverlayHost}.
 */
class OverlayTests {

	private static final String ID = "ab".repeat(32);

	private static final Subnet SUBNET = Objects.requireNonNull(Subnet.parse("10.208.16.0/20"));

	private static final Overlay OVERLAY = new Overlay(ID, SUBNET, SUBNET, "fd00:1::/64", 63, true, 1370);

	/** Networks keep this label, so every later version must read it. */
	private static final String LABEL = """
			{"subnet":"10.208.16.0/20","range":"10.208.16.0/20","subnet6":"fd00:1::/64","slice":63,"encrypted":true,"mtu":1370}""";

	private final long seed = QuickRun.seed();

	private final Random random = new Random(this.seed);

	@Test
	void labelHasTheStoredFormat() {
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		OVERLAY.writeLabels(spec);
		assertThat(spec.path("Labels").path("dockermod.overlay").asString()).isEqualTo(LABEL);
		assertThat(Overlay.of(withLabel(LABEL))).isEqualTo(OVERLAY);
	}

	@Test
	void hostGetsItsSliceAndClientsSeeTheWholeNetwork() {
		ObjectNode network = withLabel(LABEL);
		OVERLAY.writeSettings(network);
		assertThat(network.at("/IPAM/Config")).hasToString(
				"""
						[{"Subnet":"10.208.16.0/20","IPRange":"10.208.31.192/26","Gateway":"10.208.31.193",\
						"AuxiliaryAddresses":{"dockermod":"10.208.31.192"}},{"Subnet":"fd00:1::/64",\
						"IPRange":"fd00:0001:0000:0000:0000:003f:0000:0000/96","Gateway":"fd00:0001:0000:0000:0000:003f:0000:0001"}]""");
		OVERLAY.showWhole(network);
		assertThat(network.at("/IPAM/Config")).hasToString("""
				[{"Subnet":"10.208.16.0/20","Gateway":"10.208.16.1"},{"Subnet":"fd00:1::/64"}]""");
		assertThat(network.path("Options")).isEmpty();
		assertThat(network.path("Labels").has(Labels.OVERLAY)).isFalse();
	}

	@RepeatedTest(20)
	void slicesFillTheRangeWithoutOverlap() {
		Subnet range = new Subnet(this.random.nextLong(1L << 32), this.random.nextInt(8, Overlay.LONGEST_PREFIX + 1));
		Overlay overlay = new Overlay(ID, range, range, "", 0, true, 0);
		long next = range.first();
		for (int slice = 0; slice < overlay.slices(); slice++) {
			Subnet addresses = overlay.withSlice(slice).addresses();
			assertThat(addresses.first()).as("seed %d", this.seed).isEqualTo(next);
			assertThat(addresses.contains(overlay.withSlice(slice).gateway())).as("seed %d", this.seed).isTrue();
			next = addresses.end();
		}
		assertThat(next).as("seed %d", this.seed).isEqualTo(range.end());
	}

	@Test
	void damagedLabelIsNoOverlayOrAUsableOne() {
		String signs = "0123456789-.:/\"{}[],etrue";
		for (int i = 0; i < 5000; i++) {
			StringBuilder label = new StringBuilder(LABEL);
			label.setCharAt(this.random.nextInt(label.length()), signs.charAt(this.random.nextInt(signs.length())));
			ObjectNode network = withLabel(label.toString());
			Overlay overlay = Overlay.of(network);
			if (overlay != null) {
				overlay.writeSettings(network);
				assertThat(overlay.subnet().contains(overlay.addresses())).as("%s, seed %d", label, this.seed).isTrue();
			}
		}
	}

	@Test
	void hostRefusesWithTheFirstReason() {
		Overlay plain = new Overlay(ID, SUBNET, SUBNET, "", 0, false, 1450);
		assertThat(new OverlayHost("rights", "module", true, 1500, List.of(), List.of(), List.of()).refuse(OVERLAY))
			.isEqualTo("rights");
		OverlayHost lacksModule = new OverlayHost("", "module", false, 1500, List.of("10.1.0.0/16"), List.of(),
				List.of());
		assertThat(lacksModule.refuse(OVERLAY)).isEqualTo("module");
		assertThat(lacksModule.refuse(plain)).isNull();
		OverlayHost routed = new OverlayHost("", "", true, 1500, List.of("10.0.0.0/8"), List.of(), List.of());
		assertThat(routed.refuse(plain)).contains("this host demands it");
		assertThat(routed.refuse(OVERLAY)).contains("10.0.0.0/8, overlaps the subnet 10.208.16.0/20");
	}

	private static ObjectNode withLabel(String label) {
		ObjectNode network = JsonNodeFactory.instance.objectNode();
		network.putObject("Labels").put(Labels.NETWORK_ID, ID).put(Labels.OVERLAY, label);
		return network;
	}

}
