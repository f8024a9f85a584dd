package com.deblox.dockermod.features.ingress.sites;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;

/**
 * An address with the containers that serve it. It belongs to the project that has asked
 * first, and the administrators come before all users. An owner's containers outside
 * compose count as one project.
 *
 * @param replicas the containers of that project; at least one
 * @param rivals the containers of other projects, which get no requests
 */
public record Site(SiteAddress address, List<Replica> replicas, List<Replica> rivals) {

	/** Groups containers by their addresses. All nodes come to the same result. */
	public static List<Site> allOf(Stream<Replica> replicas) {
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

	public String owner() {
		return this.replicas.getFirst().owner();
	}

	/**
	 * Starts the names of its routers. Another owner's site at its address has another
	 * one.
	 */
	public String name() {
		return this.address.domain().replace("*", "any").replace('.', '-') + "-"
				+ Sha256.hex(owner() + " " + this.address).substring(0, 16);
	}

	/**
	 * Chooses among targets with different middlewares, as during a deploy: the best
	 * protected ones come first, and then the larger group. The site stays protected
	 * while any of its containers asks for that.
	 */
	public Version choose(List<Replica> targets, Predicate<String> protects) {
		Map<List<String>, List<Replica>> groups = targets.stream().collect(Collectors.groupingBy(Replica::middlewares));
		List<String> own = groups.keySet()
			.stream()
			.max(Comparator.<List<String>>comparingLong((names) -> names.stream().filter(protects).count())
				.thenComparingInt((names) -> groups.getOrDefault(names, List.of()).size())
				.thenComparing(String::valueOf))
			.orElse(this.replicas.getFirst().middlewares());
		Stream<String> borrowed = own.stream().anyMatch(protects) ? Stream.empty()
				: middlewares().stream().filter(protects);
		return new Version(name(), this.address, Stream.concat(borrowed, own.stream()).distinct().toList(),
				groups.getOrDefault(own, List.of()));
	}

	/** Returns the middlewares that any of its replicas names. */
	public List<String> middlewares() {
		return this.replicas.stream().flatMap((replica) -> replica.middlewares().stream()).distinct().toList();
	}

	private static Site of(List<Replica> all) {
		Replica first = all.getFirst();
		Predicate<Replica> serves = first::sharesProjectWith;
		return new Site(first.site(), all.stream().filter(serves).toList(),
				all.stream().filter(serves.negate()).toList());
	}

	/** The replicas of a site that get its requests, and the middlewares before them. */
	public record Version(String name, SiteAddress address, List<String> middlewares, List<Replica> targets) {
	}
}
