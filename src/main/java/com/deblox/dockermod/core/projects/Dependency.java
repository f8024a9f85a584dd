package com.deblox.dockermod.core.projects;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.labels.Labels;

/**
 * An entry of a service's {@code depends_on}. Compose also writes one for each link and
 * for each shared namespace or volume.
 *
 * @param service the service that is needed
 * @param restarts whether the dependent service restarts when that one is replaced
 */
public record Dependency(String service, String condition, boolean restarts) {

	/** The condition for a service that must be healthy. */
	public static final String HEALTHY = "service_healthy";

	/** The condition for an init service, which must end with the exit code 0. */
	public static final String COMPLETED = "service_completed_successfully";

	/** Reads the label of a container. Older versions of compose write fewer parts. */
	public static List<Dependency> allOf(ContainerView container) {
		return Stream.of(container.label(Labels.DEPENDS_ON).split(",", -1))
			.filter((entry) -> !entry.isEmpty())
			.map((entry) -> (entry + "::").split(":", -1))
			.map((parts) -> new Dependency(parts[0], parts[1], parts[2].equals("true")))
			.toList();
	}

	/** Writes the value of {@link Labels#DEPENDS_ON}. */
	public static String toLabel(List<Dependency> dependencies) {
		return dependencies.stream()
			.map((one) -> one.service + ":" + one.condition + ":" + one.restarts)
			.collect(Collectors.joining(","));
	}

	/** Returns some services, and all that must start before them. */
	public static Set<String> closure(Set<String> services, Function<String, List<Dependency>> dependencies) {
		Set<String> all = new HashSet<>();
		Deque<String> open = new ArrayDeque<>(services);
		while (!open.isEmpty()) {
			String service = open.remove();
			if (all.add(service)) {
				dependencies.apply(service).forEach((needed) -> open.add(needed.service()));
			}
		}
		return all;
	}

}
