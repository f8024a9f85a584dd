package com.deblox.dockermod.features.overlay;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The addresses that the running containers of this host can have looked up. A new host
 * of a network avoids them. Thread-safe.
 */
public final class LookedUpAddresses {

	private volatile Supplier<Set<String>> source = Set::of;

	/** Sets the source of the addresses. It must not block. */
	public void setSource(Supplier<Set<String>> source) {
		this.source = source;
	}

	List<String> in(List<LocalNetwork> networks) {
		return networks.isEmpty() ? List.of()
				: this.source.get()
					.stream()
					.filter((address) -> networks.stream().anyMatch((one) -> one.overlay().range().contains(address)))
					.toList();
	}

}
