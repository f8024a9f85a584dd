package com.deblox.dockermod.frontends.doctor;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.docker.DockerBridges;
import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.linux.PortProbe;

/**
 * Checks that the node's ports are free or its own, and that other hosts can reach its
 * address.
 */
final class PortCheck {

	static final String WITHOUT_TLS = "Clients get no TLS and no client certificates from this node.";

	static final String OTHER_TLS_PORT = "set dockermod.tls.port to a free port, or to 0 for none";

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private static final String LOOPBACK = "127.0.0.1";

	private PortCheck() {
	}

	static List<Finding> of(LocalSettings settings) {
		List<Finding> findings = new ArrayList<>();
		String port = settings.get("server.port", "8080");
		String address = settings.served();
		String bridge = DockerBridges.of(address);
		if (!bridge.isEmpty()) {
			findings.add(Finding.error("address", "",
					"server.address is " + address + ", an address of the bridge " + bridge,
					"Every Docker host has that address for itself: others can never reach this node there.",
					"set server.address to the host's own address: ip -brief address"));
		}
		if (isMissing(address)) {
			return List.of(missing(address));
		}
		String listening = settings.isTlsOnly() ? LOOPBACK : address;
		boolean taken = PortProbe.failure(listening + ":" + port).isEmpty();
		boolean ours = taken && (settings.isTls() || isNode(listening, port));
		if (taken && !ours) {
			findings.add(taken("server.port", listening, port));
		}
		if (!settings.isLoopback() && PortProbe.failure(LOOPBACK + ":" + port).isEmpty() && !isNode(LOOPBACK, port)) {
			findings
				.add(Finding.warning("port", "", "Something that is no DockerMod listens at " + LOOPBACK + ":" + port,
						"Programs of this host that call localhost:" + port + " reach it, and not the node.",
						"ss -ltnp 'sport = :" + port + "' tells what it is; end it, and restart the node"));
		}
		String memberPort = settings.memberPort();
		if (!ours && PortProbe.failure(address + ":" + memberPort).isEmpty()) {
			findings.add(taken("the port for other nodes", address, memberPort));
		}
		// a node that runs reports this itself
		if (!ours) {
			findings.addAll(tls(settings));
		}
		return findings;
	}

	private static boolean isMissing(String address) {
		return address.matches("[0-9.]+") && !address.startsWith("127.")
				&& !HostAddress.isThere(address, HostAddress.ofThisHost());
	}

	private static Finding missing(String address) {
		return Finding.error("address", "",
				"server.address is " + address + ", which this host does not have. Its addresses are "
						+ HostAddress.list(HostAddress.outward(HostAddress.ofThisHost())),
				"The node does not start, and no other host reaches one that still runs.",
				HostAddress.CHANGE + ", or change server.address and dockermod.members.interface in your own settings");
	}

	private static List<Finding> tls(LocalSettings settings) {
		String port = settings.get("dockermod.tls.port", settings.isLoopback() ? "0" : "2376");
		String address = settings.served() + ":" + port;
		return (port.equals("0") || !PortProbe.failure(address).isEmpty()) ? List.of()
				: List.of(Finding.warning("tls", "",
						"Another program listens at " + address + ", which is the port for TLS", WITHOUT_TLS,
						"ss -ltnp 'sport = :" + port + "' tells what it is; " + OTHER_TLS_PORT));
	}

	private static Finding taken(String setting, String address, String port) {
		return Finding.error("port", "",
				"Something that is no DockerMod listens at " + address + ":" + port + ", which is " + setting,
				"The node does not start.", "ss -ltnp 'sport = :" + port + "' tells what it is; or set another port");
	}

	private static boolean isNode(String address, String port) {
		try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
			String host = address.contains(":") ? "[" + address + "]" : address;
			HttpResponse<String> answer = client.send(
					HttpRequest.newBuilder(URI.create("http://" + host + ":" + port + "/")).timeout(TIMEOUT).build(),
					HttpResponse.BodyHandlers.ofString());
			return answer.body().contains("\"DockerMod\"");
		}
		catch (IOException | IllegalArgumentException ex) {
			return false;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

}
