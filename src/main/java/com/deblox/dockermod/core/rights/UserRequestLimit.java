package com.deblox.dockermod.core.rights;

import java.time.Duration;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;

/**
 * Limits the requests and streams that users have at this host's daemon at the same time,
 * since the daemon serves a limited number for all. It counts a user's whole request,
 * with the lookups that the node makes for it with all rights. Thread-safe.
 */
final class UserRequestLimit {

	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private final PermitPool requests;

	private final PermitPool streams;

	/** The requests that wait for a container, which must leave room for its stop. */
	private final PermitPool waits;

	/** Creates the limit from the numbers that the daemon serves for all. */
	UserRequestLimit(NodeName self, int maxRequests, int maxStreams) {
		this.requests = new PermitPool(self, "Too many requests are waiting for the Docker engine of " + self,
				maxRequests, 32);
		this.waits = new PermitPool(self, "Too many requests wait for containers on " + self,
				Math.max(1, maxRequests / 2), 24);
		this.streams = new PermitPool(self, "Too many streams are open at the Docker engine of " + self, maxStreams,
				200);
	}

	/**
	 * Counts a request.
	 * @return releases the slot; has an effect only once
	 * @throws EngineException {@code BUSY} if the user has too many, or all users
	 * together
	 */
	Runnable begin(EngineRequest request) {
		if (request.streaming() != null || !request.isWait()) {
			return ((request.streaming() != null) ? this.streams : this.requests).acquire(request.caller(),
					PATIENCE)::close;
		}
		PermitPool.Permit wait = this.waits.acquire(request.caller());
		try {
			PermitPool.Permit permit = this.requests.acquire(request.caller(), PATIENCE);
			return () -> {
				permit.close();
				wait.close();
			};
		}
		catch (EngineException ex) {
			wait.close();
			throw ex;
		}
	}

	/** Releases the slot of a request when its response is closed. */
	static EngineResponse untilClosed(EngineResponse response, Runnable release) {
		return new EngineResponse(response.node(), response.status(), response.headers(), response.body(), () -> {
			response.close();
			release.run();
		}, response.hijacked());
	}

}
