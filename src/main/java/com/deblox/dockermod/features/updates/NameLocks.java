package com.deblox.dockermod.features.updates;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps two updates or repairs from working on one container name at once. Thread-safe.
 */
final class NameLocks {

	private final Set<String> names = new HashSet<>();

	/** Runs an action, unless another one runs for one of the names. */
	boolean tryRun(Set<String> wanted, Runnable action) {
		synchronized (this.names) {
			if (!Collections.disjoint(this.names, wanted)) {
				return false;
			}
			this.names.addAll(wanted);
		}
		try {
			action.run();
			return true;
		}
		finally {
			synchronized (this.names) {
				this.names.removeAll(wanted);
			}
		}
	}

}
