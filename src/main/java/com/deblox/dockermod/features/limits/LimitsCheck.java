package com.deblox.dockermod.features.limits;

import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.findings.Check;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cluster.membership.Members;
import com.deblox.dockermod.core.tokens.HasUsers;
import com.hazelcast.core.HazelcastInstance;

/**
 * Finds users without limits, and nodes whose limits differ.
 */
public record LimitsCheck(HasUsers hasUsers, ClusterUsage usage, HazelcastInstance hazelcast) implements Check {

	@Override
	public List<Finding> run() {
		if (!this.hasUsers.getAsBoolean()) {
			return List.of();
		}
		Members members = Members.of(this.hazelcast);
		String others = members.all()
			.stream()
			.filter(this.usage::differs)
			.map((member) -> Members.nameOf(member).value())
			.sorted()
			.collect(Collectors.joining(", "));
		if (!others.isEmpty()) {
			return List.of(Finding.warning("limits", "",
					"The limits of users on " + others + " differ from those on " + Members.nameOf(members.self()),
					"Each host applies its own limits, and a host without limits counts nothing.",
					"give all nodes this version and the same dockermod.limits (with the package: /etc/dockermod/limits.yaml), "
							+ "and restart them"));
		}
		return this.usage.limitsEverybody() ? List.of() : List.of(Finding.warning("limits", "", "Users have no limits",
				"One user can take all memory and all networks, and stop the work of the others.",
				"on each host: copy limits.yaml from /usr/share/dockermod (or from the folder config of the sources) "
						+ "beside cluster.yaml, and restart the node"));
	}

}
