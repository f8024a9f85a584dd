package com.deblox.dockermod.features.deploys.plan;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.rights.ComposeSubstitutes;
import com.deblox.dockermod.core.rights.RightsFilter;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Order;
import com.deblox.dockermod.features.limits.ClusterUsage;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fits the plan of a user to the user's rights and limits, so that a deploy is refused
 * before it changes anything. It grants nothing: the hosts still check each container.
 */
public record DeployAdmission(RightsFilter rights, ComposeSubstitutes substitutes, ClusterUsage usage) {

	/**
	 * The keys of a service that users cannot set freely, with their fields in Docker's
	 * API.
	 */
	static final Map<String, String> FIELDS = Stream
		.of(("privileged=Privileged cap_add=CapAdd devices=Devices security_opt=SecurityOpt "
				+ "sysctls=Sysctls uts=UTSMode userns_mode=UsernsMode cgroup=CgroupnsMode cgroup_parent=CgroupParent runtime=Runtime "
				+ "pids_limit=PidsLimit oom_score_adj=OomScoreAdj oom_kill_disable=OomKillDisable gpus=DeviceRequests "
				+ "device_cgroup_rules=DeviceCgroupRules storage_opt=StorageOpt network_mode=NetworkMode pid=PidMode ipc=IpcMode")
			.split(" ", -1))
		.map((pair) -> pair.split("=", -1))
		.collect(Collectors.toMap((pair) -> pair[0], (pair) -> pair[1]));

	List<DeployStep> admit(Goal goal, List<DeployStep> plan, Map<String, List<ContainerSummary>> existing,
			Function<String, ImageDetails> images, RequestContext context) {
		if (context.caller().isAdmin()) {
			return plan;
		}
		plan.stream()
			.filter((step) -> step.is(Action.CREATE, Action.RECREATE)
					|| goal.model().service(step.service()).isScheduled())
			.forEach((step) -> checkRights(goal, step.service(), images.apply(goal.model().imageOf(step.service())),
					context));
		String owner = goal.project().owner();
		List<DeployStep> changing = plan.stream()
			.filter((step) -> !step.is(Action.KEEP, Action.WAIT) && goal.model()
				.entry("services", step.service())
				.path("labels")
				.path(Caller.OWNER)
				.asString(owner)
				.equals(owner))
			.toList();
		Function<DeployStep, List<ContainerSummary>> replicas = (step) -> existing.getOrDefault(step.service(),
				List.of());
		IntFunction<List<ClusterUsage.Planned>> with = (extra) -> changing.stream()
			.flatMap((step) -> containers(goal, step, replicas.apply(step), extra))
			.toList();
		Function<Stream<DeployStep>, Set<String>> ids = (
				steps) -> steps.map(replicas).flatMap(List::stream).map(DockerObject::id).collect(Collectors.toSet());
		// an unavailable host's replicas still count, so replacements get their room
		this.usage.findExcess(owner, ids.apply(changing.stream()), with.apply(0))
			.or(() -> this.usage.findExcessOf(owner,
					Stream.concat(created(goal, "volumes"),
							goal.model()
								.files()
								.stream()
								.filter((file) -> file.owner().equals(owner))
								.map(MountedFile::volume)),
					created(goal, "networks")))
			.filter((excess) -> goal.waiting().lost().isEmpty())
			.ifPresent((excess) -> {
				throw new EngineException(ErrorCode.FORBIDDEN, null, excess);
			});
		Set<String> dropped = ids.apply(changing.stream().filter((step) -> step.is(Action.REMOVE)));
		// a dropped service outlasts its replacement's start only if all has room
		List<DeployStep> fitted = (dropped.isEmpty()
				|| this.usage.findExcess(owner, Set.of(), with.apply(Integer.MAX_VALUE)).isEmpty())
						? plan
						: plan.stream()
							.map((step) -> step.is(Action.REMOVE) ? step.oneAtATime(step.order()) : step)
							.toList();
		if (this.usage.findExcess(owner, dropped, with.apply(Integer.MAX_VALUE)).isEmpty()) {
			return fitted;
		}
		Order order = this.usage.findExcess(owner, dropped, with.apply(1)).isEmpty() ? Order.START_FIRST
				: Order.STOP_FIRST;
		return fitted.stream()
			.map((step) -> step.startsFirst() ? step.oneAtATime(order)
				.withNote("One replica at a time is replaced, because the limits of " + owner
						+ " leave no room for more.")
					: step)
			.toList();
	}

	/**
	 * Describes the replicas of a service.
	 * @param extra the most new ones that run beside old ones
	 */
	private static Stream<ClusterUsage.Planned> containers(Goal goal, DeployStep step, List<ContainerSummary> old,
			int extra) {
		JsonNode service = goal.model().entry("services", step.service());
		JsonNode limits = service.at("/deploy/resources/limits");
		long count = (step.startsFirst() && extra > 0)
				? Math.max(step.containers(), old.size() + Math.min(Math.min(extra, old.size()), step.containers()))
				: step.containers();
		return IntStream.range(0, (int) count).mapToObj((i) -> {
			String name = (i < old.size()) ? old.get(i).name()
					: goal.project().name() + "-" + step.service() + "-" + (i + 1);
			return new ClusterUsage.Planned((i < old.size()) ? old.get(i).id() : name, name,
					!goal.model().isNeeded(step.service(), Dependency.COMPLETED),
					limits.path("memory").asLong(service.path("mem_limit").asLong(0)),
					limits.path("cpus")
						.asDouble(
								service.path("cpus")
									.asDouble(service.path("cpu_quota").asDouble(0)
											/ service.path("cpu_period").asDouble(100_000))),
					service.path("ports").size());
		});
	}

	/**
	 * Returns the names of the volumes or the networks that compose creates for the
	 * project's owner.
	 */
	private static Stream<String> created(Goal goal, String section) {
		return goal.model()
			.all(section)
			.filter((one) -> !one.path("external").asBoolean(false) && !one.path("labels").has(Caller.OWNER))
			.map((one) -> ComposeText.of(one.path("name")));
	}

	private void checkRights(Goal goal, String name, ImageDetails image, RequestContext context) {
		JsonNode service = goal.model().entry("services", name);
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		spec.putObject("Labels")
			.put(Labels.PROJECT, goal.project().name())
			.put(Labels.PROJECT + ".working_dir", goal.model().folder());
		ObjectNode config = spec.putObject("HostConfig");
		service.forEachEntry((key, value) -> {
			if (FIELDS.containsKey(key)
					&& (!List.of("network_mode", "pid", "ipc").contains(key) || value.asString("").equals("host"))) {
				config.set(FIELDS.get(key), value);
			}
		});
		config.putObject("LogConfig").put("Type", service.at("/logging/driver").asString(""));
		ArrayNode mounts = config.putArray("Mounts");
		goal.model()
			.service(name)
			.mounts()
			.filter((mount) -> !mount.isVolume() && !mount.isTmpfs())
			.forEach((mount) -> mounts.addObject()
				.put("Type", mount.type())
				.put("Source", mount.source())
				.put("Target", mount.target())
				.put("ReadOnly", mount.isReadOnly()));
		// an image that is still to come can declare any of these folders as a volume
		Collection<String> data = (image.isMissing() || goal.request().images().built().contains(name))
				? mounts.findValuesAsString("Target") : image.volumePaths();
		this.substitutes.apply(spec, () -> data);
		try {
			this.rights.preview(config, context);
		}
		catch (EngineException ex) {
			throw new EngineException(ex.errorCode(), null, "The service " + name + " is refused: " + ex.getMessage(),
					ex);
		}
	}

}
