package com.deblox.dockermod.core.networks;

import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A bridge network that spans hosts, as one of these hosts has it. Each host gives its
 * containers addresses from its own <em>slice</em> of the subnet. The label
 * {@link Labels#OVERLAY} of the daemon's network stores all of this.
 *
 * @param id the id of the network in the cluster
 * @param subnet the addresses of the whole network
 * @param range the part of the subnet that the slices divide
 * @param subnet6 the IPv6 addresses of the whole network, or an empty text
 * @param slice the number of this host's slice, from 0
 * @param encrypted whether the packets travel through WireGuard
 * @param mtu the size of the largest packet, or 0 if an option of the network sets it
 */
public record Overlay(String id, Subnet subnet, Subnet range, String subnet6, int slice, boolean encrypted, int mtu) {

	/** The option of a network for the size of the largest packet. */
	public static final String MTU = "com.docker.network.driver.mtu";

	/** The UDP port of WireGuard. */
	public static final int WIREGUARD_PORT = 5702;

	/** The bytes that VXLAN adds to a packet. */
	public static final int VXLAN_BYTES = 50;

	/** The bytes that WireGuard adds at most. */
	public static final int WIREGUARD_BYTES = 80;

	/** The smallest range: four slices with 5 containers each. */
	public static final int LONGEST_PREFIX = 27;

	/**
	 * The slice number takes the 16 bits of an IPv6 address that follow this prefix
	 * length.
	 */
	public static final int LONGEST_PREFIX6 = 80;

	/** The first and the last address of a slice, and that of its gateway. */
	private static final int UNUSABLE = 3;

	private static final String AUXILIARY = "AuxiliaryAddresses";

	/**
	 * The name under which the first address of a slice is reserved: it can end with 0.
	 */
	private static final String RESERVED = "dockermod";

	/**
	 * Reads the JSON of a network, or its spec.
	 * @return the overlay, or {@code null} if the network does not span hosts
	 */
	public static @Nullable Overlay of(JsonNode network) {
		String id = new NetworkDetails(network).label(Labels.NETWORK_ID);
		String text = new NetworkDetails(network).label(Labels.OVERLAY);
		if (text.isEmpty() || !DockerFormat.isId(id)) {
			return null;
		}
		try {
			JsonNode label = JsonMapper.shared().readTree(text);
			Subnet subnet = Subnet.parse(label.path("subnet").asString(""));
			Subnet range = Subnet.parse(label.path("range").asString(""));
			if (subnet == null || range == null) {
				return null;
			}
			Overlay overlay = new Overlay(id, subnet, range, label.path("subnet6").asString(""),
					label.path("slice").asInt(0), label.path("encrypted").asBoolean(true), label.path("mtu").asInt(0));
			return overlay.isValid() ? overlay : null;
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	private boolean isValid() {
		return this.subnet.contains(this.range) && this.range.length() <= LONGEST_PREFIX && this.slice >= 0
				&& this.slice < slices() && (this.subnet6.isEmpty() || prefix6(this.subnet6) != null);
	}

	/**
	 * Reads an IPv6 subnet.
	 * @param subnet as in {@code fd00::/64}
	 * @return its first address, or {@code null} if it is none, or has no room for slices
	 */
	public static byte @Nullable [] prefix6(String subnet) {
		// Java also reads brackets, zones and signs, which other programs do not
		if (!subnet.matches("[\\p{XDigit}:.]+/[0-9]+")) {
			return null;
		}
		int slash = subnet.indexOf('/');
		try {
			byte[] address = InetAddress.ofLiteral(subnet.substring(0, slash)).getAddress();
			boolean hasRoom = Integer.parseInt(subnet.substring(slash + 1)) <= LONGEST_PREFIX6;
			return (address.length == 16 && hasRoom) ? address : null;
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	/**
	 * Whether a text is one IPv6 address of the network.
	 */
	public boolean hasAddress6(String text) {
		byte[] first = prefix6(this.subnet6);
		byte[] address = prefix6(text + "/0");
		if (first == null || address == null) {
			return false;
		}
		int length = Integer.parseInt(this.subnet6.substring(this.subnet6.indexOf('/') + 1));
		return new BigInteger(1, first).xor(new BigInteger(1, address)).bitLength() <= 128 - length;
	}

	/**
	 * Returns the VXLAN network identifier (VNI): the first 24 bits of the network's id.
	 */
	public static int number(String id) {
		return HexFormat.fromHexDigits(id, 0, 6);
	}

	/**
	 * Returns the number of hosts that can have the network. Half of the free bits of the
	 * range tell the hosts apart, and the others the containers of a host.
	 */
	public int slices() {
		return 1 << sliceBits();
	}

	private int sliceBits() {
		return (Subnet.BITS - this.range.length()) / 2;
	}

	public Overlay withSlice(int slice) {
		return new Overlay(this.id, this.subnet, this.range, this.subnet6, slice, this.encrypted, this.mtu);
	}

	public Subnet addresses() {
		int length = this.range.length() + sliceBits();
		return new Subnet(this.range.first() + ((long) this.slice << (Subnet.BITS - length)), length);
	}

	/** Returns the number of containers that one host can have in the network. */
	public int capacity() {
		return (1 << (Subnet.BITS - addresses().length())) - UNUSABLE;
	}

	/** Returns the slice that has an address, or {@code null} if none has it. */
	public @Nullable Subnet sliceOf(String address) {
		Subnet one = Subnet.parse(address);
		return (one != null && this.range.contains(one)) ? new Subnet(one.first(), addresses().length()) : null;
	}

	/** Returns the address of this host in the network. The name server listens there. */
	public String gateway() {
		return addresses().address(1);
	}

	/**
	 * Writes the labels into the spec of the network.
	 */
	public void writeLabels(ObjectNode spec) {
		ObjectNode label = JsonNodeFactory.instance.objectNode()
			.put("subnet", this.subnet.toString())
			.put("range", this.range.toString())
			.put("subnet6", this.subnet6)
			.put("slice", this.slice)
			.put("encrypted", this.encrypted)
			.put("mtu", this.mtu);
		spec.withObjectProperty("Labels").put(Labels.NETWORK_ID, this.id).put(Labels.OVERLAY, label.toString());
	}

	/**
	 * Writes the addresses of this host and the MTU into the spec of the network.
	 */
	public void writeSettings(ObjectNode spec) {
		ObjectNode reserved = JsonNodeFactory.instance.objectNode();
		for (NetworkDetails.Range part : new NetworkDetails(spec).ranges()) {
			if (Subnet.parse(part.subnet()) != null && part.json().path(AUXILIARY) instanceof ObjectNode addresses) {
				reserved.setAll(addresses).remove(RESERVED);
			}
		}
		if (addresses().first() != this.subnet.first()) {
			reserved.put(RESERVED, addresses().address(0));
		}
		ArrayNode configs = spec.putObject("IPAM").put("Driver", "default").putArray("Config");
		configs.addObject()
			.put("Subnet", this.subnet.toString())
			.put("IPRange", addresses().toString())
			.put("Gateway", gateway())
			.set(AUXILIARY, reserved);
		if (!this.subnet6.isEmpty()) {
			configs.addObject()
				.put("Subnet", this.subnet6)
				.put("IPRange", address6(0) + "/96")
				.put("Gateway", address6(1));
		}
		if (this.mtu > 0) {
			spec.withObjectProperty("Options").put(MTU, Integer.toString(this.mtu));
		}
	}

	private String address6(int number) {
		ByteBuffer address = ByteBuffer.wrap(Objects.requireNonNull(prefix6(this.subnet6)));
		address.position(LONGEST_PREFIX6 / Byte.SIZE).putShort((short) this.slice).putInt(number);
		return HexFormat.of().formatHex(address.array()).replaceAll("(.{4})(?=.)", "$1:");
	}

	/**
	 * Changes a host's JSON of the network into that of the whole network. Compose
	 * compares it with its file.
	 */
	public void showWhole(ObjectNode network) {
		for (NetworkDetails.Range part : new NetworkDetails(network).ranges()) {
			if (part.json() instanceof ObjectNode config) {
				config.remove(List.of("IPRange", "Gateway"));
				if (config.path(AUXILIARY) instanceof ObjectNode reserved && reserved.without(RESERVED).isEmpty()) {
					config.remove(AUXILIARY);
				}
				if (part.subnet().equals(this.subnet.toString())) {
					config.put("Gateway", withSlice(0).gateway());
					if (!this.range.equals(this.subnet)) {
						config.put("IPRange", this.range.toString());
					}
				}
			}
		}
		if (this.mtu > 0) {
			network.withObjectProperty("Options").remove(MTU);
		}
		network.withObjectProperty("Labels").remove(Labels.OVERLAY);
		network.putObject("Overlay").put("Encrypted", this.encrypted);
	}

}
