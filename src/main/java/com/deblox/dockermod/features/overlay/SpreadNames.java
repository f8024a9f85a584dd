package com.deblox.dockermod.features.overlay;

import java.util.function.Supplier;

import com.deblox.dockermod.features.names.NameTable;
import org.jspecify.annotations.Nullable;

/**
 * The names that the containers of this host resolve in spread networks. Thread-safe.
 */
public interface SpreadNames {

	/** Returns the table of the name server, or {@code null} until the node knows it. */
	@Nullable NameTable table();

	/** Returns the table by which the name server answered before this node started. */
	NameTable tableWithoutNode();

	/** Adds a listener for the changes of the table. It must not block. */
	void addListener(Runnable listener);

	/**
	 * Lets a proxy resolve stopped containers, too, while it reads its configuration.
	 * Otherwise, one stopped service would keep it from following all others.
	 */
	<T> T whileReloading(String container, Supplier<T> work);

}
