package com.deblox.dockermod.features.projectfiles;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What the checks of a deploy tell its client.
 *
 * @param objections the findings that refuse the deploy, unless its client accepts them
 * @param warnings the other ones
 */
public record Findings(Set<String> objections, Set<String> warnings) {

	public Findings() {
		this(new LinkedHashSet<>(), new LinkedHashSet<>());
	}

	public void object(String text) {
		this.objections.add(text);
	}

	public void warn(String text) {
		this.warnings.add(text);
	}

	public void objectOrWarn(boolean isObjection, String text) {
		(isObjection ? this.objections : this.warnings).add(text);
	}

}
