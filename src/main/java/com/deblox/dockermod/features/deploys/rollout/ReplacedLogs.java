package com.deblox.dockermod.features.deploys.rollout;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/** Keeps the end of the logs that Docker deletes with the old containers of a deploy. */
final class ReplacedLogs {

	private static final int LINES = 100;

	private static final int MOST_REPLICAS = 32;

	private static final int MOST_CHARACTERS = 32_000;

	private ReplacedLogs() {
	}

	/**
	 * Leaves out the containers of other owners, because a whole group can read the
	 * history.
	 */
	static Map<String, String> read(DeployRun run, Stream<ContainerDetails> retired, EngineClient client) {
		ProjectId project = run.project();
		List<ContainerDetails> own = retired
			.filter((one) -> project.owner().isEmpty() || one.owner().equals(project.owner()))
			.limit(MOST_REPLICAS)
			.toList();
		Map<String, String> logs = new ConcurrentSkipListMap<>();
		StartupCheck reader = new StartupCheck(client.withDeadlines(() -> Deadline.in(Duration.ofSeconds(5))));
		own.stream()
			.gather(Gatherers.windowFixed(4))
			.forEach((some) -> Concurrently.forEach(some, (one) -> logs.put(one.name(), RunOutput
				.endOf(run.progress().conceal(reader.lastLines(one, LINES)), MOST_CHARACTERS / own.size()))));
		return logs;
	}

}
