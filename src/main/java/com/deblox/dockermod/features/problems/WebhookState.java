package com.deblox.dockermod.features.problems;

import java.util.Map;
import java.util.function.Consumer;

import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;

/**
 * What the nodes share about one receiver of a webhook.
 *
 * @param told the problems that the receiver knows
 * @param claims entries that expire, and say which call is not due
 * @param failures the findings about the last calls, as JSON
 */
record WebhookState(MirroredMap<Problem> told, Flapping flapping, IMap<String, Boolean> claims,
		IMap<String, String> failures) {

	/** Opens the maps of a receiver. Blocks. */
	static WebhookState open(String id, HazelcastInstance hazelcast, Consumer<MirroredMap<?>> maintainer) {
		MirroredMap<Problem> told = new MirroredMap<>(hazelcast, "webhook-told-" + id);
		MirroredMap<Long> warmth = new MirroredMap<>(hazelcast, "webhook-flapping-" + id);
		maintainer.accept(told);
		maintainer.accept(warmth);
		return new WebhookState(told, new Flapping(told, warmth), hazelcast.getMap("webhook-claim-" + id),
				hazelcast.getMap("webhook-failures-" + id));
	}

	/** Lets a new receiver get all present problems, at once. */
	void forget() {
		this.flapping.forget();
		this.told.replace(Map.of(), this.told.all().keySet());
		this.failures.clear();
		this.claims.clear();
	}

}
