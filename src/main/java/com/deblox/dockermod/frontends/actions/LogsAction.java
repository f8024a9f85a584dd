package com.deblox.dockermod.frontends.actions;

import java.io.IOException;
import java.time.Duration;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.capacity.JsonSize;
import com.deblox.dockermod.base.docker.ContainerOutput;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.server.rest.MessageField;
import com.deblox.dockermod.server.rest.NameSyntax;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The action that reads the log of a container. A log that is too long for one reply
 * loses its beginning.
 */
final class LogsAction {

	/** The maximum size of stdout, and of stderr, in a reply, in bytes. */
	static final int LIMIT = 1024 * 1024;

	static final MessageField TAIL = new MessageField("tail", false,
			"the number of lines from the end, 0 to 1000000000, or \"all\"", (value) -> lines(value) >= 0);

	private static final int DEFAULT_TAIL = 1000;

	private static final long ALL = 10_000_000_000L;

	private static final int MANY = 10_000;

	private static final Duration READING = Duration.ofSeconds(10);

	private final Cluster cluster;

	private final OperationDeadlines deadlines;

	private final JsonMapper json = JsonMapper.shared();

	LogsAction(Cluster cluster, OperationDeadlines deadlines) {
		this.cluster = cluster;
		this.deadlines = deadlines;
	}

	ActionResult read(ActionRequest request) {
		NodeResponse.Answered container = NodeResponse.Answered.of(this.cluster.execute(EngineRequest.of("GET",
				NameSyntax.container(request.requiredText("id"), "json"), request.context(), this.deadlines.quick())));
		if (container.isError()) {
			return EnvelopeWriter.one(Envelope.of(container));
		}
		boolean terminal = hasTerminal(container);
		JsonNode tail = request.value("tail");
		long lines = (tail != null) ? lines(tail) : DEFAULT_TAIL;
		Deadline deadline = (lines > MANY) ? this.deadlines.quickAnd(READING) : this.deadlines.quick();
		return EnvelopeWriter.one(read(request, lines, terminal, deadline));
	}

	/**
	 * Another node cannot send a very long log: requests fewer lines until the log fits.
	 */
	private Envelope read(ActionRequest request, long lines, boolean terminal, Deadline deadline) {
		boolean cut = false;
		for (long tail = lines;; tail = Math.min(tail / 10, 100_000)) {
			try {
				return readOnce(EngineRequest.of("GET", path(request, tail), request.context(), deadline), terminal,
						cut);
			}
			catch (EngineException ex) {
				if (ex.errorCode() != ErrorCode.ANSWER_TOO_LARGE || tail < 10) {
					throw ex;
				}
				cut = true;
			}
		}
	}

	private Envelope readOnce(EngineRequest request, boolean terminal, boolean cut) {
		try (EngineResponse response = this.cluster.execute(request)) {
			if (response.isError()) {
				return Envelope.of(NodeResponse.Answered.of(response));
			}
			TailBuffer stdout = new TailBuffer(LIMIT);
			TailBuffer stderr = new TailBuffer(LIMIT);
			try {
				ContainerOutput.read(response.body(), terminal, (stream, bytes, length,
						startsFrame) -> ((stream == ContainerOutput.STDERR) ? stderr : stdout).add(bytes, length));
			}
			catch (IOException ex) {
				throw EngineException.brokeOff(response.node(), ex);
			}
			return new Envelope(response.node(), response.status(), response.headers(), toJson(stdout, stderr, cut),
					null, null);
		}
	}

	private static byte[] toJson(TailBuffer stdout, TailBuffer stderr, boolean cut) {
		String wholeOut = stdout.text();
		String wholeErr = stderr.text();
		String out = newest(wholeOut);
		String err = newest(wholeErr);
		JsonBuffer json = new JsonBuffer(1024);
		json.raw("{").field("stdout", out).key("stderr").text(err);
		if (cut || stdout.isCut() || stderr.isCut()
				|| out.length() + err.length() < wholeOut.length() + wholeErr.length()) {
			json.raw(",\"cut\":true");
		}
		return json.raw("}").toByteArray();
	}

	/**
	 * Returns the end of a text that JSON makes at most twice as long as the limit, and
	 * counts that JSON. Only control characters need more.
	 */
	private static String newest(String text) {
		int start = text.length();
		int size = 0;
		while (start > 0 && size + JsonSize.of(text.charAt(start - 1)) <= 2 * LIMIT) {
			start--;
			size += JsonSize.of(text.charAt(start));
		}
		AnswerBudget.count(size);
		return text.substring(start);
	}

	private static DockerPath path(ActionRequest request, long tail) {
		return NameSyntax.container(request.requiredText("id"), "logs")
			.with("stdout", 1)
			.with("stderr", 1)
			.with("tail", (tail < ALL) ? tail : "all")
			.with("since", unixTime(request.value("since")))
			.with("until", unixTime(request.value("until")))
			.with("timestamps", request.flag("timestamps") ? 1 : null);
	}

	private static @Nullable String unixTime(@Nullable JsonNode value) {
		return (value != null) ? Timestamps.toUnixTime(value) : null;
	}

	private boolean hasTerminal(NodeResponse.Answered container) {
		try {
			return this.json.readTree(container.body()).path("Config").path("Tty").asBoolean(false);
		}
		catch (JacksonException ex) {
			throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, container.node(),
					"The Docker engine of " + container.node() + " described the container in words that are not JSON",
					ex);
		}
	}

	/** Returns -1 if the value is not a number of lines. */
	private static long lines(JsonNode value) {
		if (MessageField.isWholeNumber(value, 0, 1_000_000_000)) {
			return value.longValue();
		}
		if (!value.isString()) {
			return -1;
		}
		String text = value.stringValue();
		if (text.equals("all")) {
			return ALL;
		}
		boolean digits = !text.isEmpty() && text.length() < 10 && text.chars().allMatch((c) -> c >= '0' && c <= '9');
		return digits ? Long.parseLong(text) : -1;
	}

}
