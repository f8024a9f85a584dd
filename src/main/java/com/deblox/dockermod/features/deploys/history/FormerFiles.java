package com.deblox.dockermod.features.deploys.history;

import java.util.Map;

import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;

/**
 * The files before a deploy.
 *
 * @param applied whether the cluster keeps the new files also after a failure, because
 * the web UI still shows them, and offers the former ones
 * @param stored what the cluster had, or {@code null}
 * @param onHost the texts that the deploy replaces in the folder on the host
 */
public record FormerFiles(boolean applied, @Nullable StoredProject stored, Map<String, String> onHost) {

	/** Stands in for the entry that a journal without a node lacks. */
	public static final FormerFiles UNKNOWN = new FormerFiles(true, null, Map.of());

	/** Leaves out the texts, which can hold secrets. */
	@Override
	public String toString() {
		return "FormerFiles" + this.onHost.keySet();
	}

}
