package com.deblox.dockermod.features.overlay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.core.networks.BrokenPaths;
import com.deblox.dockermod.core.networks.PathReport;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/**
 * Lists one problem for each host that is the likely cause of broken paths, and not one
 * for each host that misses it.
 */
record PathProblems(BrokenPaths paths) implements ProblemSource {

	@Override
	public List<Problem> problems() {
		List<Problem> problems = new ArrayList<>();
		this.paths.all().stream().collect(Collectors.groupingBy(BrokenPaths.Pair::host)).forEach((host, pairs) -> {
			PathReport.Path first = pairs.getFirst().path();
			String others = HostNotices.list(pairs.stream().map((pair) -> pair.other().value()).distinct().toList());
			problems
				.add(problem(Problem.Kind.PATH_BROKEN, host, first.since(), first.describe(host + " and " + others)));
		});
		this.paths.reports().forEach((host, report) -> {
			if (report.dropsSince() != null) {
				problems.add(problem(Problem.Kind.PATH_BROKEN, host, report.dropsSince(), PathReport.DROPS));
			}
			if (report.lacksRules()) {
				problems.add(problem(Problem.Kind.FIREWALL_RULES_LOST, host, report.rulesLostSince(),
						PathReport.LOST_RULES));
			}
		});
		return problems;
	}

	private static Problem problem(Problem.Kind kind, NodeName host, long since, String reason) {
		return Problem.of(kind, host, host.value(), ProjectName.ADMINISTRATORS, Instant.ofEpochSecond(since), reason,
				"");
	}

}
