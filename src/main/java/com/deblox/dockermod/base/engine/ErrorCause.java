package com.deblox.dockermod.base.engine;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells programs the cause of an error response in a header, so that none reads its
 * sentence.
 */
public enum ErrorCause {

	/** The subnet of a network has the address of a node. */
	SUBNET_OF_NODE,

	/** A token of the cluster has expired, or was revoked. */
	ENDED_TOKEN,

	FULL_DISK,

	/** Another node or a daemon has got the request, and its answer is missing. */
	UNKNOWN_RESULT,

	/** None of the others. A daemon sends no cause at all. */
	OTHER;

	public static final String HEADER = "X-DockerMod-Cause";

	public static Optional<ErrorCause> of(EngineResponse response) {
		return Optional.ofNullable(response.header(HEADER))
			.map((name) -> Stream.of(values()).filter((one) -> one.name().equals(name)).findFirst().orElse(OTHER));
	}

	public boolean isOf(EngineResponse response) {
		return name().equals(response.header(HEADER));
	}

	public EngineResponse addTo(EngineResponse response) {
		return response.withHeader(HEADER, name());
	}

}
