package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;

/**
 * The nodes that had a compose project in the last ten minutes, while other nodes had it,
 * too. A client of such a node still means its own copy. Thread-safe.
 */
final class FormerHomes {

	private static final int MOST = 1_000;

	private final RecentlyLost<NodeName> projects;

	FormerHomes(Clock clock) {
		this.projects = new RecentlyLost<>(MOST, clock);
	}

	void remember(String project, NodeName home) {
		this.projects.remember(project, home, home);
	}

	Set<NodeName> find(String project) {
		return Set.copyOf(this.projects.find(project));
	}

	List<String> projectsOf(NodeName home) {
		return this.projects.names().stream().filter((project) -> find(project).contains(home)).toList();
	}

}
