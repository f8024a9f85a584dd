package com.deblox.dockermod.base.outgoing;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.net.Ports;
import org.jspecify.annotations.Nullable;
import org.springframework.security.web.util.matcher.IpAddressMatcher;
import org.springframework.util.StringUtils;

/**
 * Chooses the proxy for an address from {@code HTTP_PROXY}, {@code HTTPS_PROXY} and
 * {@code NO_PROXY}, by the rules of Go's {@code httpproxy}, which Docker follows.
 */
public record ProxyVariables(Map<String, String> environment) {

	private static final Pattern PROXY = Pattern
		.compile("(?i)(?:http://)?+(?:(?<user>[^:/]*)(?::(?!//)(?<password>.*))?@)?"
				+ "(?<host>[\\w.-]+|\\[[0-9a-f:.]+])(?::(?<port>\\d{1,5}))?/?");

	private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.+]):(\\d{1,5})");

	private static final Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");

	/** Returns {@code null} for a direct connection. */
	public @Nullable Choice proxyFor(URI address) throws OutgoingException {
		boolean isSecure = "https".equalsIgnoreCase(address.getScheme());
		String variable = isSecure ? "HTTPS_PROXY" : "HTTP_PROXY";
		// Java's options were set for this program, and the variables for any
		if (value(variable).isEmpty() || System.getProperty(isSecure ? "https.proxyHost" : "http.proxyHost") != null) {
			return ofJavaOptions(address);
		}
		String host = address.getHost().toLowerCase(Locale.ROOT);
		int usualPort = isSecure ? 443 : 80;
		return isExempt(host, (address.getPort() >= 0) ? address.getPort() : usualPort) ? null : parse(variable);
	}

	/** Returns the proxy in {@code HTTPS_PROXY}, or {@code null} if it has none. */
	public @Nullable Choice secureProxy() {
		try {
			return parse("HTTPS_PROXY");
		}
		catch (OutgoingException ex) {
			return null;
		}
	}

	private String value(String name) {
		String value = this.environment.getOrDefault(name, "").strip();
		return value.isEmpty() ? this.environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip() : value;
	}

	/** The proxy of options such as {@code -Dhttps.proxyHost}. */
	private static @Nullable Choice ofJavaOptions(URI address) {
		Proxy proxy = ProxySelector.getDefault().select(address).getFirst();
		return (proxy.type() == Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress at)
				? new Choice(new HttpHost(at.getHostString(), at.getPort()), null) : null;
	}

	private Choice parse(String variable) throws OutgoingException {
		Matcher url = PROXY.matcher(value(variable));
		try {
			if (!url.matches()) {
				throw new IllegalArgumentException();
			}
			int port = (url.group("port") != null) ? Integer.parseInt(url.group("port")) : 80;
			HttpHost host = new HttpHost(bare(url.group("host")), Ports.check(port));
			return new Choice(host,
					(url.group("user") != null) ? new UsernamePasswordCredentials(decode(url.group("user")),
							decode(url.group("password")).toCharArray()) : null);
		}
		catch (IllegalArgumentException ex) {
			// the cause can have the password in its message
			throw new OutgoingException(OutgoingException.Kind.PROXY,
					variable + " is not of the form http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
		}
	}

	private static String decode(@Nullable String text) {
		return (text != null) ? StringUtils.uriDecode(text, StandardCharsets.UTF_8) : "";
	}

	private boolean isExempt(String host, int port) {
		InetAddress literal = literal(host);
		return host.equals("localhost") || (literal != null && literal.isLoopbackAddress())
				|| Arrays.stream(value("NO_PROXY").toLowerCase(Locale.ROOT).split(",", -1))
					.anyMatch((entry) -> matches(entry.strip(), host, port));
	}

	private static boolean matches(String entry, String host, int port) {
		Matcher withPort = WITH_PORT.matcher(entry);
		if (withPort.matches()) {
			return Integer.parseInt(withPort.group(2)) == port && matches(withPort.group(1), host, port);
		}
		if (entry.isEmpty() || entry.equals("*")) {
			return !entry.isEmpty();
		}
		InetAddress address = literal(host);
		if (address != null) {
			Matcher range = RANGE.matcher(entry);
			return range.matches() ? isIn(address, literal(range.group(1)), Integer.parseInt(range.group(2)))
					: address.equals(literal(entry));
		}
		String domain = entry.startsWith("*.") ? entry.substring(1) : entry;
		return domain.startsWith(".") ? host.endsWith(domain) : ("." + host).endsWith("." + domain);
	}

	/** The matcher gets only literals, so it never asks a name server. */
	private static boolean isIn(InetAddress address, @Nullable InetAddress network, int prefix) {
		return network != null && prefix <= Byte.SIZE * network.getAddress().length
				&& new IpAddressMatcher(network.getHostAddress() + "/" + prefix).matches(address.getHostAddress());
	}

	private static @Nullable InetAddress literal(String text) {
		try {
			return InetAddress.ofLiteral(text);
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	private static String bare(String host) {
		return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
	}

	/** Never shows the variables. */
	@Override
	public String toString() {
		return "ProxyVariables";
	}

	/** A proxy, and the login that it gets. */
	public record Choice(HttpHost host, @Nullable UsernamePasswordCredentials login) {

		@Override
		public String toString() {
			return "the proxy " + this.host.toHostString();
		}

	}

}
