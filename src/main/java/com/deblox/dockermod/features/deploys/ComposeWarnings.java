package com.deblox.dockermod.features.deploys;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The ways in which a run would differ from running compose on the same files in a
 * folder.
 *
 * @param objections the differences that refuse a run, unless its client accepts them
 * @param warnings the other ones
 */
record ComposeWarnings(Set<String> objections, Set<String> warnings) {

	ComposeWarnings() {
		this(new LinkedHashSet<>(), new LinkedHashSet<>());
	}

	void add(boolean isObjection, String text) {
		(isObjection ? this.objections : this.warnings).add(text);
	}

}
