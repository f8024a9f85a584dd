package com.deblox.dockermod.features.ingress;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An address with the containers that serve it. It belongs to the project that has asked
 * first, and the administrators come before all users. An owner's containers outside
 * compose count as one project.
 *
 * @param replicas the containers of that project; at least one
 * @param rivals the containers of other projects, which get no requests
 */
record Site(SiteAddress address, List<Replica> replicas, List<Replica> rivals) {

	/** Groups containers by their addresses. All nodes come to the same result. */
	static List<Site> allOf(Stream<Replica> replicas) {
		return replicas
			.sorted(Comparator.comparing(Replica::owner)
				.thenComparingLong(Replica::claimed)
				.thenComparing(Replica::project)
				.thenComparing(Replica::id))
			.collect(Collectors.groupingBy((replica) -> replica.site().toString(), TreeMap::new, Collectors.toList()))
			.values()
			.stream()
			.map(Site::of)
			.toList();
	}

	String owner() {
		return this.replicas.getFirst().owner();
	}

	/**
	 * Returns the middlewares of all replicas, so that none gets a request without its
	 * own while their labels differ.
	 */
	List<String> middlewares() {
		return this.replicas.stream().flatMap((replica) -> replica.middlewares().stream()).distinct().toList();
	}

	private static Site of(List<Replica> all) {
		Replica first = all.getFirst();
		Predicate<Replica> serves = (replica) -> replica.owner().equals(first.owner())
				&& replica.project().equals(first.project());
		return new Site(first.site(), all.stream().filter(serves).toList(),
				all.stream().filter(serves.negate()).toList());
	}
}
