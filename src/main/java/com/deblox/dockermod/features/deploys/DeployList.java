package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.HistoryImages;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.history.Deployed;
import com.deblox.dockermod.features.logs.KeptLogs;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;

/** Describes the history of a project for a client. */
record DeployList(DeployHistory history, HistoryImages images, KeptLogs logs, SecretStore secrets) {

	List<Deployed> of(ProjectId project, boolean all, @Nullable Long withFiles, @Nullable Long withLogs,
			RequestContext context) {
		UnaryOperator<String> conceal = this.secrets.concealer(project.owner(), project.name());
		return this.history.withFailedBuilds(project)
			.stream()
			.filter((deploy) -> all || deploy.state() == Deploy.State.DONE)
			.map((deploy) -> Deployed.of(deploy, this.images.findLost(deploy), withFiles, withLogs, conceal,
					(replaced) -> lastLines(replaced, conceal, context)))
			.toList();
	}

	private Map<String, String> lastLines(Map<String, String> replaced, UnaryOperator<String> conceal,
			RequestContext context) {
		Map<String, String> lines = this.logs.lastLines(replaced, context);
		lines.replaceAll((name, text) -> conceal.apply(text));
		return lines;
	}

}
