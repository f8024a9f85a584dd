package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The needs of a container for which a move or a failover seeks another node.
 *
 * @param spec the parts of its spec that the placement must see
 */
public record ContainerNeeds(ObjectNode spec, @Nullable String platform) {

	public static final String AFFINITIES = "com.docker.swarm.affinities";

	/** The labels with the rules about nodes. */
	public static final List<String> CONSTRAINTS = List.of("com.docker.swarm.constraints",
			"com.docker.swarm.whitelists");

	/** The labels with the rules about nodes, and about other containers. */
	public static final List<String> RULES = Stream.concat(CONSTRAINTS.stream(), Stream.of(AFFINITIES)).toList();

	/** Returns an order for the target, or without one for any node but the source. */
	public CreateOrder order(String source, @Nullable NodeName target, RequestContext context) {
		ObjectNode spec = this.spec.deepCopy();
		spec.withArrayProperty("Env").add("constraint:node!=" + source);
		return new CreateOrder(spec, null, null, PullPolicy.NEVER, target, null, this.platform, null, null, context);
	}

	/** Returns the nodes that can take the container, the best one first. */
	public static List<NodeName> candidates(Assignments assignments) {
		return assignments.nodes()
			.stream()
			.flatMap((first) -> Stream.concat(Stream.of(first), assignments.alternatives(first).stream()))
			.toList();
	}

}
