package com.deblox.dockermod.base.labels;

import org.jspecify.annotations.Nullable;

/**
 * Looks up the owners of this host's containers. Thread-safe.
 */
public interface ContainerOwners {

	/**
	 * Returns the verified owner of a container. The label alone proves nothing, since
	 * containers inherit the labels of their images.
	 * @param id the full id of the container
	 * @return a user, or a group after {@code @}; {@code null} if the container belongs
	 * to the administrators, or if it cannot be inspected
	 */
	@Nullable String ownerOf(String id);

}
