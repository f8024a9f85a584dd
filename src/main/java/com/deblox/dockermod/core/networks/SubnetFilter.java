package com.deblox.dockermod.core.networks;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds a subnet for a new network when the daemon finds none. The address pools of a
 * daemon are used up after about 30 networks.
 */
public final class SubnetFilter implements EngineFilter {

	/** A part of the error when the daemon has no pool left, in all versions. */
	private static final String NO_POOL = "address pool";

	/** The daemon's word for a subnet that another network has. */
	private static final String OVERLAPS = "overlap";

	private static final Set<String> BRIDGE = Set.of("", "bridge");

	/** The subnets of a spec that leave the choice open, as {@code 0.0.0.0/24} does. */
	private static final Set<List<Subnet>> ANY_SUBNET = Set.of(List.of(), List.of(new Subnet(0, 0)),
			List.of(new Subnet(0, NetworksProperties.LENGTH)));

	/** Each attempt but the first follows a subnet that the daemon refused. */
	private static final int MOST_ATTEMPTS = 10;

	private final FreeSubnets subnets;

	/** Two requests must not choose the same subnet. */
	private final Lock lock = new ReentrantLock();

	SubnetFilter(FreeSubnets subnets) {
		this.subnets = subnets;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals(NetworkGuardFilter.CREATE);
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		EngineResponse response = next.execute(request);
		if (!response.isError()) {
			return response;
		}
		Refusal refusal = Refusal.of(response);
		ObjectNode spec = (refusal.message().contains(NO_POOL) || ErrorCause.SUBNET_OF_NODE.isOf(response))
				? readSpec(request.body()) : null;
		return (spec != null) ? createWithSubnet(spec, request, refusal.response(), next) : refusal.response();
	}

	/** Returns the spec, unless the client itself has chosen a subnet. */
	private static @Nullable ObjectNode readSpec(byte @Nullable [] body) {
		return (DockerFormat.readLeniently(body) instanceof ObjectNode spec
				&& BRIDGE.contains(new NetworkDetails(spec).driver()) && ANY_SUBNET.contains(Subnet.of(spec))) ? spec
						: null;
	}

	private EngineResponse createWithSubnet(ObjectNode spec, EngineRequest request, EngineResponse refusal,
			Engine next) {
		List<Subnet> refused = new ArrayList<>();
		this.lock.lock();
		try {
			while (refused.size() < MOST_ATTEMPTS) {
				Subnet subnet = this.subnets.find(refused, request);
				if (subnet == null) {
					return refusal;
				}
				ObjectNode withSubnet = spec.deepCopy();
				withSubnet.withObjectProperty("IPAM")
					.withArrayProperty("Config")
					.removeIf((config) -> Subnet.parse(new NetworkDetails.Range(config).subnet()) != null)
					.addObject()
					.put("Subnet", subnet.toString());
				EngineResponse response = next
					.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(withSubnet)));
				if (!response.isError()) {
					return response;
				}
				Refusal last = Refusal.of(response);
				if (!last.message().contains(OVERLAPS) && !ErrorCause.SUBNET_OF_NODE.isOf(response)) {
					return last.response();
				}
				refused.add(subnet);
			}
			return refusal;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * An error response whose body was read, with a copy that can be read again.
	 */
	private record Refusal(String message, EngineResponse response) {

		static Refusal of(EngineResponse response) {
			byte[] body = response.readBody(NetworkGuardFilter.BODY_LIMIT);
			return new Refusal(DockerFormat.readLeniently(body).path("message").asString(""),
					EngineResponse.of(response.node(), response.status(), response.headers(), body));
		}

	}

}
