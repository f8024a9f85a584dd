package com.deblox.dockermod.features.deploys;

import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;

/**
 * A deploy has not brought all services to their new version.
 */
final class DeployFailure extends EngineException {

	private final transient List<String> waiting;

	DeployFailure(String message) {
		this(message, List.of());
	}

	/**
	 * Describes a deploy that has succeeded but for some services.
	 * @param waiting the services that need an unavailable host
	 */
	DeployFailure(String message, List<String> waiting) {
		super(ErrorCode.CONFLICT, null, message);
		this.waiting = waiting;
	}

	List<String> waiting() {
		return this.waiting;
	}

}
