package com.deblox.dockermod.features.deploys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.jspecify.annotations.Nullable;

/**
 * What all steps of one deploy work on.
 *
 * @param plan what its check has found
 * @param context has the rights of its client
 * @param formerVolumes the {@link AnonymousVolumes} that a rollback mounts again
 */
record DeployRun(ProjectId project, DeployOrder order, DeployPlan plan, RequestContext context, RunOutput progress,
		Map<String, Map<String, String>> formerVolumes) {

	ComposeModel model() {
		return this.plan.model();
	}

	/** Selects the containers of the model's services. */
	List<ContainerSummary> current(Map<String, List<ContainerSummary>> listed) {
		return model().services()
			.keySet()
			.stream()
			.flatMap((service) -> listed.getOrDefault(service, List.of()).stream())
			.filter((row) -> !TemporaryName.isRetired(row.name()))
			.toList();
	}

	/**
	 * The hash of a service that shares a namespace covers the id of the other container.
	 */
	@Nullable String hashOf(String service, ProjectContainers containers, ComposeCalls compose) {
		String known = plan().goal().hashes().get(service);
		if (known != null && !new ComposePlan(model(), Map.of()).shares(service)) {
			return known;
		}
		Map<String, List<ContainerSummary>> now = current(containers.list(project(), context())).stream()
			.collect(Collectors.groupingBy((row) -> row.label(Labels.SERVICE)));
		List<String> lines = new ArrayList<>();
		compose.call(new ComposePlan(model(), now).toHash().command("config", "--hash=*"), context().caller(),
				UnaryOperator.identity(), lines::add);
		return lines.stream()
			.filter((line) -> line.startsWith(service + " "))
			.map((line) -> line.substring(service.length() + 1))
			.findFirst()
			.orElse(null);
	}

}
