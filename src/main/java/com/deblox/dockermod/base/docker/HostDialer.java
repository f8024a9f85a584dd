package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Tries each address of a host name, as docker and ssh do. It keeps to the one that has
 * answered, because related requests must reach the same node. Thread-safe.
 */
final class HostDialer implements Dialer {

	private final Lookup lookup;

	private final Function<InetAddress, Dialer> dialers;

	private volatile @Nullable InetAddress answered;

	HostDialer(Lookup lookup, Function<InetAddress, Dialer> dialers) {
		this.lookup = lookup;
		this.dialers = dialers;
	}

	@Override
	public Connection dial() throws IOException {
		InetAddress last = this.answered;
		IOException failure = null;
		for (InetAddress address : Stream.of(this.lookup.addresses())
			.sorted(Comparator.comparing((one) -> !one.equals(last)))
			.toList()) {
			try {
				Connection connection = this.dialers.apply(address).dial();
				this.answered = address;
				return connection;
			}
			catch (SocketException | SocketTimeoutException ex) {
				failure = Objects.requireNonNullElse(failure, ex);
			}
		}
		throw Objects.requireNonNull(failure);
	}

	/** Finds at least one address. */
	interface Lookup {

		InetAddress[] addresses() throws IOException;

	}

}
