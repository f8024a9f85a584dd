package com.deblox.dockermod.base.engine;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One node's result in a fan-out: the complete answer of its daemon, or the reason why
 * there is none.
 */
public sealed interface NodeResponse {

	/**
	 * The node to which the request was sent, or {@code null} if there was none.
	 */
	@Nullable NodeName node();

	int status();

	default boolean isError() {
		return status() >= 400;
	}

	/**
	 * Returns the daemon's error message, or the reason why there is no answer.
	 */
	String errorMessage();

	/**
	 * Whether the daemon may still answer, after the deadline.
	 * @return {@code false} if it has answered, or is down
	 */
	default boolean isSlow() {
		return this instanceof Failed failed && failed.failure().errorCode() == ErrorCode.TIMEOUT;
	}

	/**
	 * Returns the body of a 200, or {@code null} for any other status or if it is not
	 * JSON.
	 */
	default @Nullable JsonNode json() {
		return null;
	}

	/**
	 * The answer of a daemon.
	 *
	 * @param body the daemon's body; not copied, so nobody may change it
	 */
	record Answered(NodeName node, int status, Map<String, List<String>> headers,
			@SuppressWarnings("ArrayRecordComponent") byte[] body) implements NodeResponse {

		private static final int CREATED = 201;

		private static final int LONGEST_MESSAGE = 4096;

		/**
		 * Reads a response of at most {@link EngineResponse#BODY_LIMIT} bytes into
		 * memory, and closes it.
		 */
		public static Answered of(EngineResponse response) {
			try (response) {
				return new Answered(response.node(), response.status(), response.headers(), response.readBody());
			}
		}

		/** Returns the same response, to pass it on. */
		public EngineResponse toResponse() {
			return EngineResponse.of(this.node, this.status, this.headers, this.body);
		}

		@Override
		public @Nullable JsonNode json() {
			return (this.status == 200) ? parse() : null;
		}

		/**
		 * Returns the id of the created object in a 201, or {@code null} if there is
		 * none.
		 */
		public @Nullable String createdId() {
			JsonNode created = (this.status == CREATED) ? parse() : null;
			return (created != null) ? created.path("Id").asString(null) : null;
		}

		/**
		 * The message of an error: Docker's {@code {"message": …}}, or plain text.
		 * @return the daemon's message, or a sentence that it sent none
		 */
		@Override
		public String errorMessage() {
			JsonNode error = parse();
			String message = (error != null) ? error.path("message").asString("") : "";
			if (message.isBlank()) {
				int length = Math.min(this.body.length, LONGEST_MESSAGE);
				message = new String(this.body, 0, length, StandardCharsets.UTF_8).strip();
			}
			return message.isEmpty()
					? "The Docker engine of " + this.node + " answered with status " + this.status + " and no message"
					: message;
		}

		private @Nullable JsonNode parse() {
			try {
				return JsonMapper.shared().readTree(this.body);
			}
			catch (JacksonException ex) {
				return null;
			}
		}

	}

	/**
	 * No daemon answered.
	 *
	 * @param node the node to which the request was sent, or {@code null} if there was
	 * none
	 */
	record Failed(@Nullable NodeName node, EngineException failure) implements NodeResponse {

		@Override
		public int status() {
			return this.failure.errorCode().status();
		}

		@Override
		public String errorMessage() {
			return this.failure.getMessage();
		}

	}

}
