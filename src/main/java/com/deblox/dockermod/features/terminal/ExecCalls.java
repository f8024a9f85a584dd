package com.deblox.dockermod.features.terminal;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ExecDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the Docker exec requests for a program with a terminal in a container.
 */
record ExecCalls(EngineClient client) {

	private static final long MILLIS_BETWEEN_LOOKS = 50;

	private static final Duration LONGEST_CHANGE = Duration.ofSeconds(10);

	ExecCalls(Engine cluster, OperationDeadlines deadlines, RequestContext context) {
		this(EngineClient.of(cluster, context, deadlines::quick).onRefusal((request, answer) -> failure(answer)));
	}

	/**
	 * Creates an exec, and returns its id.
	 * @param user the user in the container, or {@code null} for the container's default
	 * @param environment variables, as {@code NAME=value}
	 */
	String create(String container, List<String> command, @Nullable String user, List<String> environment) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode()
			.put("AttachStdin", true)
			.put("AttachStdout", true)
			.put("AttachStderr", true)
			.put("Tty", true);
		command.forEach(spec.putArray("Cmd")::add);
		environment.forEach(spec.putArray("Env")::add);
		if (user != null) {
			spec.put("User", user);
		}
		NodeResponse.Answered answer = NodeResponse.Answered
			.of(this.client.open("POST", DockerPath.of("containers", container, "exec"), spec));
		String id = answer.createdId();
		if (id == null) {
			throw failure(answer);
		}
		return id;
	}

	/** Starts the program. The caller closes the response. */
	EngineResponse start(String id) {
		ObjectNode how = JsonNodeFactory.instance.objectNode().put("Detach", false).put("Tty", true);
		return this.client.stream("POST", DockerPath.of("exec", id, "start"), how, StreamOptions.upgradeTo("tcp"));
	}

	/** Starts a program whose output no client reads. */
	void startDetached(String id) {
		ObjectNode how = JsonNodeFactory.instance.objectNode().put("Detach", true).put("Tty", true);
		this.client.open("POST", DockerPath.of("exec", id, "start"), how).close();
	}

	void resize(String id, int columns, int rows) {
		this.client.open("POST", DockerPath.of("exec", id, "resize").with("h", rows).with("w", columns), null).close();
	}

	/**
	 * Waits until the program runs, or could not be started.
	 * @return the exit code, or {@code null} while the program runs
	 */
	@Nullable Integer awaitStart(String id) throws InterruptedException {
		return await(id, true);
	}

	/**
	 * Waits until the daemon knows the exit code of a program whose output has ended.
	 * @return the exit code, or {@code null} if the daemon does not tell it
	 */
	@Nullable Integer awaitExit(String id) throws InterruptedException {
		return await(id, false);
	}

	private @Nullable Integer await(String id, boolean untilStart) throws InterruptedException {
		long begun = System.nanoTime();
		while (System.nanoTime() - begun < LONGEST_CHANGE.toNanos()) {
			JsonNode exec = this.client.tryGet(DockerPath.of("exec", id, "json"));
			// a daemon says that it runs before it has a process
			if (exec == null || (untilStart && exec.path("Pid").asInt(0) > 0)) {
				return null;
			}
			ExecDetails details = new ExecDetails(exec);
			if (details.hasEnded()) {
				return details.exitCode();
			}
			Thread.sleep(MILLIS_BETWEEN_LOOKS);
		}
		return null;
	}

	private static EngineException failure(NodeResponse.Answered answer) {
		ErrorCode errorCode = switch (answer.status()) {
			case 400 -> ErrorCode.BAD_REQUEST;
			case 403 -> ErrorCode.FORBIDDEN;
			case 404 -> ErrorCode.NOT_FOUND;
			case 409 -> ErrorCode.CONFLICT;
			default -> ErrorCode.ENGINE_BROKE_OFF;
		};
		return new EngineException(errorCode, answer.node(), answer.errorMessage());
	}

}
