package com.deblox.dockermod.features.deploys.rollout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.recreation.EarlyCheckChoice;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeFailure;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.containers.ProjectHooks;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.plan.ComposePlan;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Lets compose create and start the replicas of a rollout. Thread-safe. */
final class NewReplicas {

	/**
	 * Matches the lines of compose that the rollout hides. They have wrong names, because
	 * compose counts the new replicas from 1.
	 */
	private static final Pattern PROGRESS = Pattern.compile("\\s*Container \\S+\\s+(Creat|Start)(ing|ed)\\s*");

	private final DeployRun run;

	private final Deploy.Journal journal;

	private final RolloutState state;

	private final ComposeCalls compose;

	private final ProjectContainers containers;

	private final DeployImages images;

	/**
	 * Allows one call of compose at a time, because two would both create a missing
	 * network.
	 */
	private final Lock lock = new ReentrantLock();

	/** The image that each exact name meant when the rollout began. */
	private final Map<String, ImageDetails> planned = new ConcurrentHashMap<>();

	NewReplicas(DeployRun run, Deploy.Journal journal, RolloutState state, ComposeCalls compose,
			ProjectContainers containers, DeployImages images) {
		this.run = run;
		this.journal = journal;
		this.state = state;
		this.compose = compose;
		this.containers = containers;
		this.images = images;
	}

	ImageDetails plannedImage(String service) {
		return this.planned.computeIfAbsent(this.run.plan().goal().exactImageOf(service),
				(name) -> this.images.find(name, this.run.context()));
	}

	ReplicaGate.Template template(String service) {
		ImageDetails image = plannedImage(service);
		EarlyCheckChoice early = new EarlyCheckChoice(image, this.run.model().isNeeded(service, Dependency.HEALTHY));
		return new ReplicaGate.Template(this.journal.id(), this.run.model().dependencies(service),
				PlannedImage.of(this.run, service, image, this.images, this.containers),
				(this.run.model().dependencies(service).isEmpty() && this.run.starts(service)
						&& !this.run.model().service(service).has(ProjectHooks.PRE_START)) ? null : hashOf(service),
				this.run.model().service(service).has("container_name"), this.run.formerVolumes(),
				this.run.starts(service),
				// a restore can have emptied the volumes of the old replica
				(spec, old) -> early.applyTo(spec, (this.run.data() == null) ? old : null));
	}

	/**
	 * The hash of a service that shares a namespace covers the id of the other container.
	 */
	private @Nullable String hashOf(String service) {
		String known = this.run.plan().goal().hashes().get(service);
		if (known != null && !new ComposePlan(this.run.model(), Map.of()).shares(service)) {
			return known;
		}
		Map<String, List<ContainerSummary>> now = this.run
			.current(this.containers.list(this.run.project(), this.run.context()))
			.stream()
			.collect(Collectors.groupingBy((row) -> row.label(Labels.SERVICE)));
		List<String> lines = new ArrayList<>();
		this.compose.call(new ComposePlan(this.run.model(), now).toHash().command("config", "--hash=*"),
				this.run.context().caller(), UnaryOperator.identity(), lines::add);
		return lines.stream()
			.filter((line) -> line.startsWith(service + " "))
			.map((line) -> line.substring(service.length() + 1))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Lets compose scale one service. Compose counts only the containers that the gate
	 * shows.
	 * @param isFirstStart whether to run {@code pre_start}
	 */
	void up(String service, int scale, ReplicaGate gate, boolean isFirstStart) {
		ObjectNode settings = this.run.model().entry("services", service).asObject();
		ObjectNode skipped = settings.deepCopy().retain(skippedHooks(service, isFirstStart));
		this.lock.lock();
		try {
			skipped.propertyNames().forEach(settings::putArray);
			this.state.checkWanted();
			this.compose.call(
					this.run.model()
						.command("up", "--detach", "--no-build", "--pull=never", "--no-deps", "--no-recreate",
								"--scale=" + service + "=" + scale, service),
					this.run.context().caller(), (next) -> gate.apply(this.containers.namingHosts(next)), (line) -> {
						if (!PROGRESS.matcher(line).matches()) {
							this.run.progress().printOfCompose(line);
						}
					});
		}
		catch (ComposeFailure ex) {
			throw DeployFailure.ofServices(gate.isPrepared() ? List.of(service) : List.of(),
					"The service " + service + " does not start: " + ex.getMessage());
		}
		finally {
			settings.setAll(skipped);
			this.lock.unlock();
		}
	}

	private List<String> skippedHooks(String service, boolean isFirstStart) {
		if (!this.run.starts(service)) {
			return List.of(ProjectHooks.PRE_START, "post_start");
		}
		return isFirstStart ? List.of() : List.of(ProjectHooks.PRE_START);
	}

}
