package com.deblox.dockermod.core.projects;

import com.deblox.dockermod.base.client.ContainerDetails;

/**
 * Knows the deploys of projects.
 */
public interface Deploys {

	/**
	 * Whether the last deploy has found that a second copy may run beside a container.
	 */
	boolean startsFirst(ContainerDetails container);

}
