package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/**
 * What all steps of one deploy work on.
 *
 * @param draft its checked files
 * @param context has the rights of its client
 * @param formerVolumes the {@link AnonymousVolumes} that a rollback mounts again
 */
record DeployRun(ProjectId project, DeployOrder order, DraftChecker.Loaded draft, RequestContext context,
		RunOutput progress, Map<String, Map<String, String>> formerVolumes) {

	ComposeModel model() {
		return this.draft.model();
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

}
