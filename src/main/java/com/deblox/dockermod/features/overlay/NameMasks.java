package com.deblox.dockermod.features.overlay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.index.ContainerEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the daemon from answering a name that belongs to an overlay. The daemon asks our
 * name server only for names that none of a container's networks has on this host. So it
 * would answer with a container of a network that comes later ({@link NetworkRank}), or
 * with only the local ones of several containers that share a host name. A <em>mask</em>
 * hides a name in one network from one container ({@link MaskLinks}). Thread-safe.
 * <p>
 * Masks cannot change while a container runs. They are written at its first start,
 * because compose has then created the whole project. A later start cannot renew them:
 * the daemon does not show the chosen MAC address of a stopped container, which a
 * {@link Reconnection} would lose.
 */
final class NameMasks {

	private static final Logger logger = LoggerFactory.getLogger(NameMasks.class);

	private static final Duration CALL_TIME = Duration.ofSeconds(15);

	/** Matches the names that a link can hold, except short ids, which need no mask. */
	private static final Pattern NAME = Pattern.compile("(?![0-9a-f]{12}$)[a-z0-9_.-]+");

	private final Attachments attachments;

	private final LocalSegments local;

	private final LastingAddresses addresses;

	private final Engine daemon;

	/**
	 * Serializes the starts of each container, so that a second one waits while the first
	 * has disconnected the container to add masks.
	 */
	private final List<ReentrantLock> locks = Stream.generate(ReentrantLock::new).limit(64).toList();

	NameMasks(Attachments attachments, LastingAddresses addresses, Engine daemon) {
		this.addresses = addresses;
		this.attachments = attachments;
		this.local = attachments.local();
		this.daemon = daemon;
	}

	/**
	 * Adds the masks to a container before its first start, and settles its addresses.
	 */
	void beforeStart(String reference, Engine next) {
		if (!canBeInOverlay(reference)) {
			return;
		}
		EngineClient client = client(next);
		ReentrantLock lock = this.locks.get(Math.floorMod(reference.hashCode(), this.locks.size()));
		lock.lock();
		try {
			ContainerDetails container = inspect(client, reference);
			if (container.status().equals("created")) {
				addMasks(client, container);
			}
		}
		finally {
			lock.unlock();
		}
	}

	private void addMasks(EngineClient client, ContainerDetails container) {
		Reconnection reconnection = new Reconnection(client, this.attachments.directory().self(), container.id());
		reconnection.finish(container.endpoints());
		if (!container.error().isEmpty()) {
			// after a failed start, the daemon no longer shows a chosen MAC address, so a
			// reconnection could lose it
			return;
		}
		container.endpoints().forEachEntry((name, endpoint) -> {
			LocalNetwork overlay = this.local.find(name);
			if (overlay != null && Reconnection.isPossible(endpoint) && this.addresses.isTaken(container, overlay)) {
				endpoint.withObjectProperty("IPAMConfig").remove("IPv4Address");
				this.addresses.reconnect(container, name, reconnection);
			}
		});
		for (Missing missing : findMissing(container, (name) -> network(client, name))) {
			if (Reconnection.isPossible(missing.endpoint())) {
				add(missing, missing.endpoint());
				this.addresses.reconnect(container, missing.network(), reconnection);
			}
			else {
				refuseCollision(client, missing);
			}
		}
	}

