package com.deblox.dockermod.features.deploys.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells what {@code docker compose up} will do with each service. It compares the hashes
 * that compose compares, because compose's own dry run fails for an image that the host
 * does not have yet.
 * <p>
 * With compose 2.26, a service with {@code volumes_from} always shows as replaced.
 */
public final class ComposePlan {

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
	public ComposePlan(ComposeModel model, Map<String, List<ContainerSummary>> containers) {
		this.model = model;
		this.resolved = model.copy();
		this.containers = containers;
		this.resolved.services().forEach(this::resolveReferences);
	}

	/** Returns the model as compose hashes it: with containers in place of services. */
	public ComposeModel toHash() {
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
				// compose hashes the bare id, but accepts it only as the name of a
				// service, so add a service of that name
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
	 * @param imageIds returns the id of a service's image, or an empty string
	 * @param outdated the services that change for a reason which compose does not see
	 */
	public List<DeployStep> steps(Map<String, String> hashes, UnaryOperator<String> imageIds, Set<String> outdated) {
		Set<String> changed = new HashSet<>(outdated);
		this.model.allServices().forEach((service) -> {
			String name = service.name();
			String image = containersOf(name).isEmpty() ? "" : imageIds.apply(name);
			if (containersOf(name).stream()
				.anyMatch((container) -> !container.label(Labels.CONFIG_HASH).equals(hashes.get(name))
						|| !(image.isEmpty() || container.imageId().equals(image)) || lacksResource(container, service)
						|| TemporaryName.isRetired(container.name()))) {
				changed.add(name);
			}
		});
		List<DeployStep> steps = new ArrayList<>();
		this.model.allServices()
			.forEach((service) -> steps.add(new DeployStep(service.name(),
					action(service.name(), service.replicas(), changed), service.image(), service.replicas())));
		this.containers.forEach((name, listed) -> {
			if (!this.model.services().containsKey(name) && !this.model.keeps(name)) {
				steps.add(new DeployStep(name, Action.REMOVE, listed.getFirst().imageName(), 0));
			}
		});
		return steps;
	}

	/**
	 * Whether a container lacks a network or a volume of its service. The hash misses a
	 * renamed one, because it covers only their keys in the file.
	 */
	private boolean lacksResource(ContainerSummary container, ComposeService service) {
		Stream<String> networks = service.networks().stream();
		Stream<String> volumes = service.mounts().filter(ComposeMount::isVolume).map(ComposeMount::source);
		return lacks(container.networks().toList(), "networks", networks)
				|| lacks(container.volumes().toList(), "volumes", volumes);
	}

	private boolean lacks(List<String> present, String section, Stream<String> keys) {
		return keys.map((key) -> ComposeText.of(this.model.entry(section, key).path("name")))
			.anyMatch((name) -> !name.isEmpty() && !present.contains(name));
	}

	/** Whether a service shares a namespace or its volumes with another service. */
	public boolean shares(String service) {
		return this.shared.containsKey(service)
				|| this.shared.values().stream().anyMatch((used) -> used.contains(service));
	}

	private Action action(String service, long replicas, Set<String> changed) {
		List<ContainerSummary> existing = containersOf(service);
		if (existing.isEmpty()) {
			return (replicas > 0) ? Action.CREATE : Action.KEEP;
		}
		if (replicas > 0 && isRecreated(service, changed)) {
			return Action.RECREATE;
		}
		if (existing.size() != replicas) {
			return Action.SCALE;
		}
		return existing.stream().allMatch((container) -> container.status().equals("running")) ? Action.KEEP
				: Action.START;
	}

	/**
	 * Whether a service has changed, or shares something with one that has. The recursion
	 * ends, because compose refuses a cycle of such services.
	 */
	boolean isRecreated(String service, Set<String> changed) {
		return changed.contains(service) || this.shared.getOrDefault(service, Set.of())
			.stream()
			.anyMatch((other) -> isRecreated(other, changed));
	}

}
