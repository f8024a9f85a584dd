package com.deblox.dockermod.features.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Operation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log of a container if its removal asks for that. The rights for the container
 * were checked before. No failure prevents the removal.
 */
public final class LogKeeper implements EngineFilter {

	private static final Logger logger = LoggerFactory.getLogger(LogKeeper.class);

	private final LogStore store;

	private final Clock clock;

	private final Limits limits;

	LogKeeper(LogStore store, Clock clock, Limits limits) {
		this.store = store;
		this.clock = clock;
		this.limits = limits;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("DELETE /containers/{id}");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (!request.flag(EngineClient.KEEP_LOG)) {
			return next.execute(request);
		}
		if (this.store.isEnabled()) {
			EngineClient daemon = EngineClient.of(next, request.context().privileged(), request::deadline);
			try {
				ContainerDetails container = daemon.find(request.path().containerReference());
				if (container != null && !container.status().equals("created")) {
					keep(container, daemon);
				}
			}
			catch (RuntimeException ex) {
				logger.warn("The log of {} is not kept: {}", request.path().containerReference(), ex.toString());
			}
		}
		return next.execute(request.withPath(request.path().without(EngineClient.KEEP_LOG)));
	}

	private void keep(ContainerDetails container, EngineClient daemon) {
		Instant now = this.clock.instant();
		try {
			copy(container, daemon, now);
		}
		catch (IOException | EngineException | DaemonError ex) {
			// nothing is lost with a log driver that Docker cannot read
			if (!(ex instanceof DaemonError refusal && refusal.status() == ErrorCode.NOT_SUPPORTED.status())) {
				logger.warn("The log of {} is not kept: {}", container.name(), ex.toString());
				this.store.addLoss(KeptLog.of(container, now,
						KeptLog.Content.none(now.toEpochMilli(), "its host could not keep it: " + ex.getMessage())));
			}
		}
	}

	private void copy(ContainerDetails container, EngineClient daemon, Instant now) throws IOException {
		Path draft = this.store.createDraft();
		try {
			if (draft.toFile().getUsableSpace() < this.limits.freeBytes()) {
				throw new IOException("the disk was nearly full");
			}
			LogCopy copy = new LogCopy(daemon, container.id(), this.store.largestLog(), this.limits.timeOfAttempt());
			this.store.add(KeptLog.of(container, now, copy.writeTo(draft, now)), draft);
		}
		finally {
			Files.deleteIfExists(draft);
		}
	}

	/**
	 * What a copy may take.
	 *
	 * @param freeBytes the room that the disk must have
	 */
	record Limits(Duration timeOfAttempt, long freeBytes) {

		static final Limits USUAL = new Limits(Duration.ofSeconds(3), 500L << 20);

	}

}
