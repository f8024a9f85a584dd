package com.deblox.dockermod.features.names;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.features.names.NameTable.Entry;
import com.deblox.dockermod.features.names.NameTable.Network;
import com.deblox.dockermod.features.names.NameTable.State;
import org.jspecify.annotations.Nullable;

/**
 * The answers that one client gets from a {@link NameTable}.
 *
 * @param networks the networks whose names it can resolve, in the order in which Docker
 * would ask them
 * @param own its entries if it is a container of this host, or else none
 * @param links the names that only it uses, each with the other container's name
 * @param isReloading whether it gets the addresses of stopped containers, too
 */
public record DnsRecords(List<Network> networks, List<Entry> own, Map<String, String> links, boolean isReloading) {

	private static final String REVERSE = ".in-addr.arpa";

	/**
	 * Docker answers only these types for a container's name, and forwards the others.
	 */
	private static final Set<Integer> TYPES = Set.of(DnsQuestion.A, DnsQuestion.AAAA, DnsQuestion.MX);

	/**
	 * Finds the client by its address. The firewall lets a query pass only if it comes
	 * from the network of that address.
	 */
	static DnsRecords ofClient(NameTable table, String client) {
		List<Network> networks = table.networks().stream().filter((one) -> one.subnet().contains(client)).toList();
		List<Entry> entries = networks.stream().flatMap((network) -> network.entries().stream()).toList();
		// a stopped container can have the address of its replacement
		return entries.stream()
			.filter((entry) -> entry.isLocal() && entry.address().equals(client))
			.min(Comparator.comparing(Entry::state))
			.map((entry) -> ofContainer(table, entry.holder()))
			// a neighbour asks for any of its containers, so the links of all of them
			// count
			.orElseGet(() -> new DnsRecords(networks, List.of(),
					linksOf(entries.stream().filter((entry) -> entry.holder().equals(client)).toList()), false));
	}

	/** Returns the answers for the container of this host that has this id. */
	public static DnsRecords ofContainer(NameTable table, String id) {
		Map<Integer, Network> networks = new TreeMap<>();
		Map<Integer, Entry> own = new TreeMap<>();
		for (Network network : table.networks()) {
			network.entries().stream().filter((entry) -> entry.holder().equals(id)).forEach((entry) -> {
				networks.put(entry.rank(), network);
				own.put(entry.rank(), entry);
			});
		}
		List<Entry> entries = List.copyOf(own.values());
		return new DnsRecords(List.copyOf(networks.values()), entries, linksOf(entries),
				table.reloading().contains(id));
	}

	private static Map<String, String> linksOf(List<Entry> entries) {
		Map<String, String> links = new HashMap<>();
		entries.forEach((entry) -> entry.links().forEach(links::putIfAbsent));
		return links;
	}

	/** Returns each name that resolves, with its IPv4 and IPv6 addresses. */
	public Map<String, Set<String>> addresses() {
		Map<String, Set<String>> addresses = new HashMap<>();
		for (Network network : this.networks) {
			Map<String, List<Entry>> holders = new HashMap<>();
			network.entries()
				.forEach((entry) -> entry.names()
					.forEach((name) -> holders.computeIfAbsent(name, (key) -> new ArrayList<>()).add(entry)));
			this.links.forEach((link, name) -> holders.put(link, holders.getOrDefault(name, List.of())));
			holders.forEach((name, entries) -> {
				List<Entry> chosen = choose(entries);
				if (chosen != null) {
					Set<String> found = chosen.stream()
						.flatMap((entry) -> Stream.of(entry.address(), entry.address6()))
						.filter((address) -> !address.isEmpty())
						.collect(Collectors.toSet());
					addresses.putIfAbsent(name, found);
					addresses.putIfAbsent(name + "." + network.name().toLowerCase(Locale.ROOT), found);
				}
			});
		}
		addresses.values().removeIf(Set::isEmpty);
		return addresses;
	}

	/**
	 * Finds the data of the records for a question in one network.
	 * @param counts selects the containers
	 * @return the records, or {@code null} if the next network or server should answer
	 */
	@Nullable List<byte[]> find(DnsQuestion question, Network network, Predicate<Entry> counts) {
		Stream<Entry> entries = network.entries().stream().filter(counts);
		if (question.name().endsWith(REVERSE)) {
			return findName(question, network, entries);
		}
		String name = this.links.getOrDefault(question.name(), question.name());
		String domain = "." + network.name().toLowerCase(Locale.ROOT);
		String plain = name.endsWith(domain) ? name.substring(0, name.length() - domain.length()) : name;
		List<Entry> chosen = choose(
				entries.filter((entry) -> entry.names().contains(name) || entry.names().contains(plain)).toList());
		if (chosen == null || !TYPES.contains(question.type())) {
			return null;
		}
		List<byte[]> records = new ArrayList<>(chosen.stream().map((entry) -> switch (question.type()) {
			case DnsQuestion.A -> entry.address();
			case DnsQuestion.AAAA -> entry.address6();
			default -> "";
		})
			.filter((address) -> !address.isEmpty())
			.distinct()
			.map((address) -> InetAddress.ofLiteral(address).getAddress())
			.toList());
		Collections.shuffle(records);
		return records;
	}

	/**
	 * Chooses among the containers that have one name.
	 * @return {@code null} if the name is free, as that of a stopped container is
	 */
	private @Nullable List<Entry> choose(List<Entry> holders) {
		State best = holders.stream().map(Entry::state).min(Comparator.naturalOrder()).orElse(State.STOPPED);
		if (!best.runs()) {
			List<Entry> last = holders.stream().filter((entry) -> this.isReloading && entry.isLasting()).toList();
			return (last.isEmpty() && best == State.STOPPED) ? null : last;
		}
		// the replicas of a cluster can need each other to become healthy
		boolean isOwnName = holders.stream().anyMatch(this.own::contains);
		return holders.stream()
			.filter((entry) -> entry.state() == best || (isOwnName && entry.state() == State.UNREADY))
			.toList();
	}

	private static @Nullable List<byte[]> findName(DnsQuestion question, Network network, Stream<Entry> entries) {
		String reversed = question.name().substring(0, question.name().length() - REVERSE.length());
		String address = String.join(".", List.of(reversed.split("\\.", -1)).reversed());
		return entries.filter((entry) -> entry.address().equals(address) && entry.state().runs())
			.sorted(Comparator.comparing(Entry::state))
			.flatMap((entry) -> entry.names().stream().limit(1))
			.map((name) -> DnsQuestion.encode(name + "." + network.name()))
			.filter(Objects::nonNull)
			.map((name) -> (question.type() == DnsQuestion.PTR) ? List.of(name) : List.<byte[]>of())
			.findFirst()
			.orElse(null);
	}

}
