package com.deblox.dockermod.features.builds.grpc;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.lab.LabDaemon;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A Docker host on the loopback address. It passes builds to the BuildKit of a daemon as
 * a node passes them to a builder, on one connection, and all other requests unchanged.
 */
final class DaemonRelay implements Closeable {

	static final String CONTROL = "/moby.buildkit.v1.Control/";

	private static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: h2c\r\n\r\n";

	private final ServerSocket listener = new ServerSocket(TestPorts.reserve(), 50, InetAddress.ofLiteral("127.0.0.1"));

	private final MemoryBudget budget = new MemoryBudget(24 * 1024 * 1024);

	private final Set<String> methods = ConcurrentHashMap.newKeySet();

	private final URI daemon;

	private final Http2Connection buildKit;

	DaemonRelay(LabDaemon daemon) throws IOException {
		this.daemon = URI.create(daemon.uri());
		Socket socket = dial("POST /grpc HTTP/1.1\r\nHost: docker\r\nContent-Length: 0\r\n" + UPGRADE);
		assertThat(readHead(socket.getInputStream())).startsWith("HTTP/1.1 101");
		this.buildKit = Http2Connection.connect(socket.getInputStream(), socket.getOutputStream(), this.budget,
				() -> GrpcWire.close(socket, this.listener));
		assertThat(this.buildKit.awaitGreeting(Duration.ofSeconds(30))).isTrue();
		start(this.listener, () -> {
			while (!this.listener.isClosed()) {
				Socket client = this.listener.accept();
				start(client, () -> answer(client));
			}
		});
	}

	String host() {
		return "tcp://127.0.0.1:" + this.listener.getLocalPort();
	}

	Http2Connection buildKit() {
		return this.buildKit;
	}

	/** Returns the methods that were called at BuildKit. */
	Set<String> methods() {
		return this.methods;
	}

	private void answer(Socket client) throws IOException {
		client.setTcpNoDelay(true);
		String head = readHead(client.getInputStream());
		if (!head.matches("(?s)POST \\S*/(grpc|session) .*")) {
			Socket socket = dial(head);
			start(socket, () -> socket.getInputStream().transferTo(client.getOutputStream()), client);
			start(client, () -> client.getInputStream().transferTo(socket.getOutputStream()), socket);
			return;
		}
		client.getOutputStream().write(("HTTP/1.1 101 UPGRADED\r\n" + UPGRADE).getBytes(StandardCharsets.US_ASCII));
		if (head.matches("(?s)POST \\S*/session .*")) {
			session(client, head);
			return;
		}
		Http2Connection.serve(client.getInputStream(), client.getOutputStream(), this.budget,
				() -> GrpcWire.close(client), (stream) -> relay(new GrpcCall(stream)));
	}

	private void relay(GrpcCall call) {
		try {
			this.methods.add(call.method());
			if (!call.method().equals(CONTROL + "Solve")) {
				call.relayTo(this.buildKit);
				return;
			}
			ProtoMessage request = Objects.requireNonNull(call.read());
			try (GrpcCall repeated = call.repeatAt(this.buildKit)) {
				// the options of the frontend, which a node writes anew
				repeated.write(request.set(7, request.map(7)), true);
				ProtoMessage response = repeated.read();
				assertThat(repeated.read()).isNull();
				call.answer(response, repeated);
			}
		}
		catch (IOException ex) {
			call.fail(GrpcCall.FAILED_PRECONDITION, ex.toString());
		}
	}

	private void session(Socket client, String head) throws IOException {
		Map<String, List<String>> metadata = new HashMap<>();
		head.lines()
			.filter((line) -> line.toLowerCase(Locale.ROOT).startsWith("x-docker-expose-session-"))
			.map((line) -> line.split(":", 2))
			.forEach((pair) -> metadata.computeIfAbsent(pair[0], (name) -> new ArrayList<>()).add(pair[1].strip()));
		this.methods.add(CONTROL + "Session");
		try (client; GrpcCall call = GrpcCall.open(this.buildKit, CONTROL + "Session", metadata)) {
			start(client, () -> {
				for (ProtoMessage message = call.read(); message != null; message = call.read()) {
					client.getOutputStream().write(message.bytes(1));
				}
			}, client);
			InputStream in = client.getInputStream();
			byte[] bytes = new byte[32 * 1024];
			for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
				call.write(new ProtoMessage().add(1, Arrays.copyOf(bytes, length)), false);
			}
		}
	}

	private Socket dial(String head) throws IOException {
		Socket socket = new Socket(this.daemon.getHost(), this.daemon.getPort());
		socket.setTcpNoDelay(true);
		socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
		return socket;
	}

	private static String readHead(InputStream in) throws IOException {
		StringBuilder head = new StringBuilder();
		while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
			int next = in.read();
			if (next < 0) {
				throw new EOFException(head.toString());
			}
			head.append((char) next);
		}
		return head.toString();
	}

	/**
	 * Runs a task on a thread of its own.
	 * @param onFailure is closed if the task fails
	 * @param atEnd are closed when the task ends
	 */
	private static void start(Closeable onFailure, Task task, Closeable... atEnd) {
		Thread.startVirtualThread(() -> {
			try {
				task.run();
			}
			catch (IOException ex) {
				GrpcWire.close(onFailure);
			}
			finally {
				GrpcWire.close(atEnd);
			}
		});
	}

	@Override
	public void close() throws IOException {
		this.buildKit.close();
	}

	private interface Task {

		void run() throws IOException;

	}

}
