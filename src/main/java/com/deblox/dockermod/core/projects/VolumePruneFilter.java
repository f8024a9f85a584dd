package com.deblox.dockermod.core.projects;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.Holds;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Prunes this host's volumes, but spares those of deployed projects, those that tasks
 * need or a change holds, those that a host has set aside at its return, and the old
 * volumes that moves left in the last day. Docker's filters cannot express that, because
 * {@code label!} spares only a volume with all of its labels. So if a prune would reach
 * such a volume, the node removes the others one by one.
 */
public final class VolumePruneFilter implements EngineFilter {

	private static final Duration SPARED = Duration.ofDays(1);

	/** Before this version, each prune also removes named volumes. */
	private static final ApiVersion ONLY_ANONYMOUS = new ApiVersion(1, 42);

	/**
	 * From that version on, a prune without {@code all} takes only those with this label.
	 */
	private static final String ANONYMOUS = "com.docker.volume.anonymous";

	private final NodeName self;

	private final ProjectDirectory directory;

	private final Holds holds;

	private final Clock clock;

	VolumePruneFilter(NodeName self, ProjectDirectory directory, Holds holds, Clock clock) {
		this.self = self;
		this.directory = directory;
		this.holds = holds;
		this.clock = clock;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /volumes/prune");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		DockerFilters filters = DockerFilters.of(request);
		boolean includesNamed = includesNamed(request, filters.remove("all"));
		EngineClient client = EngineClient.of(next, request.context(), request::deadline).onRefusal(Refusal.BROKE_OFF);
		List<String> labels = filters.remove("label");
		boolean meansOld = labels.stream().anyMatch((label) -> label.split("=", 2)[0].equals(Labels.MOVED));
		List<VolumeDetails> unused = listUnused(labels, request, client);
		unused.removeIf((volume) -> !includesNamed && !volume.hasLabel(ANONYMOUS));
		List<TaskNeeds> tasks = (unused.isEmpty() || !includesNamed) ? List.of()
				: this.directory.needs((project) -> true);
		Predicate<VolumeDetails> isDeployed = this.directory.deployedVolumes();
		if (!unused.removeIf((volume) -> (!meansOld && isRecentlyMoved(volume)) || volume.hasLabel(Labels.REPLACED)
				|| this.holds.isChanging(this.self, volume)
				|| tasks.stream().anyMatch((task) -> task.needsVolume(volume.name(), volume.owner()))
				|| isDeployed.test(volume))) {
			return next.execute(request);
		}
		List<String> excluded = filters.remove("label!");
		if (!filters.names().isEmpty()) {
			return EngineResponse.error(this.self, ErrorCode.BAD_REQUEST.status(),
					"invalid filter '" + filters.names().getFirst() + "'");
		}
		Set<String> names = unused.stream().map(VolumeDetails::name).collect(Collectors.toCollection(HashSet::new));
		if (!excluded.isEmpty()) {
			listUnused(excluded, request, client).forEach((volume) -> names.remove(volume.name()));
		}
		return remove(names, client);
	}

	private static boolean includesNamed(EngineRequest request, List<String> all) {
		ApiVersion version = request.path().version();
		return (version != null && version.compareTo(ONLY_ANONYMOUS) < 0)
				|| all.stream().anyMatch((value) -> value.matches("1|t|T|true|True|TRUE"));
	}

	private boolean isRecentlyMoved(VolumeDetails volume) {
		try {
			return volume.hasLabel(Labels.MOVED) && Instant.parse(volume.json().path("CreatedAt").asString(""))
				.plus(SPARED)
				.isAfter(this.clock.instant());
		}
		catch (DateTimeParseException ex) {
			return true;
		}
	}

	/** Lists the volumes that Docker would prune: unused, local and without options. */
	private static List<VolumeDetails> listUnused(List<String> labels, EngineRequest request, EngineClient client) {
		DockerFilters filters = DockerFilters.of(request.withPath(DockerPath.of("volumes"))).add("dangling", "true");
		labels.forEach((label) -> filters.add("label", label));
		return VolumeDetails.allOf(client.get(filters.write().path()))
			.stream()
			.filter((volume) -> volume.driver().equals("local") && volume.options().isEmpty())
			.collect(Collectors.toCollection(ArrayList::new));
	}

	/** Removes volumes. Docker refuses those that a container has mounted meanwhile. */
	private EngineResponse remove(Set<String> names, EngineClient client) {
		Map<String, Long> sizes = new HashMap<>();
		JsonNode usage = names.isEmpty() ? null
				: client.tryGet(DockerPath.of("system", "df").with("type", "volume").withVersion(ONLY_ANONYMOUS));
		VolumeDetails.allOf(Objects.requireNonNullElse(usage, MissingNode.getInstance()))
			.forEach((volume) -> sizes.put(volume.exactName(), volume.json().at("/UsageData/Size").asLong(0)));
		List<String> removed = new ArrayList<>();
		for (String name : names) {
			try (EngineResponse response = client.open("DELETE", DockerPath.of("volumes", name), null)) {
				if (!response.isError()) {
					removed.add(name);
				}
			}
		}
		return EngineResponse.json(this.self, Map.of("VolumesDeleted", removed, "SpaceReclaimed",
				removed.stream().mapToLong((name) -> Math.max(sizes.getOrDefault(name, 0L), 0)).sum()));
	}

}
