package com.deblox.dockermod.features.moves;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;

/** Learns that a move has given data to another host. */
@FunctionalInterface
public interface MoveListener {

	/**
	 * Runs when the move can no longer be rolled back, and again after a crash.
	 * @param sources the names of the volumes, and the paths of the folders
	 */
	void moved(NodeName from, NodeName to, List<String> sources);

}
