package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Project;

/**
 * Leads the containers that look an address up only once to the new replicas of a
 * {@link Rollout}. Thread-safe.
 */
final class RolloutClients {

	private final Rollout rollout;

	private final Project before;

	private final StaticProxies proxies;

	/** The service of each new container, by its id. */
	private final Map<String, String> created = new ConcurrentHashMap<>();

	/** The ids of the containers that may use an address which is gone. */
	private final Set<String> stale = ConcurrentHashMap.newKeySet();

	RolloutClients(Rollout rollout, Project before) {
		this.rollout = rollout;
		this.before = before;
		this.proxies = new StaticProxies(rollout.client());
	}

	void created(String id, String service) {
		this.created.put(id, service);
	}

	/**
	 * Reloads nginx in the other services. That can fail while a further service is
	 * stopped, so only the reload of the settlement counts.
	 */
	void reload(String service) {
		this.proxies.reload(old(service).toList());
		// a new container may not have started its nginx at the last look
		new StaticProxies(this.rollout.client()).reload(fresh(Predicate.not(service::equals)).toList());
	}

	/**
	 * Notes who must restart, because a replaced service has not kept its addresses.
	 * Docker gives a container the lowest free one.
	 */
	void replaced(DeployStep step) {
		String service = step.service();
		boolean wasMeantToKeep = String.valueOf(step.reason()).contains(ReplacementOrder.ONCE);
		StaticProxies ofFresh = new StaticProxies(this.rollout.client());
		List<String> clients = Stream.concat(old(service).filter((one) -> switch (this.proxies.kindOf(one)) {
			case STATIC -> true;
			case RELOADED -> false;
			case UNKNOWN -> wasMeantToKeep && this.rollout.model()
				.dependencies(one.label(Labels.SERVICE))
				.stream()
				.anyMatch((needed) -> needed.service().equals(service));
		}), fresh(Predicate.not(service::equals)).filter((one) -> ofFresh.kindOf(one) == StaticProxies.Kind.STATIC))
			.map(DockerObject::id)
			.toList();
		if (!clients.isEmpty()
				&& !addresses(fresh(service::equals)).containsAll(addresses(this.rollout.replicas(service).stream()))) {
			this.stale.addAll(clients);
		}
	}

	void restarted(String id) {
		this.stale.remove(id);
	}

	void restartStale() {
		this.stale.removeAll(this.rollout.retired());
		List.copyOf(this.stale)
			.stream()
			.map(this.rollout.client()::inspect)
			.filter(ContainerDetails::isRunning)
			.forEach((one) -> this.rollout.restart(one,
					ProjectHooks.of(this.rollout.model().entry("services", one.label(Labels.SERVICE)))));
	}

	private static List<String> addresses(Stream<ContainerDetails> containers) {
		return containers.flatMap((one) -> one.networks().map((network) -> one.endpoint(network).address()))
			.filter((address) -> !address.isEmpty())
			.toList();
	}

	private Stream<ContainerDetails> old(String except) {
		Set<String> retired = this.rollout.retired();
		return this.before.containers()
			.stream()
			.filter((one) -> one.isRunning() && !retired.contains(one.id())
					&& !one.label(Labels.SERVICE).equals(except));
	}

	private Stream<ContainerDetails> fresh(Predicate<String> services) {
		return this.created.entrySet()
			.stream()
			.filter((one) -> services.test(one.getValue()))
			.flatMap((one) -> Stream.ofNullable(this.rollout.client().find(one.getKey())))
			.filter(ContainerDetails::isRunning);
	}

}
