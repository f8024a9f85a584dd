package com.deblox.dockermod.features.ingress.probes;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.base.linux.ProgramRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the connections to the replicas of lost hosts, on which TCP would wait for a
 * quarter of an hour. A time limit in the proxy would also end the slow answers of living
 * hosts. For one thread.
 */
public final class LostHosts {

	private static final Logger logger = LoggerFactory.getLogger(LostHosts.class);

	private static final Duration TIME = Duration.ofSeconds(10);

	/** One lost probe ends nothing. */
	private static final int SILENT_ROUNDS = 2;

	private static final int AT_ONCE = 128;

	private final Map<String, Integer> silentRounds = new HashMap<>();

	private final Predicate<String> connects;

	private final Consumer<String> disconnect;

	public static LostHosts create() {
		return new LostHosts((target) -> PortProbe.failure(target, Duration.ofMillis(1500)).isEmpty(),
				LostHosts::destroySockets);
	}

	LostHosts(Predicate<String> connects, Consumer<String> disconnect) {
		this.connects = connects;
		this.disconnect = disconnect;
	}

	/**
	 * Runs a round. A host lives as long as any of its replicas answers.
	 * @param targets the addresses and ports of the replicas of each node that has left
	 * the cluster
	 */
	public void check(Map<String, Set<String>> targets) {
		this.silentRounds.keySet().retainAll(targets.keySet());
		targets.forEach((host, ofHost) -> {
			if (ofHost.stream()
				.gather(Gatherers.mapConcurrent(AT_ONCE, this.connects::test))
				.anyMatch(Boolean::booleanValue)) {
				this.silentRounds.remove(host);
			}
			else if (this.silentRounds.merge(host, 1, Integer::sum) == SILENT_ROUNDS) {
				ofHost.forEach(this.disconnect);
			}
		});
	}

	private static void destroySockets(String target) {
		try {
			ProgramRun run = ProgramRun.of(new ProcessBuilder("ss", "--kill", "--tcp", "--numeric", "dst", target), "",
					TIME);
			if (!run.succeeded() || !run.errors().isBlank()) {
				throw new IOException(run.errors().strip());
			}
		}
		catch (IOException ex) {
			logger.warn(
					"Requests to the lost replica at {} can hang ({}): install iproute2, and give the node CAP_NET_ADMIN",
					target, ex.getMessage());
		}
	}

}
