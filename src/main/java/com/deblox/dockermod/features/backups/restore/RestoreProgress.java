package com.deblox.dockermod.features.backups.restore;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.helpers.DataHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Carries the output of a restore from node to node. Once its deploy begins, the response
 * has the lines of a {@link RunOutput}, and then the report or the error. A restore that
 * ends earlier answers with only one of these.
 */
public final class RestoreProgress {

	/** The parameter without which a node of the release sends no lines. */
	static final String WANTED = "progress";

	public static final String TYPE = "application/x-ndjson";

	private static final Logger logger = LoggerFactory.getLogger(RestoreProgress.class);

	private RestoreProgress() {
	}

	/**
	 * Runs a restore, which goes on if its client leaves after the upload.
	 * @param restore takes the receiver of its lines, and returns its report
	 */
	public static EngineResponse answer(NodeName self, EngineRequest request,
			Function<Consumer<JsonNode>, JsonNode> restore) throws InterruptedException {
		CompletableFuture<EngineResponse> response = new CompletableFuture<>();
		RunOutput output = new RunOutput(() -> {
		});
		EngineResponse lines = EngineResponse.ndjson(self, output.follow(), () -> {
		});
		Consumer<JsonNode> progress = (line) -> {
			if (!line.isMissingNode()) {
				output.add(line);
				response.complete(lines);
			}
		};
		Thread worker = Thread.ofPlatform().daemon().name("restore").start(() -> {
			try (LogContext _ = LogContext.of(request.id())) {
				JsonNode report = restore.apply(progress);
				output.add(Map.of("result", report));
				response.complete(EngineResponse.json(self, report));
			}
			catch (RuntimeException | Error ex) {
				EngineException failure = describe(ex, self, request.id());
				output.add(Map.of("error", failure.getMessage(), "errorCode", failure.errorCode().name()));
				response.completeExceptionally(failure);
			}
			finally {
				output.end(null);
			}
		});
		try {
			// an upload can take any time, and each step of the worker has its own limit
			return response.get();
		}
		catch (ExecutionException ex) {
			throw describe(Objects.requireNonNullElse(ex.getCause(), ex), self, request.id());
		}
		catch (InterruptedException ex) {
			worker.interrupt();
			throw ex;
		}
	}

	private static EngineException describe(Throwable failure, NodeName self, RequestId id) {
		if (failure instanceof EngineException known) {
			return known;
		}
		if (failure instanceof DaemonError refusal) {
			return DataHost.refusedStep(self, refusal);
		}
		logger.warn("A restore did not run to its end [{}]", id, failure);
		return new EngineException(ErrorCode.INTERNAL, self,
				"The restore did not run to its end: search the log of " + self + " for " + id, failure);
	}

	/**
	 * Reads and closes a response, and returns its report.
	 * @param progress gets each line before that, and a missing node for each keep-alive
	 */
	static JsonNode read(EngineResponse response, Consumer<JsonNode> progress) {
		if (!TYPE.equals(response.header("Content-Type"))) {
			return JsonMapper.shared().readTree(response.takeBody());
		}
		try (response) {
			BufferedReader lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
			for (String next = lines.readLine(); next != null; next = lines.readLine()) {
				JsonNode line = JsonMapper.shared().readTree(next);
				if (line.has("result")) {
					return line.path("result");
				}
				if (line.has("error")) {
					ErrorCode code = Stream.of(ErrorCode.values())
						.filter((one) -> one.name().equals(line.path("errorCode").asString("")))
						.findFirst()
						.orElse(ErrorCode.INTERNAL);
					throw new EngineException(code, response.node(), line.path("error").asString(""));
				}
				progress.accept(line);
			}
			throw new EOFException();
		}
		catch (IOException | JacksonException ex) {
			throw new EngineException(ErrorCode.NODE_LEFT, response.node(), response.node()
					+ " was lost during the restore. It goes on, or rolls back if it has died: 'dockermod history' and 'dockermod ps -a' show the result",
					ex);
		}
	}

}
