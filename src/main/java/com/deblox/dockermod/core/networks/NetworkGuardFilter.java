package com.deblox.dockermod.core.networks;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.web.util.matcher.IpAddressMatcher;

/**
 * Refuses networks that would cut this host off from other nodes. A host routes a
 * bridge's subnet into the bridge, even if another node has an address in that subnet.
 * The daemon may choose such a subnet by itself, so this class inspects each new network,
 * and removes a harmful one.
 */
public final class NetworkGuardFilter implements EngineFilter {

	private static final Logger logger = LoggerFactory.getLogger(NetworkGuardFilter.class);

	static final String CREATE = "POST /networks/create";

	static final int BODY_LIMIT = 64 * 1024;

	/** The time for inspecting the new network, and for removing it. */
	private static final Duration CHECK_TIME = Duration.ofSeconds(10);

	/** Containers of these drivers are hosts in the nodes' own network. */
	private static final Set<String> HOST_NETWORK_DRIVERS = Set.of("macvlan", "ipvlan");

	private final NodeName self;

	private final Supplier<List<Node>> nodes;

	NetworkGuardFilter(NodeName self, Supplier<List<Node>> nodes) {
		this.self = self;
		this.nodes = nodes;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals(CREATE);
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		String refusal = refusal(request.body());
		if (refusal != null) {
			return refused(refusal);
		}
		try (EngineResponse made = next.execute(request)) {
			byte[] body = made.readBody(BODY_LIMIT);
			refusal = made.isError() ? null
					: removeIfHarmful(request, new NetworkDetails(DockerFormat.readLeniently(body)).id(), next);
			return (refusal != null) ? refused(refusal)
					: EngineResponse.of(made.node(), made.status(), made.headers(), body);
		}
		catch (EngineException ex) {
			if (ex.errorCode().mayHaveHappened()) {
				removeIfHarmful(request, new NetworkDetails(DockerFormat.readLeniently(request.body())).exactName(),
						next);
			}
			throw ex;
		}
	}

	/**
	 * Has its own deadline: a harmful network must be removed even if the request has
	 * timed out.
	 */
	private @Nullable String removeIfHarmful(EngineRequest request, String made, Engine next) {
		if (made.isEmpty()) {
			return null;
		}
		DockerPath network = DockerPath.of("networks", made).withVersion(request.path().version());
		String refusal;
		try (EngineResponse shown = next
			.execute(EngineRequest.of("GET", network, request.context(), Deadline.in(CHECK_TIME)))) {
			refusal = shown.isError() ? null : refusal(shown.readBody(BODY_LIMIT));
		}
		if (refusal != null) {
			try (EngineResponse removed = next
				.execute(EngineRequest.of("DELETE", network, request.context(), Deadline.in(CHECK_TIME)))) {
				if (removed.isError()) {
					logger.error("{}. It could not be removed: remove it with 'docker network rm {}'", refusal, made);
				}
			}
		}
		return refusal;
	}

	/** The reason to refuse a network's JSON, or {@code null} if it is harmless. */
	private @Nullable String refusal(byte @Nullable [] network) {
		NetworkDetails spec = new NetworkDetails(DockerFormat.readLeniently(network));
		if (HOST_NETWORK_DRIVERS.contains(spec.driver())) {
			return null;
		}
		for (NetworkDetails.Range range : spec.ranges()) {
			String subnet = range.subnet();
			for (Node node : this.nodes.get()) {
				String host = node.host();
				if (contains(subnet, host)) {
					return "The network's subnet " + subnet + " holds the address of " + node.name() + " (" + host
							+ "): " + this.self
							+ " could not reach that node any more. Choose another one with --subnet";
				}
			}
		}
		return null;
	}

	private static boolean contains(String subnet, String host) {
		try {
			return new IpAddressMatcher(subnet).matches(host);
		}
		catch (IllegalArgumentException ex) {
			// the daemon refuses an invalid subnet itself
			return false;
		}
	}

	/** The status is that of a daemon for a subnet in use. */
	private EngineResponse refused(String why) {
		return ErrorCause.SUBNET_OF_NODE.addTo(EngineResponse.error(this.self, 403, why));
	}

}
