package com.deblox.dockermod.server.web;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests which threads serve the requests of a connector.
 */
class ConnectorProtocolTests {

	private static final Duration LONG = Duration.ofMinutes(1);

	private final Tomcat tomcat = new Tomcat();

	private final Connector connector = Connectors.additional(ConnectorProtocol.class.getName(), "test-");

	private final CountDownLatch hold = new CountDownLatch(1);

	private final AtomicInteger held = new AtomicInteger();

	private final List<Client> clients = new ArrayList<>();

	@TempDir
	Path folder;

	@BeforeEach
	void start() throws Exception {
		this.tomcat.setBaseDir(this.folder.toString());
		this.connector.setProperty("address", InetAddress.getLoopbackAddress().getHostAddress());
		this.connector.setPort(0);
		this.tomcat.setConnector(this.connector);
		Context context = this.tomcat.addContext("", this.folder.toString());
		Tomcat.addServlet(context, "threads", new ThreadServlet()).addMapping("/");
		this.tomcat.start();
	}

	@AfterEach
	void stop() throws Exception {
		this.hold.countDown();
		for (Client client : this.clients) {
			client.close();
		}
		this.tomcat.stop();
		this.tomcat.destroy();
	}

	private void waitFor(Duration patience) {
		((ConnectorProtocol) this.connector.getProtocolHandler()).setPatience(patience);
	}

	@Test
	void nextRequestOfAConnectionFindsItsThreadWaiting() throws IOException {
		waitFor(LONG);
		Client first = connect();
		Client second = connect();
		String thread = first.get("/");
		assertThat(thread).startsWith("test-");
		assertThat(second.get("/")).as("the thread of the first one is busy").isNotEqualTo(thread);
		assertThat(first.get("/")).isEqualTo(thread);
	}

	@Test
	void nextRequestAfterALongPauseIsServed() throws IOException {
		waitFor(Duration.ofNanos(1));
		Client client = connect();
		for (int i = 0; i < 20; i++) {
			assertThat(client.get("/")).startsWith("test-");
		}
	}

	@Test
	void slowRequestsNeverBlockOthers() throws IOException {
		for (int i = 0; i < 2 * RequestThreads.PLATFORM_THREADS; i++) {
			connect().send("/hold");
		}
		await().until(() -> this.held.get() == 2 * RequestThreads.PLATFORM_THREADS);
		assertThat(connect().get("/")).isEqualTo("virtual");
		this.hold.countDown();
		for (Client client : this.clients.subList(0, 2 * RequestThreads.PLATFORM_THREADS)) {
			assertThat(client.read()).isNotEmpty();
		}
	}

	@Test
	void connectionWhoseClientLeavesFreesItsThread() throws IOException {
		waitFor(LONG);
		Client client = connect();
		String thread = client.get("/");
		client.close();
		// the others stay open, because the pool takes the thread that was freed last
		await().until(() -> connect().get("/").equals(thread));
	}

	private Client connect() throws IOException {
		Client client = new Client(new Socket(InetAddress.getLoopbackAddress(), this.connector.getLocalPort()));
		this.clients.add(client);
		return client;
	}

	/**
	 * Answers with the name of its thread, or with "virtual".
	 */
	private final class ThreadServlet extends HttpServlet {

		@Override
		protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
			Thread thread = Thread.currentThread();
			String answer = thread.isVirtual() ? "virtual" : thread.getName();
			if (request.getRequestURI().equals("/hold")) {
				ConnectorProtocolTests.this.held.incrementAndGet();
				try {
					ConnectorProtocolTests.this.hold.await();
				}
				catch (InterruptedException ex) {
					thread.interrupt();
				}
			}
			response.setContentLength(answer.length() + 2);
			response.getOutputStream().println(answer);
		}

	}

	/**
	 * A client with one connection.
	 */
	private static final class Client implements AutoCloseable {

		private final Socket socket;

		private final BufferedReader in;

		Client(Socket socket) throws IOException {
			this.socket = socket;
			this.socket.setSoTimeout((int) LONG.toMillis());
			this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
		}

		String get(String path) throws IOException {
			send(path);
			return read();
		}

		void send(String path) throws IOException {
			this.socket.getOutputStream()
				.write(("GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
		}

		/** Returns the line after the head. */
		String read() throws IOException {
			String line = this.in.readLine();
			while (line != null && !line.isEmpty()) {
				line = this.in.readLine();
			}
			return String.valueOf(this.in.readLine());
		}

		@Override
		public void close() throws IOException {
			this.socket.close();
		}

	}

}
