package com.deblox.dockermod.base.outgoing;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.TestPorts;

/**
 * An HTTP proxy that wants a login, and passes each request and each tunnel to one port
 * on loopback, whatever host it names.
 */
public final class TestProxy implements AutoCloseable {

	private final ServerSocket listener = new ServerSocket(TestPorts.reserve(), 0, InetAddress.getLoopbackAddress());

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private final String authorization;

	private final int target;

	/**
	 * Starts it.
	 * @param login the name and the password, with a colon between them
	 */
	public TestProxy(String login, int target) throws IOException {
		this.authorization = "Proxy-Authorization: Basic "
				+ Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)) + "\r\n";
		this.target = target;
		Thread.ofVirtual().start(this::accept);
	}

	/** Returns the value for {@code HTTPS_PROXY}. */
	public String url(String login) {
		return "http://" + login + "@127.0.0.1:" + this.listener.getLocalPort();
	}

	/** Returns the first lines of the requests that it has passed on. */
	public List<String> requests() {
		return List.copyOf(this.requests);
	}

	private void accept() {
		quietly(() -> {
			while (!this.listener.isClosed()) {
				Socket client = this.listener.accept();
				Thread.ofVirtual().start(() -> quietly(() -> serve(client)));
			}
		});
	}

	private void serve(Socket client) throws IOException {
		try (client) {
			String head = head(client.getInputStream());
			if (!head.contains(this.authorization)) {
				write(client, """
						HTTP/1.1 407 Login\r
						Proxy-Authenticate: Basic realm="test"\r
						Content-Length: 0\r
						Connection: close\r
						\r
						""");
				client.getInputStream().readAllBytes();
				return;
			}
			this.requests.add(head.substring(0, head.indexOf(" HTTP/")));
			try (Socket server = new Socket(InetAddress.getLoopbackAddress(), this.target)) {
				if (head.startsWith("CONNECT ")) {
					write(client, "HTTP/1.1 200 OK\r\n\r\n");
				}
				else {
					write(server, head.replace(this.authorization, "").replaceFirst("http://[^/]+", ""));
				}
				Thread.ofVirtual()
					.start(() -> quietly(() -> server.getInputStream().transferTo(client.getOutputStream())));
				client.getInputStream().transferTo(server.getOutputStream());
			}
		}
	}

	private static String head(InputStream in) throws IOException {
		StringBuilder head = new StringBuilder();
		while (head.indexOf("\r\n\r\n") < 0) {
			int next = in.read();
			if (next < 0) {
				throw new IOException("The client left");
			}
			head.append((char) next);
		}
		return head.toString();
	}

	private static void write(Socket socket, String text) throws IOException {
		socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
	}

	private static void quietly(Transfer transfer) {
		try {
			transfer.run();
		}
		catch (IOException ex) {
			// one side has closed
		}
	}

	@Override
	public void close() throws IOException {
		this.listener.close();
	}

	private interface Transfer {

		void run() throws IOException;

	}

}
