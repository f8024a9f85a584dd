package com.deblox.dockermod.features.ingress;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Check;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import tools.jackson.databind.json.JsonMapper;

/**
 * The doctor's check of the sites: their problems, closed firewalls, and containers that
 * a reboot leaves stopped. It asks all nodes.
 */
public final class SiteCheck implements Check {

	private static final String NAME = "domains";

	private final IngressStore store;

	private final Sites sites;

	private final Cluster cluster;

	SiteCheck(IngressStore store, Sites sites, Cluster cluster) {
		this.store = store;
		this.sites = sites;
		this.cluster = cluster;
	}

	@Override
	public List<Finding> run() {
		List<View> views = ask();
		List<Finding> findings = new ArrayList<>(firewallsIn(views, (host) -> host + ": "));
		this.sites.problems()
			.forEach((problem) -> findings
				.add(Finding.warning(NAME, problem.node(), problem.name() + ": " + problem.what(),
						"Visitors can get an error in place of the site.", problem.fix())));
		views.forEach((view) -> view.withoutRestart()
			.forEach((container) -> findings.add(Finding.warning(NAME, view.node(),
					container + " has a domain, and does not start with its host",
					"Its site stays down after a reboot.",
					"add \"restart: unless-stopped\" to its service, or run 'docker update --restart unless-stopped "
							+ container + "'"))));
		return findings;
	}

	List<Finding> findFirewalls() {
		return firewallsIn(ask(), (host) -> "");
	}

	private List<View> ask() {
		if (this.store.hosts().isEmpty()) {
			return List.of();
		}
		List<NodeName> nodes = this.cluster.nodes()
			.stream()
			.filter((node) -> node.state() == NodeState.UP)
			.map(Node::name)
			.toList();
		return this.cluster.executeOn(nodes, IngressFilter.request(IngressFilter.CHECK, Map.of()))
			.stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.map((json) -> JsonMapper.shared().treeToValue(json, View.class))
			.toList();
	}

	/** Behind a load balancer, a firewall may rightly admit nobody else. */
	private List<Finding> firewallsIn(List<View> views, UnaryOperator<String> prefix) {
		return !this.store.trusted().all().isEmpty() ? List.of() : this.sites.serving()
			.map(IngressEntry.Report::node)
			.flatMap((host) -> Provenance.INGRESS_PORTS.stream()
				.flatMap((port) -> findClosed(host, port, views).stream())
				.limit(1)
				.map((what) -> Finding.warning(NAME, host, prefix.apply(host) + what,
						"Visitors may not reach its sites.",
						"open TCP ports 80 and 443 in its firewall, as with 'ufw allow 80,443/tcp', or with 'iptables -I INPUT -p tcp -m multiport --dports 80,443 -j ACCEPT' and the same in its saved rules")))
			.toList();
	}

	private static Optional<String> findClosed(String host, int port, List<View> views) {
		List<String> refused = views.stream()
			.filter((view) -> view.closed().contains(host + ":" + port))
			.map(View::node)
			.toList();
		if (refused.contains(host)) {
			return Optional.of("its firewall has no rule for its port " + port);
		}
		boolean isClosed = !refused.isEmpty()
				&& views.stream().allMatch((view) -> view.node().equals(host) || refused.contains(view.node()));
		return isClosed ? Optional.of("no other host can connect to its port " + port) : Optional.empty();
	}

	/**
	 * What one node sees. Other versions read the names of the components.
	 *
	 * @param closed the ports of ingress hosts, as in {@code host-a:80}
	 * @param withoutRestart the names of its replicas that do not start with their host
	 */
	record View(String node, Set<String> closed, List<String> withoutRestart) {
	}

}
