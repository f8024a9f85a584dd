package com.deblox.dockermod.features.ingress.proxy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.ingress.probes.ProtocolProbe;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.Replica;

/**
 * Checks the protocol of each replica once, and a wrong or silent one again and again.
 * The checks run in the background, so a slow application holds up no routes. For one
 * thread.
 */
final class ReplicaProtocols {

	/** How long a round waits for the first checks of new replicas. */
	private static final Duration PATIENCE = Duration.ofMillis(700);

	private static final Duration RETRY = Duration.ofSeconds(5);

	private final Function<Replica, Optional<String>> probe;

	private final Map<String, CompletableFuture<Optional<String>>> running = new HashMap<>();

	private final Map<String, Optional<String>> results = new HashMap<>();

	/** The probe answers as {@link ProtocolProbe#findOtherThan} does. */
	ReplicaProtocols(Function<Replica, Optional<String>> probe) {
		this.probe = probe;
	}

	/** Forgets all replicas but those with these keys. */
	void retain(Set<String> keys) {
		this.running.keySet().retainAll(keys);
		this.results.keySet().retainAll(keys);
	}

	/** Checks replicas that accept connections, and collects the results. */
	void check(List<Replica> replicas) {
		List<CompletableFuture<?>> first = new ArrayList<>();
		for (Replica replica : replicas) {
			if ((!fits(replica) || isSilent(replica)) && !this.running.containsKey(replica.key())) {
				boolean isNew = !this.results.containsKey(replica.key());
				CompletableFuture<Optional<String>> check = CompletableFuture.supplyAsync(
						() -> this.probe.apply(replica), CompletableFuture.delayedExecutor(isNew ? 0 : RETRY.toMillis(),
								TimeUnit.MILLISECONDS, Thread::startVirtualThread));
				this.running.put(replica.key(), check);
				if (isNew) {
					first.add(check);
				}
			}
		}
		CompletableFuture.allOf(first.toArray(CompletableFuture<?>[]::new))
			.completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
			.join();
		Map.copyOf(this.running).forEach((key, check) -> {
			if (check.isDone()) {
				this.running.remove(key, check);
				this.results.put(key, check.join());
			}
		});
	}

	boolean fits(Replica replica) {
		return this.results.containsKey(replica.key()) && findMismatch(replica).isEmpty();
	}

	/** Such a replica gets requests, because it may only be slow. */
	boolean isSilent(Replica replica) {
		return Optional.of(ProtocolProbe.SILENCE).equals(this.results.get(replica.key()));
	}

	Optional<IngressException> findMismatch(Replica replica) {
		return this.results.getOrDefault(replica.key(), Optional.empty())
			.filter((spoken) -> !isSilent(replica))
			.map((spoken) -> new IngressException(
					"its port " + Objects.requireNonNull(replica.endpoint()).applicationPort()
							+ (spoken.isEmpty() ? " does not speak " : " speaks " + spoken + ", and not ")
							+ replica.scheme(),
					(spoken.isEmpty() ? "" : "set the label " + Labels.SCHEME + " to " + spoken + ", or ")
							+ "name another port in the label " + Labels.PORT));
	}

}
