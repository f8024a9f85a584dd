package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Checks whether TCP addresses accept connections.
 */
public final class PortProbe {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	/** The lookup of a host name takes time, too. */
	private static final Duration ALL = TIMEOUT.multipliedBy(2);

	private PortProbe() {
	}

	/**
	 * Connects to all addresses at once.
	 * @param addresses {@code host:port} by name
	 * @return the address and the reason of each failure by name
	 */
	public static Map<String, String> failures(Map<String, String> addresses) {
		Map<String, String> outcomes = outcomes(addresses, PortProbe::failure);
		Map<String, String> failures = new TreeMap<>();
		addresses.forEach((name, address) -> {
			String why = outcomes.getOrDefault(name, "");
			if (!why.isEmpty()) {
				failures.put(name, address + " (" + why + ")");
			}
		});
		return failures;
	}

	/**
	 * Connects to all addresses at once, within a limited time.
	 * @param addresses {@code host:port} by name
	 * @param connect connects to one address, as {@link #failure(String)}
	 * @return the reason of each failure by name; empty if there was none
	 */
	public static Map<String, String> outcomes(Map<String, String> addresses, UnaryOperator<String> connect) {
		Map<String, String> outcomes = new ConcurrentHashMap<>();
		List<Thread> threads = new ArrayList<>();
		addresses.forEach((name, address) -> {
			outcomes.put(name, "no answer within " + ALL.toSeconds() + " s");
			threads.add(Thread.ofVirtual().name("reach").start(() -> outcomes.put(name, connect.apply(address))));
		});
		long end = System.nanoTime() + ALL.toNanos();
		try {
			for (Thread thread : threads) {
				thread.join(Duration.ofNanos(end - System.nanoTime()));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return new TreeMap<>(outcomes);
	}

	/**
	 * Connects to an address, and closes the connection.
	 * @param address {@code host:port}
	 * @return the reason of the failure; empty if there was none
	 */
	public static String failure(String address) {
		return failure(address, TIMEOUT);
	}

	/**
	 * Connects to an address, and closes the connection.
	 * @param address {@code host:port}
	 * @param timeout the longest time to connect
	 * @return the reason of the failure; empty if there was none
	 */
	public static String failure(String address, Duration timeout) {
		int colon = address.lastIndexOf(':');
		if (colon < 0) {
			return "it has no port: use host:port";
		}
		try (Socket socket = new Socket()) {
			socket.connect(
					new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
					(int) timeout.toMillis());
			return "";
		}
		catch (IOException | IllegalArgumentException ex) {
			return (ex.getMessage() != null) ? ex.getMessage() : ex.getClass().getSimpleName();
		}
	}

}
