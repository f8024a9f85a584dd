package com.deblox.dockermod.features.updates;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Finds the containers for an update or a check, with the rights of the client. It asks
 * the daemons, because the index has neither all labels nor the ids of images.
 */
final class UpdateTargets {

	/** The most concurrent requests for one client. */
	static final int AT_ONCE = 8;

	private static final Duration TIME = Duration.ofSeconds(20);

	private final Cluster cluster;

	private final ProjectDirectory projects;

	UpdateTargets(Cluster cluster, ProjectDirectory projects) {
		this.projects = projects;
		this.cluster = cluster;
	}

	Cluster cluster() {
		return this.cluster;
	}

	/**
	 * Finds the chosen containers.
	 * @param choice selects the containers; an empty choice selects all running ones
	 * @return the named containers in their order, then the others by name
	 * @throws EngineException if a named container is not found
	 */
	Found find(Choice choice, RequestContext context) {
		Map<String, UpdateTarget> found = new LinkedHashMap<>();
		for (String reference : Objects.requireNonNullElse(choice.container(), List.<String>of())) {
			NodeResponse.Answered response = NodeResponse.Answered
				.of(this.cluster.execute(inspect(reference, context, Deadline.in(TIME))));
			JsonNode container = response.json();
			if (container == null) {
				throw new EngineException(ErrorCode.NOT_FOUND, response.node(), response.errorMessage());
			}
			UpdateTarget target = UpdateTarget.of(response.node(), new ContainerDetails(container));
			found.putIfAbsent(target.reference(), target);
		}
		Map<NodeName, String> missing = new ConcurrentSkipListMap<>();
		if (choice.hasFilters() || choice.isEmpty()) {
			list(choice, context, missing).forEach((target) -> found.putIfAbsent(target.reference(), target));
		}
		return new Found(List.copyOf(found.values()), List.copyOf(missing.values()));
	}

	private List<UpdateTarget> list(Choice choice, RequestContext context, Map<NodeName, String> missing) {
		DockerFilters filters = DockerFilters
			.of(EngineRequest.of("GET", DockerPath.of("containers", "json"), context, Deadline.in(TIME)))
			.add("status", "running")
			.add("status", "restarting");
		for (String label : Objects.requireNonNullElse(choice.label(), List.<String>of())) {
			filters = filters.add("label", label);
		}
		List<UpdateTarget> listed = new ArrayList<>();
		for (NodeResponse response : (choice.node() != null)
				? this.cluster.executeOn(List.of(this.cluster.node(choice.node()).name()), filters.write())
				: this.cluster.executeOnAll(filters.write())) {
			NodeName node = Objects.requireNonNull(response.node());
			JsonNode rows = response.json();
			if (rows == null) {
				missing.put(node, response.errorMessage());
			}
			else {
				rows.forEach((row) -> listed.add(UpdateTarget.of(node, new ContainerSummary(row))));
			}
		}
		return listed.stream()
			.filter((target) -> !target.name().equals(Provenance.INGRESS))
			.filter((target) -> choice.name() == null || target.name().contains(choice.name()))
			.gather(Gatherers.mapConcurrent(AT_ONCE, (target) -> withNameOfImage(target, context, missing)))
			.flatMap(Optional::stream)
			.filter((target) -> choice.image() == null || target.image().contains(choice.image()))
			.sorted(Comparator.comparing(UpdateTarget::name).thenComparing(UpdateTarget::node))
			.toList();
	}

	/**
	 * Inspects a container for the name of its image: a daemon lists only the id once the
	 * tag has moved to another image.
	 */
	private Optional<UpdateTarget> withNameOfImage(UpdateTarget listed, RequestContext context,
			Map<NodeName, String> missing) {
		if (listed.tag() != null) {
			return Optional.of(listed);
		}
		if (missing.containsKey(listed.node())) {
			return Optional.empty();
		}
		NodeResponse response = this.cluster
			.executeOn(List.of(listed.node()), inspect(listed.id(), context, Deadline.in(TIME)))
			.getFirst();
		if (response instanceof NodeResponse.Failed) {
			missing.put(listed.node(), response.errorMessage());
		}
		return Optional.ofNullable(response.json())
			.map((container) -> UpdateTarget.of(listed.node(), new ContainerDetails(container)));
	}

	/**
	 * Inspects a container and the others of its compose project, sorted by name. It
	 * skips the projects of the same name that have another owner or another home.
	 * @throws EngineException if the container is gone, or its host does not answer
	 */
	Map<UpdateTarget, ContainerDetails> findProject(UpdateTarget target, RequestContext context) {
		NodeResponse own = this.cluster
			.executeOn(List.of(target.node()), inspect(target.name(), context, Deadline.in(TIME)))
			.getFirst();
		ContainerDetails first = new ContainerDetails(
				Objects.requireNonNullElse(own.json(), MissingNode.getInstance()));
		if (target.project().isEmpty() || own.isError()) {
			// If the inspection has failed, the update's step reports the error.
			return Map.of(target, first);
		}
		Map<UpdateTarget, ContainerDetails> found = new TreeMap<>(
				Comparator.comparing(UpdateTarget::name).thenComparing(UpdateTarget::node));
		found.put(target, first);
		for (NodeResponse response : this.cluster.executeOnAll(EngineRequest.of("GET",
				DockerPath.of("containers", "json")
					.with("all", 1)
					.withFilter("label", List.of(Labels.PROJECT + "=" + target.project())),
				context, Deadline.in(TIME).skippable()))) {
			NodeName node = Objects.requireNonNull(response.node());
			Stream.ofNullable(response.json())
				.flatMap((rows) -> ContainerSummary.allOf(rows).stream())
				.filter((row) -> this.projects.homeOf(node, row).equals(this.projects.homeOf(target.node(), first))
						|| node.equals(target.node()))
				.flatMap((row) -> Stream
					.ofNullable(this.cluster.executeOn(List.of(node), inspect(row.id(), context, Deadline.in(TIME)))
						.getFirst()
						.json()))
				.map(ContainerDetails::new)
				.filter((other) -> other.owner().equals(first.owner())
						&& TemporaryName.original(other.name()).equals(other.name()))
				.forEach((other) -> found.putIfAbsent(UpdateTarget.of(node, other), other));
		}
		return found;
	}

	static EngineRequest inspect(String reference, RequestContext context, Deadline deadline) {
		return EngineRequest.of("GET", DockerPath.of("containers", reference, "json"), context, deadline);
	}

	/**
	 * The client's choice: the named containers, and the running ones that match all
	 * filters.
	 *
	 * @param container names or ids
	 * @param name a part of a container's name
	 * @param image a part of the image's name
	 * @param label labels with or without a value
	 */
	record Choice(@Nullable List<String> container, @Nullable String node, @Nullable String name,
			@Nullable String image, @Nullable List<String> label) {

		boolean isEmpty() {
			return this.container == null && !hasFilters();
		}

		boolean hasFilters() {
			return this.node != null || this.name != null || this.image != null || this.label != null;
		}

	}

	/**
	 * The containers that were found.
	 *
	 * @param missing the errors of the nodes that could not list their containers
	 */
	record Found(List<UpdateTarget> targets, List<String> missing) {
	}

}
