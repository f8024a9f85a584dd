package com.deblox.dockermod.features.overlay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives each container of an overlay an IPv4 address for life, which the daemon stores
 * and restores without a node ({@link ChosenAddresses}). A stopped container keeps its
 * address, and only its replacement may share it. A one-off container gets none, because
 * those that have exited would use up the slice. Thread-safe.
 */
final class LastingAddresses {

	private static final Duration CALL_TIME = Duration.ofSeconds(30);

	/**
	 * What Docker says when it has no address for a container that we have given none.
	 */
	private static final String NONE_LEFT = "no available IPv4 addresses";

	private final EngineClient daemon;

	private final NodeName self;

	private final LocalSegments local;

	private final ChosenAddresses chosen;

	private final AddressLedger ledger;

	/** Guards the ledger, and makes reading the daemon's list and claiming one step. */
	private final ReentrantLock lock = new ReentrantLock();

	/** The addresses of the requests that the daemon has not answered yet. */
	private final List<Claim> claims = new CopyOnWriteArrayList<>();

	LastingAddresses(Engine daemon, NodeName self, LocalSegments local, ChosenAddresses chosen, AddressLedger ledger) {
		this.daemon = EngineClient.ofNode(daemon, CALL_TIME).onRefusal(Refusal.BROKE_OFF);
		this.self = self;
		this.local = local;
		this.chosen = chosen;
		this.ledger = ledger;
	}

	/**
	 * Writes addresses into the specs of endpoints that have none, and keeps all their
	 * addresses from other containers while a request brings them to the daemon.
	 * @throws EngineException if an address is taken, or none is left
	 */
	<T> T give(Applicant applicant, Map<LocalNetwork, ObjectNode> endpoints, Supplier<T> request) {
		List<Claim> own = new ArrayList<>();
		try {
			endpoints.forEach((network, endpoint) -> claim(applicant, network, endpoint, own));
			return request.get();
		}
		finally {
			own.forEach(this.claims::remove);
		}
	}

