package com.deblox.dockermod.features.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.HijackedConnection;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.core.streams.ClientSocket;
import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import tools.jackson.databind.JsonNode;

/**
 * Connects a program in a container with a terminal in the web UI. When the client
 * disconnects, the program gets SIGHUP, since Docker would let it run forever.
 */
final class TerminalSocket extends ClientSocket {

	private static final Logger logger = LoggerFactory.getLogger(TerminalSocket.class);

	private static final int BUFFER = 16 * 1024;

	private static final int MOST_WAITING = 16 * 1024;

	private static final int NOT_EXECUTABLE = 126;

	private static final int NOT_FOUND = 127;

	/**
	 * Sends SIGHUP to all processes that the program has started, which it finds by an
	 * environment variable.
	 */
	private static final String HANG_UP = """
			for p in /proc/[0-9]*; do grep -q "$0" $p/environ && kill -HUP ${p#/proc/}; done 2>/dev/null""";

	private final ExecCalls calls;

	private final TerminalRequest request;

	private final String mark = "DOCKERMOD_TERMINAL=" + RequestId.random().value();

	/** The input that came before the program ran; guarded by itself. */
	private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();

	private int columns;

	private int rows;

	private volatile @Nullable String exec;

	private volatile @Nullable EngineResponse response;

	private @Nullable OutputStream input;

	private @Nullable EngineException failure;

	TerminalSocket(ExecCalls calls, TerminalRequest request) {
		this.calls = calls;
		this.request = request;
		this.columns = request.columns();
		this.rows = request.rows();
	}

	/** Creates the first program. Its failure is that of the whole request. */
	void prepare() {
		this.exec = create(this.request.programs().getFirst());
	}

	/** The program could not be created: the client gets only the reason. */
	void fail(EngineException failure) {
		this.failure = failure;
	}

	private String create(List<String> program) {
		return this.calls.create(this.request.container(), program, this.request.user(),
				List.of("TERM=xterm-256color", this.mark));
	}

	@Override
	public void opened() {
		Thread.ofVirtual().name("terminal").start(this::run);
	}

	private void run() {
		String end;
		try {
			if (this.failure != null) {
				throw this.failure;
			}
			end = runFirst();
		}
		catch (EngineException ex) {
			end = new JsonLine().with("error", ex.getMessage()).line();
		}
		catch (IOException ex) {
			end = new JsonLine().with("error", "The connection with the container broke off: open the terminal again")
				.line();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return;
		}
		try {
			send(new TextMessage(end));
		}
		catch (IOException ex) {
			logger.debug("The page of a terminal has left: {}", ex.toString());
		}
		close(CloseStatus.NORMAL);
	}

	/** Runs the first program that the image has. Returns the last message. */
	private String runFirst() throws IOException, InterruptedException {
		String failure = "";
		for (List<String> program : this.request.programs()) {
			String id = this.exec;
			id = (id != null && failure.isEmpty()) ? id : create(program);
			this.exec = id;
			try (EngineResponse response = this.calls.start(id)) {
				this.response = response;
				Integer exit = this.calls.awaitStart(id);
				if (exit == null || (exit != NOT_EXECUTABLE && exit != NOT_FOUND)) {
					return serve(id, program, response);
				}
				failure = new String(response.body().readNBytes(BUFFER), StandardCharsets.UTF_8).strip();
			}
			catch (EngineException ex) {
				// some daemons refuse to start a program that is missing
				if (!ex.getMessage().contains("executable file not found")
						&& !ex.getMessage().contains("no such file")) {
					throw ex;
				}
				failure = ex.getMessage();
			}
		}
		return new JsonLine().with("error", this.request.isShell()
				? "This image has no shell: name a program that it has with \"command\"" : failure)
			.line();
	}

	private String serve(String id, List<String> program, EngineResponse response)
			throws IOException, InterruptedException {
		Integer exit = null;
		try {
			begin(id, response.hijacked());
			send(new TextMessage(new JsonLine().with("command", String.join(" ", program)).line()));
			copy(response.body());
			exit = isOver() ? null : this.calls.awaitExit(id);
		}
		finally {
			if (exit == null) {
				hangUp();
			}
		}
		return (exit != null) ? new JsonLine().with("exit", exit).line()
				: new JsonLine().with("error", "The connection with the program ended: open the terminal again").line();
	}

	private void begin(String id, @Nullable HijackedConnection connection) throws IOException {
		if (connection == null) {
			throw new IOException("The connection was not upgraded");
		}
		synchronized (this.waiting) {
			resize(id);
			this.input = connection.output();
			this.waiting.writeTo(this.input);
			this.waiting.reset();
		}
	}

	private void copy(InputStream output) throws IOException {
		byte[] bytes = new byte[BUFFER];
		for (int read = output.read(bytes); read >= 0; read = output.read(bytes)) {
			send(new BinaryMessage(ByteBuffer.wrap(bytes, 0, read)));
		}
	}

	@Override
	public void received(ByteBuffer bytes) throws IOException {
		byte[] typed = new byte[bytes.remaining()];
		bytes.get(typed);
		synchronized (this.waiting) {
			if (this.input != null) {
				this.input.write(typed);
			}
			else if (this.waiting.size() + typed.length <= MOST_WAITING) {
				this.waiting.write(typed);
			}
		}
	}

	@Override
	public void received(JsonNode message) {
		int columns = message.path("columns").asInt(0);
		int rows = message.path("rows").asInt(0);
		if (!TerminalRequest.isSize(columns, rows)) {
			throw BadRequests.badRequest("A text message must be a size, as in {\"columns\": 80, \"rows\": 24}");
		}
		synchronized (this.waiting) {
			this.columns = columns;
			this.rows = rows;
			String id = this.exec;
			if (this.input != null && id != null) {
				resize(id);
			}
		}
	}

	private void resize(String id) {
		try {
			this.calls.resize(id, this.columns, this.rows);
		}
		catch (EngineException ex) {
			// the program has just exited, or keeps its old size
			logger.debug("A terminal keeps its size: {}", ex.getMessage());
		}
	}

	@Override
	public void release() {
		EngineResponse response = this.response;
		if (response != null) {
			response.close();
		}
	}

	private void hangUp() {
		try {
			this.calls.startDetached(this.calls.create(this.request.container(),
					List.of("sh", "-c", HANG_UP, this.mark), this.request.user(), List.of()));
		}
		catch (EngineException ex) {
			logger.debug("The program of a closed terminal goes on: {}", ex.getMessage());
		}
	}

}
