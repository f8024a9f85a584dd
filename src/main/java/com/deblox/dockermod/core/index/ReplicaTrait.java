package com.deblox.dockermod.core.index;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The facts that decide whether compose can replace a container while its host is lost.
 * Nobody can ask the daemon then, so the index has them. Other versions read the names.
 */
public enum ReplicaTrait {

	/** It comes from {@code docker compose run}, and is not a replica. */
	ONE_OFF,

	ANONYMOUS_VOLUME,

	PUBLISHED_PORT,

	FIXED_ADDRESS,

	/** It has a hard constraint. */
	CONSTRAINT,

	/** It has a hard affinity. */
	AFFINITY;

	/**
	 * The key among the labels of an entry. Containers do not have this label.
	 */
	public static final String KEY = "dockermod.traits";

	/**
	 * Reads the traits of a container of a compose project.
	 * @return the traits, or {@code null} if its node has not reported them, or has
	 * reported one that this version does not know
	 */
	public static @Nullable Set<ReplicaTrait> of(ContainerEntry container) {
		String text = container.labels().get(KEY);
		if (text == null) {
			return null;
		}
		List<String> names = text.isEmpty() ? List.of() : List.of(text.split(",", -1));
		Set<ReplicaTrait> traits = EnumSet.allOf(ReplicaTrait.class);
		traits.removeIf((trait) -> !names.contains(trait.name()));
		return (traits.size() == names.size()) ? traits : null;
	}

	static String write(Set<ReplicaTrait> traits) {
		return traits.stream().map(ReplicaTrait::name).collect(Collectors.joining(","));
	}

}
