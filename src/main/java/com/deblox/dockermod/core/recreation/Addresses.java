package com.deblox.dockermod.core.recreation;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.DockerPath;
import tools.jackson.databind.JsonNode;

/**
 * The MAC and IP addresses of containers.
 */
final class Addresses {

	private static final Pattern MAC = Pattern
		.compile("\\p{XDigit}{2}([:-]\\p{XDigit}{2}){5}|\\p{XDigit}{4}(\\.\\p{XDigit}{4}){2}");

	private Addresses() {
	}

	/** Docker 29 prints addresses in one spelling, and older daemons in the client's. */
	static boolean areSame(String one, String other) {
		return (one.contains(":") || other.contains(":") || MAC.matcher(one).matches())
				&& digits(one).equals(digits(other));
	}

	/** Returns the hexadecimal digits of an address. Any other text stays as it is. */
	private static String digits(String text) {
		try {
			return MAC.matcher(text).matches() ? text.replaceAll("[:.-]", "").toLowerCase(Locale.ROOT)
					: HexFormat.of().formatHex(InetAddress.ofLiteral(text).getAddress());
		}
		catch (IllegalArgumentException ex) {
			return text;
		}
	}

	/**
	 * Whether a new container needs the MAC address of an inspected endpoint. A daemon
	 * does not tell whether it has generated it. Before version 28, it derives it from
	 * the IP address. Later ones are random, and count only where other machines see
	 * them.
	 */
	static boolean isMacFixed(JsonNode endpoint, EngineClient client) {
		String text = endpoint.path(CreateSpec.MAC_ADDRESS).asString("");
		String mac = digits(text);
		EndpointSettings settings = new EndpointSettings(endpoint);
		if (!MAC.matcher(text).matches() || mac.equals("0242" + digits(settings.address()))) {
			return false;
		}
		// a daemon generates only locally administered addresses, and none before a start
		boolean isLocal = (HexFormat.fromHexDigits(mac, 0, 2) & 2) != 0;
		return !isLocal || !settings.isAttached()
				|| client.get(DockerPath.of("version")).path("Version").asString("").matches("(1\\d|2[0-7])\\..*")
				|| client.network(settings.networkId()).driver().equals("macvlan");
	}

}
