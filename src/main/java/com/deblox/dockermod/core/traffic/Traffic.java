package com.deblox.dockermod.core.traffic;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerView;

/**
 * Lets containers leave the traffic before they stop. Thread-safe.
 */
public interface Traffic {

	/** Stops containers when no name and no proxy leads to them any more. */
	void without(List<? extends ContainerView> containers, Runnable stop);

	/**
	 * As {@link #without}, for the containers whose service has another replica that
	 * stays up. The last one serves its clients to the end.
	 */
	void withoutReplicas(List<? extends ContainerView> containers, Runnable stop);

}
