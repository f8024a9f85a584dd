package com.deblox.dockermod.features.builds;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.outgoing.Loopback;
import com.deblox.dockermod.base.outgoing.ProxyVariables;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The proxies of this host's daemon, for builders. A daemon masks their logins, so the
 * node takes the login from its own {@code HTTPS_PROXY}. No builder gets it: see
 * {@link ProxyRelay}.
 */
final class DaemonProxies {

	private static final String VARIABLE = "HTTPS_PROXY";

	private final String http;

	private final String https;

	private ProxyRelay.@Nullable Upstream upstream;

	private @Nullable Problem problem;

	/**
	 * Reads the proxies, and looks up the name of one that needs a login.
	 * @param info the daemon's description of itself
	 * @param environment the variables of the node
	 */
	DaemonProxies(JsonNode info, Map<String, String> environment) {
		String shown = info.path("HttpsProxy").asString("");
		this.http = withoutLogin(info.path("HttpProxy").asString(""));
		this.https = withoutLogin(shown);
		URI proxy = parse(this.https);
		if (proxy != null && Loopback.isHost(proxy.getHost().toLowerCase(Locale.ROOT))) {
			this.problem = new Problem("is on its loopback address, which builders cannot reach",
					"give the daemon a proxy on another host");
		}
		else if (proxy != null && !shown.equals(this.https)) {
			logIn(proxy, new ProxyVariables(environment).secureProxy());
		}
	}

	@SuppressWarnings("AddressSelection")
	private void logIn(URI proxy, ProxyVariables.@Nullable Choice own) {
		if (!proxy.getScheme().equalsIgnoreCase("http")) {
			this.problem = new Problem("needs a login, which builders can use only with an http:// proxy",
					"give the daemon an http:// proxy, or one without a login");
			return;
		}
		UsernamePasswordCredentials login = (own != null
				&& own.host().toHostString().equalsIgnoreCase(proxy.getHost() + ":" + portOf(proxy))) ? own.login()
						: null;
		if (login == null) {
			this.problem = new Problem("needs a login, which the daemon masks",
					"write " + VARIABLE + "=http://USER:PASSWORD@" + proxy.getAuthority()
							+ " into /etc/default/dockermod, with special characters as in a URL (%40 for @), "
							+ "make that file readable only by root, and restart the node");
			return;
		}
		InetSocketAddress address = new InetSocketAddress(proxy.getHost(), portOf(proxy));
		if (address.isUnresolved()) {
			this.problem = new Problem("has a name that the node cannot resolve", "check the name and the DNS server");
		}
		else if (isOwn(address.getAddress())) {
			this.problem = new Problem("runs on the same host, so its login would let users reach the host's loopback",
					"give the daemon a proxy on another host");
		}
		else {
			this.upstream = new ProxyRelay.Upstream(address,
					ProxyMessages.basic(login.getUserName() + ":" + String.valueOf(login.getUserPassword())));
		}
	}

	private static String withoutLogin(String address) {
		return address.replaceFirst("^(\\w+://)?.*@", "$1");
	}

	/** Returns {@code null} unless the text names a host, and a valid port or none. */
	private static @Nullable URI parse(String text) {
		try {
			URI address = URI.create((text.contains("://") ? "" : "http://") + text.strip());
			return (address.getScheme() != null && address.getHost() != null && address.getPort() <= 0xffff) ? address
					: null;
		}
		catch (IllegalArgumentException ex) {
			// its message has the password
			return null;
		}
	}

	private static int portOf(URI proxy) {
		return (proxy.getPort() >= 0) ? proxy.getPort() : 80;
	}

	private static boolean isOwn(InetAddress address) {
		try {
			return address.isLoopbackAddress() || address.isAnyLocalAddress()
					|| NetworkInterface.getByInetAddress(address) != null;
		}
		catch (SocketException ex) {
			return true;
		}
	}

	/** Returns the proxy to which the node logs in for builders, if there is one. */
	ProxyRelay.@Nullable Upstream upstream() {
		return this.upstream;
	}

	/**
	 * Returns the variables of a builder.
	 * @param relay the address of its relay, if it has one
	 */
	List<String> variables(@Nullable String relay) {
		return List.of("HTTP_PROXY=" + this.http, VARIABLE + "=" + ((relay != null) ? relay : this.https));
	}

	List<Finding> findings(NodeName self) {
		Problem found = this.problem;
		return (found == null) ? List.of()
				: List.of(Finding.warning("builds", self.value(),
						"The proxy " + this.https + " of the daemon of " + self + " " + found.what(),
						"The builders of users there get no image through it.", "on " + self + ": " + found.fix()));
	}

	private record Problem(String what, String fix) {
	}

}
