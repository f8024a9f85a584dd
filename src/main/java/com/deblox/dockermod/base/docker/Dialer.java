package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * Opens connections to one address.
 */
@FunctionalInterface
public interface Dialer {

	/** The longest time to open a connection. */
	Duration TIMEOUT = Duration.ofSeconds(2);

	/**
	 * Opens a connection.
	 * @throws IOException if the address cannot be reached
	 */
	Connection dial() throws IOException;

	/**
	 * Creates a dialer for a TCP port.
	 * @param tls the certificates, or {@code null} to connect without TLS
	 */
	static Dialer tcp(String host, int port, @Nullable SSLContext tls) {
		return () -> (tls != null) ? SocketConnection.tls(new InetSocketAddress(host, port), tls, TIMEOUT)
				: SocketConnection.plain(new InetSocketAddress(host, port), TIMEOUT);
	}

	/**
	 * Creates a dialer for the first address of a host name that answers.
	 * @param tls the certificates, or {@code null} to connect without TLS
	 * @param timeout the longest time to connect to one address, and again for the
	 * handshake
	 */
	static Dialer anyAddress(String host, int port, @Nullable SSLContext tls, Duration timeout) {
		return new HostDialer(() -> InetAddress.getAllByName(host),
				(address) -> () -> (tls != null)
						? SocketConnection.tls(new InetSocketAddress(address, port), tls, timeout)
						: SocketConnection.plain(new InetSocketAddress(address, port), timeout));
	}

	static Dialer unix(String path) {
		return () -> SocketConnection.plain(UnixDomainSocketAddress.of(path), TIMEOUT);
	}

}
