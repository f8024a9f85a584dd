package com.deblox.dockermod.cluster.discovery;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.linux.PortProbe;

/**
 * Removes addresses at which no member listens from a search. Hazelcast tries one address
 * after the other, 5 s each, so a few dead hosts would delay a merge by a minute. This
 * class tries all addresses at the same time.
 */
final class ReachableMembers {

	private static final Duration TIMEOUT = Duration.ofSeconds(1);

	/** A single address. Hazelcast reads ranges and patterns itself. */
	private static final Pattern ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}(:\\d+)?");

	private final Supplier<Set<String>> members;

	private final Supplier<Set<String>> justLost;

	private final int port;

	private final UnaryOperator<String> connect;

	/**
	 * Probes the addresses with real connections.
	 * @param members the present members as {@code address:port}; empty before this node
	 * has joined
	 * @param justLost the members that this node has lost a short time ago
	 * @param port the default port
	 */
	ReachableMembers(Supplier<Set<String>> members, Supplier<Set<String>> justLost, int port) {
		this(members, justLost, port, (address) -> PortProbe.failure(address, TIMEOUT));
	}

	ReachableMembers(Supplier<Set<String>> members, Supplier<Set<String>> justLost, int port,
			UnaryOperator<String> connect) {
		this.members = members;
		this.justLost = justLost;
		this.port = port;
		this.connect = connect;
	}

	/**
	 * Keeps the reachable addresses, in the same order. Before this node has joined, it
	 * keeps all, because hosts that start together begin to listen at different times.
	 * Blocks for about a second.
	 * <p>
	 * If this node reaches only some of the members that it has just lost, it keeps none
	 * of them: the others would remove it again, since it does not hear all of them.
	 */
	List<String> filter(List<String> addresses) {
		Set<String> members = this.members.get();
		if (members.isEmpty()) {
			return addresses;
		}
		Map<String, String> candidates = new HashMap<>();
		for (String address : addresses) {
			String full = address.contains(":") ? address : address + ":" + this.port;
			if (ADDRESS.matcher(address).matches() && !members.contains(full)) {
				candidates.put(address, full);
			}
		}
		Map<String, String> outcomes = PortProbe.outcomes(candidates, this.connect);
		Set<String> lost = this.justLost.get();
		boolean isCutFromSome = candidates.entrySet()
			.stream()
			.anyMatch((candidate) -> lost.contains(candidate.getValue())
					&& !outcomes.getOrDefault(candidate.getKey(), "").isEmpty());
		return addresses.stream()
			.filter((address) -> outcomes.getOrDefault(address, "").isEmpty())
			.filter((address) -> !isCutFromSome || !lost.contains(candidates.getOrDefault(address, "")))
			.toList();
	}

}
