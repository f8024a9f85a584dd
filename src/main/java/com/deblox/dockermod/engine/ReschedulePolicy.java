package com.deblox.dockermod.engine;

import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * The promises with which a container asks for a restart on another host, in the words of
 * classic Swarm.
 */
public enum ReschedulePolicy {

	/** Rather two copies than none. */
	AVAILABLE("on-node-failure-or-split"),

	/** Never two copies at once. */
	EXCLUSIVE("on-node-failure");

	/** The label with the words, as a JSON array. */
	public static final String LABEL = "com.docker.swarm.reschedule-policies";

	private final String words;

	ReschedulePolicy(String words) {
		this.words = words;
	}

	@JsonValue
	public String words() {
		return this.words;
	}

	/**
	 * Finds a policy.
	 * @param words its words
	 * @return the policy, or {@code null} if there is none
	 */
	public static @Nullable ReschedulePolicy of(String words) {
		return Stream.of(values()).filter((policy) -> policy.words.equals(words)).findFirst().orElse(null);
	}

}
