package com.deblox.dockermod.features.git;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What the home of a project has found and done. Other versions read these names. Times
 * are milliseconds since 1970.
 *
 * @param source the id of the source
 * @param time when the last check began, or 0
 * @param seen the last commit that was attempted or skipped, or empty
 * @param waitsFor what keeps a new commit from its deploy, or empty
 * @param error why the last check has failed, or empty
 * @param failingSince the first of the checks that have failed in a row
 */
record GitCheck(String source, long time, String seen, String waitsFor, String error, long failingSince,
		@Nullable Attempt attempt) {

	static GitCheck none(String source) {
		return new GitCheck(source, 0, "", "", "", 0, null);
	}

	GitCheck at(long time) {
		return new GitCheck(this.source, time, this.seen, this.waitsFor, this.error, this.failingSince, this.attempt);
	}

	GitCheck passed(long now, String waitsFor) {
		return new GitCheck(this.source, now, this.seen, waitsFor, "", 0, this.attempt);
	}

	GitCheck failed(long now, String error) {
		return new GitCheck(this.source, now, this.seen, "", error, this.error.isEmpty() ? now : this.failingSince,
				this.attempt);
	}

	GitCheck with(String seen, @Nullable Attempt attempt) {
		return new GitCheck(this.source, this.time, seen, this.waitsFor, this.error, this.failingSince, attempt);
	}

	Optional<Attempt> attemptIn(State state) {
		return Optional.ofNullable(this.attempt).filter((last) -> last.state() == state);
	}

	/**
	 * Whether somebody wants the project to start, and no commit has achieved that. Who
	 * connects a project wants it.
	 */
	boolean awaitsStart() {
		return this.attempt == null || attemptIn(State.FAILED).filter(Attempt::mayStart).isPresent();
	}

	/** Abbreviates a commit as the history does. */
	static String shown(String commit) {
		return commit.substring(0, Math.min(commit.length(), 12));
	}

	/** How far the deploy of a commit has come. */
	enum State {

		RUNNING, DEPLOYED, FAILED,

		/** It was deployed, and a person has changed the project since. */
		SUPERSEDED

	}

	/**
	 * The deploy of one commit.
	 *
	 * @param digest of the files that the deploy reads
	 * @param node the node that runs it
	 * @param mayStart whether it may start a project that does not run
	 * @param output the end of the output, after a failure
	 * @param objections the lines of each kind, if objections have stopped it
	 */
	record Attempt(String commit, String digest, State state, long began, String node, boolean mayStart, String output,
			@JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> objections) {

		Attempt {
			objections = new TreeMap<>(Objects.requireNonNullElse(objections, Map.of()));
		}

		Attempt withoutDigest() {
			return new Attempt(this.commit, "", this.state, this.began, this.node, this.mayStart, this.output,
					this.objections);
		}

		Attempt ended(State state, String output) {
			return ended(state, output, Map.of());
		}

		Attempt ended(State state, String output, Map<String, String> objections) {
			return new Attempt(this.commit, this.digest, state, this.began, this.node, this.mayStart, output,
					objections);
		}

	}

}
