package com.deblox.dockermod.features.ingress;

import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.features.ingress.requests.AccessLog;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

import org.springframework.core.annotation.Order;

/**
 * Hands in the problems of ingress hosts, sites and certificates. The sites of a lost
 * host come before its data, whose text ends with an advice.
 */
@Order(0)
record DomainProblems(Sites sites) implements ProblemSource {

	@Override
	public List<Problem> problems() {
		return this.sites.problems().stream().map(DomainProblems::describe).toList();
	}

	@Override
	public boolean dependsOn(Problem problem, NodeName host) {
		return this.sites.all()
			.stream()
			.filter((site) -> site.address().toString().equals(problem.site()))
			.flatMap((site) -> site.replicas().stream())
			.anyMatch((replica) -> replica.node().equals(host.value()));
	}

	@Override
	public String explainLoss(NodeName node) {
		List<String> down = this.sites.all()
			.stream()
			.filter((site) -> site.replicas().stream().allMatch((replica) -> replica.node().equals(node.value())))
			.map((site) -> site.address().toString())
			.toList();
		return down.isEmpty() ? "" : "it has the only replicas of " + HostNotices.list(down);
	}

	static Problem describe(Site site, AccessLog.Outage outage, NodeName self) {
		return Problem.of(Problem.Kind.SITE_FAILING, self, site.address().toString(), site.owner(), outage.since(),
				"it answered " + outage.status() + " to " + outage.percent()
						+ " % of its requests: 'dockermod domains logs " + SiteAddress.quoted(site.address().domain())
						+ " --errors' lists them",
				"");
	}

	private static Problem describe(IngressProblem problem) {
		Problem.Kind kind = switch (problem.subject()) {
			case HOST -> Problem.Kind.INGRESS_FAILING;
			case SITE -> Problem.Kind.DOMAIN_UNREACHABLE;
			case CERTIFICATE -> Problem.Kind.CERTIFICATE_NEEDED;
		};
		return Problem.of(kind, new NodeName(problem.node()), problem.name(), problem.owner(),
				Instant.ofEpochSecond(problem.since()), problem.reason(), "");
	}

}
