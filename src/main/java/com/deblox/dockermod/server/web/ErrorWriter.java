package com.deblox.dockermod.server.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCause;
import jakarta.servlet.http.HttpServletResponse;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the errors that this node itself answers over HTTP. Clients of the JSON API and
 * of the cluster API read {@code error}, Docker clients read {@code message}:
 * <ul>
 * <li>{@code {"error": …, "statusCode": …}} for clients of the JSON API and of
 * {@code /cluster}
 * <li>{@code {"message": …}} for Docker clients
 * <li>{@code {"error": …, "message": …, "statusCode": …}} for all others: a 401, a 403,
 * and requests that are refused before the node knows which API they are for
 * </ul>
 */
public final class ErrorWriter {

	private ErrorWriter() {
	}

	/**
	 * Sends a failure to a client of the JSON API or of the cluster API. It replaces what
	 * was written before, if none of that was sent.
	 * @throws IOException if the client has left, or has a part of a response already
	 */
	public static void send(HttpServletResponse response, EngineException failure) throws IOException {
		requireUnsent(response, failure);
		response.resetBuffer();
		addRetryAfter(response, failure);
		if (failure.errorCode().mayHaveHappened()) {
			response.setHeader(ErrorCause.HEADER, ErrorCause.UNKNOWN_RESULT.name());
		}
		send(response, failure.errorCode().status(), failure.getMessage());
	}

	static void send(HttpServletResponse response, int status, String sentence) throws IOException {
		write(response, status, JsonNodeFactory.instance.objectNode().put("error", sentence).put("statusCode", status));
	}

	/**
	 * Sends a failure to a Docker client. It replaces what was written before, with its
	 * headers, if none of that was sent.
	 * @throws IOException if the client has left, or has a part of a response already
	 */
	public static void sendToDockerClient(HttpServletResponse response, EngineException failure) throws IOException {
		requireUnsent(response, failure);
		RequestIds.reset(response);
		addRetryAfter(response, failure);
		write(response, failure.errorCode().status(),
				JsonNodeFactory.instance.objectNode().put("message", failure.getMessage()));
	}

	/**
	 * Sends a refusal to a client whose API is not known yet.
	 * @param sentence what is wrong, and how the client fixes it
	 * @throws IOException if the client has left
	 */
	public static void sendToAnyClient(HttpServletResponse response, int status, String sentence) throws IOException {
		write(response, status,
				JsonNodeFactory.instance.objectNode()
					.put("error", sentence)
					.put("message", sentence)
					.put("statusCode", status));
	}

	private static void requireUnsent(HttpServletResponse response, EngineException failure) throws IOException {
		if (response.isCommitted()) {
			throw new IOException("The response broke off", failure);
		}
	}

	private static void addRetryAfter(HttpServletResponse response, EngineException failure) {
		Duration retryAfter = failure.errorCode().retryAfter();
		if (retryAfter != null) {
			response.setHeader("Retry-After", Long.toString(retryAfter.toSeconds()));
		}
	}

	private static void write(HttpServletResponse response, int status, ObjectNode json) throws IOException {
		byte[] body = json.toString().getBytes(StandardCharsets.UTF_8);
		response.setStatus(status);
		response.setContentType("application/json");
		response.setContentLength(body.length);
		response.getOutputStream().write(body);
	}

}
