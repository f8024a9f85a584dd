package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.server.security.Pem;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A client of the sites that verifies their certificates, and repeats no request.
 */
public record Visitor(SSLContext trust) {

	public static final Path TRAEFIK = Path.of("/var/cache/dockermod-lab/traefik/bin/traefik");

	private static final int TIMEOUT = 10_000;

	static Visitor trusting(String pem) {
		return new Visitor(SslBundle.of(new PemSslStoreBundle(null, PemSslStore.of(Pem.certificates(pem), null)))
			.createSslContext());
	}

	static Socket connect(LabNode host, int port) throws IOException {
		Socket socket = new Socket();
		socket.connect(new InetSocketAddress(URI.create(host.uri()).getHost(), port), TIMEOUT);
		socket.setSoTimeout(TIMEOUT);
		return socket;
	}

	SSLSocket open(LabNode host, String domain) throws IOException {
		SSLSocket socket = (SSLSocket) this.trust.getSocketFactory()
			.createSocket(connect(host, 443), domain, 443, true);
		SSLParameters parameters = socket.getSSLParameters();
		parameters.setEndpointIdentificationAlgorithm("HTTPS");
		socket.setSSLParameters(parameters);
		return socket;
	}

	/** Returns the header for a password. */
	public static String login(String user, String password) {
		return "Authorization: Basic "
				+ Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8)) + "\r\n";
	}

	/** Returns the whole response, or the failure. */
	String get(LabNode host, String domain, String path, String... headers) {
		try (Socket socket = open(host, domain)) {
			return get(socket, domain, path, headers);
		}
		catch (IOException ex) {
			return ex.toString();
		}
	}

	public static String get(Socket socket, String domain, String path, String... headers) throws IOException {
		send(socket, "GET " + path + " HTTP/1.0\r\nHost: " + domain + "\r\n" + String.join("", headers) + "\r\n");
		return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
	}

	public static void send(Socket socket, String text) throws IOException {
		socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
	}

	static String readUntil(Socket socket, String end) throws IOException {
		StringBuilder text = new StringBuilder();
		while (!text.toString().endsWith(end)) {
			int next = socket.getInputStream().read();
			assertThat(next).as("the byte after %s", text).isNotNegative();
			text.append((char) next);
		}
		return text.toString();
	}

	void await(LabNode host, String domain, String path, String... parts) {
		LabTests.await(60)
			.untilAsserted(() -> assertThat(get(host, domain, path)).as("%s%s at %s", domain, path, host.name())
				.contains(parts));
	}

	/** Sends requests to each host during an event, and returns the failed ones. */
	List<String> failuresDuring(String domain, List<LabNode> hosts, Runnable event) {
		return failuresDuring(domain, hosts, (response) -> response.startsWith("HTTP/1.0 200"), event);
	}

	List<String> failuresDuring(String domain, List<LabNode> hosts, Predicate<String> isRight, Runnable event) {
		URI address = URI.create("https://" + (domain.contains("/") ? domain : domain + "/"));
		List<String> failures = new CopyOnWriteArrayList<>();
		AtomicBoolean isOver = new AtomicBoolean();
		AtomicInteger sent = new AtomicInteger();
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			hosts.forEach((host) -> threads.execute(() -> {
				while (!isOver.get()) {
					String response = get(host, address.getHost(), address.getPath());
					if (!isRight.test(response)) {
						failures.add(Instant.now() + " " + host.name() + " " + response);
					}
					sent.incrementAndGet();
					LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
				}
			}));
			try {
				event.run();
				int enough = sent.get() + 10 * hosts.size();
				LabTests.await(60).until(() -> sent.get() >= enough);
			}
			finally {
				isOver.set(true);
			}
		}
		LoggerFactory.getLogger(Visitor.class).warn("{} of {} requests have failed", failures.size(), sent);
		return failures;
	}
}
