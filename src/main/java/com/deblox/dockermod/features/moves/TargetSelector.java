package com.deblox.dockermod.features.moves;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.placement.Assignments;
import com.deblox.dockermod.core.placement.ContainerNeeds;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.helpers.DataHost;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks the placement whether a node can take some containers, or which node can. Their
 * files and networks do not count, because these move with them.
 */
record TargetSelector(Placement placement, SiteRoutes routes, DataHost source, MoveSelection selection) {

	private static final List<String> COME_ALONG = List.of("Binds", "Mounts", "VolumesFrom", "Links", "NetworkMode",
			"PidMode", "IpcMode");

	/**
	 * The placement sees these labels even if the client names the target, because the
	 * failover policy can need a host with a guard.
	 */
	private static final List<String> POLICY = List.of(Labels.FAILOVER, ReschedulePolicy.LABEL);

	private static final String SPAN = "give its network the label " + Labels.PLACEMENT + "=" + Labels.SPREAD;

	/** Returns the least loaded node that can take all containers. */
	NodeName choose() {
		List<NodeName> nodes = common(ContainerNeeds.CONSTRAINTS);
		return nodes.stream()
			.filter((node) -> localSite().isEmpty() || this.routes.isIngressHost(node))
			.findFirst()
			.orElse(nodes.getFirst());
	}

	/**
	 * Returns the possible targets of a rebalance, which must meet the affinities as well
	 * as the constraints.
	 */
	List<NodeName> findAll() {
		localSite().ifPresent((site) -> {
			throw DataHost.refusal(site + " is served only on " + this.source.name() + ": " + SPAN);
		});
		for (ContainerDetails container : this.selection.containers()) {
			if (container.settings().usesHostGateway()) {
				throw DataHost.refusal(container.name() + " reaches " + this.source.name()
						+ " through host-gateway: move it by name if another host serves it as well");
			}
		}
		return common(ContainerNeeds.RULES);
	}

	private Optional<String> localSite() {
		return this.routes.findLocalSite(this.selection.containers());
	}

	/** Refuses a move that would take a site down, and returns warnings. */
	List<String> checkSites(NodeName target) {
		this.routes.checkReplaceable(this.selection.containers());
		return localSite().stream().map((site) -> {
			if (!this.routes.isIngressHost(target)) {
				throw DataHost.refusal("No ingress host would reach " + site + " on " + target + ": " + SPAN
						+ ", or choose an ingress host");
			}
			return "Only " + target + " serves " + site + " afterwards: point its DNS records there.";
		}).toList();
	}

	private List<NodeName> common(List<String> rules) {
		List<NodeName> common = null;
		for (ContainerNeeds needs : needs(rules)) {
			List<NodeName> nodes = candidates(needs, null);
			common = (common != null) ? common.stream().filter(nodes::contains).toList() : nodes;
		}
		if (common == null || common.isEmpty()) {
			throw DataHost.refusal("No single node can take all containers of " + this.selection.order().name()
					+ ": name a node to see its reason");
		}
		Map<NodeName, String> cutOff = this.placement.findCutOff(this.selection.networks());
		List<NodeName> connected = common.stream().filter((node) -> !cutOff.containsKey(node)).toList();
		if (connected.isEmpty()) {
			throw DataHost.refusal(this.selection.order().name() + " could only move to " + common.getFirst() + ", but "
					+ cutOff.get(common.getFirst()));
		}
		return connected;
	}

	/** Refuses a node that cannot take the containers, and returns warnings. */
	List<String> check(NodeName target) {
		Set<ContainerNeeds> plain = needs(List.of());
		plain.forEach((needs) -> candidates(needs, target));
		try {
			needs(ContainerNeeds.CONSTRAINTS).stream()
				.filter((needs) -> !plain.contains(needs))
				.forEach((needs) -> candidates(needs, target));
			return List.of();
		}
		catch (EngineException ex) {
			return List.of("A container has a constraint that " + target
					+ " does not meet: change it before the container is created again.");
		}
	}

	/** An administrator can have reasons to name such a host. */
	Optional<String> warnOfPath(NodeName target) {
		return Optional.ofNullable(this.placement.findCutOff(this.selection.networks()).get(target))
			.map((reason) -> "On " + target + ", " + reason + ".");
	}

	private Set<ContainerNeeds> needs(List<String> rules) {
		Set<ContainerNeeds> all = new LinkedHashSet<>();
		for (ContainerDetails container : this.selection.containers()) {
			ImageDetails image = this.source.client().findImageOf(container);
			if (image.isMissing()) {
				throw DataHost.refusal(this.source.name() + " has lost the image of " + container.name()
						+ ", as it does when a build takes the tag. A move keeps the image, so update the container first");
			}
			// Use only the client's own rules, because a create ignores the image's.
			CreateRequest chosen = new CreateRequest(
					new ContainerBuilder(this.source.client()).describe(container).spec());
			ObjectNode spec = spec(container, rules.stream().filter(chosen::hasLabel).toList());
			all.add(new ContainerNeeds(spec, image.platform()));
		}
		return all.isEmpty() ? Set.of(new ContainerNeeds(JsonNodeFactory.instance.objectNode(), null)) : all;
	}

	/** Returns the parts of an inspected container that the placement must see. */
	static ObjectNode spec(ContainerDetails container, List<String> rules) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		spec.set("HostConfig", ((ObjectNode) container.hostConfig()).deepCopy().remove(COME_ALONG));
		// Ignore the policy of a container that has no failover label, because it was
		// created before failover policies existed.
		Stream.concat(rules.stream(), container.label(Labels.FAILOVER).isEmpty() ? Stream.empty() : POLICY.stream())
			.filter((label) -> !container.label(label).isEmpty())
			.forEach((label) -> spec.withObjectProperty("Labels").put(label, container.label(label)));
		return spec;
	}

	private List<NodeName> candidates(ContainerNeeds needs, @Nullable NodeName target) {
		try (Assignments assignments = this.placement
			.preview(needs.order(this.source.name().value(), target, this.source.client().context()))) {
			if (assignments.nodes().isEmpty()) {
				throw DataHost.refusal(this.selection.order().name() + " cannot move. "
						+ assignments.refusals()
							.entrySet()
							.stream()
							.filter((refusal) -> (target != null) ? refusal.getKey().equals(target)
									: !refusal.getKey().equals(this.source.name()))
							.map((refusal) -> refusal.getKey() + ": " + refusal.getValue())
							.reduce((one, other) -> one + "; " + other)
							.orElse("The cluster has no other node"));
			}
			return ContainerNeeds.candidates(assignments);
		}
	}

}
