package com.deblox.dockermod.core.projects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;

/**
 * Knows which projects are being deployed.
 */
@FunctionalInterface
public interface Deploys {

	/**
	 * Refuses to change a container that a deploy may replace, or need for its rollback.
	 * @throws EngineException if its project is being deployed
	 */
	void checkNoneChanges(ContainerDetails container);

}
