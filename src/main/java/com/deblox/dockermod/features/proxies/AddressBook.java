package com.deblox.dockermod.features.proxies;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.features.names.DnsRecords;
import com.deblox.dockermod.features.names.NameTable;

/**
 * The addresses that the running containers of this host get for each name at one moment.
 * Containers in the same networks share one map. Not thread-safe.
 */
final class AddressBook {

	private final NameTable table;

	private final List<BridgeNames.Bridge> bridges;

	private final Map<List<Object>, Map<String, Set<String>>> shared = new HashMap<>();

	AddressBook(NameTable table, Collection<BridgeNames.Bridge> bridges) {
		this.table = table;
		this.bridges = List.copyOf(bridges);
	}

	Set<String> containers() {
		Set<String> ids = new HashSet<>(this.table.runningContainers());
		this.bridges.forEach((bridge) -> ids.addAll(bridge.containers()));
		return ids;
	}

	Map<String, Set<String>> of(String container) {
		DnsRecords own = DnsRecords.ofContainer(this.table, container);
		List<BridgeNames.Bridge> joined = this.bridges.stream()
			.filter((bridge) -> bridge.containers().contains(container))
			.toList();
		List<Object> key = List.of(own.networks().stream().map(NameTable.Network::name).toList(), own.links(),
				joined.stream().map(BridgeNames.Bridge::name).toList());
		return this.shared.computeIfAbsent(key, (same) -> {
			Map<String, Set<String>> addresses = new DnsRecords(own.networks(), List.of(), own.links(), false)
				.addresses();
			// with a name in both kinds of networks, a change in either one counts
			joined.forEach((bridge) -> bridge.addresses()
				.forEach((name, found) -> addresses.merge(name, found, (first,
						second) -> Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet()))));
			return addresses;
		});
	}

}
