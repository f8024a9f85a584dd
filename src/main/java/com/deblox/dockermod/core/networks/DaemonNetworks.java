package com.deblox.dockermod.core.networks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.IdField;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The networks of one daemon, with their ids there and in the cluster. An id never
 * changes while its network exists, and no other network gets it later. So what this
 * class remembers stays right. Thread-safe.
 */
final class DaemonNetworks {

	/** More than a daemon ever has; limits the memory. */
	private static final int MOST = 10_000;

	/** The longest time for a list: the request itself may have a day. */
	private static final Duration LIST_TIME = Duration.ofSeconds(60);

	private final Engine daemon;

	private final NodeName node;

	/** The ids in the cluster by those of the daemon. */
	private final Map<String, String> known = new ConcurrentHashMap<>();

	DaemonNetworks(Engine daemon, NodeName node) {
		this.daemon = daemon;
		this.node = node;
	}

	/**
	 * The id of a network that has no id of the cluster as a label: it was created
	 * directly at the daemon, or every daemon has it, as {@code bridge}.
	 */
	static String idOfName(String name) {
		return Sha256.hex("dockermod.network:" + name);
	}

	/**
	 * Translates an id of the daemon into the id in the cluster. If the daemon does not
	 * know the network any more, its own id stays.
	 */
	String idInCluster(String id, EngineRequest request) {
		return idInCluster(id, () -> id, request);
	}

	/**
	 * Returns the id in the cluster, or another one if the daemon does not know the
	 * network any more.
	 */
	String idInCluster(String id, Supplier<String> otherwise, EngineRequest request) {
		String found = this.known.get(id);
		if (found == null) {
			list(request);
			found = this.known.computeIfAbsent(id, (key) -> otherwise.get());
		}
		return found;
	}

	/** Returns the id of the daemon, or the same id if the daemon has no such network. */
	String idOfDaemon(String idInCluster, EngineRequest request) {
		return list(request).stream()
			.filter((network) -> network.idInCluster().equals(idInCluster))
			.map(Network::id)
			.findFirst()
			.orElse(idInCluster);
	}

	/**
	 * Finds networks in Docker's order: by the full id, by the name, by an id prefix.
	 * @param reference the reference, as clients of the cluster write it
	 * @return the references for the daemon
	 */
	List<String> find(String reference, EngineRequest request) {
		List<Network> networks = list(request);
		for (Network network : networks) {
			if (network.idInCluster().equals(reference)) {
				return List.of(network.id());
			}
		}
		// a full id can also be the daemon's own id of a network
		if (reference.length() == IdField.LENGTH
				|| networks.stream().anyMatch((network) -> network.name().equals(reference))) {
			return List.of(reference);
		}
		return networks.stream()
			.filter((network) -> network.idInCluster().startsWith(reference))
			.map(Network::id)
			.toList();
	}

	/** Asks the daemon for its networks, and remembers their ids. */
	List<Network> list(EngineRequest request) {
		Deadline deadline = Deadline.in(request.deadline().remaining(LIST_TIME));
		List<Network> networks = new ArrayList<>();
		try (EngineResponse response = this.daemon
			.execute(EngineRequest.of("GET", DockerPath.of("networks"), request.context(), deadline))) {
			for (JsonNode row : JsonMapper.shared().readTree(response.readBody())) {
				NetworkDetails network = new NetworkDetails(row);
				String label = network.label(Labels.NETWORK_ID);
				networks.add(new Network(network.exactName(), network.id(),
						DockerFormat.isId(label) ? label : idOfName(network.exactName())));
			}
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(this.node, ex);
		}
		if (this.known.size() > MOST) {
			this.known.clear();
		}
		networks.forEach((network) -> this.known.put(network.id(), network.idInCluster()));
		return networks;
	}

	/**
	 * A network of the daemon.
	 *
	 * @param id the id that the daemon gave it
	 * @param idInCluster the id that clients of the cluster see
	 */
	record Network(String name, String id, String idInCluster) {
	}

}
