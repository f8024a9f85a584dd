package com.deblox.dockermod.features.builds;

import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.provisioning.PullResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * This host, as builders use it. A refusal of its daemon is a {@link #failure}.
 *
 * @param client calls the daemon as the node itself, with all rights
 */
record BuildHost(NodeName self, EngineClient client) {

	private static final Duration TIME = Duration.ofSeconds(30);

	/** A daemon is silent while it unpacks a large layer. */
	private static final Duration SILENCE = Duration.ofMinutes(10);

	private static final int LONGEST_TEXT = 64 * 1024;

	static BuildHost of(NodeName self, Engine daemon) {
		return new BuildHost(self,
				EngineClient.ofNode(daemon, TIME).onRefusal((request, answer) -> failure(self, answer.errorMessage())));
	}

	/** Attaches to a container or an exec. */
	EngineResponse hijack(DockerPath path, @Nullable JsonNode body) {
		return this.client.stream("POST", path, body, StreamOptions.upgradeTo("tcp"));
	}

	/** Runs {@code builder.sh} in a builder, and attaches to it. */
	EngineResponse exec(String builder, List<String> arguments, List<String> environment) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode()
			.put("AttachStdin", true)
			.put("AttachStdout", true)
			.put("AttachStderr", true);
		Stream.concat(BuilderContainer.SHELL.stream(), arguments.stream()).forEach(spec.putArray("Cmd")::add);
		environment.forEach(spec.putArray("Env")::add);
		String exec = this.client.createExec(builder, spec);
		return hijack(DockerPath.of("exec", exec, "start"), JsonNodeFactory.instance.objectNode());
	}

	/**
	 * Loads or pulls an image, and waits until that is done.
	 * @throws EngineException if the progress has an error
	 */
	void receiveImage(DockerPath path, InputStream upload) {
		EngineClient patient = this.client.withDeadlines(() -> Deadline.whileActive(SILENCE));
		try (EngineResponse response = patient.stream("POST", path, null, StreamOptions.of(upload))) {
			// the node publishes the tags at the end of the answer
			String error = PullResponse.read(response.body()).error();
			if (error != null) {
				throw failure(error);
			}
		}
	}

	EngineException failure(String message) {
		return failure(this.self, message);
	}

	private static EngineException failure(NodeName self, String message) {
		return new EngineException(ErrorCode.CONFLICT, self,
				message.substring(0, Math.min(message.length(), LONGEST_TEXT)).strip().replaceAll("\\s+", " "));
	}

}
