package com.deblox.dockermod.features.backups.databases;

import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.secrets.SecretStore;

/**
 * Remembers the databases of this host whose copy has failed although its probe had
 * passed. No stop can repair an archive that has a part of such a copy, so the next
 * backup falls back to the stop. Thread-safe.
 */
public final class Fallbacks {

	private static final int MOST = 1000;

	/** It outlasts the failed backup, and a server that nothing stops gets a new try. */
	private static final Duration KEPT = Duration.ofHours(12);

	private final Map<String, Failure> failures = new LinkedHashMap<>();

	private final SecretStore secrets;

	private final Clock clock;

	Fallbacks(SecretStore secrets, Clock clock) {
		this.secrets = secrets;
		this.clock = clock;
	}

	public synchronized void add(ContainerDetails container, String reason) {
		this.failures.put(keyOf(container), new Failure(reason, this.clock.millis()));
		if (this.failures.size() > MOST) {
			this.failures.remove(this.failures.keySet().iterator().next());
		}
	}

	synchronized Optional<String> find(ContainerDetails container) {
		return Optional.ofNullable(this.failures.get(keyOf(container)))
			.filter((failure) -> this.clock.millis() - failure.time() < KEPT.toMillis())
			.map(Failure::reason);
	}

	/** Each start, such as the one after the backup's stop, gets a new try. */
	private static String keyOf(ContainerDetails container) {
		return container.id() + " " + container.startedAt();
	}

	/** Returns a reason that quotes a container's output, without its secrets. */
	String conceal(ContainerDetails container, String reason) {
		return DockerFormat
			.oneLine(this.secrets.concealer(container.owner(), container.label(Labels.PROJECT)).apply(reason));
	}

	private record Failure(String reason, long time) {
	}

}
