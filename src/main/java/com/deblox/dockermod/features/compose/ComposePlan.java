package com.deblox.dockermod.features.compose;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.Labels;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells what {@code docker compose up} will do with each service. It compares the hashes
 * that compose compares, because compose's own dry run fails for an image that the host
 * does not have yet.
 * <p>
 * With compose 2.26, a service with {@code volumes_from} always shows as replaced.
 */
final class ComposePlan {

	private static final String SERVICE = "service:";

	private static final String CONTAINER = "container:";

	private final ComposeModel model;

	private final ComposeModel resolved;

	private final Map<String, List<ContainerSummary>> containers;

	/** For each service, the services whose network, processes or volumes it shares. */
	private final Map<String, Set<String>> shared = new HashMap<>();

	/**
	 * Plans the change from the existing containers to a model.
	 * @param containers the listed containers of the project, by service
	 */
	ComposePlan(ComposeModel model, Map<String, List<ContainerSummary>> containers) {
		this.model = model;
		this.resolved = model.copy();
		this.containers = containers;
		this.resolved.services().forEach(this::resolveReferences);
	}

	/** Returns the model as compose hashes it: with containers in place of services. */
	ComposeModel toHash() {
		return this.resolved;
	}

	private void resolveReferences(String name, ObjectNode service) {
		for (String key : List.of("network_mode", "ipc", "pid")) {
			String mode = service.path(key).asString("");
			if (mode.startsWith(SERVICE)) {
				service.put(key, CONTAINER + share(name, mode.substring(SERVICE.length())));
			}
		}
		if (service.path("volumes_from") instanceof ArrayNode sources) {
			for (int i = 0; i < sources.size(); i++) {
				String[] parts = sources.get(i).asString("").split(":", -1);
				String container = (parts.length > 1 && parts[0].equals("container")) ? parts[1]
						: share(name, parts[0]);
				sources.set(i, container);
				// compose hashes the bare id, and reads it only as the name of a service
				this.resolved.section("services").putIfAbsent(container, service.objectNode().put("image", "none"));
			}
		}
	}

	private String share(String service, String other) {
		this.shared.computeIfAbsent(service, (key) -> new HashSet<>()).add(other);
		return containersOf(other).stream().map(ContainerSummary::id).findFirst().orElse(other);
	}

	private List<ContainerSummary> containersOf(String service) {
		return this.containers.getOrDefault(service, List.of());
	}

	/**
	 * Lists the steps.
	 * @param hashes the hash of each service of {@link #toHash()}
	 * @param imageIds returns the id of an image, or an empty string
	 */
	List<Step> steps(Map<String, String> hashes, UnaryOperator<String> imageIds) {
		Set<String> changed = new HashSet<>();
		this.model.services().forEach((name, service) -> {
			String image = (containersOf(name).isEmpty() || !service.has("image")) ? ""
					: imageIds.apply(ComposeModel.text(service.path("image")));
			if (containersOf(name).stream()
				.anyMatch((container) -> !container.label(Labels.CONFIG_HASH).equals(hashes.get(name))
						|| !(image.isEmpty() || container.imageId().equals(image)))) {
				changed.add(name);
			}
		});
		List<Step> steps = new ArrayList<>();
		this.model.services()
			.forEach((name, service) -> steps.add(new Step(name, action(name, ComposeModel.replicas(service), changed),
					ComposeModel.text(service.path("image")), ComposeModel.replicas(service))));
		this.containers.forEach((name, listed) -> {
			if (!this.model.services().containsKey(name) && !this.model.keeps(name)) {
				steps.add(new Step(name, "remove", listed.getFirst().imageName(), 0));
			}
		});
		return steps;
	}

	private String action(String service, long replicas, Set<String> changed) {
		List<ContainerSummary> existing = containersOf(service);
		if (existing.isEmpty()) {
			return (replicas > 0) ? "create" : "keep";
		}
		if (isRecreated(service, changed)) {
			return "recreate";
		}
		if (existing.size() != replicas) {
			return "scale";
		}
		return existing.stream().allMatch((container) -> container.status().equals("running")) ? "keep" : "start";
	}

	/**
	 * The recursion terminates, because compose refuses services that share in a cycle.
	 */
	private boolean isRecreated(String service, Set<String> changed) {
		return changed.contains(service) || this.shared.getOrDefault(service, Set.of())
			.stream()
			.anyMatch((other) -> isRecreated(other, changed));
	}

	/**
	 * The change of one service.
	 *
	 * @param action create, recreate, scale, start, remove or keep
	 * @param containers the number of its replicas afterwards
	 */
	record Step(String service, String action, String image, long containers) {
	}

}
