package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which service had each address of this host last, and chooses among the free
 * ones. It decides only their order: the daemon tells which are free, so a lost or
 * damaged file does no harm. For one thread at a time.
 */
final class AddressLedger {

	private static final Logger logger = LoggerFactory.getLogger(AddressLedger.class);

	/** The offset of the first address after the gateway's. */
	private static final int FIRST = 2;

	/** Docker gives out the lowest addresses, so the lowest quarter is chosen last. */
	private static final int PARTS = 4;

	private final DurableFile file;

	/** The services by network and address, in the order in which they last had them. */
	private final Map<String, Map<String, String>> networks = new HashMap<>();

	AddressLedger(DurableFile file) {
		this.file = file;
		try {
			for (String line : file.read()) {
				String[] words = line.split(" ", -1);
				if (words.length == 3) {
					note(words[0], words[1], words[2]);
				}
			}
		}
		catch (IOException ex) {
			logger.warn("Services can get other addresses than before, because {} is unreadable: {}", file,
					ex.toString());
		}
	}

	/**
	 * Notes that a service has an address now.
	 * @param service one word
	 */
	void note(String network, String address, String service) {
		Map<String, String> services = this.networks.computeIfAbsent(network, (key) -> new LinkedHashMap<>());
		services.remove(address);
		services.put(address, service);
	}

	/**
	 * Chooses the address that the service had last, or else the highest unused one, or
	 * else the one that another service has left first.
	 * @param lasting the addresses that are taken for life
	 * @param ofDocker the addresses that Docker has given out. After a reboot, it needs
	 * as many of the lowest ones
	 * @return the address, or {@code null} if none is left
	 */
	@Nullable String choose(Overlay overlay, String service, Set<String> lasting, Set<String> ofDocker) {
		Subnet slice = overlay.addresses();
		List<String> all = IntStream.range(FIRST, (1 << (Integer.SIZE - slice.length())) - 1)
			.mapToObj(slice::address)
			.toList();
		Set<String> lowest = Set.copyOf(all.subList(0, all.size() / PARTS));
		Map<String, String> services = this.networks.getOrDefault(overlay.id(), Map.of());
		Map<String, Integer> ranks = new HashMap<>();
		services.forEach((address, last) -> ranks.put(address, (ranks.size() + 1) * (last.equals(service) ? -1 : 1)));
		return all.stream()
			.filter((address) -> !lasting.contains(address))
			.skip(ofDocker.size())
			.filter((address) -> !ofDocker.contains(address))
			.toList()
			.reversed()
			.stream()
			.min(Comparator.comparing((String address) -> lowest.contains(address))
				.thenComparing((address) -> ranks.getOrDefault(address, 0)))
			.orElse(null);
	}

	/** Stores the entries of the networks that this host still has. */
	void store(Collection<String> present) {
		this.networks.keySet().retainAll(present);
		try {
			this.file.write(this.networks.entrySet()
				.stream()
				.flatMap((network) -> network.getValue()
					.entrySet()
					.stream()
					.map((entry) -> network.getKey() + " " + entry.getKey() + " " + entry.getValue()))
				.toList());
		}
		catch (IOException ex) {
			logger.debug("{} is written later: {}", this.file, ex.toString());
		}
	}

}
