package com.deblox.dockermod.features.problems;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.outgoing.OutgoingException;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the dead man's switch of the cluster each minute, from the first node that gets
 * the claim. For one thread, except {@link #call}.
 */
final class HeartbeatSender implements Runnable {

	private static final Logger logger = LoggerFactory.getLogger(HeartbeatSender.class);

	private static final Duration INTERVAL = Duration.ofMinutes(1);

	/** The claim ends just before the next turn of the node that has it. */
	private static final long CLAIM_SECONDS = 55;

	private final DurableMap<Receiver> receivers;

	private final IMap<String, Boolean> claims;

	private final OutgoingHttp http;

	private final Clock clock;

	private Instant lastTurn = Instant.EPOCH;

	private boolean isFailing;

	HeartbeatSender(DurableMap<Receiver> receivers, IMap<String, Boolean> claims, OutgoingHttp http, Clock clock) {
		this.receivers = receivers;
		this.claims = claims;
		this.http = http;
		this.clock = clock;
	}

	@Override
	public void run() {
		Receiver receiver = Receiver.find(this.receivers, Receiver.HEARTBEAT).orElse(null);
		Instant now = this.clock.instant();
		if (receiver == null || Duration.between(this.lastTurn, now).abs().compareTo(INTERVAL) < 0) {
			return;
		}
		this.lastTurn = now;
		if (this.claims.putIfAbsent(Receiver.HEARTBEAT, true, CLAIM_SECONDS, TimeUnit.SECONDS) != null) {
			return;
		}
		String failure = call(receiver.address());
		if (failure != null) {
			// another host may reach it
			this.claims.delete(Receiver.HEARTBEAT);
			if (!this.isFailing) {
				logger.warn("The receiver of the heartbeat did not take the call: {}", failure);
			}
		}
		this.isFailing = failure != null;
	}

	/** Returns {@code null} if the receiver has taken the call, and else the reason. */
	@Nullable String call(URI address) {
		try {
			int status = this.http.send("GET", address, Receiver.login(address), null, Webhook.PATIENCE, 0).status();
			return (status / 100 == 2) ? null : "it answers " + status;
		}
		catch (OutgoingException ex) {
			return ex.getMessage();
		}
	}

}
