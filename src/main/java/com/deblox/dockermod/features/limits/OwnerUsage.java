package com.deblox.dockermod.features.limits;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.TemporaryName;
import org.jspecify.annotations.Nullable;

/**
 * Adds up what one owner uses.
 *
 * @param uses the objects and the claims. One object can be there several times
 */
record OwnerUsage(Map<Limit, Long> limits, List<ResourceUse> uses) {

	private static final int MOST_SHOWN = 5;

	/** A container that gets another name no longer counts under the old one. */
	OwnerUsage with(ResourceUse use) {
		return new OwnerUsage(this.limits, Stream
			.concat(this.uses.stream()
				.filter((other) -> !other.id().equals(use.id()) || other.name().equals(use.name())), Stream.of(use))
			.toList());
	}

	long sum(Limit limit) {
		return parts(limit).values().stream().mapToLong(Long::longValue).sum();
	}

	/** Returns the amount of each object that counts against a limit, by its name. */
	Map<String, Long> parts(Limit limit) {
		Limit kind = (limit == Limit.NETWORKS || limit == Limit.VOLUMES) ? limit : Limit.CONTAINERS;
		Map<String, List<ResourceUse>> named = this.uses.stream()
			.filter((use) -> use.kind() == kind)
			.collect(Collectors.groupingBy((use) -> (kind != Limit.CONTAINERS) ? use.name() : TemporaryName
				.withoutComposePrefix(TemporaryName.withoutRetiredSuffix(TemporaryName.original(use.name())))));
		Map<String, Long> parts = new TreeMap<>();
		named.forEach((name, uses) -> parts.put(name, (limit == kind) ? count(uses) : amount(limit, uses)));
		parts.values().removeIf((amount) -> amount == 0);
		return parts;
	}

	/**
	 * Compose, deploys and updates create the new container before they remove the old
	 * one. So two containers for one name count as one, unless both run.
	 */
	private static long count(List<ResourceUse> uses) {
		List<ResourceUse> real = uses.stream().filter((use) -> !use.isReservation()).toList();
		long all = real.stream().map(ResourceUse::id).distinct().count();
		long running = real.stream().filter((use) -> use.size() != null).map(ResourceUse::id).distinct().count();
		return Math.max(1, Math.max(all - 1, running));
	}

	private long amount(Limit limit, List<ResourceUse> uses) {
		return uses.stream()
			.collect(Collectors.groupingBy((use) -> TemporaryName.original(use.name())))
			.values()
			.stream()
			.mapToLong((named) -> amountOfName(limit, named))
			.sum();
	}

	/** The containers that run use the room that is reserved for their name. */
	private long amountOfName(Limit limit, List<ResourceUse> uses) {
		long reserved = 0;
		Map<String, Long> running = new HashMap<>();
		for (ResourceUse use : uses) {
			if (use.isReservation()) {
				reserved = Math.max(reserved, amount(limit, use.size()));
			}
			else {
				running.merge(use.id(), amount(limit, use.size()), Math::max);
			}
		}
		return Math.max(reserved, running.values().stream().mapToLong(Long::longValue).sum());
	}

	/**
	 * An older container can have no limit, and then counts with the default limit.
	 */
	private long amount(Limit limit, ResourceUse.@Nullable Size size) {
		if (size == null) {
			return 0;
		}
		return switch (limit) {
			case MEMORY -> (size.memory() > 0) ? size.memory() : this.limits.getOrDefault(Limit.CONTAINER_MEMORY, 0L);
			case PROCESSORS ->
				(size.processors() > 0) ? size.processors() : this.limits.getOrDefault(Limit.CONTAINER_PROCESSORS, 0L);
			default -> size.ports();
		};
	}

	/**
	 * Finds the limit that one more use would exceed. An owner who is above a limit may
	 * still do what needs no more of it.
	 * @return the limit, or {@code null}
	 */
	@Nullable Limit findExceeded(ResourceUse wanted) {
		OwnerUsage after = with(wanted);
		return Limit.SUMS.stream()
			.filter(this.limits::containsKey)
			.filter((limit) -> after.sum(limit) > Math.max(sum(limit), this.limits.getOrDefault(limit, 0L)))
			.findFirst()
			.orElse(null);
	}

	/** Says which limit a use would exceed, how much is used, and by what. */
	String refusal(Limit limit, ResourceUse wanted) {
		long used = sum(limit);
		return "The limit '" + limit.key() + "' of " + wanted.owner() + " is "
				+ limit.show(this.limits.getOrDefault(limit, 0L)) + ", with " + limit.show(used) + " in use"
				+ ((used > 0) ? " (" + largest(limit) + ")" : "") + ", and " + wanted.name() + " needs "
				+ limit.show(with(wanted).sum(limit) - used) + " more: " + limit.remedy()
				+ ", or ask an administrator for a higher limit. 'dockermod limits' shows all of them";
	}

	/** Names the objects that use the most. */
	String largest(Limit limit) {
		Map<String, Long> parts = parts(limit);
		boolean isCount = limit == Limit.CONTAINERS || limit == Limit.NETWORKS || limit == Limit.VOLUMES;
		return parts.entrySet()
			.stream()
			.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
			.limit(MOST_SHOWN)
			.map((part) -> isCount ? part.getKey() : part.getKey() + ": " + limit.show(part.getValue()))
			.collect(Collectors.joining(", "))
				+ ((parts.size() > MOST_SHOWN) ? " and " + (parts.size() - MOST_SHOWN) + " more" : "");
	}

}
