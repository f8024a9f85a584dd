package com.deblox.dockermod.features.names;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.features.names.NameTable.Entry;
import com.deblox.dockermod.features.names.NameTable.Network;
import com.deblox.dockermod.features.names.NameTable.State;

/** Builds tables. The network N has the subnet 10.N.0.0/16, and this host 10.N.0.0/24. */
final class TestTables {

	static final Set<String> DEVICES = Set.of("dmv1", "dmv2", "veth1", "veth2");

	private TestTables() {
	}

	static NameTable table(Network... networks) {
		return new NameTable(List.of(networks), List.of(), Set.of(), Set.of(), DEVICES, List.of());
	}

	static Network network(int number, Entry... entries) {
		return new Network("Net" + number, subnet("10." + number + ".0.0/16"), subnet("10." + number + ".0.0/24"),
				false, "dmv" + number, List.of(), List.of(entries));
	}

	static Subnet subnet(String text) {
		return Objects.requireNonNull(Subnet.parse(text));
	}

	/**
	 * A container of this host. Its first name is also its id, and the number of its
	 * network is the rank.
	 */
	static Entry local(String address, State state, String... names) {
		return new Entry(names[0], Integer.parseInt(address.split("\\.", -1)[1]), address, "", true, state,
				List.of(names), Map.of());
	}

	static Entry remote(String address, State state, String... names) {
		return new Entry(address.replaceFirst("\\d+$", "1"), Entry.REMOTE, address, "", true, state, List.of(names),
				Map.of());
	}

	/** Returns an entry whose address Docker has chosen. */
	static Entry unlasting(Entry entry) {
		return new Entry(entry.holder(), entry.rank(), entry.address(), entry.address6(), false, entry.state(),
				entry.names(), entry.links());
	}

}
