package com.deblox.dockermod.lab;

/**
 * What a feature must do before, during and after an outage of {@code node3}. An outage
 * is slow, so {@link LabTests#outage} runs the checks of several features in a single
 * one. A check must therefore allow for the containers of the others.
 */
public interface OutageCheck {

	/** Prepares the check while the cluster is whole. */
	void before() throws Exception;

	/** Runs after the failure, which the other nodes may not have noticed yet. */
	void during() throws Exception;

	/** Runs when the cluster is whole again. */
	default void after() throws Exception {
	}

	/** Removes what the check has left, also if a check has failed. */
	default void clean() {
	}

}
