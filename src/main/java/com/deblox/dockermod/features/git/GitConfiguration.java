package com.deblox.dockermod.features.git;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ ProjectStates.class, Precedence.class, GitHelpers.class, Checker.class, Branches.class, ComposeUpPause.class,
		BranchFacts.class })
class GitConfiguration {

	@Bean
	GitStore gitStore(DurableMaps maps, Clock clock) {
		return new GitStore(maps.openBackedUp("git", GitEntry.class, (key) -> key.startsWith(GitStore.SOURCE)), clock);
	}

	@Bean
	CheckTrigger gitChecks(GitStore store, ProjectStates states, Checker checker, GitHelpers helpers, Nodes nodes,
			Clock clock) {
		return new CheckTrigger(store, states, checker, helpers, nodes, clock,
				Thread.ofVirtual().name("git-check")::start)
			.start();
	}

	@Bean
	GitFilter gitFilter(NodeName self, RoleRights rights, ObjectProvider<CheckTrigger> checks) {
		return new GitFilter(self, rights, checks::getObject);
	}

}
