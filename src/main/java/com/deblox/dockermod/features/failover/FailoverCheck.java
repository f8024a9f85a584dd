package com.deblox.dockermod.features.failover;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Check;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;

/**
 * Reports containers that wait for their failover, and witnesses that are lost or
 * unknown.
 *
 * @param containers lists the containers with a failover policy
 */
public record FailoverCheck(Supplier<List<FailoverStatus>> containers,
		Function<NodeName, @Nullable Node> nodes) implements Check {

	private static final String CHECK = "restart";

	@Override
	public List<Finding> run() {
		List<Finding> findings = new ArrayList<>();
		Map<NodeName, List<String>> witnessed = new TreeMap<>();
		for (FailoverStatus container : this.containers.get()) {
			if (container.waiting() != null) {
				findings.add(waits(container));
			}
			else {
				container.witnesses()
					.forEach((witness) -> witnessed.computeIfAbsent(witness, (key) -> new ArrayList<>())
						.add(container.name()));
			}
		}
		witnessed.forEach((witness, names) -> {
			Node node = this.nodes.apply(witness);
			if (node == null || node.isLost()) {
				findings.add(Finding.warning(CHECK, witness.value(),
						witness + " is a witness of " + String.join(", ", names) + ", and is "
								+ ((node != null) ? "lost" : "unknown"),
						"Without most of its witnesses, a container stops, and no other host starts it.",
						"start DockerMod on " + witness
								+ ". Or replace it (add a node, or change dockermod.restart.witnesses), "
								+ "and create each container again with today's witnesses: "
								+ "dockermod failover --force " + ((names.size() == 1) ? names.getFirst() : "NAME")));
			}
		});
		return findings;
	}

	private static Finding waits(FailoverStatus container) {
		return Finding.warning(CHECK, container.node().value(),
				"The container " + container.name() + " of " + container.node() + " waits: " + container.waiting(),
				"It should run, and no host has started it again.",
				"remove the cause, or make sure that no lost host runs it, and create it again with today's witnesses: "
						+ "dockermod failover --force " + container.name());
	}

}
