package com.deblox.dockermod.features.proxies;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a proxy has looked up. It is a line of the node's file {@code proxies}, so later
 * versions read the names of the components.
 *
 * @param container the id of its container
 * @param generation the processes that have looked the names up
 * @param addresses the addresses that they use for each name
 * @param since when these became wrong, in seconds since 1970, or 0
 * @param fault why they stay wrong, and the remedy, or an empty string
 */
record ProxyState(String container, Set<String> generation, Map<String, Set<String>> addresses, long since,
		String fault) {

	ProxyState {
		Objects.requireNonNull(container);
		Objects.requireNonNull(fault);
		generation = Set.copyOf(generation);
		addresses = Map.copyOf(addresses);
	}

	static ProxyState right(String container, Set<String> generation, Map<String, Set<String>> addresses) {
		return new ProxyState(container, generation, addresses, 0, "");
	}

	boolean isStale() {
		return !this.fault.isEmpty();
	}

}
