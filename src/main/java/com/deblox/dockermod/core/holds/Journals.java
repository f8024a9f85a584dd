package com.deblox.dockermod.core.holds;

import java.util.List;
import java.util.function.Consumer;

/**
 * The journals that one feature keeps for the changes of this node.
 */
public interface Journals {

	/** Whether the changes of a kind have their journals here. */
	boolean covers(ProjectChange.Kind kind);

	/**
	 * Reads the journals. They may include those of running changes.
	 * @throws EngineException if the daemon does not answer
	 */
	List<Unfinished> read();

	/** Whether a journal exists that may have no hold. Answers from memory. */
	default boolean hasAny() {
		return false;
	}

	/**
	 * A change whose journal exists.
	 *
	 * @param change has the same id each time that the journal is read
	 * @param end reads the journal again, and finishes the change or rolls it back. It
	 * throws if the journal stays, and then runs again later
	 */
	record Unfinished(ProjectChange change, Consumer<Hold> end) {
	}

}
