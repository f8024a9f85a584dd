package com.deblox.dockermod.core.projects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;

/**
 * Knows the deploys of projects.
 */
public interface Deploys {

	/**
	 * Refuses to change a container that a deploy may replace, or need for its rollback.
	 * @throws EngineException if its project is being deployed
	 */
	void checkNoneChanges(ContainerDetails container);

	/**
	 * Whether the last deploy has found that a second copy may run beside a container.
	 */
	boolean startsFirst(ContainerDetails container);

}