	private void claim(Applicant applicant, LocalNetwork network, ObjectNode endpoint, List<Claim> own) {
		String address = new EndpointSettings(endpoint).fixedAddress();
		if (address.isEmpty() ? applicant.isOneOff() : !network.overlay().addresses().contains(address)) {
			return;
		}
		// the wait for the lock counts, so that no queue forms before a daemon that hangs
		Deadline deadline = Deadline.in(CALL_TIME);
		EngineClient client = this.daemon.withDeadlines(() -> deadline);
		Set<String> reserved = address.isEmpty() ? reserved(client, network) : Set.of();
		this.lock.lock();
		try {
			if (address.isEmpty()) {
				address = choose(applicant, network, client, reserved);
				if (address == null) {
					return;
				}
				ChosenAddresses.write(endpoint, address);
			}
			else if (!ChosenAddresses.isMarked(endpoint)) {
				checkFixed(applicant, network, address, list(client, network));
			}
			own.add(new Claim(network.id(), address));
			this.claims.add(own.getLast());
			this.ledger.note(network.id(), address, applicant.service());
			this.ledger.store(this.local.networks().stream().map(LocalNetwork::id).toList());
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Returns the auxiliary addresses of a network. */
	private static Set<String> reserved(EngineClient client, LocalNetwork network) {
		return new NetworkDetails(client.getOrMissing(DockerPath.of("networks", network.idOfDaemon()))).ranges()
			.stream()
			.flatMap((range) -> range.json().path("AuxiliaryAddresses").valueStream())
			.map((address) -> address.asString(""))
			.collect(Collectors.toSet());
	}

	/** Returns {@code null} if Docker must choose. */
	private @Nullable String choose(Applicant applicant, LocalNetwork network, EngineClient client,
			Set<String> reserved) {
		// read the claims before the list, which has the containers of all earlier ones
		Set<String> lasting = new HashSet<>(reserved);
		this.claims.stream()
			.filter((claim) -> claim.network().equals(network.id()))
			.forEach((claim) -> lasting.add(claim.address()));
		Set<String> ofDocker = new HashSet<>();
		ContainerSummary predecessor = null;
		for (ContainerSummary row : list(client, network)) {
			EndpointSettings endpoint = row.endpoint(network.name());
			boolean lasts = !endpoint.fixedAddress().isEmpty();
			String address = lasts ? endpoint.fixedAddress() : endpoint.address();
			if (network.overlay().addresses().hasAddress(address)) {
				(lasts ? lasting : ofDocker).add(address);
				this.ledger.note(network.id(), address, Applicant.of(row).service());
				predecessor = applicant.succeeds(row) ? row : predecessor;
			}
		}
		// an address of Docker's choice is not handed over: after a reboot, Docker could
		// give it to another container first
		String address = (predecessor != null) ? predecessor.endpoint(network.name()).fixedAddress() : "";
		if (!address.isEmpty()) {
			return address;
		}
		address = this.ledger.choose(network.overlay(), applicant.service(), lasting, ofDocker);
		if (address == null && predecessor == null) {
			throw new EngineException(ErrorCode.CONFLICT, this.self, describeFull(network));
		}
		return address;
	}

	/** A container that has never run gives way at its start: see {@link #isTaken}. */
	private void checkFixed(Applicant applicant, LocalNetwork network, String address, List<ContainerSummary> rows) {
		for (ContainerSummary row : rows) {
			if (row.endpoint(network.name()).fixedAddress().equals(address) && !row.status().equals("created")
					&& !applicant.service().equals(Applicant.of(row).service())
					&& this.chosen.isChosen(row.id(), address)) {
				throw new EngineException(ErrorCode.CONFLICT, this.self,
						"The address " + address + " of the network " + network.name() + " is in use: the container "
								+ row.name() + " has it. Choose another address, or remove that container first");
			}
		}
	}

	/**
	 * Whether another container has got the chosen address of one that has never run: as
	 * its fixed one, from Docker, or in a create that had timed out.
	 */
	boolean isTaken(ContainerDetails container, LocalNetwork network) {
		EndpointSettings own = container.endpoint(network.name());
		Applicant applicant = new Applicant(container.name(), container);
		return ChosenAddresses.isMarked(own.json()) && list(this.daemon, network).stream()
			.filter((row) -> !applicant.hasPlaceOf(row))
			.map((row) -> row.endpoint(network.name()))
			.anyMatch((other) -> List.of(other.fixedAddress(), other.address()).contains(own.fixedAddress()));
	}

	/**
	 * Gives the daemon a changed endpoint of an inspected container. No other container
	 * gets its address meanwhile, and it gets one if it has lost its chosen one.
	 */
	void reconnect(ContainerDetails container, String network, Reconnection reconnection) {
		ObjectNode endpoint = container.endpoints()
			.withObjectProperty(network)
			.retain("IPAMConfig", "Links", "Aliases", "DriverOpts", "GwPriority");
		LocalNetwork overlay = ChosenAddresses.isMarked(endpoint) ? this.local.find(network) : null;
		give(new Applicant(container.name(), container), (overlay != null) ? Map.of(overlay, endpoint) : Map.of(),
				() -> {
					reconnection.replace(network, endpoint);
					return endpoint;
				});
		this.local.refresh(container.id());
	}

	private static List<ContainerSummary> list(EngineClient client, LocalNetwork network) {
		return client.list("network", network.name());
	}

	/**
	 * Returns the addresses that containers have outside this host's slices of some
	 * networks, also while they do not run.
	 */
	List<String> findFixed(List<LocalNetwork> networks, Deadline deadline) {
		Set<String> fixed = new TreeSet<>();
		networks.forEach((network) -> fixed.addAll(this.local.fixedAddresses(network)));
		try {
			List<ContainerSummary> rows = networks.isEmpty() ? List.of()
					: this.daemon.withDeadlines(() -> deadline).list();
			networks.forEach((network) -> rows.stream()
				.map((row) -> row.endpoint(network.name()).fixedAddress())
				.filter((address) -> !address.isEmpty() && !network.overlay().addresses().contains(address))
				.forEach(fixed::add));
			return List.copyOf(fixed);
		}
		catch (EngineException ex) {
			// those of the running containers are known without the daemon
			return List.copyOf(fixed);
		}
	}

	/**
	 * Names the running containers whose addresses Docker has chosen.
	 * @return at most one problem, with its remedy after the last colon
	 */
	List<String> findHints(Deadline deadline) {
		Set<String> names = new TreeSet<>();
		try {
			List<ContainerSummary> rows = this.local.networks().isEmpty() ? List.of()
					: this.daemon.withDeadlines(() -> deadline).list("status", "running");
			for (LocalNetwork network : this.local.networks()) {
				rows.stream()
					.filter((row) -> row.endpoints().has(network.name()) && !Applicant.of(row).isOneOff()
							&& row.endpoint(network.name()).fixedAddress().isEmpty())
					.forEach((row) -> names.add(row.name()));
			}
		}
		catch (EngineException ex) {
			// another finding names the daemon that does not answer
			return List.of();
		}
		return names.isEmpty() ? List.of()
				: List.of(MatchedPhrases.OF_CONTAINER + names.iterator().next()
						+ ((names.size() > 1) ? " and " + (names.size() - 1) + " more have" : " has")
						+ MatchedPhrases.NO_LASTING_ADDRESS + "when a short downtime suits you, run "
						+ "'dockermod update --keep-image " + String.join(" ", names) + "'");
	}

	/** Adds the remedy to Docker's own error about a slice without a free address. */
	EngineResponse explain(EngineResponse response) {
		if (!response.isError() || this.local.networks().isEmpty()) {
			return response;
		}
		NodeResponse.Answered error = NodeResponse.Answered.of(response);
		String message = error.errorMessage();
		return this.local.networks()
			.stream()
			.filter((network) -> message.contains(NONE_LEFT) && message.contains(" " + network.name() + " ("))
			.findFirst()
			.map((network) -> EngineResponse.error(this.self, error.status(), message + ". " + describeFull(network)))
			.orElseGet(error::toResponse);
	}

	private String describeFull(LocalNetwork network) {
		return "The share of " + this.self + " in the spread network " + network.name()
				+ " has no free address. Stopped containers keep theirs, and a replica that starts first needs a second "
				+ "one: remove stopped containers there, or create the network with a wider subnet";
	}

	private record Claim(String network, String address) {
	}

}
