package com.deblox.dockermod.features.backups.save;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecord;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecords;

/** Finds the projects whose backup has better chances a little later. */
public record BusyProjects(Cluster cluster, Holds holds, RunRecords runs) {

	private static final Duration TIME = Duration.ofSeconds(10);

	/** Returns those with a deploy, a restore or another change. */
	List<BackupSubject> changing(List<BackupSubject> subjects) {
		return subjects.stream()
			.filter((one) -> one.isProject() && this.holds.isChanging(one.owner(), one.name()))
			.toList();
	}

	/** Returns those in which a one-off command runs. */
	List<BackupSubject> withCommands(List<BackupSubject> subjects, RequestContext context) {
		DockerPath path = DockerPath.of("containers", "json").withFilter("label", List.of(Labels.ONE_OFF + "=True"));
		List<ContainerSummary> commands = this.cluster
			.executeOnAll(EngineRequest.of("GET", path, context, Deadline.in(TIME)))
			.stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.flatMap((rows) -> ContainerSummary.allOf(rows).stream())
			.toList();
		return subjects.stream()
			.filter((one) -> one.isProject() && commands.stream()
				.anyMatch((row) -> row.label(Labels.PROJECT).equals(one.name())
						&& row.label(Caller.OWNER).equals(one.owner())))
			.toList();
	}

	/** Returns those in which a job or a detached task runs or starts, on any host. */
	List<BackupSubject> withRuns(List<BackupSubject> subjects) {
		return subjects.stream()
			.filter((one) -> one.isProject() && runsOf(one.project()).findAny().isPresent())
			.toList();
	}

	/**
	 * Names the jobs and detached tasks of the projects whose containers a backup stops.
	 */
	List<String> findDisturbed(Collection<BackupPlan.Summary> plans) {
		return plans.stream()
			.filter(BackupPlan.Summary::stops)
			.flatMap((plan) -> plan.holds().stream())
			.filter((scope) -> scope.type() == HoldScope.Type.PROJECT)
			.map((scope) -> new ProjectName(scope.owner(), scope.name()))
			.distinct()
			.flatMap(this::runsOf)
			.toList();
	}

	/** The run of a lost host would seem to go on for ever. */
	private Stream<String> runsOf(ProjectName project) {
		return this.runs.openOf(project)
			.stream()
			.filter((run) -> this.cluster.nodes()
				.stream()
				.anyMatch((node) -> node.name().value().equals(run.node()) && node.state() == NodeState.UP))
			.map(RunRecord::name);
	}

}
