package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.DiskSpace;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.features.problems.Problem.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The problems of the whole cluster. Every method answers from memory, on any thread.
 */
public final class Problems {

	private final Nodes nodes;

	private final ShardedMap<Problem> reported;

	private final ContainerIndex index;

	private final ProjectDirectory directory;

	private final ProblemSource others;

	private final Clock clock;

	Problems(Nodes nodes, ShardedMap<Problem> reported, ContainerIndex index, ProjectDirectory directory,
			ProblemSource others, Clock clock) {
		this.nodes = nodes;
		this.reported = reported;
		this.index = index;
		this.directory = directory;
		this.others = others;
		this.clock = clock;
	}

	/**
	 * Describes the problems that a client may see, the most severe first.
	 * @param id the id of the only container of interest, or {@code null}
	 * @param limit the maximum number of problems in the list
	 * @return the list, and the total number
	 */
	Page describe(Caller caller, @Nullable String id, int limit) {
		List<Problem> seen = all().stream()
			.filter((problem) -> problem.isPublic() || caller.sees(problem.owner(), projectOf(problem)))
			.filter((problem) -> id == null || id.equals(problem.containerId()))
			.sorted(Problem.ORDER)
			.toList();
		return new Page(seen.stream().limit(limit).map((problem) -> problem.shownTo(caller)).toList(), seen.size());
	}

	private @Nullable String projectOf(Problem problem) {
		ContainerEntry container = this.index.on(problem.node(), problem.containerId());
		return (container != null) ? container.labels().get(Labels.PROJECT) : null;
	}

	/** Leaves out the containers of a node that is not up: nobody knows their state. */
	List<Problem> all() {
		List<Problem> all = new ArrayList<>();
		Set<NodeName> reporting = new HashSet<>();
		for (Node node : this.nodes.allKnown().stream().filter(Node::registered).toList()) {
			addOwn(node, all);
			if (node.state() == NodeState.UP) {
				reporting.add(node.name());
			}
		}
		all.addAll(
				byKey(this.reported.values().stream().filter((problem) -> reporting.contains(problem.node())).toList())
					.values());
		all.addAll(this.others.problems());
		return all;
	}

	private void addOwn(Node node, List<Problem> all) {
		Instant asOf = node.trackedAsOf(this.clock.instant());
		if (node.isLost()) {
			all.add(Problem.ofLoss(node, this.others.explainLoss(node.name())));
		}
		else if (node.state() == NodeState.ENGINE_DOWN) {
			all.add(Problem.of(Kind.ENGINE_DOWN, node.name(), node.since(), ""));
		}
		else if (!node.isTracked()) {
			all.add(Problem.of(Kind.INDEX_STALE, node.name(), (asOf != null) ? asOf : node.since(), ""));
		}
		DiskSpace disk = node.disk();
		if (disk != null && disk.fullSince() != null) {
			all.add(Problem.of(Kind.DISK_FULL, node.name(), disk.fullSince(), DiskWatch.describe(disk)));
		}
	}

	/** Whether a problem is of a host, or of a project or a site with a part on it. */
	boolean dependsOn(Problem problem, NodeName host) {
		String project = problem.isOfContainer() ? projectOf(problem) : problem.project();
		return problem.node().equals(host) || this.others.dependsOn(problem, host)
				|| (project != null && this.directory.containersOf(ProjectName.of(problem.owner(), project))
					.stream()
					.anyMatch((container) -> container.node().equals(host)));
	}

	int count() {
		return byKey(all()).size();
	}

	/** Whether a problem can be missing from the list although it persists. */
	boolean isOutOfSight(Problem problem) {
		Node node = this.nodes.find(problem.node());
		return node != null && node.registered() && node.state() != NodeState.UP;
	}

	static Map<String, Problem> byKey(Collection<Problem> problems) {
		return problems.stream()
			.collect(Collectors.toMap(Problem::key, (problem) -> problem, (first, second) -> first));
	}

	/** The first problems, and the number of all. */
	record Page(List<Problem.Shown> problems, int total) {
	}

}
