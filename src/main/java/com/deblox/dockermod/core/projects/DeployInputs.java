package com.deblox.dockermod.core.projects;

import java.util.List;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.engine.RequestContext;

/**
 * Knows what a deploy gives to a container, and a client's own compose cannot: the
 * cluster's secrets and files, the variables of another shell, and the files of forgotten
 * options.
 */
@FunctionalInterface
public interface DeployInputs {

	/** Marks the requests of the compose that a node runs. No client can send it. */
	String HEADER = "X-DockerMod-Deploy";

	/**
	 * Names the inputs of a container that its replacement would lack, without any value.
	 * @param container the reference of the container, which can be gone
	 */
	List<String> findLost(String container, CreateRequest replacement, RequestContext context);

}
