package com.deblox.dockermod.features.names;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

import com.deblox.dockermod.base.linux.FirewallChain;

/**
 * The firewall rules in the node's table, which the name server applies in its place.
 *
 * @param table reads the rules that the table has now
 */
record StoredRules(Supplier<List<FirewallChain>> table, Kernel kernel) {

	/**
	 * Applies the rules until they are those of the table. A node writes its table before
	 * its rules, so the table shows whether this has replaced newer ones.
	 */
	void apply() {
		try {
			List<FirewallChain> applied = List.of();
			List<FirewallChain> stored = this.table.get();
			while (!stored.isEmpty() && !stored.equals(applied)) {
				this.kernel.apply(stored);
				applied = stored;
				stored = this.table.get();
			}
		}
		catch (IOException ex) {
			System.err.println("Containers may not reach the name server, because " + ex.getMessage());
		}
	}

	/** Replaces the rules of the host. */
	interface Kernel {

		void apply(List<FirewallChain> chains) throws IOException;

	}

}
