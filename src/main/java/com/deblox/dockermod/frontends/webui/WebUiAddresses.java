package com.deblox.dockermod.frontends.webui;

import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

/**
 * The addresses at which browsers reach the web UI of each node.
 */
final class WebUiAddresses {

	/**
	 * Tomcat allows 8 KiB for all headers, and the Content Security Policy has each
	 * address twice.
	 */
	private static final int MOST_CHARACTERS = 2000;

	private final @Nullable URI configured;

	private final ServerProperties server;

	private final boolean tlsOnly;

	private final Nodes nodes;

	WebUiAddresses(@Nullable URI configured, ServerProperties server, boolean tlsOnly, Nodes nodes) {
		this.configured = configured;
		this.server = server;
		this.tlsOnly = tlsOnly;
		this.nodes = nodes;
	}

	/**
	 * The address of this node's web UI.
	 * @param address the {@code host:port} at which the node serves clients, if it
	 * listens on all addresses
	 * @return the address, or an empty text if other hosts do not reach it
	 */
	String own(String address) {
		if (this.configured != null) {
			return this.configured.toString();
		}
		int colon = address.lastIndexOf(':');
		InetAddress listening = this.server.getAddress();
		String host = (listening == null || listening.isAnyLocalAddress()) ? address.substring(0, colon)
				: listening.getHostAddress();
		if (listening != null && listening.isLoopbackAddress()) {
			// a browser on another host would find something else there
			return "";
		}
		return ((this.tlsOnly || Ssl.isEnabled(this.server.getSsl())) ? "https://" : "http://")
				+ ((host.indexOf(':') < 0) ? host : "[" + host + "]") + address.substring(colon);
	}

	/**
	 * Returns the addresses of the other nodes that this node's web UI may call and
	 * switch to. In a large cluster, these are only the next nodes by name, so that the
	 * browsers of a lost node spread over the cluster.
	 */
	List<String> others() {
		List<Node> all = this.nodes.all();
		List<Node> next = new ArrayList<>(
				all.stream().filter((node) -> node.name().compareTo(this.nodes.self()) > 0).toList());
		next.addAll(all.stream().filter((node) -> node.name().compareTo(this.nodes.self()) < 0).toList());
		List<String> addresses = new ArrayList<>();
		int characters = 0;
		for (Node node : next) {
			characters += node.page().length() + 1;
			if (characters > MOST_CHARACTERS) {
				break;
			}
			if (!node.page().isEmpty()) {
				addresses.add(node.page());
			}
		}
		return addresses;
	}

}