	private void refuseCollision(EngineClient client, Missing missing) {
		if (missing.contested().isEmpty()) {
			return;
		}
		missing.contested().retainAll(namesOfDaemon(client, network(client, missing.network())));
		if (!missing.contested().isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, this.attachments.directory().self(),
					"Docker would answer the name " + missing.contested().iterator().next() + " from the network "
							+ missing.network()
							+ " of this host, and leave out containers of a spread network, because "
							+ "the container has a fixed MAC address there. Remove that address, or give one of "
							+ "the containers another name");
		}
	}

	/**
	 * Warns if a new container gives an overlay a name for which others have no mask.
	 * @param name the name of the container, or an empty string
	 */
	List<String> findWarnings(String name, JsonNode spec, LocalNetwork overlay) {
		CreateRequest request = new CreateRequest(spec);
		Set<String> added = new TreeSet<>(List.of(name, request.hostname()));
		request.endpoint(overlay.name()).aliases().forEach((alias) -> added.add(Aliases.show(alias)));
		added.remove("");
		Map<String, String> askers = added.isEmpty() ? Map.of()
				: this.attachments.directory().findShadowed(overlay, added);
		return askers.entrySet()
			.stream()
			.filter((asker) -> namesIn(overlay, MissingNode.getInstance()).noneMatch(asker.getKey()::equals))
			.map((asker) -> "The name " + asker.getKey() + " is new in the spread network " + overlay.name()
					+ ". Containers that started earlier, such as " + asker.getValue() + ", may still get the "
					+ asker.getKey() + " of another of their networks. "
					+ "Recreate them (docker compose up -d --force-recreate), or choose another name.")
			.toList();
	}

	/**
	 * Adds masks to the body of a connect.
	 * @return whether the body has changed
	 */
	boolean beforeConnect(String reference, ObjectNode body, Engine next) {
		String id = body.path("Container").asString("");
		if (!canBeInOverlay(id)) {
			return false;
		}
		EngineClient client = client(next);
		String name = network(client, reference).exactName();
		ContainerDetails container = inspect(client, id);
		if (name.isEmpty() || !(container.endpoints() instanceof ObjectNode endpoints)) {
			return false;
		}
		ObjectNode endpoint = (body.path("EndpointConfig") instanceof ObjectNode sent) ? sent : body.objectNode();
		endpoints.set(name, endpoint);
		for (Missing missing : findMissing(container, (other) -> network(client, other))) {
			if (missing.network().equals(name)) {
				add(missing, endpoint);
				body.set("EndpointConfig", endpoint);
				return true;
			}
		}
		return false;
	}

	private void add(Missing missing, ObjectNode endpoint) {
		MaskLinks.add(endpoint, missing.network(), this.local.find(missing.network()) != null, missing.names());
	}

	private boolean canBeInOverlay(String reference) {
		return DockerFormat.isId(reference) ? this.local.has(reference)
				: !reference.isEmpty() && !this.local.containers().isEmpty();
	}

	/**
	 * Finds running containers that get a wrong answer, because a name came after their
	 * masks.
	 * @return the problems that it found in time, each with its remedy after the last
	 * colon
	 */
	List<String> findCollisions(Deadline deadline) {
		EngineClient client = client(this.daemon).withDeadlines(() -> deadline);
		Map<String, NetworkDetails> networks = new HashMap<>();
		Function<String, NetworkDetails> network = (name) -> networks.computeIfAbsent(name,
				(key) -> network(client, key));
		Map<String, Set<String>> answered = new HashMap<>();
		List<String> problems = new ArrayList<>();
		try {
			for (String id : this.local.containers().keySet()) {
				ContainerDetails container = inspect(client, id);
				String subject = MatchedPhrases.OF_CONTAINER + container.name();
				boolean runs = container.isRunning();
				if (runs && DnsSettings.hasNdots(container.hostConfig())) {
					problems.add(subject + " has the DNS option ndots, which hides the names of its spread networks: "
							+ "recreate it without this option");
				}
				for (Missing missing : runs ? findMissing(container, network) : List.<Missing>of()) {
					Set<String> known = answered.computeIfAbsent(missing.network(),
							(name) -> namesOfDaemon(client, network.apply(name)));
					missing.contested()
						.stream()
						.filter(known::contains)
						.findFirst()
						.ifPresent((name) -> problems.add(subject + " gets the name " + name + " from the network "
								+ missing.network() + " of this host, without the containers of a spread network: "
								+ "recreate the container, or give one of the others another name"));
				}
			}
		}
		catch (EngineException ex) {
			logger.debug("The names of some containers were not checked: {}", ex.getMessage());
		}
		return problems;
	}

	/** Returns the names that the daemon answers in an inspected network. */
	private static Set<String> namesOfDaemon(EngineClient client, NetworkDetails network) {
		Set<String> names = new HashSet<>();
		for (String id : network.containers().propertyNames()) {
			ContainerDetails container = inspect(client, id);
			names.add(container.name());
			names.add(container.hostname());
			names.addAll(container.endpoint(network.exactName()).aliases());
		}
		return names.stream().map((name) -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
	}

	/** Finds the masks that an inspected container lacks. */
	private List<Missing> findMissing(ContainerDetails container, Function<String, NetworkDetails> networks) {
		JsonNode endpoints = container.endpoints();
		List<LocalNetwork> overlays = endpoints.propertyNames()
			.stream()
			.map(this.local::find)
			.filter(Objects::nonNull)
			.toList();
		if (!DnsSettings.asksOneOf(container.hostConfig(), overlays)) {
			// the container does not ask our name server, so nobody would answer a masked
			// name
			return List.of();
		}
		List<Missing> all = new ArrayList<>();
		// the names of the overlays that rank higher, each with whether only our name
		// server can answer it
		Map<String, Boolean> earlier = new HashMap<>();
		List<String> ordered = inOrder(endpoints, networks);
		for (String name : ordered) {
			LocalNetwork overlay = this.local.find(name);
			Missing missing = new Missing(name, (ObjectNode) endpoints.path(name), new TreeSet<>(), new TreeSet<>());
			if (overlay == null) {
				earlier.forEach(missing::add);
			}
			else {
				Set<String> unmasked = addNamesOfDaemon(missing, overlay, earlier);
				if (!name.equals(ordered.getLast())) {
					namesIn(overlay, missing.endpoint()).map((one) -> one.toLowerCase(Locale.ROOT))
						.forEach((one) -> earlier.putIfAbsent(one, !unmasked.contains(one)));
				}
			}
			missing.names().removeAll(MaskLinks.aliases(missing.endpoint()));
			missing.contested().retainAll(missing.names());
			all.add(missing);
		}
		return all.stream().filter((missing) -> !missing.names().isEmpty()).toList();
	}

	/** Returns the networks of a container that have names and allow links. */
	private List<String> inOrder(JsonNode endpoints, Function<String, NetworkDetails> networks) {
		Map<NetworkRank, String> ordered = new TreeMap<>();
		endpoints.forEachEntry((name, endpoint) -> {
			if (endpoint.isObject() && !ContainerEntry.PREDEFINED_NETWORKS.contains(name)) {
				LocalNetwork overlay = this.local.find(name);
				ordered.put((overlay != null) ? NetworkRank.of(overlay, endpoint)
						: NetworkRank.of(networks.apply(name), endpoint), name);
			}
		});
		// skip a network that is gone, so that the start fails with the daemon's own
		// error
		ordered.keySet().removeIf((rank) -> rank.name().isEmpty());
		return List.copyOf(ordered.values());
	}

	/**
	 * Adds the masks for the names and host names of this host's containers in an
	 * overlay, which the daemon would answer itself. A chosen host name always gets a
	 * mask, because replicas with the same host name can start later.
	 * @return the names that the daemon may answer
	 */
	private Set<String> addNamesOfDaemon(Missing missing, LocalNetwork overlay, Map<String, Boolean> earlier) {
		Set<String> unmasked = new HashSet<>();
		Map<String, Set<String>> holders = new HashMap<>();
		running(overlay).forEach((endpoint) -> endpoint.names()
			.forEach((name) -> holders.computeIfAbsent(name, (key) -> new HashSet<>())
				.add(endpoint.names().getFirst())));
		for (LocalContainer other : this.local.containers().values()) {
			for (String name : other.endpoints().containsKey(overlay.id()) ? List.of(other.name(), other.hostname())
					: List.<String>of()) {
				boolean isContested = earlier.getOrDefault(name, false)
						|| !Set.of(other.name()).containsAll(holders.getOrDefault(name, Set.of()));
				if (isContested || !name.equals(other.name())) {
					missing.add(name, isContested);
				}
				unmasked.add(name);
			}
		}
		unmasked.removeAll(missing.names());
		return unmasked;
	}

	private Stream<String> namesIn(LocalNetwork overlay, JsonNode ownEndpoint) {
		return Stream
			.of(running(overlay).flatMap((endpoint) -> endpoint.names().stream()),
					this.attachments.directory().namesIn(overlay),
					new EndpointSettings(ownEndpoint).aliases().stream().map(Aliases::show))
			.flatMap(Function.identity());
	}

	/**
	 * Returns the endpoints of an overlay on all hosts. Lost hosts count, because they
	 * can return.
	 */
	private Stream<Segment.Endpoint> running(LocalNetwork overlay) {
		return Stream.concat(this.local.endpoints(overlay.id()).stream(),
				this.attachments.neighbours()
					.all()
					.stream()
					.map((neighbour) -> neighbour.report().segment(overlay.id()))
					.filter(Objects::nonNull)
					.flatMap((segment) -> segment.endpoints().stream()));
	}

	private static EngineClient client(Engine engine) {
		return EngineClient.ofNode(engine, CALL_TIME).onRefusal(Refusal.BROKE_OFF);
	}

	private static ContainerDetails inspect(EngineClient client, String reference) {
		return new ContainerDetails(client.getOrMissing(DockerPath.of("containers", reference, "json")));
	}

	private static NetworkDetails network(EngineClient client, String reference) {
		return new NetworkDetails(client.getOrMissing(DockerPath.of("networks", reference)));
	}

	/**
	 * The masks that one endpoint lacks.
	 *
	 * @param contested those of the names for which the daemon's answer would be wrong
	 * now
	 */
	private record Missing(String network, ObjectNode endpoint, Set<String> names, Set<String> contested) {

		void add(String name, boolean isContested) {
			if (NAME.matcher(name).matches()) {
				this.names.add(name);
				if (isContested) {
					this.contested.add(name);
				}
			}
		}

	}

}
